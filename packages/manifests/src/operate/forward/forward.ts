import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { ManifestsError } from '../../errors.js'
import type { LiveCluster } from '../live-cluster.js'
import type { Steps } from '../steps.js'
import { environmentOf, exported, loginFor, mixed, type Reachable, type Role } from './environment.js'
import { openTunnel, type Tunnel } from './tunnel.js'
import { whereaboutsOf } from './whereabouts.js'

/** Each in a file that nobody else can read; by the variable that names the file. */
const inFiles = async (folder: string, secrets: Readonly<Record<string, string>>): Promise<Record<string, string>> => {
  const files = Object.entries(secrets).map(async ([variable, secret]) => {
    const file = join(folder, variable.replace(/_FILE$/, ''))
    await writeFile(file, secret, { mode: 0o600 })
    return [variable, file]
  })
  return Object.fromEntries(await Promise.all(files))
}

const runProgram = async (
  [command = '', ...args]: readonly string[],
  env: Record<string, string | undefined>,
  signal: AbortSignal,
): Promise<void> => {
  const program = spawn(command, args, { stdio: 'inherit', env })
  // A terminal tells it itself; whoever ends this command by its id means both.
  signal.addEventListener('abort', () => program.kill('SIGTERM'), { once: true })
  const [code, by] = await once(program, 'close').catch((error: Error) => {
    throw new ManifestsError('NOT_DONE', `Cannot run ${command}: ${error.message}`, error)
  })
  if (code !== 0 && !signal.aborted)
    throw new ManifestsError('NOT_DONE', `${command} ${by ? `was ended by ${by}` : `exited with status ${code}`}.`)
}

/**
 * Opens a port of this machine for each pod, and runs a program whose `new Redis()` goes through them. Without one it prints the
 * variables for it, and keeps the ports open until it is ended.
 */
export const forward = async (
  cluster: LiveCluster,
  { say }: Steps,
  command: readonly string[],
  role: Role,
): Promise<void> => {
  const { signal, subject } = cluster
  const whereabouts = await whereaboutsOf(cluster)
  const { names, secrets } = loginFor(role, whereabouts)
  const folder = await mkdtemp(join(tmpdir(), 'switchmaster-'))
  const tunnels: Tunnel[] = []
  try {
    const reachable: Reachable[] = []
    for (const server of whereabouts.servers) {
      const tunnel = await openTunnel(cluster, `${cluster.prefix}${server.pod}`, server.listensOn)
      tunnels.push(tunnel)
      reachable.push({ ...server, at: `127.0.0.1:${tunnel.localPort}` })
    }
    const environment = {
      ...environmentOf(reachable, subject.masterName),
      ...names,
      ...(await inFiles(folder, secrets)),
    }
    if (command.length > 0) {
      await runProgram(command, mixed(process.env, environment), signal)
      return
    }
    for (const line of exported(environment)) say(line)
    say('# With these variables, applications can reach the cluster until you stop this command.')
    if (!signal.aborted) await once(signal, 'abort')
  } finally {
    for (const tunnel of tunnels) tunnel.close()
    await rm(folder, { recursive: true, force: true })
  }
}
