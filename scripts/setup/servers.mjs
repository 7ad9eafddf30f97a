import { mkdirSync, rmSync, symlinkSync } from 'node:fs'
import { delimiter, dirname, join, resolve } from 'node:path'
import { fromCondaForge } from './conda.mjs'
import { root } from './paths.mjs'
import { isExecutable, SetupError, say, tryQuietly } from './shell.mjs'
import { isAtLeast } from './version.mjs'

const FOLDER = join(root, '.toolchain/servers')

/** The oldest Redis that is supported, and the newest Redis and Valkey. */
const PACKAGES = [
  { folder: 'redis-6.2', spec: 'redis-server=6.2', program: 'redis-server' },
  { folder: 'redis', spec: 'redis-server', program: 'redis-server' },
  { folder: 'valkey', spec: 'valkey-server', program: 'valkey-server' },
]

function installed({ folder, spec, program }, env) {
  const bin = fromCondaForge(join(FOLDER, folder), spec, program, env)
  if (bin) return bin
  throw new SetupError(
    'micromamba is not on PATH. Install it to fetch the servers from conda-forge, or pass their paths: ' +
      'npm run test:servers -- /path/to/redis-server /path/to/valkey-server',
  )
}

/** Installs the server that has this name, such as `valkey`, and returns its path. Returns any other text unchanged. */
export function serverNamed(name, env) {
  const known = PACKAGES.find(({ folder }) => folder === name)
  return known ? installed(known, env) : name
}

function nameOf(bin, env) {
  if (!isExecutable(bin))
    throw new SetupError(`${bin} is not an executable file: pass the path of a redis-server or valkey-server.`)
  const [, product, version] = /^(\w+) server v=([\d.]+)/.exec(tryQuietly(bin, ['--version'], { env }).output) ?? []
  if (!version)
    throw new SetupError(
      `${bin} --version printed no server version: pass the path of a redis-server or valkey-server.`,
    )
  if (!isAtLeast(version, '6.2')) throw new SetupError(`${bin} is ${product} ${version}, but 6.2 or later is required.`)
  return `${product.toLowerCase()}-${version}`
}

/** A folder for PATH with this server and its CLI under both names, because the pod scripts take the first they find. */
function linked(name, bin, env) {
  const near = [dirname(bin), env.PATH].join(delimiter)
  const clis = near.split(delimiter).flatMap((folder) => [join(folder, 'valkey-cli'), join(folder, 'redis-cli')])
  const cli = clis.find(isExecutable)
  if (!cli) throw new SetupError(`No redis-cli or valkey-cli was found next to ${bin} or on PATH: install one.`)
  const folder = join(FOLDER, 'path', name)
  rmSync(folder, { recursive: true, force: true })
  mkdirSync(folder, { recursive: true })
  for (const product of ['redis', 'valkey']) {
    symlinkSync(bin, join(folder, `${product}-server`))
    symlinkSync(resolve(cli), join(folder, `${product}-cli`))
  }
  return folder
}

/** The set-up step that finds or installs the servers, and lists them in SWITCHMASTER_SERVERS. */
export const setUpServers = (paths) => (env) => {
  // npm changes to the root of the workspace, and keeps the caller's folder in INIT_CWD.
  const given = paths.map((path) => resolve(env.INIT_CWD ?? '.', path))
  const bins = given.length > 0 ? given : PACKAGES.map((one) => installed(one, env))
  const byName = new Map(bins.map((bin) => [nameOf(bin, env), bin]))
  if (byName.size < bins.length)
    throw new SetupError('Two of the servers have the same version: pass each version once.')
  const servers = [...byName].map(([name, bin]) => ({ name, bin, folder: linked(name, bin, env) }))
  say(`testing ${[...byName.keys()].join(', ')}`)
  return { ...env, SWITCHMASTER_SERVERS: JSON.stringify(servers) }
}
