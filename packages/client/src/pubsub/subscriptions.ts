import { type Call, specOf } from '../commands/spec.js'
import type { Sendable } from '../ioredis/command.js'
import type { Message } from '../ioredis/input.js'

/** The prefix that the commands and messages of patterns (`p`) and shard channels (`s`) share. */
const kindOf = (name: unknown): string => String(name).replace(/(?:un)?subscribe|message/, ':')

const keysOf = ({ name, args }: Call): string[] => args.map((channel) => kindOf(name.toLowerCase()) + String(channel))

/** A client's subscriptions since it has lost a connection. The old connection keeps those that the application has ended. */
export class Subscriptions {
  /** Each has the command that has ended it, if any. */
  readonly #all = new Map<string, Sendable | undefined>()

  constructor(initial: readonly Call[]) {
    for (const key of initial.flatMap(keysOf)) this.#all.set(key, undefined)
  }

  /** Whether a command subscribes only to what the client has had before. */
  areRestoredBy(command: Sendable): boolean {
    return specOf(command).subscription === 'subscribe' && keysOf(command).every((key) => this.#all.has(key))
  }

  /** Applies a command that the server has confirmed. */
  apply(command: Sendable): void {
    const { subscription, name } = specOf(command)
    if (!subscription) return
    const kind = kindOf(name)
    const keys = command.args.length > 0 ? keysOf(command) : [...this.#all.keys()].filter((key) => key.startsWith(kind))
    for (const key of keys)
      if (subscription === 'subscribe') this.#all.set(key, undefined)
      else if (this.#all.has(key)) this.#all.set(key, this.#all.get(key) ?? command)
  }

  /** Whether the application has been told that this message's subscription has ended. */
  hasEnded([kind, subscription]: Message): boolean {
    return this.#all.get(kindOf(kind) + String(subscription))?.isSettled === true
  }
}
