import { createHash } from 'node:crypto'
import { existsSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { runQuietly, say } from './shell.mjs'

/**
 * Installs the dependencies of a pnpm workspace when they never were, or when one of the files that say what they are has
 * changed since.
 */
export function install({ folder, what, files, env }) {
  const stamp = join(folder, 'node_modules/.switchmaster-installed')
  const wanted = fingerprint(folder, files)
  const installed = existsSync(stamp) ? readFileSync(stamp, 'utf8') : undefined
  if (installed === wanted) return
  say(
    installed
      ? `installing with pnpm, because the lockfile or a package.json of ${what} has changed`
      : `installing ${what} with pnpm`,
  )
  // With CI set pnpm asks no questions.
  runQuietly('pnpm', ['install', '--frozen-lockfile'], { env: { ...env, CI: 'true' }, cwd: folder })
  writeFileSync(stamp, wanted)
}

function fingerprint(folder, files) {
  const hash = createHash('sha256')
  for (const file of files) {
    const path = join(folder, file)
    hash.update(`${file}\n${existsSync(path) ? readFileSync(path) : ''}\n`)
  }
  return hash.digest('hex')
}
