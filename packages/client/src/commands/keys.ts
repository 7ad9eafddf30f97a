import type { Sendable } from '../ioredis/internals.js'
import { commandIs } from './traits.js'

/** The keys that a command is about; `any` where they cannot be told: FLUSHALL, SCAN, a script without keys, a module. */
export type Keys = readonly string[] | 'any'

const isKeyless = commandIs('keyless')

export const keysOf = (command: Pick<Sendable, 'name' | 'args' | 'getKeys'>): Keys => {
  if (isKeyless(command.name)) return []
  const { length } = command.args
  const keys = command.getKeys().map(String)
  // ioredis adds `undefined` to the arguments for a key that is missing, and could not write the command afterwards.
  ;(command.args as unknown[]).length = length
  return keys.length > 0 ? keys : 'any'
}

/** What a number of commands are about together. */
export class KeySet {
  readonly #keys = new Set<string>()
  #any = false

  get isEmpty(): boolean {
    return !this.#any && this.#keys.size === 0
  }

  add(keys: Keys): void {
    if (keys === 'any') this.#any = true
    else for (const key of keys) this.#keys.add(key)
  }

  overlaps(keys: Keys): boolean {
    if (keys === 'any') return this.#any || this.#keys.size > 0
    return keys.length > 0 && (this.#any || keys.some((key) => this.#keys.has(key)))
  }

  clear(): void {
    this.#keys.clear()
    this.#any = false
  }
}
