import { specOf } from '../commands/spec.js'
import type { Sendable } from '../ioredis/command.js'
import { membersOf, queuedIn, transactionOf } from '../session/transactions.js'
import { DONE } from '../writes/marker-evidence.js'
import { type Entry, isExec } from './entry.js'
import { encode, isError, type Marker } from './marker.js'
import { markerNames } from './names.js'
import type { Wire } from './wire.js'

/** The commands whose replies make up the reply to a command. */
const partsOf = (command: Sendable): readonly Sendable[] => {
  if (!isExec(command)) return [command]
  const transaction = transactionOf(command)
  return transaction ? queuedIn(transaction) : []
}

/** Whether the reply to a command, or to the transaction that it ends, can show a marker. */
export const listsKeys = (command: Sendable): boolean => {
  const spec = specOf(command)
  return spec.control === 'end' ? membersOf(command).some((member) => specOf(member).listsKeys) : spec.listsKeys
}

/** Keeps markers and holding lists out of KEYS, SCAN and RANDOMKEY, and the client's own marker out of DBSIZE. */
export class HiddenKeys {
  readonly #marker: Marker
  readonly #names: RegExp
  /** The commands before which the database had the marker. */
  readonly #counting = new WeakSet<Sendable>()
  /** The commands for which another key cannot be drawn. */
  readonly #undrawable = new WeakSet<Sendable>()

  constructor(marker: Marker, prefix: string) {
    this.#marker = marker
    this.#names = markerNames(prefix)
  }

  /** Another client can have flushed the marker, so only the server knows whether DBSIZE counts it. */
  beforeSending(command: Sendable, wire: Wire): void {
    if (!this.#marker.isInUse || !partsOf(command).some((part) => specOf(part).name === 'dbsize')) return
    // If this reply is lost, only a reply that a batch has stored is used, and a batch runs only beside the marker.
    this.#counting.add(command)
    wire.request(encode('zscore', this.#marker.key, DONE), 1, ([score]) => {
      if (score === null || isError(score)) this.#counting.delete(command)
    })
  }

  withoutMarkers(command: Sendable, reply: unknown): unknown {
    let isCounted = this.#counting.has(command)
    return this.#mapParts(command, reply, (part, value) => {
      const { name, replacesDatabase } = specOf(part)
      if (replacesDatabase || name === 'select') isCounted = false
      if (name === 'dbsize' && isCounted && !isError(value) && Number(value) > 0)
        return typeof value === 'number' ? value - 1 : `${Number(value) - 1}`
      if (!Array.isArray(value)) return value
      if (name === 'scan') return [value[0], this.#visible(value[1])]
      return name === 'keys' ? this.#visible(value) : value
    })
  }

  hasDrawnMarker({ command, reply }: Entry): boolean {
    let found = false
    this.#mapParts(command, reply, (part, value) => {
      found ||= this.#isDrawnMarker(part, value)
    })
    // The connection is no longer in the database of the first draw.
    const hasMoved = partsOf(command).some((part) => specOf(part).name === 'select')
    return found && !hasMoved && !this.#undrawable.has(command)
  }

  /** Replaces a marker that RANDOMKEY has returned. Drawing again would never end in a database that has only markers. */
  drawAgain(entry: Entry, wire: Wire): void {
    const { command, reply } = entry
    const complete = entry.awaitRest()
    const scan = (cursor: string): void =>
      wire.request(encode('scan', cursor, 'count', 100), 1, ([page]) => {
        if (!Array.isArray(page)) {
          this.#undrawable.add(command)
          return complete(reply)
        }
        const keys = this.#visible(page[1])
        if (keys.length === 0 && String(page[0]) !== '0') return scan(String(page[0]))
        const draw = (): unknown => keys[Math.floor(Math.random() * keys.length)] ?? null
        complete(this.#mapParts(command, reply, (part, value) => (this.#isDrawnMarker(part, value) ? draw() : value)))
      })
    scan('0')
  }

  #mapParts(command: Sendable, reply: unknown, map: (part: Sendable, value: unknown) => unknown): unknown {
    if (!isExec(command)) return map(command, reply)
    const parts = partsOf(command)
    return Array.isArray(reply) && reply.length === parts.length ? parts.map((part, at) => map(part, reply[at])) : reply
  }

  #isDrawnMarker(part: Sendable, value: unknown): boolean {
    return specOf(part).name === 'randomkey' && this.#names.test(String(value))
  }

  #visible(keys: readonly unknown[]): unknown[] {
    return keys.filter((key) => !this.#names.test(String(key)))
  }
}
