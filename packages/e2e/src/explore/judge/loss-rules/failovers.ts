import type { SentinelEvent } from '../../../cluster/events.js'
import { majorityOf, parseSwitch } from '../../../cluster/master.js'
import type { NodeSample } from '../../../cluster/sample.js'
import { nodeAt } from '../hearing.js'
import type { Played } from '../played.js'

/** One failover as the servers' logs show it. Servers appear by name, and what never happened is at `Infinity`. */
export interface Failover {
  readonly leader: string
  /** The master that the leader replaces. */
  readonly master: string
  readonly candidate: string
  readonly selectedAt: number
  /** The candidate's first sample as a master. */
  readonly promoted: NodeSample | undefined
  /** Whether the leader published `+promoted-slave`. */
  readonly isRecorded: boolean
  /** When a majority of the sentinels named the candidate. */
  readonly adoptedAt: number
  /** When the leader finished, aborted or forgot the failover. */
  readonly endedAt: number
}

const ENDINGS = /^(\+switch-master|-failover-abort-.*|\+reset-master|-monitor)$/

export const samplesOf = ({ evidence }: Played, node: string): readonly NodeSample[] =>
  evidence.filter((line): line is NodeSample => line.kind === 'sample' && line.node === node)

const failoverOf = (played: Played, selection: SentinelEvent): Failover => {
  const { at: selectedAt, sentinel: leader, payload } = selection
  // The payload is `slave <name> <host> <port> @ <master name> <host> <port>`.
  const [, , host, port, , , masterHost, masterPort] = payload.split(' ')
  const address = `${host}:${port}`
  const candidate = nodeAt(played, address)
  const later = played.evidence.slice(played.evidence.indexOf(selection) + 1)
  const events = later.filter((line) => line.kind === 'sentinel')
  const end = later.find(
    (line) =>
      (line.kind === 'exit' && line.node === leader) ||
      (line.kind === 'sentinel' && line.sentinel === leader && ENDINGS.test(line.channel)),
  )
  const endedAt = end?.at ?? Infinity
  const record = events.find(
    ({ sentinel, channel, at }) => sentinel === leader && channel === '+promoted-slave' && at <= endedAt,
  )
  const naming = events.filter((event) => parseSwitch(event)?.to === address)
  const firstOfEach = [...Map.groupBy(naming, ({ sentinel }) => sentinel).values()].map(([first]) => first?.at)
  return {
    leader,
    master: nodeAt(played, `${masterHost}:${masterPort}`),
    candidate,
    selectedAt,
    promoted: samplesOf(played, candidate).find(({ role, askedAt }) => role === 'master' && askedAt >= selectedAt),
    isRecorded: record !== undefined,
    adoptedAt: firstOfEach[majorityOf(played.run.sentinels.length) - 1] ?? Infinity,
    endedAt,
  }
}

/** Every failover that selected a replica, oldest first. */
export const failoversIn = (played: Played): readonly Failover[] =>
  played.evidence.flatMap((line) =>
    line.kind === 'sentinel' && line.channel === '+selected-slave' ? [failoverOf(played, line)] : [],
  )
