import type { FaultRecord } from '../../faults/context.js'
import type { Acknowledged, Recording } from '../../recording/read.js'
import { type Choice, heardAt } from './choices.js'

/** How long news takes to a client that runs. After a longer pause it reads the news before it writes. */
export const NEWS_MS = 25

/** How long an answer may take that a busy master gives, or a busy client reads. */
export const ANSWER_MS = 100

/**
 * How long a client may go on that knows that it does not hear the leader: the promoted node itself tells it, 50 ms later
 * on a quiet machine. Schedules are played several at a time.
 */
const WATCHED_MS = 250

/** Where it does not know that yet, or the leader lies, the other sentinels tell: a second after the promotion. */
const OTHERS_MS = 1500

/** How long a client may take to find a sentinel again once that can be reached. */
const RECONNECT_MS = 6000

/** How long what was held up in the network may take once the link is whole again. */
export const SENT_AGAIN_MS = 1000

/**
 * How late the client may have known of a choice because of what was done to the leader, to the client's links, or to
 * both, in milliseconds: only the leader tells. 0 where nothing was.
 */
export const latenessOf = (recording: Recording, choice: Choice): number => {
  const { at, leader } = choice
  // What is done to a link in the same moment may swallow the news.
  const arrived = Math.min(at + NEWS_MS, heardAt(recording, choice) ?? Number.POSITIVE_INFINITY)
  const lateness = faultsIn(recording).map((fault) => {
    if (fault.at > arrived || !(fault.on.includes(leader) || isCutOff(fault, 'client'))) return 0
    const isOver = fault.until < at
    if (isOver && (fault.until + RECONNECT_MS < at || !isUnheard(recording, choice))) return 0
    if (typeof fault.link === 'number') return isOver ? 0 : fault.link + WATCHED_MS
    // Nobody can tell it anything before that is over.
    const cutOffMs = !isOver && isCutOff(fault, 'client') ? fault.until - at + WATCHED_MS : 0
    const isLying = fault.fault.startsWith(`${leader} lies`)
    const isDeaf = isOver || isLying || isBetween(fault, 'client', leader)
    return isDeaf ? Math.max(cutOffMs, deafness(recording, choice, isLying)) : 0
  })
  return Math.max(0, ...lateness)
}

const deafness = (recording: Recording, choice: Choice, isLying: boolean): number => {
  const alone = aloneUntil(recording, choice.at)
  if (alone !== undefined) return alone - choice.at + WATCHED_MS
  return !isLying && isUnheard(recording, choice) ? WATCHED_MS : OTHERS_MS
}

/** When something may have arrived at the client that it read at `at`. */
export const arrivedBy = (recording: Recording, server: string, at: number): number => {
  const node = nodeAt(recording, server)
  const held = [
    ...recording.reports
      .filter((report) => report.kind === 'stall')
      .map((stall) => ({ from: stall.from, until: stall.at + NEWS_MS })),
    ...faultsIn(recording)
      .filter((fault) => isBetween(fault, 'client', node))
      .map((fault) => ({ from: fault.at, until: fault.until + SENT_AGAIN_MS })),
  ]
  return Math.min(at, ...held.filter(({ from, until }) => from <= at && at <= until).map(({ from }) => from))
}

/** How much of a time the client did not stand still. */
export const awakeMs = ({ reports }: Recording, from: number, until: number): number =>
  reports.reduce(
    (ms, report) =>
      report.kind === 'stall' ? ms - Math.max(0, Math.min(until, report.at) - Math.max(from, report.from)) : ms,
    until - from,
  )

/** When the answer to a call may have arrived. Where the client stood still meanwhile, it may have lain in its socket all the time. */
export const answeredBy = (recording: Recording, { issuedAt, settled: { server, at } }: Acknowledged): number => {
  const stalls = recording.reports.flatMap((report) => (report.kind === 'stall' ? [report] : []))
  // It is seen every 20 ms that the client runs: the pause may have begun that much later.
  const slept = stalls.filter(
    (stall) => issuedAt <= stall.from + NEWS_MS && stall.from <= at && at <= stall.at + ANSWER_MS,
  )
  return Math.min(arrivedBy(recording, server, at), ...slept.map(({ from }) => from))
}

export const isFrozen = ({ fault }: FaultRecord): boolean => fault.includes(' is frozen ')

/** The name of the node that has this address. */
export const nodeAt = ({ run }: Recording, address: string): string =>
  run.nodes.find((node) => node.address === address)?.name ?? address

export const faultsIn = ({ evidence }: Recording): readonly FaultRecord[] =>
  evidence.filter((line) => line.kind === 'played')

const isCutOff = ({ on, detail }: FaultRecord, end: string): boolean => detail === 'from everybody' && on.includes(end)

/** Whether something was done to the link between the two. */
export const isBetween = (fault: FaultRecord, one: string, other: string): boolean =>
  (fault.link !== undefined && fault.on.includes(one) && fault.on.includes(other)) ||
  isCutOff(fault, one) ||
  isCutOff(fault, other)

/** Where the client heard less than a majority of the sentinels, by its own word: until when. */
const aloneUntil = ({ reports }: Recording, at: number): number | undefined => {
  const told = reports.filter((report) => report.kind === 'topology' && /^quorum-/.test(report.event))
  const [last] = told.filter((report) => 'at' in report && report.at <= at).slice(-1)
  if (last?.kind !== 'topology' || last.event !== 'quorum-lost') return undefined
  const restored = told.find((report) => 'at' in report && report.at > at)
  return restored !== undefined && 'at' in restored ? restored.at : Number.POSITIVE_INFINITY
}

interface Connections {
  readonly sentinels: readonly { readonly host: string; readonly port: number; readonly status: string }[]
}

/** Whether the client had no connection to the leader at the time, by its own word. */
const isUnheard = ({ run, reports }: Recording, { at, leader }: Choice): boolean => {
  const address = run.sentinels.find(({ name }) => name === leader)?.address
  const told = reports.findLast(
    (report) => report.kind === 'topology' && report.event === 'sentinels-changed' && report.at <= at,
  )
  const { sentinels = [] } = (told as { readonly detail?: Connections } | undefined)?.detail ?? {}
  return sentinels.some(({ host, port, status }) => `${host}:${port}` === address && status !== 'up')
}
