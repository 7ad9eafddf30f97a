import { execFileSync } from 'node:child_process'
import { cpSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'

const ROOT = fileURLToPath(new URL('../../../../..', import.meta.url))

/** The folders with the files under test. */
export interface Sources {
  readonly server: string
  readonly scripts: string
  remove(): void
}

/** Copies `server/` of a commit, or that of the working tree, so that an edit does not reach a running shell. */
export const copySources = (commit: string | undefined): Sources => {
  const archive = commit && execFileSync('git', ['archive', `${commit}:server`], { cwd: ROOT, maxBuffer: 2 ** 26 })
  const server = mkdtempSync(join(tmpdir(), 'switchmaster-sources-'))
  if (archive) execFileSync('tar', ['-xf', '-'], { cwd: server, input: archive })
  else cpSync(join(ROOT, 'server'), server, { recursive: true })
  return { server, scripts: join(server, 'scripts'), remove: () => rmSync(server, { recursive: true }) }
}
