import type { Sendable } from '../ioredis/internals.js'
import type { ScriptSource } from '../ioredis/script.js'
import type { Database } from '../session/database.js'
import type { Demand } from './choose.js'

/** A `readOnly` script of `defineCommand`, and whether the servers have EVAL_RO, which came with Redis 7. */
export interface DefinedScript extends ScriptSource {
  readonly hasEvalRo: boolean
}

/** What a read was bound to when it was issued, and where it is now. */
export interface Route {
  /** It changes to the master for a script that a replica cannot run. */
  demand: Demand
  readonly database: Database
  readonly script: DefinedScript | undefined
  /** The connection that is expected to answer. Others may still have the read, and the first reply counts. */
  owner: object | undefined
  sentAt: number
  losses: number
  /** For a script: how often a node has refused it, and the connection that was last given its source. */
  refusals: number
  loadedOn: object | undefined
}

export interface Read extends Sendable {
  readonly route: Route
}

/** Reads that compute much more than they return. Scripts count too, and so do the commands of modules, which have a dot. */
const EXPENSIVE =
  /^(?:keys|sort_ro|lcs|stralgo|[sz](?:inter|intercard|union|diff)|geo(?:radius.*|search)|bit(?:count|pos)|(?:eval|evalsha|fcall)(?:_ro)?|.+\..+)$/i

/**
 * Whether a read may be the reason why its node is silent. A server that computes looks like one that is frozen, and
 * retrying such a read at once would stop one node after the other.
 */
export const isExpensive = ({ name }: Pick<Sendable, 'name'>): boolean => EXPENSIVE.test(name)
