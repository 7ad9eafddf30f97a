import { mkdirSync, mkdtempSync, readdirSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { runQuietly } from '../setup/shell.mjs'
import { published } from './published.mjs'

const packInto = (source, destination, env) =>
  runQuietly('pnpm', ['pack', '--pack-destination', destination], { cwd: source, env })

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

/** The shell command that installs these tarballs. */
export const installLine = (tarballs) => `npm install ${tarballs.map(quoted).join(' ')}`
