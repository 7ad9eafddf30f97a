import { mkdirSync, mkdtempSync, readdirSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join, relative, resolve } from 'node:path'
import { root } from '../setup/paths.mjs'
import { runQuietly } from '../setup/shell.mjs'
import { additionsTo, writeFiles } from './additions.mjs'
import { published } from './published.mjs'

/** Adds the manual and the server files to what pnpm has packed, so that the checkout stays as it is. */
function packInto(source, destination, env) {
  const stage = mkdtempSync(join(tmpdir(), 'switchmaster-pack-'))
  try {
    runQuietly('pnpm', ['pack', '--pack-destination', stage], { cwd: source, env })
    const [name] = readdirSync(stage)
    // Without this variable, macOS adds a file of attributes for each file.
    const options = { cwd: stage, env: { ...env, COPYFILE_DISABLE: '1' } }
    runQuietly('tar', ['-xzf', name], options)
    writeFiles(join(stage, 'package'), additionsTo(relative(root, source)))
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

/** Packs every published package into `folder`, in place of the tarballs of an earlier version. */
export function packAll(folder, env) {
  mkdirSync(folder, { recursive: true })
  for (const name of readdirSync(folder)) if (/^switchmaster-.*\.tgz$/.test(name)) rmSync(join(folder, name))
  for (const each of published()) packInto(each.folder, folder, env)
}

const quoted = (word) => (/^[\w@%+=:,./-]+$/.test(word) ? word : `'${word.replaceAll("'", "'\\''")}'`)

/** `npm pack` copies the tarball into the project and prints its name, so the lockfile works in every checkout. */
export const installLine = (clone, name) =>
  [
    name === 'client' ? 'npm install' : 'npm install --save-dev',
    `"./vendor/$(mkdir -p vendor && npm pack --loglevel error --pack-destination vendor ${quoted(join(clone, 'tarballs'))}/*-${name}-*.tgz)"`,
  ].join(' ')
