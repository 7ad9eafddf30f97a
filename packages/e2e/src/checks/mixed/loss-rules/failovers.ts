import type { SentinelEvent } from '../../../clusters/events.js'
import { majorityOf, parseSwitch } from '../../../clusters/master.js'
import type { NodeSample } from '../../../clusters/sample.js'
import type { Recording } from '../../../recording/read.js'
import { announcedAt } from '../choices.js'
import { nodeAt } from '../notifications.js'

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
  /** When a sentinel first named the candidate, if the hook or a switchover announced it before the leader. */
  readonly announcedAt: number
  /** When a majority of the sentinels named the candidate. */
  readonly adoptedAt: number
  /** When the leader finished, aborted or forgot the failover. */
  readonly endedAt: number
}

const ENDINGS = /^(\+switch-master|-failover-abort-.*|\+reset-master|-monitor)$/

export const samplesOf = ({ evidence }: Recording, node: string): readonly NodeSample[] =>
  evidence.filter((line): line is NodeSample => line.kind === 'sample' && line.node === node)

const failoverOf = (recording: Recording, selection: SentinelEvent): Failover => {
  const { at: selectedAt, sentinel: leader, payload } = selection
  // The payload is `slave <name> <host> <port> @ <master name> <host> <port>`.
  const [, , host, port, , , masterHost, masterPort] = payload.split(' ')
  const address = `${host}:${port}`
  const candidate = nodeAt(recording, address)
  const later = recording.evidence.slice(recording.evidence.indexOf(selection) + 1)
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
    master: nodeAt(recording, `${masterHost}:${masterPort}`),
    candidate,
    selectedAt,
    promoted: samplesOf(recording, candidate).find(({ role, askedAt }) => role === 'master' && askedAt >= selectedAt),
    isRecorded: record !== undefined,
    announcedAt: announcedAt(recording, { at: selectedAt, leader, candidate: address }),
    adoptedAt: firstOfEach[majorityOf(recording.run.sentinels.length) - 1] ?? Infinity,
    endedAt,
  }
}

/** Every failover that selected a replica, oldest first. */
export const failoversIn = (recording: Recording): readonly Failover[] =>
  recording.evidence.flatMap((line) =>
    line.kind === 'sentinel' && line.channel === '+selected-slave' ? [failoverOf(recording, line)] : [],
  )
