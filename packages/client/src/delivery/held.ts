import { KeySet, keysOf } from '../commands/keys.js'
import type { Item, Sendable } from '../ioredis/internals.js'
import { stillWaiting } from '../ioredis/waiting.js'

/** Runs a function in the async context in which a command was issued, so that the command stays in its trace. */
type Context = <T>(work: () => T) => T

export interface HeldItem extends Item {
  readonly context: Context
}

export interface Limits {
  readonly maxHeldCommands: number
  readonly maxHeldBytes: number
}

const sizeOf = ({ args }: Sendable): number =>
  args.reduce<number>((sum, arg) => sum + (arg instanceof Uint8Array ? arg.length : String(arg).length), 0)

const isObject = (value: unknown): value is object => typeof value === 'object' && value !== null

/** The commands that wait in this client, in the order of issue, and the keys on which no read may overtake them. */
export class Held {
  #items: HeldItem[] = []
  readonly #changing = new KeySet()
  /** Pipelines over the limit. A pipeline is held whole or not at all. */
  readonly #overflowed = new WeakSet<object>()
  #bytes = 0

  get commands(): number {
    return this.#items.length
  }

  get bytes(): number {
    return this.#bytes
  }

  get items(): readonly HeldItem[] {
    return this.#items
  }

  /** Appends a command, and returns the commands for which there is no room. */
  add(item: HeldItem, limits: Limits, changes: boolean): readonly Sendable[] {
    const { command, stream } = item
    if (isObject(stream) && this.#overflowed.has(stream)) return [command]
    const size = sizeOf(command)
    if (this.#items.length >= limits.maxHeldCommands || this.#bytes + size > limits.maxHeldBytes) {
      if (!isObject(stream)) return [command]
      this.#overflowed.add(stream)
      return [...this.#removePipeline(stream), command]
    }
    this.#items.push(item)
    this.#bytes += size
    if (changes) this.#changing.add(keysOf(command))
    return []
  }

  /** Whether a read would miss a held write. */
  isAbout(command: Sendable): boolean {
    return this.#items.length > 0 && this.#changing.overlaps(keysOf(command))
  }

  /** Empties the list, and returns the commands that have not been given up meanwhile. */
  take(): HeldItem[] {
    const items = stillWaiting(this.#items)
    this.#items = []
    this.#changing.clear()
    this.#bytes = 0
    return items
  }

  /** A pipeline is issued in one call, so its commands are the last ones. */
  #removePipeline(stream: object): Sendable[] {
    const first = this.#items.findLastIndex((item) => item.stream !== stream) + 1
    const removed = this.#items.splice(first).map(({ command }) => command)
    for (const command of removed) this.#bytes -= sizeOf(command)
    return removed
  }
}
