import type { WorkerName } from '../base/worker-names.js'
import type { Activity } from '../clusters/activity.js'

/** A sentinel by its number, from 0 up. */
export type SentinelName = `sentinel-${number}`

/**
 * A server by the part it plays at the moment of the fault: `replica-0` is the first of those that are not the master,
 * `former` the master before the last change. `candidate` and `leader` are awaited: the replica that the next failover
 * chooses, and the sentinel that leads it, in the window between its choice and the promotion.
 */
export type Target = 'master' | 'former' | 'candidate' | 'leader' | `replica-${number}` | SentinelName

/** How long the steady traffic is paused before the first turn of a `busy` fault. */
export const QUIET_MS = 200

/** One end of a link: a server, or the client under test. */
export type End = 'client' | Target

/** The events that only the leader of a failover publishes, in their order. */
export const FAILOVER_STEPS = [
  '+elected-leader',
  '+selected-slave',
  '+failover-state-wait-promotion',
  '+promoted-slave',
  '+slave-reconf-sent',
  '+failover-end',
] as const

/** The methods with which a program stops its clients. */
export const STOPS = ['close', 'quit', 'disconnect'] as const

export type Stop = (typeof STOPS)[number]

/** The faults that hit the server scripts and no server. */
export const SCRIPT_FAULTS: readonly FaultKind[] = ['kill-scripts', 'freeze-scripts', 'delay-hook', 'repeat-hook']

/** Everything that can be done to a cluster and to the client under test. What lasts ends by itself. */
export type Fault =
  | { readonly kind: 'failover'; readonly by: SentinelName }
  | { readonly kind: 'switchover'; readonly by: 'client' | 'operator' }
  | {
      readonly kind: 'kill'
      readonly target: Target
      readonly signal: 'SIGKILL' | 'SIGTERM'
      readonly backAfterMs: number
      /** SIGKILL then also kills the server's scripts, and SIGTERM goes to its supervisor. */
      readonly withScripts?: boolean
    }
  /** SIGKILL to the sentinel that next publishes `step`, `afterMs` later. */
  | {
      readonly kind: 'kill-leader'
      readonly step: (typeof FAILOVER_STEPS)[number]
      readonly afterMs: number
      readonly backAfterMs: number
      readonly withScripts?: boolean
    }
  /** These hit a data node's supervisor or a sentinel's running hooks, `afterMs` after the target is known. */
  | { readonly kind: 'kill-scripts'; readonly target: Target; readonly afterMs: number }
  | { readonly kind: 'freeze-scripts'; readonly target: Target; readonly afterMs: number; readonly forMs: number }
  /** Until the end of the round, every sentinel's hook runs `afterMs` late, or a second time after `afterMs`. */
  | { readonly kind: 'delay-hook'; readonly afterMs: number }
  | { readonly kind: 'repeat-hook'; readonly afterMs: number }
  | { readonly kind: 'freeze'; readonly target: Target | 'client'; readonly forMs: number }
  /** The target's machine goes silent: a data node, its sentinel and their scripts. */
  | { readonly kind: 'lose-machine'; readonly target: Target; readonly forMs: number }
  /** The event loop of the client's process computes. */
  | { readonly kind: 'block'; readonly forMs: number }
  /** After {@link QUIET_MS}, the client's process computes in consecutive turns of its event loop and writes in each. */
  | { readonly kind: 'busy'; readonly turnsMs: readonly number[] }
  /** The client sends a script that runs for this long, and writes behind it. */
  | { readonly kind: 'slow-script'; readonly forMs: number }
  /** The client issues this many writes in one tick. */
  | { readonly kind: 'batch'; readonly writes: number; readonly as: 'commands' | 'pipeline' | 'transaction' }
  /**
   * Another process starts on the client's machine, and runs these workers in a database of its own. At the end, it begins a
   * round of calls, and stops its clients `lagMs` later without waiting for them.
   */
  | {
      readonly kind: 'visit'
      readonly workers: readonly WorkerName[]
      readonly forMs: number
      readonly stop: Stop
      readonly lagMs: number
    }
  /** Ends the faults so far, and stops the schedule's clock until the cluster is healthy and all replicas are in sync. */
  | { readonly kind: 'settle' }
  /** Ends the faults so far, and stops the clock until the activity is in progress. `target` restarts, except for a snapshot. */
  | { readonly kind: 'begin'; readonly activity: Activity; readonly target: `replica-${number}` }
  | {
      readonly kind: 'cut'
      readonly one: End
      /** `servers` are all other data nodes and the sentinels, and `everybody` includes the client. */
      readonly other: End | 'everybody' | 'servers' | 'replicas'
      readonly how: 'drop' | 'reset'
      readonly forMs: number
    }
  | { readonly kind: 'delay'; readonly one: End; readonly other: End; readonly ms: number; readonly forMs: number }
  | { readonly kind: 'reset'; readonly one: End; readonly other: End }
  /** A proxy loses the far side of the existing connections, and resets them only at the end. New connections work. */
  | { readonly kind: 'blackhole'; readonly one: End; readonly other: End; readonly forMs: number }
  /** CONFIG SET, and back. */
  | {
      readonly kind: 'set'
      readonly target: Target
      readonly name: string
      readonly value: string
      readonly forMs: number
    }
  /** Nothing can be saved: the server answers MISCONF to writes, and to the sentinels' PING. Takes save points. */
  | { readonly kind: 'fail-disk'; readonly target: Target; readonly forMs: number }
  /** CLIENT KILL for all clients but replicas and sentinels. */
  | { readonly kind: 'disconnect'; readonly target: Target }
  /** A script that does not end: the server answers BUSY once `lua-time-limit` is over, and a sentinel kills it. */
  | { readonly kind: 'script'; readonly target: Target }
  /** SENTINEL RESET: it forgets all replicas and sentinels, and finds them again. */
  | { readonly kind: 'reset-sentinel'; readonly sentinel: SentinelName }
  /** SENTINEL REMOVE, and MONITOR with the master of that moment, under epoch 0. */
  | { readonly kind: 'forget-master'; readonly sentinel: SentinelName; readonly forMs: number }
  /** SENTINEL SET on all sentinels, and back. */
  | {
      readonly kind: 'set-sentinels'
      readonly name: 'quorum' | 'down-after-milliseconds'
      readonly value: number
      readonly forMs: number
    }
  /** SENTINEL SIMULATE-FAILURE: whoever leads the next failover crashes once it has promoted a replica. */
  | { readonly kind: 'crash-leader' }
  /** REPLICAOF NO ONE, behind the sentinels' backs. */
  | { readonly kind: 'raise'; readonly target: `replica-${number}` }
  /** A new password everywhere, the old one being accepted until all have the new one. */
  | { readonly kind: 'rotate-password' }
  /** `sentinel-0` says to the client what is not so: that another node is master, that it is so for ever, or too much. */
  | { readonly kind: 'lie'; readonly what: 'another-master' | 'high-epoch' | 'flood'; readonly forMs: number }

export type FaultKind = Fault['kind']

export type FaultOf<Kind extends FaultKind> = Extract<Fault, { kind: Kind }>

/** What is done to the cluster alone, so that it can be done under any client; freezing the client's process is part of it. */
export type ClusterFault = Exclude<
  Fault,
  Load | { kind: 'switchover' | 'block' | 'forget-master' | 'lie' | 'settle' | 'begin' | 'visit' }
>

/** Work that the client's process does on top of its steady traffic. */
export type Load = FaultOf<'busy' | 'slow-script' | 'batch'>

/** How long a fault lasts by itself. */
export const durationOf = (fault: Fault): number =>
  'forMs' in fault ? fault.forMs : 'backAfterMs' in fault ? fault.backAfterMs : 0

/** Whether a step ends a round of its schedule. */
export const stopsClock = ({ kind }: Fault): boolean => kind === 'settle' || kind === 'begin'

/** Whether a fault takes a network whose links can be broken. */
export const concernsLinks = ({ kind }: Fault): boolean => ['cut', 'delay', 'reset', 'blackhole'].includes(kind)

/** Whether it is a link of the client that is broken. */
export const concernsClient = (fault: Fault): boolean =>
  concernsLinks(fault) && 'one' in fault && (fault.one === 'client' || fault.other === 'client')

/** Whether a fault waits for the next failover to choose its candidate. */
export const awaitsChoice = (fault: Fault): boolean =>
  'target' in fault && (fault.target === 'candidate' || fault.target === 'leader')

/** Whether a fault takes a cluster with the server scripts. */
export const needsHooks = (fault: Fault): boolean =>
  SCRIPT_FAULTS.includes(fault.kind) || ('withScripts' in fault && fault.withScripts === true)

const andScripts = (fault: Fault): string => (needsHooks(fault) ? ' and its scripts' : '')

/** A fault in one line, as it is printed. */
export const describeFault = (fault: Fault): string => {
  switch (fault.kind) {
    case 'failover':
      return `SENTINEL FAILOVER by ${fault.by}`
    case 'switchover':
      return `switchover() by the ${fault.by}`
    case 'kill':
      return `${fault.signal} to the ${fault.target}${andScripts(fault)}, restart after ${fault.backAfterMs} ms`
    case 'kill-leader':
      return `SIGKILL to the leader${andScripts(fault)} ${fault.afterMs} ms after ${fault.step}, restart after ${fault.backAfterMs} ms`
    case 'kill-scripts':
      return `SIGKILL to the scripts of the ${fault.target} after ${fault.afterMs} ms`
    case 'freeze-scripts':
      return `the scripts of the ${fault.target} are frozen after ${fault.afterMs} ms, for ${fault.forMs} ms`
    case 'delay-hook':
      return `the hook runs ${fault.afterMs} ms late`
    case 'repeat-hook':
      return `the hook runs a second time after ${fault.afterMs} ms`
    case 'freeze':
      return `the ${fault.target} is frozen for ${fault.forMs} ms`
    case 'lose-machine':
      return `the machine of the ${fault.target} is lost for ${fault.forMs} ms`
    case 'block':
      return `the client's event loop is busy for ${fault.forMs} ms`
    case 'busy':
      return `the client writes after event loop turns of ${fault.turnsMs.join(', ')} ms`
    case 'slow-script':
      return `the client writes behind a script that runs for ${fault.forMs} ms`
    case 'batch':
      return `the client issues ${fault.writes} writes in one tick (${fault.as})`
    case 'visit':
      return `another process runs ${fault.workers.join(', ')} for ${fault.forMs} ms, and stops with ${fault.stop}()`
    case 'settle':
      return 'wait until the cluster has settled'
    case 'begin':
      return `begin a ${fault.activity}${fault.activity === 'snapshot' ? '' : `, with a restart of ${fault.target}`}`
    case 'cut':
      return `partition between ${fault.one} and ${fault.other} for ${fault.forMs} ms (${fault.how})`
    case 'delay':
      return `${fault.ms} ms of latency from ${fault.one} to ${fault.other} for ${fault.forMs} ms`
    case 'reset':
      return `connections between ${fault.one} and ${fault.other} are reset`
    case 'blackhole':
      return `connections between ${fault.one} and ${fault.other} are silent for ${fault.forMs} ms`
    case 'set':
      return `${fault.name} is ${fault.value} on the ${fault.target} for ${fault.forMs} ms`
    case 'fail-disk':
      return `the ${fault.target} cannot save for ${fault.forMs} ms`
    case 'disconnect':
      return `CLIENT KILL for all clients of the ${fault.target}`
    case 'script':
      return `a script keeps the ${fault.target} busy until a sentinel kills it`
    case 'reset-sentinel':
      return `SENTINEL RESET on ${fault.sentinel}`
    case 'forget-master':
      return `SENTINEL REMOVE on ${fault.sentinel}, MONITOR after ${fault.forMs} ms`
    case 'set-sentinels':
      return `${fault.name} is ${fault.value} for ${fault.forMs} ms`
    case 'crash-leader':
      return 'the leader of the failover crashes after the promotion'
    case 'raise':
      return `REPLICAOF NO ONE on ${fault.target}`
    case 'rotate-password':
      return 'password rotation on all nodes'
    case 'lie':
      return `sentinel-0 lies to the client for ${fault.forMs} ms (${fault.what})`
    default:
      return fault satisfies never
  }
}

const LEAVES_CLUSTER_ALONE: readonly FaultKind[] = [
  'block',
  'busy',
  'slow-script',
  'batch',
  'visit',
  'rotate-password',
  // The guarantees for one fault have to hold during every activity.
  'begin',
  ...SCRIPT_FAULTS,
]

/** Whether a step counts for "one fault at a time". Stress on the client's process does not, nor does a fault of a script. */
export const disturbsCluster = (kind: FaultKind, isOnClient: boolean): boolean =>
  !LEAVES_CLUSTER_ALONE.includes(kind) && !(kind === 'freeze' && isOnClient)
