import { KeySet, type Keys, keysOf, unionOf } from '../commands/keys.js'
import { usesOnlyDeclaredKeys, writesOnlyDeclaredKeys } from '../commands/script-keys.js'
import { hasValidKeys } from '../commands/scripts.js'
import { specOf } from '../commands/spec.js'
import type { Sendable } from '../ioredis/command.js'
import { membersOf } from './transactions.js'

/** Returns the source of the script that a command runs, if this process knows it. */
export type SourceLookup = (command: Sendable) => string | undefined

const isScript = (command: Sendable): boolean => specOf(command).runsScript || specOf(command).runsReadOnlyScript

const keysReachedBy = (command: Sendable, sourceOf: SourceLookup, access: 'use' | 'change'): Keys => {
  const { name } = specOf(command)
  // EXEC stands for its whole transaction, whose other commands can have their replies long before it.
  if (name === 'exec') return unionOf(membersOf(command).map((member) => keysReachedBy(member, sourceOf, access)))
  // SORT can read any key through its patterns, but writes only the one that is among its arguments.
  if (name === 'sort' && access === 'change') return command.args.map(String)
  if (!isScript(command)) return keysOf(command)
  if (!hasValidKeys(command)) return []
  const source = sourceOf(command)
  const declaresAll = access === 'use' ? usesOnlyDeclaredKeys : writesOnlyDeclaredKeys
  return source !== undefined && declaresAll(source) ? keysOf(command) : 'any'
}

/** The keys that a command can read or write, including those that it does not name. */
export const keysUsedBy = (command: Sendable, sourceOf: SourceLookup): Keys => keysReachedBy(command, sourceOf, 'use')

/** The keys that a write can change, including those that it does not name. */
export const keysChangedBy = (command: Sendable, sourceOf: SourceLookup): Keys =>
  keysReachedBy(command, sourceOf, 'change')

/** Decides which reads may overtake the commands that wait: those whose replies cannot depend on any of them. */
export class ReadBarrier {
  readonly #sourceOf: SourceLookup
  readonly #changing = new KeySet()
  #changesConnection = false
  #changesScripts = false

  constructor(sourceOf: SourceLookup) {
    this.#sourceOf = sourceOf
  }

  /** Adds a command that waits. A write holds up the reads of its keys, and a change of the connection holds up all. */
  add(command: Sendable, isWrite: boolean): void {
    const { name, control, altersConnection, subscription } = specOf(command)
    // The client renews its credentials at any time, so no read has been issued to follow that.
    if (name === 'auth' && command.isOwn) return
    this.#changesScripts ||= name === 'script' || name === 'function'
    if (isWrite) this.#changing.add(keysChangedBy(command, this.#sourceOf))
    else this.#changesConnection ||= altersConnection || control !== undefined || subscription !== undefined
  }

  allows(read: Sendable): boolean {
    if (this.#changesConnection || (this.#changesScripts && isScript(read))) return false
    return this.#changing.isEmpty || !this.#changing.overlaps(keysUsedBy(read, this.#sourceOf))
  }

  clear(): void {
    this.#changing.clear()
    this.#changesConnection = this.#changesScripts = false
  }
}
