import { blocks } from '../commands/blocking.js'
import { type CacheRole, specOf } from '../commands/spec.js'
import type { Sender } from '../connection/process-writes.js'
import type { CacheStats } from '../delivery/tally.js'
import { connectionClosed } from '../ioredis/adapter.js'
import type { Item, Sendable } from '../ioredis/command.js'
import type { Deliver, Send, Stage, Status } from '../ioredis/stage.js'
import type { ResolvedCache } from '../options/cache.js'
import { serverOf } from '../server/description.js'
import { transactionOf } from '../session/transactions.js'
import { CacheConnection, type ConnectionParts } from './connection.js'
import { Counters } from './counters.js'
import type { Fill } from './fill.js'
import { Pacer } from './pacer.js'
import { type Read, Reader } from './reader.js'
import { changedKeysOf, hasReceived, roleOf } from './role.js'
import { Store } from './store.js'
import { Toucher } from './toucher.js'
import { nameOf } from './values.js'

export interface CacheParts
  extends Pick<ConnectionParts, 'redis' | 'session' | 'connector' | 'clock' | 'gate' | 'batchesReads'> {
  readonly settings: ResolvedCache
  /** The demand of the reads that follow `readFrom`. */
  readonly reads: object | undefined
}

/** One client's cache. It sees every command in the order of issue, passes reads to its reader, and follows the writes. */
export class ClientCache implements Stage {
  readonly reader: Reader
  readonly #parts: CacheParts
  readonly #connection: CacheConnection
  readonly #store: Store<Fill>
  readonly #counters: Counters
  readonly #pacer = new Pacer()
  #next: Send = () => {}
  /** Whether the open transaction has a barrier, which takes effect at EXEC. */
  #hasQueuedBarrier = false

  constructor(parts: CacheParts) {
    const { connector, settings, clock } = parts
    const store = new Store<Fill>(settings, () => counters.publishLater())
    const counters: Counters = new Counters(
      { masterName: connector?.watch.name ?? '', clientName: parts.redis.name },
      store,
    )
    const connection = new CacheConnection({
      ...parts,
      leaseMs: settings.leaseMs,
      processListener: {
        reply: (command, reply, sender) => this.#processReply(command, reply, sender),
        message: (sender) => this.#processMessage(sender),
      },
      hasEntries: () => {
        store.sweep(clock.now())
        return store.size > 0
      },
      interrupted: () => {
        store.clear()
        toucher.clear()
        this.reader.sendWaiting()
      },
      passed: () => this.reader.release(),
      unproven: () => this.reader.sendWaiting(),
    })
    const toucher: Toucher = new Toucher(connection, clock)
    const next: Send = (command) => this.#next(command, undefined)
    this.reader = new Reader({ ...parts, store, connection, counters, toucher, pacer: this.#pacer, next })
    this.#parts = parts
    this.#connection = connection
    this.#store = store
    this.#counters = counters
  }

  get stats(): CacheStats {
    return this.#counters.stats
  }

  send(command: Read, stream: unknown, next: Send): unknown {
    this.#next = next
    if (command.isQuery) return next(command, stream)
    const role = roleOf(command, this.#parts.connector?.watch.facts)
    const isNew = command.fill === undefined
    command.fill ??= null
    if (role === 'reads-key' || role === 'reads-keys') {
      if (stream === undefined && !isNew) return this.reader.resend(command)
      if (stream === undefined && this.#mayAnswer(command)) return this.reader.read(command, role === 'reads-keys')
    }
    this.reader.sendWaiting()
    this.#observe(command, role, stream)
    return next(command, stream)
  }

  reply(item: Item, reply: unknown, next: Deliver): void {
    const command: Read = item.command
    const { stamp } = command
    const isError = reply instanceof Error
    this.#pacer.flush()
    next(item, command.fill ? command.fill.complete(reply, this.#parts.clock.now()) : reply)
    // A refused write is retried behind reads that were issued after it.
    if (isError && !command.isSettled && this.#connection.isHolding) this.#connection.interrupt()
    if (stamp) this.#connection.answered(stamp, isError ? reply : undefined)
  }

  push([type, keys]: readonly unknown[]): boolean {
    if (!this.#connection.isTracking || String(type) !== 'invalidate') return false
    this.#invalidate(Array.isArray(keys) ? keys : null)
    return true
  }

  status(status: Status): void {
    if (status === 'closing' && !this.#parts.connector) this.#dropQueries()
    if (status === 'closing' || status === 'end') this.#connection.interrupt()
  }

  /** The reads of from() and durable() ask for a particular node. After WATCH, a cached reply could be older than the watch. */
  #mayAnswer({ isRouted, route }: Read): boolean {
    const { session, reads } = this.#parts
    return (!isRouted || (route !== undefined && route.demand === reads)) && !session.transactions.isUnderWay
  }

  /** The client's own writes take effect here when they are issued: the server's invalidation comes after their reply. */
  #observe(command: Read, role: CacheRole, stream: unknown): void {
    const connection = this.#connection
    const { control, mayBlock, waitsForReplicas, name } = specOf(command)
    if (role === 'writes-keys' || role === 'writes-arguments') this.#invalidate(changedKeysOf(command, role))
    else if (role === 'barrier' || (control === 'end' && this.#hasQueuedBarrier)) {
      this.#hasQueuedBarrier = control !== 'end' && transactionOf(command) !== undefined
      connection.barrier(command)
    } else if (role === 'ends-tracking') connection.endsTracking(command)
    else if (role === 'flush' && !this.#parts.redis.isHandshake(command, stream)) this.#invalidate(null)
    else if (role === 'flush' && name === 'hello') connection.greeting(command)
    // A later read sees what other clients write while this command waits. Its own reply follows their invalidations.
    if ((mayBlock || waitsForReplicas) && blocks(command) && transactionOf(command) === undefined) {
      connection.barriers.count++
      command.stamp = connection.stamp(this.#parts.clock.now())
    }
  }

  /** A client of this process is about to get a reply. This client's own replies follow the invalidations before them. */
  #processReply(command: Sendable, reply: unknown, sender: Sender): void {
    if (sender.redis === this.#parts.redis) return
    this.#pacer.flush()
    this.#processWrite(command, sender)
    if (hasReceived(command, reply, sender.facts)) this.#processMessage(sender)
  }

  #processWrite(command: Sendable, sender: Sender): void {
    const { cache, control, replacesDatabase } = specOf(command)
    if (cache === 'reads-key' || cache === 'reads-keys' || (cache === 'none' && control !== 'end')) return
    if (this.#isOnAnotherServer(sender)) return
    const role = roleOf(command, sender.facts)
    if (replacesDatabase) this.#invalidate(null)
    else if (role === 'writes-keys' || role === 'writes-arguments') this.#invalidate(changedKeysOf(command, role))
    else if (role === 'barrier') this.#connection.barriers.count++
    else if (control === 'end')
      for (const member of transactionOf(command)?.commands ?? [])
        if (member !== command) this.#processWrite(member, sender)
  }

  /** A message can announce a change whose invalidation is still unread, even on this client's own connection. */
  #processMessage(sender: Sender): void {
    // A replica passes on the messages and streams of its master.
    if (this.#isOnAnotherServer(sender) && serverOf(sender.redis.socket)?.replication?.role === 'master') return
    this.#pacer.flush()
    this.#connection.barriers.count++
  }

  /** A server that is not known to be another may be this client's. */
  #isOnAnotherServer({ redis }: Sender): boolean {
    const [ours, theirs] = [serverOf(this.#parts.redis.socket)?.runId, serverOf(redis.socket)?.runId]
    return ours !== undefined && theirs !== undefined && ours !== theirs
  }

  #invalidate(keys: readonly unknown[] | null): void {
    const store = this.#store
    if (store.size === 0) return
    let dropped = keys === null ? store.size : 0
    if (keys === null) store.clear()
    for (const key of keys ?? []) if (store.delete(nameOf(key))) dropped++
    if (dropped > 0) this.#counters.invalidated(dropped)
  }

  /** Without sentinels, ioredis would resend the cache's own commands through the application's `sendCommand()`. */
  #dropQueries(): void {
    const { queues } = this.#parts.redis
    const items = queues.take('in-flight')
    const isQuery = ({ command }: Item): boolean => command.isQuery === true
    const staying = items.filter((item) => !isQuery(item))
    queues.put('in-flight', staying)
    for (const { command } of items.filter(isQuery)) command.reject(connectionClosed())
  }
}
