import type { ClusterEvent } from '../../clusters/events.js'
import type { NamedAddress, NodeSample } from '../../clusters/sample.js'
import type { FinalState } from '../../workloads/writers/final-state.js'
import type { History } from '../../workloads/writers/history.js'
import { type CheckId, named } from './names.js'

/** The input of {@link judge}. It can be stored and judged again. */
export interface Evidence {
  readonly history: History
  /** The data after the cluster recovered. */
  readonly final: FinalState
  /** The cluster's events since it was started. */
  readonly events: readonly ClusterEvent[]
  /** The names and addresses of the data nodes, used to identify the server that acknowledged a write. */
  readonly nodes?: readonly NamedAddress[]
  /** Periodic samples of each data node's replication state, if recorded. */
  readonly samples?: readonly NodeSample[]
  /** Health problems that remained after the recovery period, one per entry. */
  readonly problems?: readonly string[]
  /** The total number of server connections before the fault and after the traffic, if counted. */
  readonly connections?: { readonly before: number; readonly after: number }
}

/** The result of one check. */
export interface Check {
  /** It stays the same in later releases. */
  readonly id: CheckId
  /** A text for people, which can change. */
  readonly name: string
  readonly passed: boolean
  readonly expected: string
  readonly found: string
}

/** A number with its thousands set apart. */
const readable = (value: number): string => Math.round(value).toLocaleString('en')

/** A figure that must not be above a limit. One that there is none of (`null`) is above every limit. */
export const atMost = (id: CheckId, value: number | null, limit: number, unit = ''): Check => ({
  ...named(id),
  passed: value !== null && value <= limit,
  expected: limit === 0 ? `0${unit}` : `at most ${readable(limit)}${unit}`,
  found: value === null ? 'never' : `${readable(value)}${unit}`,
})

/** The same, with examples of what was found. */
export const atMostOf = (id: CheckId, values: readonly string[], limit: number): Check => {
  const check = atMost(id, values.length, limit)
  const examples = values.slice(0, 5).join(', ')
  return values.length === 0
    ? check
    : { ...check, found: `${check.found}: ${examples}${values.length > 5 ? ', ...' : ''}` }
}
