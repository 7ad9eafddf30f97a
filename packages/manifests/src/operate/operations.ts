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

/** What an operation is told behind its name. */
export type Takes =
  | 'nothing'
  | 'one pod or none'
  | 'pods'
  | 'a number'
  | 'a number or none'
  | 'a backup'
  | 'a backup or none'
  | 'a program or none'

interface Operation {
  readonly takes: Takes
  readonly says: string
  readonly run: (cluster: LiveCluster, steps: Steps, rest: readonly string[]) => Promise<void>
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

/** Each connection goes through the API server, which can take longer than the default timeout when a node is busy. */
const DOCTOR = ['doctor', '--timeout', '30000']

/** What can be done with a cluster that runs, by the name of the command. */
export const OPERATIONS: Readonly<Record<OperationName, Operation>> = {
  status: {
    takes: 'nothing',
    says: 'what every pod says, and who is master',
    run: async (cluster, steps) => steps.say(await statusOf(cluster)),
  },
  logs: {
    takes: 'a number or none',
    says: 'the last lines of all servers (100 of each), in the order in which they were written',
    run: (cluster, { say }, [lines = '100']) => logs(cluster, say, Number(lines)),
  },
  switchover: {
    takes: 'one pod or none',
    says: 'make this redis pod the master, or the best replica; no write is lost',
    run: (cluster, steps, [pod]) => switchOver(cluster, steps, pod),
  },
  restart: { takes: 'nothing', says: 'restart all pods one after the other, with one switchover', run: restart },
  scale: {
    takes: 'a number',
    says: 'change the number of redis pods',
    run: (cluster, steps, [replicas]) => scale(cluster, steps, Number(replicas)),
  },
  forget: { takes: 'nothing', says: 'have the sentinels forget pods that are gone for good', run: forget },
  fence: { takes: 'pods', says: 'take Redis out of pods, which stay, to look at their volumes', run: fence },
  unfence: { takes: 'pods', says: 'let Redis into them again', run: unfence },
  backup: { takes: 'nothing', says: 'copy a replica to the volume of the backups (overlay backup)', run: backup },
  restore: {
    takes: 'a backup or none',
    says: 'the last backup, or this one, into a cluster without data',
    run: restore,
  },
  replace: { takes: 'a backup', says: 'put it in the place of all data, which is backed up first', run: replace },
  hibernate: { takes: 'nothing', says: 'end all pods and keep their data', run: hibernate },
  wake: { takes: 'nothing', says: 'start them again', run: wake },
  forward: {
    takes: 'a program or none',
    says: 'run a program here whose new Redis() reaches the cluster, or print the variables for it',
    run: forward,
  },
  doctor: {
    takes: 'nothing',
    says: 'find what is wrong, with the command that cures it: `switchmaster doctor` of the installed client',
    run: async (cluster, steps) => forward(cluster, steps, [...clientCommand(), ...DOCTOR]),
  },
}

/** Whether there is an operation of this name. */
export const isOperation = (name: string): name is OperationName => Object.hasOwn(OPERATIONS, name)

/** Why an operation cannot do anything with what it is told, or undefined where it can. */
export const whyNot = (name: OperationName, rest: readonly string[]): string | undefined => {
  const { takes } = OPERATIONS[name]
  const [first, ...others] = rest
  switch (takes) {
    case 'nothing':
      return first === undefined ? undefined : `Expected nothing behind ${name}, got '${first}'.`
    case 'one pod or none':
      return others.length === 0 ? undefined : `Expected one pod behind ${name}, got ${rest.length}.`
    case 'a program or none':
      return undefined
    case 'pods':
      return first === undefined ? `Expected the names of pods behind ${name}, like redis-1.` : undefined
    case 'a backup':
    case 'a backup or none':
      if (first === undefined && takes === 'a backup or none') return undefined
      return others.length === 0 && /^redis-\w+\.rdb$/.test(first ?? '')
        ? undefined
        : `Expected the name of a backup behind ${name}, like redis-20261218T031700Z_x7k2p.rdb, got '${rest.join(' ')}'.`
    case 'a number':
    case 'a number or none':
      if (first === undefined && takes === 'a number or none') return undefined
      return others.length === 0 && /^[1-9]\d{0,4}$/.test(first ?? '')
        ? undefined
        : `Expected a number behind ${name}, got '${rest.join(' ')}'.`
    default:
      return takes satisfies never
  }
}
