import { execFile } from 'node:child_process'
import { cp, mkdtemp, readFile, realpath, rm, symlink, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { ROOT } from '../../../../e2e/test/local/installed.js'

export const REQUIRE = '--require @switchmaster/client/register'
export const IMPORT = '--import @switchmaster/client/register'

/** `ioredis` is the copy that the client builds on. The others bring their own dependencies, as in a separate install. */
const PACKAGES = {
  ioredis: 'packages/client/node_modules/ioredis',
  'ioredis-5': 'neighbours/node_modules/ioredis-5',
  'ioredis-6': 'neighbours/node_modules/ioredis',
  iovalkey: 'packages/e2e/node_modules/iovalkey',
  redis: 'packages/e2e/node_modules/redis',
  bullmq: 'neighbours/node_modules/bullmq-5',
}

export interface Ran {
  readonly status: number | string
  readonly stdout: string
  readonly stderr: string
}

/** An application with four copies of ioredis, and the files of `programs`. */
export interface Project {
  readonly folder: string
  /** Runs Node.js there. */
  run(args: readonly string[], env?: Readonly<Record<string, string>>): Promise<Ran>
  remove(): Promise<void>
}

/** Installs the client as it is published, with the workspace's copies of its dependencies. */
const installClient = async (folder: string): Promise<void> => {
  const client = join(ROOT, 'packages/client')
  const { publishConfig, ...manifest } = JSON.parse(await readFile(join(client, 'package.json'), 'utf8'))
  await cp(join(client, 'lib'), join(folder, 'lib'), { recursive: true, filter: (path) => !/\.d\.m?ts$/.test(path) })
  await writeFile(join(folder, 'package.json'), JSON.stringify({ ...manifest, ...publishConfig }))
  await symlink(join(client, 'node_modules'), join(folder, 'node_modules'))
}

export const createProject = async (): Promise<Project> => {
  const folder = await realpath(await mkdtemp(join(tmpdir(), 'register-')))
  await cp(new URL('programs', import.meta.url), folder, { recursive: true })
  await installClient(join(folder, 'node_modules/@switchmaster/client'))
  for (const [name, path] of Object.entries(PACKAGES))
    await symlink(join(ROOT, path), join(folder, 'node_modules', name))
  const run: Project['run'] = (args, env) =>
    new Promise((resolve) => {
      execFile(process.execPath, args, { cwd: folder, env: { ...env }, timeout: 30_000 }, (error, stdout, stderr) =>
        resolve({ status: error ? (error.code ?? error.signal ?? 1) : 0, stdout, stderr }),
      )
    })
  return { folder, run, remove: () => rm(folder, { recursive: true, force: true }) }
}

/** The JSON that a successful program has printed. */
export const resultOf = ({ status, stdout, stderr }: Ran): Record<string, unknown> => {
  if (status !== 0) throw new Error(`The program ended with ${status}:\n${stderr}`)
  return JSON.parse(stdout)
}
