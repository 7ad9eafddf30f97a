import { mkdirSync, mkdtempSync, readdirSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { basename, join, resolve } from 'node:path'
import { runQuietly } from '../setup/shell.mjs'
import { manualOf, writeFiles } from './manual.mjs'
import { published } from './published.mjs'

/** Adds the manual to what pnpm has packed, so that the pages in the checkout stay as they are. */
function packInto(source, destination, env) {
  const stage = mkdtempSync(join(tmpdir(), 'switchmaster-pack-'))
  try {
    runQuietly('pnpm', ['pack', '--pack-destination', stage], { cwd: source, env })
    const [name] = readdirSync(stage)
    // Without this variable, macOS adds a file of attributes for each file.
    const options = { cwd: stage, env: { ...env, COPYFILE_DISABLE: '1' } }
    runQuietly('tar', ['-xzf', name], options)
    writeFiles(join(stage, 'package'), manualOf(source))
    runQuietly('tar', ['--format=ustar', '-czf', resolve(destination, name), 'package'], options)
  } finally {
    rmSync(stage, { recursive: true, force: true })
  }
}

/** Packs a package as it would be published, and says where in `folder` the tarball is. */
export function pack(source, folder, env = process.env) {
  const destination = mkdtempSync(join(folder, 'packed-'))
  packInto(source, destination, env)
  return join(destination, readdirSync(destination)[0])
}

/** Packs every published package into `folder`, in place of the tarballs of an earlier version, and returns their paths. */
export function packAll(folder, env) {
  mkdirSync(folder, { recursive: true })
  const tarballs = () =>
    readdirSync(folder)
      .filter((name) => /^switchmaster-.*\.tgz$/.test(name))
      .map((name) => join(folder, name))
  for (const old of tarballs()) rmSync(old)
  for (const each of published()) packInto(each.folder, folder, env)
  return tarballs().sort()
}

const quoted = (word) => (/^[\w@%+=:,./-]+$/.test(word) ? word : `'${word.replaceAll("'", "'\\''")}'`)

/** The shell command that installs a tarball from a copy in the project, so that the lockfile works in every checkout. */
export function installLine(tarball) {
  const name = /^switchmaster-([^-]+)/.exec(basename(tarball))[1]
  const copy = `vendor/switchmaster-${name}.tgz`
  return `mkdir -p vendor && cp ${quoted(tarball)} ${copy} && npm install ${name === 'client' ? '' : '--save-dev '}./${copy}`
}
