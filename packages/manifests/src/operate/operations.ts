import { backup, replace, restore } from './backup.js'
import { clientCommand } from './client-command.js'
import { fence, unfence } from './fence.js'
import { forward } from './forward/forward.js'
import { hibernate, wake } from './hibernate.js'
import type { LiveCluster } from './live-cluster.js'
import { logs } from './logs.js'
import { forget, restart, scale } from './rollout.js'
import { statusOf } from './status.js'
import type { Steps } from './steps.js'
import { switchOver } from './switchover.js'

/** The positional argument of an operation. */
export interface OperationArgument {
  /** In commander's notation: `<required>`, `[optional]`, `<several...>`. */
  readonly syntax: string
  readonly form?: { readonly pattern: RegExp; readonly expected: string }
}

const NUMBER = { pattern: /^[1-9]\d{0,4}$/, expected: 'a whole number from 1 to 99999' }
const BACKUP = {
  pattern: /^redis-\w+\.rdb$/,
  expected: 'the name of a backup, such as redis-20261218T031700Z_x7k2p.rdb',
}

interface OperationFlags {
  readonly dryRun: boolean
  readonly acceptDataLoss: boolean
  readonly admin: boolean
}

interface Operation {
  readonly argument?: OperationArgument
  readonly description: string
  readonly run: (cluster: LiveCluster, steps: Steps, rest: readonly string[], flags: OperationFlags) => Promise<void>
}

/** The name of an operation. */
export type OperationName =
  | 'status'
  | 'logs'
  | 'switchover'
  | 'restart'
  | 'scale'
  | 'forget'
  | 'fence'
  | 'unfence'
  | 'backup'
  | 'restore'
  | 'replace'
  | 'hibernate'
  | 'wake'
  | 'forward'
  | 'doctor'
  | 'recover'

/** Each connection goes through the API server, which can take longer than the default timeout when a node is busy. */
const ofClient = (...args: readonly string[]): string[] => [...clientCommand(), ...args, '--timeout', '30s']

/** The commands for a running cluster, by name. */
export const OPERATIONS: Readonly<Record<OperationName, Operation>> = {
  status: {
    description: 'show the master and the state of each pod; fail if a pod is down or cannot reach its peers',
    run: async (cluster, steps) => steps.say(await statusOf(cluster)),
  },
  logs: {
    argument: { syntax: '[lines]', form: NUMBER },
    description: 'print the last log lines of all servers in time order (default: 100 of each)',
    run: (cluster, { say }, [lines = '100']) => logs(cluster, say, Number(lines)),
  },
  switchover: {
    argument: { syntax: '[pod]' },
    description: 'promote this Redis pod, or the best replica, without losing writes',
    run: (cluster, steps, [pod]) => switchOver(cluster, steps, pod),
  },
  restart: { description: 'perform a rolling restart in which the master restarts last', run: restart },
  scale: {
    argument: { syntax: '<replicas>', form: NUMBER },
    description: 'change the number of Redis pods',
    run: (cluster, steps, [replicas]) => scale(cluster, steps, Number(replicas)),
  },
  forget: { description: 'make the sentinels forget pods that were removed', run: forget },
  fence: {
    argument: { syntax: '<pods...>' },
    description: 'stop Redis in these pods and keep the pods, to inspect their volumes',
    run: fence,
  },
  unfence: { argument: { syntax: '<pods...>' }, description: 'start Redis in fenced pods again', run: unfence },
  backup: { description: 'back up a replica to the backup volume (needs backups enabled)', run: backup },
  restore: {
    argument: { syntax: '[backup]', form: BACKUP },
    description: 'restore this backup, or the latest one, into an empty cluster',
    run: restore,
  },
  replace: {
    argument: { syntax: '<backup>', form: BACKUP },
    description: 'back up the current data, then replace it with this backup',
    run: replace,
  },
  hibernate: { description: 'stop all pods and keep their data', run: hibernate },
  wake: { description: 'start a hibernating cluster', run: wake },
  forward: {
    argument: { syntax: '[command...]' },
    description:
      'forward local ports to the pods, and run the command after -- with the variables that new Redis() needs, or print them',
    run: (cluster, steps, command, { admin }) =>
      forward(cluster, steps, command, admin ? 'administrator' : 'application'),
  },
  doctor: {
    description: 'diagnose the cluster with `switchmaster doctor` of the installed client',
    run: async (cluster, steps) => forward(cluster, steps, ofClient('doctor'), 'administrator'),
  },
  recover: {
    description: 'show what the remaining pods have when nodes are lost; with --accept-data-loss, promote the best one',
    run: async (cluster, steps, _, { acceptDataLoss, dryRun }) =>
      forward(
        cluster,
        steps,
        ofClient('recover', ...(acceptDataLoss && !dryRun ? ['--accept-data-loss'] : [])),
        'administrator',
      ),
  },
}

/** Whether there is an operation of this name. */
export const isOperation = (name: string): name is OperationName => Object.hasOwn(OPERATIONS, name)
