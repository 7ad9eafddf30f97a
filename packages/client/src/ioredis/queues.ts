import type { Item, Sendable } from './command.js'
import type { Internals, Queue } from './internals.js'

const PLACES = ['queued', 'in-flight', 'left-behind'] as const

/**
 * - `queued`: waiting for the connection to be ready.
 * - `in-flight`: written, and without a reply.
 * - `left-behind`: waiting to be sent first on the next connection, because the last one was lost.
 */
export type Place = 'queued' | 'in-flight' | 'left-behind'

type Watchers = Map<Item, Array<() => void>>

/** The three queues of an ioredis client. */
export class Queues {
  readonly #client: Internals
  readonly #watchers = new WeakMap<Queue, Watchers>()

  constructor(client: Internals) {
    this.#client = client
  }

  /** The commands in flight, for a look that copies nothing. */
  get inFlight(): Pick<Queue, 'length' | 'peekFront' | 'peekBack' | 'peekAt'> {
    return this.#client.commandQueue
  }

  get lastQueued(): Item | undefined {
    return this.#client.offlineQueue.peekBack()
  }

  get queuedCount(): number {
    return this.#client.offlineQueue.length
  }

  get all(): Item[] {
    return PLACES.flatMap((place) => this.in(place))
  }

  in(place: Place): Item[] {
    return this.#queue(place)?.toArray() ?? []
  }

  /** The oldest item that matches, among the first `limit` of each queue. */
  find(matches: (item: Item) => boolean, limit: number): Item | undefined {
    for (const place of ['left-behind', 'in-flight', 'queued'] as const) {
      const queue = this.#queue(place)
      for (let index = 0; queue && index < Math.min(queue.length, limit); index++) {
        const item = queue.peekAt(index) as Item
        if (matches(item)) return item
      }
    }
    return undefined
  }

  has(place: Place): boolean {
    return (this.#queue(place)?.length ?? 0) > 0
  }

  take(place: Place): Item[] {
    const queue = this.#queue(place)
    const items: Item[] = []
    for (let item = queue?.shift(); item; item = queue?.shift()) items.push(item)
    return items
  }

  put(place: Place, items: readonly Item[]): void {
    for (const item of items) this.#queue(place)?.push(item)
  }

  /** The commands of the last `writes` calls of the socket's `write()`. It does not look at the others. */
  unsent(writes: number): Item[] {
    const queue = this.#client.commandQueue
    const items: Item[] = []
    for (let left = writes; left > 0; left--)
      for (const item of lastWriteOf(queue, queue.length - items.length)) items.push(item)
    return items.reverse()
  }

  /** Takes the commands of the last `writes` calls of the socket's `write()` out of those in flight. */
  takeUnsent(writes: number): Item[] {
    const queue = this.#client.commandQueue
    return Array.from({ length: unsentCommands(queue.toArray(), writes) }, () => queue.pop() as Item).reverse()
  }

  /** Takes the last command out of the offline queue, together with the earlier ones of its pipeline. */
  takeLastQueued(): Item[] {
    const queue = this.#client.offlineQueue
    return Array.from({ length: lastWriteOf(queue).length }, () => queue.pop() as Item).reverse()
  }

  /**
   * Removes those of the last `writes` calls of the socket's `write()` whose commands are dispensable. Returns for each
   * of the calls whether it was removed.
   */
  dropUnsent(writes: number, areDispensable: (items: readonly Item[]) => boolean): boolean[] {
    const queue = this.#client.commandQueue
    // The queue's own method may be watched, and the commands that are kept are not leaving.
    const { pop }: Queue = Object.getPrototypeOf(queue)
    const kept: Item[] = []
    const dropped = Array.from({ length: writes }, () => {
      const items = lastWriteOf(queue)
      const isDropped = items.length > 0 && areDispensable(items)
      for (let left = items.length; left > 0; left--) {
        if (isDropped) queue.pop()
        else kept.push(pop.call(queue) as Item)
      }
      return isDropped
    })
    for (const item of kept.reverse()) queue.push(item)
    return dropped.reverse()
  }

  /** Makes these commands in flight the first, in this order, so that they get the next replies. Each must be there only once. */
  moveToFront(commands: readonly Sendable[]): void {
    const queue = this.#client.commandQueue
    // The queue's own methods may be watched, and no command is leaving.
    const { shift, pop }: Queue = Object.getPrototypeOf(queue)
    const wanted = new Set(commands)
    const found = new Map<Sendable, Item>()
    const [front, back]: [Item[], Item[]] = [[], []]
    // They are near one end or the other.
    for (let isFront = false; found.size < wanted.size && queue.length > 0; isFront = !isFront) {
      const item = (isFront ? shift : pop).call(queue) as Item
      if (wanted.has(item.command)) found.set(item.command, item)
      else (isFront ? front : back).push(item)
    }
    for (const item of back.reverse()) queue.push(item)
    for (const item of [...commands.flatMap((command) => found.get(command) ?? []), ...front].reverse())
      queue.unshift(item)
  }

  /** Calls `done` once, when an item is no longer in flight: just before its reply is handled, or when it is taken. */
  whenGone(item: Item, done: () => void): void {
    const queue = this.#client.commandQueue
    const watchers = this.#watchers.get(queue) ?? this.#watch(queue)
    watchers.set(item, [...(watchers.get(item) ?? []), done])
  }

  #watch(queue: Queue): Watchers {
    const watchers: Watchers = new Map()
    const watched = (take: () => Item | undefined) => (): Item | undefined => {
      const item = take.call(queue)
      const waiting = item && watchers.size > 0 ? watchers.get(item) : undefined
      if (item && waiting && watchers.delete(item)) for (const done of waiting) done()
      return item
    }
    Object.assign(queue, { shift: watched(queue.shift), pop: watched(queue.pop) })
    this.#watchers.set(queue, watchers)
    return watchers
  }

  #queue(place: Place): Queue | null | undefined {
    const { commandQueue, offlineQueue, prevCommandQueue } = this.#client
    if (place === 'in-flight') return commandQueue
    return place === 'queued' ? offlineQueue : prevCommandQueue
  }
}

/** The last command before `end` and the rest of its pipeline, the last first. */
const lastWriteOf = (queue: Queue, end: number = queue.length): Item[] => {
  const items: Item[] = []
  const stream = queue.peekAt(end - 1)?.stream
  for (let index = end - 1; index >= 0; index--) {
    const item = queue.peekAt(index) as Item
    if (items.length > 0 && (stream === undefined || item.stream !== stream)) break
    items.push(item)
  }
  return items
}

/**
 * How many of the last commands in flight belong to the last `writes` calls of the socket's `write()`. ioredis makes one
 * for each single command, and one for all commands of a pipeline, which share their `stream`.
 */
export const unsentCommands = (inFlight: readonly Pick<Item, 'stream'>[], writes: number): number => {
  let first = inFlight.length
  for (let left = writes; left > 0 && first > 0; left--) {
    const { stream } = inFlight[--first] ?? {}
    while (stream !== undefined && first > 0 && inFlight[first - 1]?.stream === stream) first--
  }
  return inFlight.length - first
}
