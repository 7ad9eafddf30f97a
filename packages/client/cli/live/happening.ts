import { type Address, formatAddress } from '#library/base/address.js'
import { type Clock, systemClock } from '#library/base/clock.js'
import { mayBeUp } from '#library/sentinels/replica-health.js'
import { TIME_PASSED } from '#library/topology/announcer.js'
import type { TopologyEvents } from '#library/topology/events.js'
import type { TopologyReplica } from '#library/topology/snapshot.js'
import type { Topology } from '#library/topology/topology.js'

type Payload<E extends keyof TopologyEvents> = Parameters<TopologyEvents[E]>[0]

/** A line of the log that `watch` shows. */
export interface LogLine {
  readonly event?: keyof TopologyEvents
  /** Milliseconds since 1970. */
  readonly at: number
  readonly text: string
}

/** Something that the sentinels told, as a person reads it. */
export interface Happening extends LogLine {
  readonly event: keyof TopologyEvents
  /** The event as a program gets it. */
  readonly payload: Payload<keyof TopologyEvents>
}

const at = (address: Address | undefined): string => (address ? formatAddress(address) : 'the master')

const list = (addresses: readonly Address[]): string => addresses.map(formatAddress).join(', ') || 'none'

const withState = (servers: ReadonlyArray<Address & { readonly status: string }>): string =>
  servers.map((server) => `${formatAddress(server)} ${server.status}`).join(', ') || 'none'

/** After a failover, the sentinels list each replica as disconnected until they have reconnected to it. */
const isUnchecked = (replica: TopologyReplica): boolean => replica.status === 'down' && mayBeUp(replica)

const asSentinelsSee = (replica: TopologyReplica): Address & { readonly status: string } =>
  isUnchecked(replica) ? { ...replica, status: 'not yet checked' } : replica

/** Such a list adds nothing to `watch`, which queries the replicas itself. */
export const hasUncheckedReplica = ({ payload }: Happening): boolean =>
  'replicas' in payload && payload.replicas.some(isUnchecked)

const WORDS: { readonly [E in keyof TopologyEvents]: (event: Payload<E>) => string } = {
  discovered: ({ master }) => `the master is ${at(master)}`,
  'failover-detected': ({ master }) => `failover of ${at(master)} started`,
  'candidate-selected': ({ candidate }) => `${at(candidate)} was selected for promotion`,
  switched: ({ from, to, standing, tookMs }) =>
    `master changed from ${at(from)} to ${at(to)}` +
    (tookMs === undefined ? '' : `, after ${tookMs} ms`) +
    (standing === 'provisional' ? ', not yet confirmed' : ''),
  confirmed: ({ master }) => `the sentinels confirmed ${at(master)}`,
  'rolled-back': ({ from, to }) => `promotion of ${at(from)} was not confirmed: rolled back to ${at(to)}`,
  fenced: () => 'a promotion is pending, so clients hold writes',
  // This process sends no writes, so its `tookMs` is not the pause that an application sees.
  released: ({ reason }) => `the promotion is no longer pending (${reason})`,
  'lease-expired': () => 'clients paused writes: the write lease has expired',
  'lease-waived': ({ tookMs }) => `clients resumed writes without a lease after ${tookMs} ms`,
  'lease-renewed': () => 'the write lease was renewed',
  aborted: ({ cause }) =>
    `${cause === TIME_PASSED ? 'no more news of the failover' : 'failover aborted'}: the master is unchanged`,
  'replicas-changed': ({ replicas }) =>
    `replicas, according to the sentinels: ${withState(replicas.map(asSentinelsSee))}`,
  'sentinels-changed': ({ sentinels }) => `sentinels: ${withState(sentinels)}`,
  'sentinel-put-aside': ({ sentinel, reason }) => `temporarily ignoring sentinel ${at(sentinel)} (${reason})`,
  'sentinel-tilt': ({ sentinel }) => `sentinel ${at(sentinel)} is in TILT mode and starts no failover`,
  'forewarning-lost': ({ unheard }) => `not receiving events from sentinels: ${list(unheard)}`,
  'forewarning-restored': () => 'receiving events from all sentinels again',
  'quorum-lost': ({ reachable, known }) => `majority lost: ${reachable} of ${known} sentinels reachable`,
  'quorum-restored': ({ reachable, known }) => `majority restored: ${reachable} of ${known} sentinels reachable`,
}

/** At first each sentinel counts as down until it has answered: for so long, only what comes out is told. */
const ARRIVAL_MS = 1000

/** Calls `tell` for everything that happens. The returned function ends that. */
export const onHappening = (
  topology: Pick<Topology, 'on' | 'off'>,
  tell: (happening: Happening) => void,
  clock: Clock = systemClock,
): (() => void) => {
  const arrivedAt = clock.now() + ARRIVAL_MS
  let cancel = (): void => {}
  const ends = (Object.keys(WORDS) as (keyof TopologyEvents)[]).map((event) => {
    const words = WORDS[event] as (payload: Payload<typeof event>) => string
    const listener = (payload: Payload<typeof event>): void => {
      const happening = { event, at: payload.at, text: words(payload), payload }
      const leftMs = arrivedAt - clock.now()
      if (event === 'sentinels-changed' && leftMs > 0) {
        cancel()
        cancel = clock.after(leftMs, () => tell(happening))
      } else {
        tell(happening)
      }
    }
    topology.on(event, listener)
    return () => topology.off(event, listener)
  })
  return () => {
    cancel()
    for (const end of ends) end()
  }
}

const two = (number: number): string => String(number).padStart(2, '0')

/** `05:29:14`, as the clock on the wall has it here. */
export const timeOfDay = (at: number): string => {
  const date = new Date(at)
  return [date.getHours(), date.getMinutes(), date.getSeconds()].map(two).join(':')
}

/** The same to the millisecond, which a failover is made of. */
export const exactTimeOfDay = (at: number): string =>
  `${timeOfDay(at)}.${String(new Date(at).getMilliseconds()).padStart(3, '0')}`
