import { type Call, specOf } from './spec.js'

type Keyed = Call & { getKeys(): Array<string | Buffer> }

/** The keys that a command is about; `any` where they cannot be told: FLUSHALL, SCAN, a script without keys, a module. */
export type Keys = readonly string[] | 'any'

/** The keys among a command's arguments. Buffers are kept, because their text would not identify a binary key. */
export const namedKeys = (command: Keyed): ReadonlyArray<string | Buffer> => {
  const { length } = command.args
  const keys = command.getKeys()
  // ioredis adds `undefined` to the arguments for a key that is missing, and could not write the command afterwards.
  if (command.args.length > length) (command.args as unknown[]).length = length
  return keys
}

/** The keys of a command as far as its arguments show them. `session/ordering.ts` adds those of scripts and transactions. */
export const keysOf = (command: Keyed): Keys => {
  const { name, control, isKeyless, isHarmless, usesOneKey } = specOf(command)
  // Asking ioredis for the keys would take as long as the rest of a command's path.
  if (usesOneKey && command.args.length > 0) return [String(command.args[0])]
  if (isKeyless || isHarmless || (control !== undefined && control !== 'watch')) return []
  // SORT finds further keys by their patterns.
  if (name === 'sort' || name === 'sort_ro') return 'any'
  const keys = namedKeys(command).map(String)
  return keys.length > 0 ? keys : 'any'
}

export const unionOf = (keys: readonly Keys[]): Keys => (keys.includes('any') ? 'any' : keys.flat())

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
