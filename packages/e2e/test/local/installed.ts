import { mkdir, mkdtemp, symlink } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { blockWith, typed } from './typed.js'

const MODULES = fileURLToPath(new URL('../../node_modules/', import.meta.url))

export const ROOT: string = fileURLToPath(new URL('../../../..', import.meta.url)).replace(/\/$/, '')

/** How the pages write the reader's clone of this repository. */
export const CLONE = '/path/to/switchmaster'

const PACKAGES = fileURLToPath(new URL('../../../', import.meta.url))

/** A folder as it is with the client, the harness and vitest installed. */
export const installed = async (): Promise<string> => {
  const folder = await mkdtemp(join(tmpdir(), 'installed-'))
  const modules = join(folder, 'node_modules')
  for (const scope of ['@switchmaster', '.bin']) await mkdir(join(modules, scope), { recursive: true })
  for (const name of ['client', 'e2e']) await symlink(join(PACKAGES, name), join(modules, '@switchmaster', name))
  for (const name of ['vitest', '.bin/switchmaster', '.bin/vitest'])
    await symlink(join(MODULES, name), join(modules, name))
  return folder
}

/** Runs `npm run pack`, and returns the install lines that it prints. */
export const pack = (): string[] => {
  const { status, stdout, stderr } = typed('npm run --silent pack', { cwd: ROOT, env: process.env })
  if (status !== 0) throw new Error(stderr)
  return stdout.split('\n').filter((line) => line.includes('npm install'))
}

/** Runs the install lines of a page, with this checkout as the reader's clone. Tarballs must have been packed. */
export const install = (code: string, cwd: string): void => {
  const env = { ...process.env, npm_config_prefix: join(cwd, 'global') }
  const { status, stderr } = typed(`set -e\n${code.replaceAll(CLONE, ROOT)}`, { cwd, env })
  if (status !== 0) throw new Error(stderr)
}

/** The first install block of a page, without the line that runs in the clone. */
export const installLinesOf = (page: string): string => blockWith(page, 'npm install').replace(/^npm run pack.*\n/m, '')
