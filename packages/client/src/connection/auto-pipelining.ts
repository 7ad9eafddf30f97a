import type { RedisOptions } from 'ioredis'
import { setImmediate } from '../base/clock.js'
import type { Sendable } from '../ioredis/command.js'
import { NEVER_AUTO_PIPELINED } from '../ioredis/internals.js'
import type { Send, Stage } from '../ioredis/stage.js'

/**
 * A value for `autoPipeliningIgnoredCommands` that keeps ioredis from building pipelines of its own. The connection joins
 * the writes of one turn of the event loop instead, so that each command keeps its own order, retries and result.
 */
export const ignoringEveryCommand = (ignored: unknown): readonly string[] =>
  Object.assign(Array.isArray(ignored) ? [...ignored] : [], { includes: () => true })

/** Counts the commands that ioredis would have collected in an automatic pipeline during this turn of the event loop. */
export class AutoPipelineCounter implements Stage {
  size = 0
  readonly #ignored: ReadonlySet<string>

  constructor({ autoPipeliningIgnoredCommands }: RedisOptions) {
    this.#ignored = new Set([...NEVER_AUTO_PIPELINED, ...(autoPipeliningIgnoredCommands || [])])
  }

  issue(command: Sendable, stream: unknown, next: Send): unknown {
    if (stream === undefined && !this.#ignored.has(command.name) && this.size++ === 0) setImmediate(this.#endTurn)
    return next(command, stream)
  }

  readonly #endTurn = (): void => {
    this.size = 0
  }
}
