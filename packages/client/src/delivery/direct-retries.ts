import { nextTick, timeOfDay } from '../base/clock.js'
import { commandTables } from '../commands/command-table.js'
import type { Adapter } from '../ioredis/adapter.js'
import { ownCommand } from '../ioredis/command.js'
import type { Stage, Status } from '../ioredis/stage.js'
import type { Resend } from '../options/types.js'
import { lostError } from './errors.js'
import { decideResends, describe } from './fate.js'
import { rejectQuietly } from './history.js'

const asText = (reply: unknown): unknown => (Array.isArray(reply) ? reply.map(asText) : String(reply))

/** Applies `resend` on a standalone client, where ioredis would repeat every write. Without a marker, `'once'` is `'safe'`. */
export class DirectRetries implements Stage {
  readonly #redis: Adapter
  readonly #resend: Resend
  /** The server's key among the command tables of this process. */
  readonly #server: string

  constructor(redis: Adapter, resend: Resend) {
    const { path, host, port } = redis.options
    this.#redis = redis
    this.#resend = resend
    this.#server = path || `${host}:${port}`
  }

  status(status: Status): void {
    const redis = this.#redis
    if (status === 'ready' && !redis.options.monitor) this.#learnCommands()
    if (status === 'closing' && redis.status === 'ready' && !redis.isEnding) this.#rejectUnrepeatable()
  }

  #learnCommands(): void {
    const ask = (): Promise<unknown> => {
      const command = ownCommand('command')
      this.#redis.transmit(command)
      return command.promise.then(asText)
    }
    // Without the table, every command that is not known to be harmless counts as a write.
    commandTables.learn(this.#server, ask).catch(() => {})
  }

  #rejectUnrepeatable(): void {
    const redis = this.#redis
    const items = redis.queues.take('in-flight')
    const inFlight = items.map((item) => describe(item, { redis, resend: this.#resend }))
    const decisions = decideResends(inFlight, commandTables.of(this.#server), timeOfDay())
    for (const [i, item] of items.entries()) {
      const { command } = item
      const decision = decisions[i] ?? 'resend'
      if (decision === 'resend') redis.queues.put('in-flight', [item])
      else if (!command.isSettled) {
        const error = lostError(command.name, decision)
        rejectQuietly(command, error)
        if (!command.isOwn) nextTick(() => redis.emit('rejected', error, command.name))
      }
    }
  }
}
