import type { SentinelEvent } from '../../clusters/events.js'
import { parseSwitch } from '../../clusters/master.js'
import type { Recording } from '../../recording/read.js'

/** A replica that a sentinel has chosen, and told to be master from now on. */
export interface Choice {
  readonly at: number
  /** The sentinel that leads the failover. */
  readonly leader: string
  /** The chosen node's address. */
  readonly candidate: string
}

/** When the client was told that a node is going to be master, by its own word, oldest first. */
export const newsOf = ({ reports }: Recording, candidate: string): readonly number[] =>
  reports.flatMap((report) => {
    if (report.kind !== 'topology' || report.event !== 'candidate-selected') return []
    const { host, port } = (report.detail as { readonly candidate: { readonly host: string; readonly port: number } })
      .candidate
    return `${host}:${port}` === candidate ? [report.at] : []
  })

/** When the client heard of a choice. */
export const heardAt = (recording: Recording, { at, candidate }: Choice): number | undefined =>
  newsOf(recording, candidate).find((heard) => heard >= at)

/**
 * When the client gave up waiting for a promotion, and wrote to the master before again: it undid an early switch that nobody
 * had confirmed, or its fence had lasted for as long as it may.
 */
export const gaveUpWaiting = ({ reports }: Recording): readonly number[] =>
  reports.flatMap((report) => {
    if (report.kind !== 'topology') return []
    const isOver = report.event === 'released' && (report.detail as { readonly reason: string }).reason === 'timeout'
    return isOver || report.event === 'rolled-back' ? [report.at] : []
  })

export interface Switchover {
  /** The address that it has made master; none where it came to nothing. */
  readonly to: string | undefined
  readonly from: number
  readonly until: number
}

/** Reads `+selected-slave slave <host:port> <host> <port> @ <master's name> ...`. */
const choiceOf = ({ at, sentinel, payload }: SentinelEvent): Choice => {
  const [, , host, port] = payload.split(' ')
  return { at, leader: sentinel, candidate: `${host}:${port}` }
}

/** What sentinels said of replicas on one channel, oldest first. */
export const toldOn = ({ evidence }: Recording, channel: string): readonly Choice[] =>
  evidence
    .filter((line) => line.kind === 'sentinel' && line.channel === channel)
    .map((event) => choiceOf(event as SentinelEvent))
    .sort((one, other) => one.at - other.at)

/** The choices of all failovers, oldest first. */
export const choicesIn = (recording: Recording): readonly Choice[] => toldOn(recording, '+selected-slave')

/**
 * When a sentinel first stored a promotion that the hook or a switchover had announced; `Infinity` if none did. The leader
 * of such a failover publishes no `+promoted-slave`.
 */
export const announcedAt = (recording: Recording, { at, candidate }: Choice): number => {
  const isNews = (event: SentinelEvent): boolean =>
    ['+selected-slave', '+promoted-slave'].includes(event.channel)
      ? choiceOf(event).candidate === candidate
      : parseSwitch(event)?.to === candidate
  const next = recording.evidence.filter((line) => line.kind === 'sentinel').find((one) => one.at > at && isNews(one))
  return next?.channel === '+switch-master' ? next.at : Infinity
}

/** The promotions that a sentinel has stored, in either way, oldest first. */
export const recordsIn = (recording: Recording): readonly Choice[] =>
  choicesIn(recording)
    .map((choice) => ({ ...choice, at: announcedAt(recording, choice) }))
    .filter(({ at }) => at < Infinity)
    .concat(toldOn(recording, '+promoted-slave'))
    .sort((one, other) => one.at - other.at)

/**
 * Whether a sentinel that was ending a failover of its own has named another master in the place of this one, without
 * electing anybody.
 */
export const replacedAgain = (recording: Recording, { at, leader, candidate }: Choice): boolean =>
  recording.evidence.some(
    (line) =>
      line.kind === 'sentinel' &&
      line.sentinel !== leader &&
      line.at > at &&
      parseSwitch(line)?.from === candidate &&
      !choicesIn(recording).some((one) => one.leader === line.sentinel && one.at > at && one.at < line.at),
  )

/** When the chosen were told to become master: some 50 ms later, or much later where the leader stood still. */
export const ordersIn = (recording: Recording): readonly Choice[] => toldOn(recording, '+failover-state-wait-promotion')

/** When a fault made this node master behind the sentinels' backs, at some time between the two. */
export const raisedAt = ({ evidence }: Recording, node: string, from: number, until: number): number | undefined =>
  evidence.find(
    (line) =>
      line.kind === 'played' &&
      line.fault.startsWith('REPLICAOF NO ONE') &&
      line.on.includes(node) &&
      line.at <= until &&
      line.until >= from,
  )?.at

/** Every `switchover()`, by whomever it was called: meanwhile it has the master hold writes back. */
export const switchoversIn = ({ evidence, reports }: Recording): readonly Switchover[] => [
  ...evidence.flatMap((line) =>
    line.kind === 'played' && line.fault.startsWith('switchover()')
      ? [{ to: line.promoted, from: line.at, until: line.until }]
      : [],
  ),
  ...reports.flatMap((report) =>
    report.kind === 'switchover'
      ? [{ to: 'to' in report.result ? report.result.to : undefined, from: report.issuedAt, until: report.at }]
      : [],
  ),
]
