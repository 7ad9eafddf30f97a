import { specOf } from '../commands/spec.js'
import { encodingOf, type Sendable } from '../ioredis/command.js'
import type { Answered, Ask, Tracking } from './connection.js'
import type { Entry, Slot, Store } from './store.js'
import { copyReply, sizeOf } from './values.js'

/** A command as the cache sees it. */
export interface Read extends Sendable {
  readonly route?: { readonly demand: object }
  /** Set when the cache first sees the command, which passes again whenever ioredis sends a queue. */
  fill?: Fill | null
}

/** What all fills of one client share. */
export interface FillParts {
  readonly store: Store
  readonly ttlMs: number
  readonly ask: Ask
  /** Whether commands are being held or retried, so that a reply may be out of order. */
  readonly isHolding: () => boolean
  /** Whether a command that is issued now would run at once, in this database. */
  readonly mayAsk: (database: number) => boolean
  /** The server has answered a read, but refused to tell the expiry of its key. */
  readonly refused: (error: Error) => void
}

/** A read that has missed, on its way to becoming a cache entry. */
export class Fill implements Entry {
  readonly signature: string
  readonly others: readonly Slot[] | undefined
  value: unknown
  bytes = 0
  expiresAt = 0
  readonly #database: number
  readonly #slot: Slot
  #sent: { readonly tracking: Tracking; readonly generation: number; readonly at: number } | undefined
  #unanswered = 0
  #expiryError: Error | undefined

  constructor(signature: string, database: number, slot: Slot, others: readonly Slot[] | undefined) {
    this.signature = signature
    this.#database = database
    this.#slot = slot
    this.others = others
  }

  /** Whether the read has not been sent yet, and its reply could still be stored. */
  get isWaiting(): boolean {
    return this.#sent === undefined && this.#slot.isLive
  }

  /**
   * To be called just before the read is sent. The server invalidates an expired key only when it deletes the key, which
   * can be much later, so a PTTL for each key goes first. Any change between the two commands ends the key's slot.
   */
  begin(command: Read, tracking: Tracking, now: number, parts: FillParts): void {
    const { args } = command
    const fields = tracking.hasFieldExpiry ? fieldsRead(command) : 'none'
    const keyCount = 1 + (this.others?.length ?? 0)
    this.#sent = { tracking, generation: tracking.generation, at: now }
    this.expiresAt = now + parts.ttlMs
    this.#unanswered = keyCount + (fields === 'named' ? 1 : 0)
    const answered = (error: Error | undefined, reply: unknown): void => {
      this.#unanswered--
      if (error) this.#expiryError ??= error
      else this.#expireAfter(reply)
    }
    for (let index = 0; index < keyCount; index++) parts.ask('pttl', [args[index]], answered)
    if (fields === 'named') askFieldExpiry(args[0], args.slice(1), tracking, parts.ask, answered)
  }

  /** Takes a successful reply to the read, and returns the one for the caller. */
  complete(command: Read, reply: unknown, parts: FillParts): unknown {
    const isUsable = this.#unanswered === 0 && this.#sent?.tracking.isOn && !parts.isHolding()
    // Only the first reply counts.
    this.#unanswered = -1
    if (!isUsable || !this.#sent) return reply
    const { tracking, generation, at } = this.#sent
    tracking.renew(at, generation)
    if (this.#expiryError) parts.refused(this.#expiryError)
    const needsFields = tracking.hasFieldExpiry && fieldsRead(command) === 'all'
    const isComplete = !this.#expiryError && (!needsFields || this.#askAllFields(command, reply, tracking, parts))
    return isComplete ? this.#store(command, reply, parts.store) : reply
  }

  /** Returns the reply for the caller. ioredis copies the arrays and objects of a reply that it decodes. */
  #store(command: Read, reply: unknown, store: Store): unknown {
    if (!this.#slot.isLive) return reply
    const asText = Boolean(encodingOf(command))
    this.value = copyReply(reply, asText)
    this.bytes = sizeOf(reply)
    store.put(this.#slot, this)
    return asText ? this.value : reply
  }

  /** Only the reply names the fields of a whole hash, so this question follows it. Returns whether it could be asked. */
  #askAllFields(command: Read, reply: unknown, tracking: Tracking, parts: FillParts): boolean {
    if (!this.#slot.isLive || !parts.mayAsk(this.#database)) return false
    const fields = fieldsIn(command, reply)
    if (fields.length === 0) return true
    askFieldExpiry(command.args[0], fields, tracking, parts.ask, (error, times) => {
      const hasLostField = Array.isArray(times) && times.some((ms) => Number(ms) === MISSING)
      if (error || hasLostField) this.expiresAt = 0
      else this.#expireAfter(times)
      if (error?.message.startsWith('NOPERM')) parts.refused(error)
    })
    return true
  }

  /** Takes the reply to PTTL or HPTTL. A negative time means that there is no expiry, or nothing to expire. */
  #expireAfter(ms: unknown): void {
    if (Array.isArray(ms)) for (const each of ms) this.#expireAfter(each)
    else if (Number(ms) >= 0) this.expiresAt = Math.min(this.expiresAt, (this.#sent?.at ?? 0) + Number(ms))
  }
}

/** What HPTTL replies for a field that does not exist. */
const MISSING = -2

const askFieldExpiry = (key: unknown, fields: readonly unknown[], tracking: Tracking, ask: Ask, done: Answered) =>
  ask('hpttl', [key, 'fields', String(fields.length), ...fields], (error, reply) => {
    const isUnknown = error?.message.startsWith('ERR unknown command')
    if (isUnknown) tracking.hasFieldExpiry = false
    done(isUnknown ? undefined : error, reply ?? [])
  })

/**
 * Which fields of a hash a cacheable command reads: `all`, or those that it names after the key. Since Redis 7.4, each
 * field can expire by itself.
 */
const fieldsRead = (command: Sendable): 'none' | 'named' | 'all' => {
  const { name } = specOf(command)
  if (name[0] !== 'h') return 'none'
  return name === 'hgetall' || name === 'hkeys' ? 'all' : 'named'
}

/** The field names in the reply to HGETALL or HKEYS. */
const fieldsIn = (command: Sendable, reply: unknown): readonly unknown[] => {
  if (!Array.isArray(reply)) return Object.keys(reply as object)
  return specOf(command).name === 'hkeys' ? reply : reply.filter((_, index) => index % 2 === 0)
}
