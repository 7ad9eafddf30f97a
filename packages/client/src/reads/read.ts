import type { Sendable } from '../ioredis/internals.js'
import type { Database } from '../session/database.js'
import type { Demand } from './choose.js'

/** What a read was bound to when it was issued, and where it is now. */
export interface Route {
  readonly demand: Demand
  readonly database: Database
  /** The connection that is expected to answer. Others may still have the read, and the first reply counts. */
  owner: object | undefined
  sentAt: number
  losses: number
}

export interface Read extends Sendable {
  readonly route: Route
}

/** Reads that compute much more than they return. The commands of modules, which have a dot, count too. */
const EXPENSIVE =
  /^(?:keys|sort_ro|lcs|stralgo|[sz](?:inter|intercard|union|diff)|geo(?:radius.*|search)|pfcount|bit(?:count|pos)|memory|.+\..+)$/i

/**
 * Whether a read may be the reason why its node is silent. A server that computes looks like one that is frozen, and
 * retrying such a read at once would stop one node after the other.
 */
export const isExpensive = ({ name }: Pick<Sendable, 'name'>): boolean => EXPENSIVE.test(name)
