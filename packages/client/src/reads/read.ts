import type { Sendable } from '../ioredis/command.js'
import type { ScriptSource } from '../ioredis/scripts.js'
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
  /** How often a node was busy, or has refused it as a script. */
  refusals: number
  /** The connection that was last given the source of its script. */
  loadedOn: object | undefined
}

export interface Read extends Sendable {
  readonly route: Route
}

export const isRead = (command: Sendable & { readonly route?: unknown }): command is Read => command.route !== undefined
