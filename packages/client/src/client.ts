import type { EventEmitter } from 'node:events'
import { inspect } from 'node:util'
import { Redis as IORedis, type RedisOptions } from 'ioredis'
import { readOrigin } from './arguments.js'
import { formatAddress } from './base/address.js'
import { checkNode } from './base/node-version.js'
import { BASE_METHODS, MAKE_DUPLICATE } from './base/own-connector.js'
import { shortLived } from './base/short-lived.js'
import { TopologyConnector } from './connection/connector.js'
import { NO_STATS, type Stats } from './delivery/tally.js'
import { attemptFor, isCopy } from './duplicate.js'
import type { DurableWrites } from './durable/method/durable-writes.js'
import { Adapter } from './ioredis/adapter.js'
import type { Sendable } from './ioredis/command.js'
import { shortcutGet } from './ioredis/get-shortcut.js'
import { checkIoredis } from './ioredis/internals.js'
import { CLIENT_METHODS, useScriptMethods } from './ioredis/methods.js'
import { createPipeline } from './ioredis/pipeline.js'
import type { OptionsFor, ReplyMapping } from './ioredis/reply-mapping.js'
import { wrapPageReader } from './ioredis/scan.js'
import { warnIfTakenForOptions } from './ioredis/second-copy.js'
import type { Method } from './ioredis/views.js'
import { warnOfUnappliedVariables } from './options/variables.js'
import type { ClientReads } from './reads/client-reads.js'
import { installStages, type Setting, type Stages } from './stages.js'
import { Topology } from './topology/topology.js'

type Command = Parameters<IORedis['sendCommand']>[0]
type Stream = Parameters<IORedis['sendCommand']>[1]

/** What this package keeps about a client. */
export interface Insides extends Setting, Stages {
  readonly client: Client<ReplyMapping>
  readonly topology: Topology
  /** These are made when they are first used. */
  from?: ClientReads
  durable?: DurableWrites
  closing?: Promise<void> | undefined
}

/**
 * A Proxy forwards a property, which it cannot do for a private field. The value is a function, because a reactive Proxy
 * would wrap an object as well.
 */
const INSIDES = Symbol('switchmaster')

type WithInsides = { readonly [INSIDES]?: () => Insides }

/** `undefined` while the constructor of ioredis runs, which already calls `connect()`. */
const insidesIfAny = (client: object): Insides | undefined => (client as WithInsides)[INSIDES]?.()

/** Takes a client, or a Proxy or a view of one. */
export const insidesOf: (client: object) => Insides = insidesIfAny as (client: object) => Insides

const baseOf = (client: object): IORedis => (client as { [BASE_METHODS]?: IORedis })[BASE_METHODS] ?? IORedis.prototype

/**
 * Puts `around` in the place of methods of ioredis that have too many overloads to override. They are replaced on the
 * class: on a client they would make V8 keep it as a hash table, which costs every command 2 to 4 %.
 */
function override(
  Class: { readonly prototype: object },
  names: ReadonlyArray<keyof IORedis>,
  around: (client: object, base: Method, args: unknown[]) => unknown,
): void {
  for (const name of names) {
    const value = function (this: object, ...args: unknown[]): unknown {
      return around(this, baseOf(this)[name] as Method, args)
    }
    Object.defineProperty(Class.prototype, name, { value, configurable: true, writable: true })
  }
}

/** Resolves when a reconnecting client is ready, and rejects with `error` if its next connection closes or it ends first. */
const nextAttempt = (client: Pick<EventEmitter, 'once' | 'off'>, error: unknown): Promise<void> =>
  new Promise((resolve, reject) => {
    const finish = (settle: () => void) => (): void => {
      client.off('ready', ready).off('close', failed).off('end', failed)
      settle()
    }
    const ready = finish(resolve)
    const failed = finish(() => reject(error))
    client.once('ready', ready).once('close', failed).once('end', failed)
  })

/** An ioredis subclass that discovers the master through Sentinel and holds writes during a failover. */
export class Client<M extends ReplyMapping = 'legacy'> extends IORedis<M> {
  constructor(port: number, host: string, options: OptionsFor<M>)
  constructor(path: string, options: OptionsFor<M>)
  constructor(port: number, options: OptionsFor<M>)
  constructor(port: number, host: string)
  constructor(options: OptionsFor<M>)
  constructor(port: number)
  constructor(path: string)
  constructor()
  constructor(...args: unknown[]) {
    // A bundler may have dropped the check of the entry point.
    checkNode()
    checkIoredis()
    const duplicate = attemptFor(new.target)
    const { ioredis, ...origin } = readOrigin(duplicate ? [duplicate.options] : args)
    super(ioredis as RedisOptions & { replyMapping?: M })
    if (duplicate) duplicate.client = this
    warnIfTakenForOptions(this)
    // `register` applies the variables itself, and a duplicate has the options of a client that has been checked.
    const isChecked = Reflect.get(this, MAKE_DUPLICATE) || duplicate || args.some(isCopy)
    if (!isChecked) warnOfUnappliedVariables({ ...origin.resolved.ioredis }, 'client', origin.resolved.provenance)
    const redis = new Adapter(this)
    const connector = redis.connector instanceof TopologyConnector ? redis.connector : undefined
    const setting = { client: this as Client<ReplyMapping>, redis, origin, connector }
    const insides: Insides = {
      ...setting,
      ...installStages(setting),
      topology: connector?.watch.topology ?? new Topology(),
    }
    Object.defineProperty(this, INSIDES, { value: () => insides, configurable: true })
    const { cache, reads } = insides
    // With `readFrom`, the cache may answer only the reads that go to the master.
    if (cache && !reads) shortcutGet(this, USUAL_METHODS, (key) => cache.reader.get(key))
    // The first connection has been put off until this stage exists.
    if (insides.login && !origin.resolved.ioredis.lazyConnect) {
      this.options.lazyConnect = false
      this.connect().catch(() => {})
    }
  }

  static {
    // What `console.log` shows: ioredis would print its options, and the passwords among them.
    const value = function (this: Client): string {
      const { masterName, master } = this.topology
      const at = master ? ` on ${formatAddress(master)}` : ''
      return `${this.constructor.name} { ${this.status}${masterName && `, ${masterName}${at}`} }`
    }
    Object.defineProperty(Client.prototype, inspect.custom, { value, configurable: true, writable: true })
    Object.setPrototypeOf(Client.prototype, CLIENT_METHODS)
    // ioredis leaves its options as a hash table, in which each command would look up several of them.
    override(Client, ['parseOptions' as keyof IORedis], (client, parse, args) => {
      parse.apply(client, args)
      // Its default for this option is false, which would turn TLS off in a copy of the options that adds `tls`.
      const { enableTLSForSentinelMode } = args[0] as RedisOptions
      Object.assign(client, { options: { ...(client as IORedis).options, enableTLSForSentinelMode } })
    })
    override(Client, ['exec'], (client, exec, args) =>
      insidesOf(client).session.transactions.trackResult(() => exec.apply(client, args)),
    )
    override(Client, ['multi'], (client, multi, given) => {
      const pipeline = createPipeline(client, 'multi', multi, given) as
        | Promise<unknown>
        | { exec(...args: unknown[]): unknown }
      if (pipeline instanceof Promise) return pipeline
      const { exec } = pipeline
      const { transactions } = insidesOf(client).session
      pipeline.exec = shortLived((...args: unknown[]) => transactions.trackResult(() => exec.apply(pipeline, args)))
      return pipeline
    })
    override(Client, ['pipeline'], (client, create, args) => {
      const pipeline = createPipeline(client, 'pipeline', create, args) as object
      return insidesOf(client).reads?.route(pipeline) ?? pipeline
    })
    const scans = ['scan', 'hscan', 'sscan', 'zscan'] as const
    const streams = scans.flatMap((name) => [`${name}Stream`, `${name}BufferStream`] as const)
    override(Client, streams, (client, create, args) => {
      const stream = create.apply(client, args)
      const { session, connector } = insidesOf(client)
      if (connector) wrapPageReader(stream, (read, name) => session.cursors.restarting(read, name))
      return stream
    })
  }

  /** The current master, replicas and sentinels. Clients of the same master in a process share this view. */
  get topology(): Topology {
    return insidesOf(this).topology
  }

  /** This client's counters, for logs or a custom metrics exporter. */
  stats(): Stats {
    const { delivery, once, loss, cache } = insidesOf(this)
    return {
      ...NO_STATS,
      ...delivery?.tally.stats,
      waiting: delivery?.waits.stats ?? null,
      protection: once?.protection.current ?? NO_STATS.protection,
      lost: loss?.lost ?? NO_STATS.lost,
      cache: cache?.stats ?? NO_STATS.cache,
    }
  }

  /**
   * Resolves when the client is ready, as in ioredis. If the attempt fails, it rejects with the reason and the client
   * keeps retrying.
   */
  override connect(callback?: (error?: Error | null) => void): Promise<void> {
    const insides = insidesIfAny(this)
    const client = insides?.client ?? this
    if (insides) {
      if (client.status === 'end') insides.session.shutdown.reopen()
      insides.closing = undefined
      insides.redis.cancelReconnect()
      insides.recovery?.connecting()
      insides.origin.secrets.tryRefresh(client.options, (error) => insides.redis.emitError(error))
    }
    const isConnecting = ['connecting', 'connect', 'ready'].includes(client.status)
    const failed = (error: unknown): Promise<void> => {
      const { recovery, delivery } = insidesIfAny(client) ?? {}
      // An attempt that is already under way has not failed.
      if (isConnecting) throw error
      if (recovery?.problem) throw recovery.problem
      // The master was replaced during the handshake, so the result is that of the attempt at its successor.
      if (delivery?.changeover.hasMoved && client.status !== 'end') return nextAttempt(client, error).catch(failed)
      throw error
    }
    const ready = baseOf(client).connect.call(client).catch(failed)
    const once = insides?.once
    const connected = once ? ready.then(() => once.permitted) : ready
    if (callback) connected.then(() => callback(null), callback)
    return connected
  }

  override disconnect(reconnect = false): void {
    const { client = this, delivery, recovery, session } = insidesIfAny(this) ?? {}
    if (reconnect && recovery?.reconnect()) return
    if (!reconnect) {
      delivery?.waits.closedByApplication()
      session?.shutdown.disconnect()
    }
    baseOf(client).disconnect.call(client, reconnect)
  }

  /** The number of commands that `enableAutoPipelining` has queued for the end of this event loop iteration. */
  override get autoPipelineQueueSize(): number {
    return insidesOf(this).autoPipelining?.size ?? super.autoPipelineQueueSize
  }

  override defineCommand(name: string, definition: Parameters<IORedis['defineCommand']>[1]): void {
    super.defineCommand(name, definition)
    useScriptMethods(this, name)
  }

  /** @ignore */
  override sendCommand(command: Command, stream?: Stream): unknown {
    return insidesOf(this).redis.sendCommand(command as unknown as Sendable, stream)
  }
}

/** Captured before the application can patch them. */
const USUAL_METHODS = { get: Client.prototype.get, sendCommand: Client.prototype.sendCommand }
