import { type Channel, channel } from 'node:diagnostics_channel'
import type { ClientEventBase } from '../base/client-name.js'
import type { Wait } from '../base/wait-reason.js'
import type { Sendable } from '../ioredis/command.js'
import type { LeaseStats } from '../lease/write-lease.js'
import type { MasterWatch } from '../topology/master-watch.js'
import type { Protection } from './protection.js'

/** A client's counters since it was created. */
export interface Stats {
  /** Why this client's writes are waiting now; `null` if none is. */
  readonly waiting: WaitingStats | null
  /** What the client does for its writes now, and why that is less than its options ask for. */
  readonly protection: Protection
  /** Commands that were buffered during a failover. */
  readonly held: number
  /** Retries of commands after a lost connection. */
  readonly resent: number
  /** Commands that were rejected with `UNCERTAIN_WRITE`. */
  readonly uncertain: number
  /** Server rejections caused by its role or missing replicas, such as `READONLY` and `NOREPLICAS`. */
  readonly refused: number
  /** Reconnections. */
  readonly reconnects: number
  /** Master changes that the clients of this process followed. */
  readonly failovers: number
  /** The total duration of completed write pauses, in milliseconds. */
  readonly fencedMs: number
  /** The write lease, which the clients of this process share. */
  readonly lease: LeaseStats
  /** Sentinels that are currently reachable. */
  readonly sentinelsHeard: number
  /** Bounds on the acknowledged writes that were lost: the sums of all `writes-lost` events. */
  readonly lost: { readonly atLeast: number; readonly atMost: number }
  /** The counters of the client-side cache; all zero without the `cache` option. */
  readonly cache: CacheStats
}

/** Why the writes of a client are waiting. */
export interface WaitingStats extends Wait {
  /** For how long they have been seen to wait without a success, in milliseconds. */
  readonly durationMs: number
}

/** The counters of a client's cache. */
export interface CacheStats {
  /** Reads that the cache answered. */
  readonly hits: number
  /** Cacheable reads that needed a reply from the server, which concurrent reads can share. */
  readonly misses: number
  /** Keys that were dropped because a client changed them, or they expired on the server. */
  readonly invalidations: number
  /** Keys that were dropped to stay within `maxEntries` or `maxBytes`. */
  readonly evictions: number
  /** Keys that are in the cache now. */
  readonly entries: number
  /** The memory that they and their replies take, as an estimate. */
  readonly bytes: number
}

export const NO_STATS: Stats = {
  waiting: null,
  protection: Object.freeze({ level: 'none', reason: null }),
  held: 0,
  resent: 0,
  uncertain: 0,
  refused: 0,
  reconnects: 0,
  failovers: 0,
  fencedMs: 0,
  lease: Object.freeze({ state: 'off', heldMs: 0 }),
  sentinelsHeard: 0,
  lost: Object.freeze({ atLeast: 0, atMost: 0 }),
  cache: Object.freeze({ hits: 0, misses: 0, invalidations: 0, evictions: 0, entries: 0, bytes: 0 }),
}

/** What can become of a command, beside being answered. */
export type Fate = 'held' | 'resent' | 'uncertain' | 'refused'

const FATES: Readonly<Record<Fate, Channel>> = {
  held: channel('switchmaster:command-held'),
  resent: channel('switchmaster:command-resent'),
  uncertain: channel('switchmaster:command-uncertain'),
  refused: channel('switchmaster:command-refused'),
}
const connected = channel('switchmaster:connected')
const reconnected = channel('switchmaster:reconnected')

/** What is published of a client's connection. */
export interface ReconnectedMessage extends ClientEventBase {
  /** How long the client has had no reply from a master, in milliseconds; `undefined` for a replica, or after `disconnect()`. */
  readonly outageMs: number | undefined
}

/** What is published of a cache: its size, and the increase of its counters. `masterName` is empty without sentinels. */
export interface CacheMessage extends ClientEventBase, CacheStats {
  /** Tells the caches of this process apart. */
  readonly cacheId: number
}

/** What is published of a command. */
export interface CommandMessage extends ClientEventBase {
  /** Its name, in lower case. */
  readonly command: string
}

/**
 * Counts what becomes of one client's commands, and publishes it on `switchmaster:*` of diagnostics_channel. A command
 * that is sent and answered does not come by here.
 */
export class Tally {
  readonly #watch: MasterWatch
  readonly #client: ClientEventBase
  readonly #counts = { held: 0, resent: 0, uncertain: 0, refused: 0 }
  #connections = 0

  constructor(watch: MasterWatch, clientName: string) {
    this.#watch = watch
    this.#client = { masterName: watch.name, clientName }
  }

  get stats(): Omit<Stats, 'waiting' | 'protection' | 'lost' | 'cache'> {
    const { past, topology, lease } = this.#watch
    return {
      ...this.#counts,
      reconnects: Math.max(0, this.#connections - 1),
      ...past,
      lease: lease.stats,
      sentinelsHeard: topology.sentinels.filter(({ status }) => status === 'up').length,
    }
  }

  count(fate: Fate, { name }: Sendable): void {
    this.#counts[fate]++
    if (!FATES[fate].hasSubscribers) return
    const message: CommandMessage = { ...this.#client, command: name.toLowerCase() }
    FATES[fate].publish(message)
  }

  connected(outageMs: number | undefined): void {
    if (++this.#connections === 1) connected.publish(this.#client)
    else reconnected.publish({ ...this.#client, outageMs } satisfies ReconnectedMessage)
  }
}
