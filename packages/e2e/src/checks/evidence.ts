import type { ClusterEvent } from '../cluster/events.js'
import type { NamedAddress, NodeSample } from '../cluster/sample.js'
import type { FinalState } from '../traffic/final-state.js'
import type { History } from '../traffic/history.js'

/** All that a verdict is based on. It can be kept in files and judged again. */
export interface Evidence {
  readonly history: History
  /** What was there after the cluster had healed. */
  readonly final: FinalState
  /** The cluster's events since it was started. */
  readonly events: readonly ClusterEvent[]
  /** The data nodes by their addresses, where these are known: clients tell by the address who has answered. */
  readonly nodes?: readonly NamedAddress[]
  /** What the data nodes said of themselves, where they were asked all the time. */
  readonly samples?: readonly NodeSample[]
  /** What was still wrong with the cluster when it had had its time to heal, one line each. */
  readonly problems?: readonly string[]
  /** Connections to all servers, before the fault and when the traffic had ended, where they were counted. */
  readonly connections?: { readonly before: number; readonly after: number }
}

/** One question about a run, and its answer. */
export interface Check {
  readonly name: string
  readonly passed: boolean
  readonly expected: string
  readonly found: string
}

/** A number with its thousands set apart. */
const readable = (value: number): string => Math.round(value).toLocaleString('en')

/** A figure that must not be above a limit. One that there is none of (`null`) is above every limit. */
export const atMost = (name: string, value: number | null, limit: number, unit = ''): Check => ({
  name,
  passed: value !== null && value <= limit,
  expected: limit === 0 ? `0${unit}` : `at most ${readable(limit)}${unit}`,
  found: value === null ? 'never' : `${readable(value)}${unit}`,
})

/** The same, with examples of what was found. */
export const atMostOf = (name: string, values: readonly string[], limit: number): Check => {
  const check = atMost(name, values.length, limit)
  const examples = values.slice(0, 5).join(', ')
  return values.length === 0
    ? check
    : { ...check, found: `${check.found}: ${examples}${values.length > 5 ? ', ...' : ''}` }
}
