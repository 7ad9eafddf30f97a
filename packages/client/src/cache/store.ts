import type { createLRU } from 'lru.min'
import type { CacheLimits } from '../options/cache.js'
import { Admission } from './admission.js'
import { detached, sizeOf } from './values.js'

// These were measured on a 64-bit V8, with the places in the maps and in the LRU list.
const SLOT_BYTES = 190
const ENTRY_BYTES = 100
const MAP_BYTES = 200
const MAP_ENTRY_BYTES = 40

/** The LRU list allocates its whole capacity, so it starts small and doubles. */
const FIRST_CAPACITY = 64

/** A search for expired replies takes about 50 ns per key, so this pause limits it to half a percent of the time. */
const SWEEP_PAUSE_MS_PER_KEY = 0.01

/** In place of a reply that exceeds `maxBytes`. The entry keeps the next reads from preparing to store it. */
export const TOO_LARGE: unique symbol = Symbol('too large')

/** One read of a key, from its miss on. */
export class Entry<Request = unknown> {
  /** Identifies the read among those of its first key. */
  readonly signature: string
  readonly slot: Slot<Request>
  /** The slots of the read's further keys. The entry is valid only while all of them are. */
  readonly others: readonly Slot<Request>[] | undefined
  /** The request that will bring the reply, until it has. */
  request: Request | undefined
  /** The packed reply. */
  value: unknown
  bytes = 0
  /** A whole number, because V8 keeps any other in an object of its own. */
  expiresAt: number

  constructor(signature: string, slot: Slot<Request>, others: readonly Slot<Request>[] | undefined, expiresAt: number) {
    this.signature = signature
    this.slot = slot
    this.others = others
    this.expiresAt = expiresAt
  }
}

/**
 * One key, from the issue of a read until it changes or is evicted. A read reserves its slots before it is sent, so an
 * invalidation that overtakes the reply finds something to end.
 */
export class Slot<Request = unknown> {
  readonly key: string
  isLive = true
  /** Whether a stored reply depends on the key, which is not so while its first read is in flight. */
  isFilled = false
  /** Whether it has been hit since the server was last told. */
  wasHit = false
  /** Until when an entry of another key may depend on it. */
  neededUntil = 0
  bytes: number
  /** Most keys are read in one way only, and need no map. */
  first: Entry<Request> | undefined
  more: Map<string, Entry<Request>> | undefined

  constructor(key: string) {
    this.key = key
    this.bytes = SLOT_BYTES + sizeOf(key)
  }

  find(signature: string): Entry<Request> | undefined {
    return this.first?.signature === signature ? this.first : this.more?.get(signature)
  }
}

const isLive = (slot: Slot): boolean => slot.isLive

/** The cached replies of one client by key name. Like the server's tracking table, it does not separate the databases. */
export class Store<Request = unknown> {
  evictions = 0
  readonly #limits: CacheLimits
  readonly #changing: () => void
  readonly #slots: ReturnType<typeof createLRU<string, Slot<Request>>>
  readonly #admission = new Admission()
  #bytes = 0
  /** No entry expires before this. */
  #nextExpiry = Number.POSITIVE_INFINITY
  #sweptAt = Number.NEGATIVE_INFINITY

  /** `changing` is called before the size changes. */
  constructor(limits: CacheLimits, changing: () => void = () => {}) {
    this.#limits = limits
    this.#changing = changing
    // The published bundle would load an imported package for every client.
    const lru = require('lru.min') as typeof import('lru.min')
    this.#slots = lru.createLRU<string, Slot<Request>>({
      max: Math.min(FIRST_CAPACITY, limits.maxEntries),
      onEviction: (_key, slot) => {
        changing()
        this.#bytes -= slot.bytes
        slot.isLive = false
        // Entries of other keys may still refer to the slot, and must not keep its replies alive.
        slot.first = slot.more = undefined
      },
    })
  }

  get size(): number {
    return this.#slots.size
  }

  get bytes(): number {
    return this.#bytes
  }

  /** Finds an entry, whose reply may still be on its way, and marks its keys as recently used. */
  get(key: string, signature: string, now: number): Entry<Request> | undefined {
    const entry = this.#slots.get(key)?.find(signature)
    if (entry === undefined || now >= entry.expiresAt) return undefined
    return (entry.others?.every((other) => this.#slots.get(other.key) === other) ?? true) ? entry : undefined
  }

  /** Makes the entry for a read of these keys that is about to be sent, unless its reply is not worth storing. */
  reserve(keys: readonly string[], signature: string, now: number): Entry<Request> | undefined {
    const { maxEntries, ttlMs } = this.#limits
    const key = keys[0] as string
    if (keys.length > maxEntries) return undefined
    if (!this.#slots.has(key) && !this.#admission.admits(key, now, this.evictions, this.size)) return undefined
    this.#changing()
    const others = keys.length > 1 ? keys.slice(1).map((other) => this.#slotOf(other, now)) : undefined
    const slot = this.#slotOf(key, now)
    const entry = new Entry(detached(signature), slot, others, Math.floor(now + ttlMs))
    if (others) for (const other of others) other.neededUntil = entry.expiresAt
    this.#detach(slot.find(signature))
    let bytes = ENTRY_BYTES + sizeOf(signature) + (others ? sizeOf(keys) + others.length * SLOT_BYTES : 0)
    if (slot.first === undefined) slot.first = entry
    else {
      if (slot.more === undefined) this.#charge(slot, MAP_BYTES)
      slot.more = (slot.more ?? new Map()).set(entry.signature, entry)
      bytes += MAP_ENTRY_BYTES
    }
    this.#grow(entry, bytes, now)
    return entry
  }

  /** Stores a reply, unless it is too large or one of its keys has changed since it was reserved. Returns whether it did. */
  put(entry: Entry<Request>, value: unknown, now: number): boolean {
    const { slot, others } = entry
    if (slot.find(entry.signature) !== entry) return false
    if (others?.every(isLive) === false || now >= entry.expiresAt) {
      this.discard(entry, now)
      return false
    }
    const bytes = sizeOf(value)
    // A reply that is too large by itself must not evict all the others first.
    const fits = SLOT_BYTES + sizeOf(slot.key) + entry.bytes + bytes <= this.#limits.maxBytes
    this.#changing()
    entry.request = undefined
    entry.value = fits ? value : TOO_LARGE
    if (!fits) return false
    slot.isFilled = true
    if (others) for (const other of others) other.isFilled = true
    this.#grow(entry, bytes, now)
    return true
  }

  /** Shortens the life of an entry. */
  expire(entry: Entry<Request>, at: number): void {
    entry.expiresAt = Math.min(entry.expiresAt, Math.floor(at))
    this.#nextExpiry = Math.min(this.#nextExpiry, at)
  }

  /** Removes an entry, and its key if nothing else needs that. */
  discard(entry: Entry<Request>, now: number): void {
    this.#detach(entry)
    this.#dropIfUnused(entry.slot, now)
  }

  /** Returns whether a stored reply depended on the key. */
  delete(key: string): boolean {
    const slot = this.#slots.peek(key)
    return slot !== undefined && this.#slots.delete(key) && slot.isFilled
  }

  clear(): void {
    if (this.#slots.size > 0) this.#slots.clear()
  }

  /** Removes the expired replies, unless it has done so a moment ago. */
  sweep(now: number): void {
    if (now < this.#nextExpiry || now < this.#sweptAt + this.size * SWEEP_PAUSE_MS_PER_KEY) return
    let nextExpiry = Number.POSITIVE_INFINITY
    const visit = (entry: Entry<Request>): void => {
      if (now >= entry.expiresAt) this.#detach(entry)
      else nextExpiry = Math.min(nextExpiry, entry.expiresAt)
    }
    for (const slot of [...this.#slots.values()]) {
      if (slot.first) visit(slot.first)
      slot.more?.forEach(visit)
      if (now < slot.neededUntil) nextExpiry = Math.min(nextExpiry, slot.neededUntil)
      this.#dropIfUnused(slot, now)
    }
    this.#nextExpiry = nextExpiry
    this.#sweptAt = now
  }

  #slotOf(key: string, now: number): Slot<Request> {
    const slots = this.#slots
    const known = slots.get(key)
    if (known) return known
    const { maxEntries } = this.#limits
    if (slots.size === maxEntries) this.sweep(now)
    if (slots.size === maxEntries) this.evictions++
    else if (slots.size === slots.max) slots.resize(Math.min(slots.max * 2, maxEntries))
    const slot = new Slot<Request>(detached(key))
    slots.set(slot.key, slot)
    this.#bytes += slot.bytes
    return slot
  }

  #charge(slot: Slot<Request>, bytes: number): void {
    if (!slot.isLive) return
    slot.bytes += bytes
    this.#bytes += bytes
  }

  #grow(entry: Entry<Request>, bytes: number, now: number): void {
    const { maxBytes } = this.#limits
    const { slot } = entry
    entry.bytes += bytes
    this.#charge(slot, bytes)
    this.#nextExpiry = Math.min(this.#nextExpiry, entry.expiresAt)
    if (this.#bytes <= maxBytes) return
    this.sweep(now)
    // A key that fills the cache by itself, such as a hash that is read field by field, gives up its oldest replies.
    for (const other of slot.more?.values() ?? []) {
      if (slot.bytes <= maxBytes || other === entry) break
      this.#detach(other)
    }
    if (slot.bytes > maxBytes && slot.first !== entry) this.#detach(slot.first)
    for (; this.#bytes > maxBytes; this.evictions++) this.#slots.evict(1)
  }

  #detach(entry: Entry<Request> | undefined): void {
    const slot = entry?.slot
    if (entry === undefined || slot?.find(entry.signature) !== entry) return
    this.#changing()
    if (slot.first === entry) slot.first = undefined
    else slot.more?.delete(entry.signature)
    this.#charge(slot, -entry.bytes)
  }

  #dropIfUnused(slot: Slot<Request>, now: number): void {
    if (slot.isLive && slot.first === undefined && !slot.more?.size && now >= slot.neededUntil)
      this.#slots.delete(slot.key)
  }
}
