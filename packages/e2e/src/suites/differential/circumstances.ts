import { setTimeout as sleep } from 'node:timers/promises'
import * as fc from 'fast-check'
import type { LocalCluster } from '../../clusters/local/cluster.js'
import type { LocalNode } from '../../clusters/local/server-process.js'
import type { ClientPlace } from '../../clusters/network.js'
import { type Arrivals, anyArrivals } from './actions/arrivals.js'
import { anyStall, type Stall } from './actions/stall.js'
import type { Ending } from './actions/tagged.js'
import { isFault, type Kind } from './moments.js'

/** What a simulated seed draws besides its program. Programs in real time share their servers and their process. */
export interface Circumstances {
  /** `replica-serve-stale-data no` */
  readonly refusesStaleReads?: true
  /** `min-replicas-to-write 1` */
  readonly needsReplica?: true
  /** An offline queue hides the moments in which the client fails to hold a command, so more programs go without. */
  readonly enableOfflineQueue?: false
  /** How late the sentinels' messages reach the client. */
  readonly sentinelLagMs?: number
  /** How late the first master's replies reach the client. */
  readonly replyLagMs?: number
  /** The same for the other nodes, so that the client sees the promotion late. */
  readonly replicaReplyLagMs?: number
  /** How late the acknowledgements of so many replicas reach the first master. */
  readonly ackLag?: { readonly replicas: number; readonly ms: number }
  readonly stall?: Stall
  readonly arrivals?: readonly Arrivals[]
  /** The probability that the relay begins a refusal before a command. */
  readonly refusalChance?: number
  /** The probability that it cuts the connection at a packet or a write. */
  readonly cutChance?: number
  /** How late its replies reach the client. */
  readonly relayLagMs?: number
  /** The client's batches stop after a few replies. */
  readonly smallBatches?: true
  readonly ending?: Ending
}

/** Shrinking removes the circumstance. */
const sometimes = <Name extends keyof Circumstances>(
  percent: number,
  name: Name,
  value: fc.Arbitrary<NonNullable<Circumstances[Name]>>,
): fc.Arbitrary<Circumstances> =>
  fc.oneof(
    { withCrossShrink: true },
    { arbitrary: fc.constant({}), weight: 100 - percent },
    { arbitrary: value.map((drawn) => ({ [name]: drawn })), weight: percent },
  )

const anyAckLag = fc.record(
  { replicas: fc.constantFrom(1, 2, 2), ms: fc.constantFrom(20, 100, 300) },
  { noNullPrototype: true },
)

const ofRelay = [
  sometimes(90, 'refusalChance', fc.constantFrom(0.01, 0.03, 0.06)),
  sometimes(65, 'cutChance', fc.constantFrom(0.02, 0.06)),
  sometimes(50, 'relayLagMs', fc.constantFrom(3, 8)),
  sometimes(50, 'smallBatches', fc.constant(true)),
  sometimes(65, 'ending', fc.constantFrom('quit', 'disconnect', 'leak check')),
  sometimes(40, 'enableOfflineQueue', fc.constant(false)),
]

const ofCluster = (kind: Kind): readonly fc.Arbitrary<Circumstances>[] => [
  sometimes(50, 'refusesStaleReads', fc.constant(true)),
  sometimes(40, 'needsReplica', fc.constant(true)),
  sometimes(isFault(kind) ? 0 : 35, 'enableOfflineQueue', fc.constant(false)),
  // Only switchover() stops the old master, so only there may the news come late.
  sometimes(kind === 'switchover' ? 60 : 0, 'sentinelLagMs', fc.constantFrom(10, 40, 150, 150)),
  // A fault controls the network itself.
  sometimes(isFault(kind) ? 0 : 50, 'ackLag', anyAckLag),
  sometimes(isFault(kind) ? 0 : 25, 'replyLagMs', fc.constantFrom(20, 150, 150)),
  sometimes(40, 'stall', anyStall),
  sometimes(85, 'arrivals', fc.array(anyArrivals, { minLength: 1, maxLength: 4 })),
  sometimes(isFault(kind) ? 0 : 30, 'replicaReplyLagMs', fc.constantFrom(20, 80)),
]

/** Without an offline queue, the application asks for an error while a cut connection is being replaced. */
const withOfflineQueueForCuts = (drawn: Circumstances): Circumstances => {
  const { enableOfflineQueue: _, ...others } = drawn
  return drawn.cutChance ? others : drawn
}

export const anyCircumstances = (kind: Kind): fc.Arbitrary<Circumstances> =>
  fc
    .tuple(...(kind === 'relay' ? ofRelay : ofCluster(kind)))
    .map((parts) => withOfflineQueueForCuts(Object.assign({}, ...parts)))

/**
 * Without exactly-once writes, a reply that is read over 40 ms after the sentinels' choice may count as lost. Only a switchover
 * rules that out.
 */
export const withoutLateReplies = (drawn: Circumstances, kind: Kind): Circumstances => {
  const { stall, replyLagMs, ...others } = drawn
  if (kind === 'switchover') return drawn
  const isEarly = stall?.at === 'requested' || stall?.at === 'stopping'
  return { ...others, ...(stall && !isEarly && { stall }), ...(replyLagMs && { replyLagMs: Math.min(replyLagMs, 20) }) }
}

export const configOf = ({
  refusesStaleReads,
  needsReplica,
  refusalChance,
}: Circumstances): Readonly<Record<string, string>> => ({
  ...(refusalChance && { 'enable-debug-command': 'yes', 'busy-reply-threshold': '1' }),
  ...(refusesStaleReads && { 'replica-serve-stale-data': 'no' }),
  ...(needsReplica && { 'min-replicas-to-write': '1' }),
})

export const slowLinks = async (
  { sentinelLagMs, replyLagMs, replicaReplyLagMs, ackLag }: Circumstances,
  cluster: LocalCluster,
  clients: ClientPlace,
): Promise<void> => {
  if (sentinelLagMs) await cluster.delay(cluster.sentinels, clients, sentinelLagMs)
  if (replyLagMs) await cluster.delay(cluster.master, clients, replyLagMs)
  if (replicaReplyLagMs) await cluster.delay(cluster.replicas, clients, replicaReplyLagMs)
  if (ackLag) await cluster.delay(cluster.replicas.slice(0, ackLag.replicas), cluster.master, ackLag.ms)
}

/** Ends the pause at the demotion, as its expiry would. Otherwise the client leaves before the old master refuses anything. */
export const unpauseWhenDemoted = async (cluster: LocalCluster, node: LocalNode): Promise<void> => {
  // The switchover closes this connection too.
  const ask = (...command: [string, ...string[]]): Promise<string> =>
    cluster.command(node, ...command).then(String, () => '')
  for (let polls = 0; polls < 1000; polls++, await sleep(2))
    if ((await ask('ROLE')).startsWith('slave') && (await ask('CLIENT', 'UNPAUSE'))) return
}
