import { type FaultKind, SCRIPT_FAULTS } from '../../../faults/fault.js'
import type { Recording } from '../../../recording/read.js'

/** A time in which a server, or a link, did not work normally. */
export interface Outage {
  readonly type: FaultKind | 'tilt'
  /** One server or `client`, or the two ends of a link. */
  readonly on: readonly string[]
  readonly at: number
  readonly until: number
}

/** Sentinel does not act for this long after it has entered TILT mode. */
const TILT_MS = 30_000

/** These put no server or link out of order. A failing script must not lose a write that would survive without it. */
const HARMLESS: readonly FaultKind[] = [
  'failover',
  'switchover',
  'settle',
  'begin',
  'visit',
  'rotate-password',
  ...SCRIPT_FAULTS,
]

/** The injected faults of servers and links, and each TILT, which an overloaded machine can cause by itself. */
export const outagesIn = ({ evidence }: Recording): readonly Outage[] =>
  evidence.flatMap((line): readonly Outage[] => {
    if (line.kind === 'sentinel' && line.channel === '+tilt') {
      return [{ type: 'tilt', on: [line.sentinel], at: line.at, until: line.at + TILT_MS }]
    }
    if (line.kind !== 'played' || line.type === undefined || HARMLESS.includes(line.type)) return []
    const { type, on, at, until } = line
    // Two names in one outage would mean only the link between them.
    if (type === 'lose-machine') return on.map((name) => ({ type: 'freeze', on: [name], at, until }))
    if (type === 'crash-leader') {
      // This fault is armed at `at`, and the leader is down from `until` to its restart.
      const restart = evidence.find(
        (one) => one.kind === 'fault' && one.action === 'start' && on.includes(one.node) && one.at >= until,
      )
      return on.length === 0 ? [] : [{ type, on, at: until, until: restart?.at ?? Infinity }]
    }
    // A stall of the client never permits a loss.
    return on.some((name) => type === 'cut' || name !== 'client') ? [{ type, on, at, until }] : []
  })

/** Whether an outage keeps two parties from talking: it hits one of them, or the link between them. */
export const separates = ({ on }: Outage, one: string, other: string): boolean =>
  on.every((name) => name === one || name === other)

export const isDuring = ({ at, until }: Outage, from: number, to: number): boolean => at <= to && until >= from
