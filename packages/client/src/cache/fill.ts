import { isCommandTimeout } from '../base/errors.js'
import { specOf } from '../commands/spec.js'
import { encodingOf, type Sendable } from '../ioredis/command.js'
import { aroundResult } from '../ioredis/results.js'
import type { Answered, CacheConnection, Stamp, Tracking } from './connection.js'
import type { Entry, Store } from './store.js'
import { isByKey, pack, unpack } from './values.js'

/** In place of a reply to GET: MGET has replied nil for a key that exists, for which GET replies with an error. */
export const OTHER_TYPE: unique symbol = Symbol('other type')

/** What PTTL replies for a key, and HPTTL for a field, that does not exist. */
const MISSING = -2

/** An entry that a reply will fill. For an MGET, `position` is that of its key among the arguments. */
interface Target {
  readonly entry: Entry<Fill>
  readonly position: number
  exists: boolean
}

/** What all fills of one client share. */
export interface FillParts {
  readonly store: Store<Fill>
  readonly connection: CacheConnection
}

/** A read that has missed, on its way to filling the cache. Later reads of its keys can follow it. */
export class Fill {
  readonly command: Sendable
  /** The number of barriers before it. A read behind a further barrier cannot follow it. */
  readonly barriers: number
  readonly isByKey: boolean
  /** Defined once it has been sent on a tracked connection. */
  stamp: Stamp | undefined
  readonly #parts: FillParts
  readonly #database: number
  readonly #targets: Target[] = []
  #followers: Array<() => void> | undefined
  /** The packed reply, or the error. It is kept only for followers. */
  #result: unknown
  #unanswered = 0
  #isSpoilt = false
  #expiryError: Error | undefined

  constructor(command: Sendable, database: number, parts: FillParts) {
    this.command = command
    this.barriers = parts.connection.barriers.count
    this.isByKey = isByKey(command)
    this.#database = database
    this.#parts = parts
  }

  /** Whether the read has not been sent yet, and its reply could still be stored. */
  get isWaiting(): boolean {
    return this.stamp === undefined && !this.command.isSettled && this.#targets.some(({ entry }) => entry.slot.isLive)
  }

  get isInFlight(): boolean {
    return this.stamp?.tracking.isCurrent === true && !this.command.isSettled
  }

  add(entry: Entry<Fill>, position: number): void {
    entry.request = this
    this.#targets.push({ entry, position, exists: true })
  }

  copyOfResult(): unknown {
    return this.#result instanceof Error ? this.#result : unpack(this.#result)
  }

  /** Calls `follower` right after the read's own caller has been given the result. */
  follow(follower: () => void): void {
    if (this.#followers?.push(follower)) return
    const followers = [follower]
    this.#followers = followers
    this.command.isShared = true
    aroundResult(this.command, (result, settle) => {
      // The reply still arrives after a timeout, and the followers have timeouts of their own.
      if (isCommandTimeout(result)) return settle()
      const waiting = followers.splice(0)
      this.#result = result instanceof Error ? result : pack(result, Boolean(encodingOf(this.command)))
      settle()
      for (const each of waiting) each()
    })
  }

  /**
   * To be called just before the read is sent. The server invalidates an expired key only when it deletes the key, which
   * can be much later, so a PTTL for each key goes first. Any change after the first of these commands ends the key's slot.
   */
  begin(stamp: Stamp): void {
    const { connection } = this.#parts
    const { command } = this
    const { args } = command
    const first = this.#targets[0] as Target
    const keys = this.isByKey
      ? this.#targets.map(({ position }) => args[position])
      : first.entry.others
        ? args
        : [args[0]]
    this.stamp = stamp
    this.#isSpoilt = stamp.tracking.mayBeOvertaken && !stamp.tracking.isOn
    connection.trackKeys(keys, () => {
      this.#isSpoilt = true
    })
    for (const [index, key] of keys.entries())
      connection.ask('pttl', [key], this.#expect(this.#targets[index] ?? first))
    if (stamp.tracking.hasFieldExpiry && fieldsRead(command) === 'named')
      this.#askFields(args.slice(1), stamp.tracking, this.#expect(first))
  }

  /** Takes the server's reply, with an element for each argument if it is an MGET, and returns the one for the caller. */
  complete(reply: unknown, now: number): unknown {
    const { store, connection } = this.#parts
    const isAnswered = this.#unanswered === 0 && this.stamp?.tracking.isOn && !(reply instanceof Error)
    // Only the first reply counts.
    this.#unanswered = -1
    if (isAnswered && this.#expiryError) connection.refused('PTTL or HPTTL', this.#expiryError)
    if (!isAnswered || this.#expiryError || this.#isSpoilt || connection.isHolding) {
      this.abandon(now)
      return reply
    }
    const asText = Boolean(encodingOf(this.command))
    if (this.isByKey) {
      for (const { entry, position, exists } of this.#targets)
        store.put(entry, pack((reply as unknown[])[position], asText) ?? (exists ? OTHER_TYPE : null), now)
      return reply
    }
    const { entry } = this.#targets[0] as Target
    if (!entry.slot.isLive) return reply
    const value = pack(reply, asText)
    if (store.put(entry, value, now) && !this.#askAllFields(entry, reply)) store.discard(entry, now)
    return asText ? unpack(value) : reply
  }

  /** Gives up the entries that have no reply. */
  abandon(now: number): void {
    for (const { entry } of this.#targets) if (entry.request === this) this.#parts.store.discard(entry, now)
  }

  #expect(target: Target): Answered {
    this.#unanswered++
    return (error, reply) => {
      this.#unanswered--
      if (error) this.#expiryError ??= error
      else this.#expireAfter(target.entry, reply)
      if (Number(reply) === MISSING) target.exists = false
    }
  }

  /** Only the reply names the fields of a whole hash, so this question follows it. Returns whether the entry may stay. */
  #askAllFields(entry: Entry<Fill>, reply: unknown): boolean {
    const { store, connection } = this.#parts
    const { tracking } = this.stamp as Stamp
    if (!tracking.hasFieldExpiry || fieldsRead(this.command) !== 'all') return true
    if (!connection.mayAsk(this.#database)) return false
    const fields = fieldsIn(this.command, reply)
    if (fields.length === 0) return true
    this.#askFields(fields, tracking, (error, times) => {
      const hasLostField = Array.isArray(times) && times.some((ms) => Number(ms) === MISSING)
      if (error || hasLostField) store.expire(entry, 0)
      else this.#expireAfter(entry, times)
      if (error?.message.startsWith('NOPERM')) connection.refused('PTTL or HPTTL', error)
    })
    return true
  }

  #askFields(fields: readonly unknown[], tracking: Tracking, done: Answered): void {
    const args = [this.command.args[0], 'fields', String(fields.length), ...fields]
    this.#parts.connection.ask('hpttl', args, (error, reply) => {
      const isUnknown = error?.message.startsWith('ERR unknown command')
      if (isUnknown) tracking.hasFieldExpiry = false
      done(isUnknown ? undefined : error, reply ?? [])
    })
  }

  /** Takes the reply to PTTL or HPTTL. A negative time means that there is no expiry, or nothing to expire. */
  #expireAfter(entry: Entry<Fill>, ms: unknown): void {
    if (Array.isArray(ms)) for (const each of ms) this.#expireAfter(entry, each)
    else if (Number(ms) >= 0) this.#parts.store.expire(entry, (this.stamp as Stamp).at + Number(ms))
  }
}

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
