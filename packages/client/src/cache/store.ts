import type { createLRU } from 'lru.min'
import type { CacheLimits } from '../options/cache.js'

/** Roughly what a slot or an entry takes besides its strings. */
const OVERHEAD_BYTES = 160

/** The LRU list allocates its whole capacity, so it starts small and doubles. */
const FIRST_CAPACITY = 1024

/** A cached reply. */
export interface Entry {
  /** Identifies the read among those of its first key. */
  readonly signature: string
  /** The slots of the read's further keys. The entry is valid only while all of them are. */
  readonly others: readonly Slot[] | undefined
  value: unknown
  bytes: number
  expiresAt: number
}

/**
 * One key, from the issue of a read until it changes or is evicted. A read reserves its slots before it is sent, so an
 * invalidation that overtakes the reply finds something to end.
 */
export class Slot {
  isLive = true
  /** Whether a stored reply depends on the key, which is not so while its first read is in flight. */
  isFilled = false
  bytes: number
  /** Most keys are read in one way only, and need no map. */
  first: Entry | undefined
  more: Map<string, Entry> | undefined

  constructor(key: string) {
    this.bytes = OVERHEAD_BYTES + key.length
  }

  find(signature: string): Entry | undefined {
    return this.first?.signature === signature ? this.first : this.more?.get(signature)
  }
}

const isLive = (slot: Slot): boolean => slot.isLive

/** The cached replies of one client by key name. Like the server's tracking table, it does not separate the databases. */
export class Store {
  readonly #limits: CacheLimits
  readonly #slots: ReturnType<typeof createLRU<string, Slot>>
  #bytes = 0

  constructor(limits: CacheLimits) {
    this.#limits = limits
    // The published bundle would load an imported package for every client.
    const lru = require('lru.min') as typeof import('lru.min')
    this.#slots = lru.createLRU<string, Slot>({
      max: Math.min(FIRST_CAPACITY, limits.maxEntries),
      onEviction: (_key, slot) => {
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

  get(key: string, signature: string, now: number): Entry | undefined {
    const entry = this.#slots.get(key)?.find(signature)
    return entry && now < entry.expiresAt && (entry.others?.every(isLive) ?? true) ? entry : undefined
  }

  /** Marks a key as recently used. */
  touch(key: string): void {
    this.#slots.get(key)
  }

  reserve(key: string): Slot {
    const slots = this.#slots
    const known = slots.get(key)
    if (known) return known
    const { maxEntries } = this.#limits
    if (slots.size === slots.max && slots.max < maxEntries) slots.resize(Math.min(slots.max * 2, maxEntries))
    const slot = new Slot(key)
    slots.set(key, slot)
    this.#grow(slot.bytes)
    return slot
  }

  /** Stores a reply, unless one of its keys has changed since it was reserved. Returns whether it did. */
  put(slot: Slot, entry: Entry): boolean {
    const { signature, others } = entry
    entry.bytes += OVERHEAD_BYTES + signature.length + (others?.length ?? 0) * OVERHEAD_BYTES
    const added = entry.bytes - (slot.find(signature)?.bytes ?? 0)
    // A key that is too large by itself must not evict all the others first.
    if (!slot.isLive || others?.every(isLive) === false || slot.bytes + added > this.#limits.maxBytes) return false
    if (slot.first === undefined || slot.first.signature === signature) slot.first = entry
    else slot.more = (slot.more ?? new Map()).set(signature, entry)
    slot.bytes += added
    slot.isFilled = true
    if (others) for (const other of others) other.isFilled = true
    this.#grow(added)
    return true
  }

  /** Returns whether a stored reply depended on the key. */
  delete(key: string): boolean {
    const slot = this.#slots.peek(key)
    return slot !== undefined && this.#slots.delete(key) && slot.isFilled
  }

  clear(): void {
    if (this.#slots.size > 0) this.#slots.clear()
  }

  #grow(bytes: number): void {
    this.#bytes += bytes
    while (this.#bytes > this.#limits.maxBytes) this.#slots.evict(1)
  }
}
