import { sameAddress } from '../../base/address.js'
import { afterReading, type Clock, systemClock } from '../../base/clock.js'
import { SwitchmasterError } from '../../base/errors.js'
import { blockingMs, blocks } from '../../commands/blocking.js'
import { mayHideRefusal } from '../../commands/scripts.js'
import { specOf } from '../../commands/spec.js'
import { ranWhileRefusing } from '../../delivery/errors.js'
import { record } from '../../delivery/history.js'
import { type Adapter, connectionClosed } from '../../ioredis/adapter.js'
import { prepareWrite, type Sendable } from '../../ioredis/command.js'
import { spreadable } from '../../ioredis/method-arguments.js'
import { commandsThrough, type Method } from '../../ioredis/views.js'
import type { ReplicaCount } from '../../options/once.js'
import { STANDALONE_HINT } from '../../options/standalone.js'
import { ReplicaCounter } from '../../replication/replica-counter.js'
import { serverOf } from '../../server/description.js'
import { sourceOf } from '../../server/loaded-scripts.js'
import type { Session } from '../../session/session.js'
import type { SideConnections } from '../../session/shutdown.js'
import type { Placement } from '../../writes/marker-evidence.js'
import { notConfirmed, notLeased, notReached, notSentInTime } from '../durability-error.js'
import { type Connection, type DurableParts, WaitConnection } from './connection.js'
import { type ExecutedWrite, judge, type WaitResult } from './verdict.js'
import { WriteOffset } from './write-offset.js'

/** How many replicas are required, and how long they may take. */
interface Demand {
  readonly replicas: ReplicaCount
  readonly timeoutMs: number
}

/** One call. */
interface Attempt extends Demand {
  /** The promise of its command; `undefined` until that has been issued. */
  write?: Promise<unknown>
  command?: Sendable & Placement
  isRejected?: boolean
  offset?: WriteOffset
  /** Rejects the call, whatever becomes of its command. */
  readonly reject: (error: Error) => void
}

/** A WAIT that fails, or is cut short by a failover, is sent again, but not for ever. */
const MAX_WAITS = 3

/** A durable write does not queue behind a command that may block for this long. */
const LONG_BLOCK_MS = 1000

/** A write that waits for replicas is in flight now and then, and can be withdrawn only in between. */
const RECHECK_MS = 70

const call = (commands: object, name: string, args: readonly unknown[], attempt: Attempt): Promise<unknown> => {
  attempt.write = Reflect.apply(Reflect.get(commands, name) as Method, commands, spreadable(args)) as Promise<unknown>
  return attempt.write
}

/**
 * The durable writes of one client. A write goes on the main connection, in order with all other commands and in the
 * state of the session. Once it is answered, a second connection waits for the replicas.
 */
export class DurableWrites implements SideConnections {
  readonly parent: Connection
  readonly isStandalone: boolean
  readonly replicas: ReplicaCounter
  readonly #parts: DurableParts
  readonly #session: Session
  readonly #clock: Clock
  /** The commands of the main connection, whatever `readFrom` says. */
  readonly #main: object
  readonly #connections = new Map<ReplicaCount, WaitConnection>()
  #pending = 0
  /** The call whose command is being built. */
  #calling: Attempt | undefined
  /** Writes on the second connection that are unanswered; later ones follow them there, to stay in order. */
  #diverted = 0
  #divertedTo: WaitConnection | undefined

  constructor(parts: DurableParts, clock: Clock = systemClock) {
    const { client, session, connector } = parts.parent
    this.parent = parts.parent
    this.isStandalone = parts.isStandalone
    this.#parts = parts
    this.#session = session
    this.#clock = clock
    this.replicas = new ReplicaCounter(connector, clock)
    this.#main = commandsThrough(client, (command) =>
      client.sendCommand(Object.assign(this.#prepare(command), { isRouted: true }) as never),
    )
    session.shutdown.attach(this)
  }

  get isIdle(): boolean {
    return this.#pending === 0
  }

  async end(): Promise<void> {
    const connections = [...this.#connections.values()]
    this.#connections.clear()
    await Promise.all(connections.map((connection) => connection.close()))
  }

  /** Calls a method of the client, and resolves with its reply once enough replicas hold the state that it describes. */
  execute(name: string, args: readonly unknown[], demand: Demand): Promise<unknown> {
    return new Promise((resolve, reject) => this.#execute(name, args, { ...demand, reject }).then(resolve, reject))
  }

  async #execute(name: string, args: readonly unknown[], attempt: Attempt): Promise<unknown> {
    const { replicas, timeoutMs } = attempt
    const since = this.#clock.now()
    this.#pending++
    this.#calling = attempt
    try {
      // The second connection is opened while the write is under way.
      const needsSecond = !(this.isStandalone || this.#isCovered(replicas, this.parent)) || this.#isMainOccupied
      const own = this.#session.isOpen && needsSecond ? this.#connect(replicas) : undefined
      if (this.#diverted === 0) this.#divertedTo = own
      const second = own && this.#isMainOccupied ? this.#divertedTo : undefined
      const connection = second?.connection ?? this.parent
      const write = second ? this.#divert(second, name, args, attempt) : call(this.#main, name, args, attempt)
      if (this.isStandalone) return await write
      const stopLimiting = this.#limit(attempt, connection)
      let reply: unknown
      try {
        reply = await write
      } catch (error) {
        // "Executed" tells the caller not to repeat the write, which is right only once the replicas have it.
        if (!(error instanceof SwitchmasterError && error.outcome === 'executed')) throw error
      } finally {
        stopLimiting()
      }
      const hasUsedTime = this.#isStrict || connection.once?.protection.current.reason === 'replicas-silent'
      const leftMs = hasUsedTime ? since + timeoutMs - this.#clock.now() : timeoutMs
      const isConfirmed = this.#isStrict || attempt.command?.isConfirmed === true
      if (!attempt.isRejected && !(isConfirmed && this.#isCovered(replicas, connection)))
        await this.#confirm(connection.redis, attempt, leftMs, reply).finally(() => {
          // Neither a confirmation nor "executed" is true of a write that was refused.
          if (attempt.offset?.mayBeRefused) throw ranWhileRefusing(name)
        })
      return await write
    } finally {
      this.#pending--
      this.#calling = undefined
    }
  }

  /**
   * Ends a call that the option `durable`, a resync or the lease still holds after its `timeoutMs`. Returns a function
   * that cancels this.
   */
  #limit(attempt: Attempt, { delivery, once }: Connection): () => void {
    const { replicas, timeoutMs } = attempt
    const { connector } = this.parent
    const check = (): void => {
      const isResyncing = connector?.watch.replication.resync.isAwaited
      const isPartitioned = connector?.watch.replication.isPartitioned
      const wait = delivery?.waits.explain()
      const isHeldByOption = this.#isStrict || (once?.options.isPreferred === true && wait?.reason === 'replicas')
      if (isResyncing || isPartitioned || isHeldByOption) {
        const { required } = this.replicas.available(replicas)
        const why = wait?.message
        const unsent = isPartitioned ? notLeased(required) : notSentInTime(required, timeoutMs, why)
        const isWithdrawn = attempt.write === undefined || delivery?.giveUp(attempt.write, unsent) === true
        attempt.isRejected = isWithdrawn || isHeldByOption
        const executed = this.#isStrict ? undefined : attempt.write && once?.unconfirmedError(attempt.write, timeoutMs)
        if (attempt.isRejected)
          attempt.reject(isWithdrawn ? unsent : (executed ?? notConfirmed(required, timeoutMs, why)))
      }
      if (!attempt.isRejected) cancel = this.#clock.after(RECHECK_MS, check)
    }
    let cancel = afterReading(this.#clock, timeoutMs, check)
    return () => cancel()
  }

  readonly #prepare = (command: Sendable): Sendable => {
    const attempt = this.#calling
    const replicas = attempt?.replicas ?? 1
    if (attempt) attempt.command = command
    if (attempt && this.parent.connector && !this.#isCovered(replicas, this.parent)) {
      attempt.offset = new WriteOffset(this.replicas.permissions, this.#clock, this.#mayHideRefusal(command))
      prepareWrite(command).followUp = attempt.offset
    }
    return record(command, { leaseError: () => notLeased(this.replicas.available(replicas).required) })
  }

  /** An exactly-once client sees every refusal by its marker. */
  #mayHideRefusal(command: Sendable): boolean {
    const { once, connector } = this.parent
    if (!specOf(command).runsScript || !connector || once?.protection.hasMarker) return false
    const { scripts, commands } = connector.watch.facts
    return mayHideRefusal(command, sourceOf(command, scripts), commands)
  }

  get #isStrict(): boolean {
    const options = this.parent.once?.options
    return options?.durable !== undefined && !options.isPreferred
  }

  /** Whether the option `durable` waits for this many replicas, however few are available. */
  isRequiredByOption(count: ReplicaCount): boolean {
    return this.#isStrict && this.#isCovered(count, this.parent)
  }

  /** Whether this connection waits for this many replicas by itself now. */
  #isCovered(count: ReplicaCount, { once }: Connection): boolean {
    const option = once?.protection.current.level === 'durable' ? once.options.durable?.replicas : undefined
    if (option === undefined) return false
    if (typeof count === 'number') return this.replicas.available(option).required >= count
    return option === count || option === 'all'
  }

  /** Whether the main connection would only queue the write in MULTI, reject it, or block it for long. */
  get #isMainOccupied(): boolean {
    const { inFlight } = this.parent.redis.queues
    if (this.#diverted > 0 || !this.#session.executesCommands) return true
    // A standalone client asks for the command table ahead of its first commands.
    const own = this.isStandalone && inFlight.peekFront()?.command.isOwn ? 1 : 0
    const only = inFlight.length === own + 1 ? inFlight.peekBack() : undefined
    return only !== undefined && blocks(only.command) && blockingMs(only.command) >= LONG_BLOCK_MS
  }

  async #divert(
    connection: WaitConnection,
    name: string,
    args: readonly unknown[],
    attempt: Attempt,
  ): Promise<unknown> {
    const commands = connection.commandsFor(name.replace(/Buffer$/, ''), this.#session.database, this.#prepare)
    this.#diverted++
    try {
      return await call(commands, name, args, attempt)
    } finally {
      this.#diverted--
    }
  }

  #connect(replicas: ReplicaCount): WaitConnection | undefined {
    if (this.#session.shutdown.state === 'closed') return undefined
    if ((this.#connections.get(replicas)?.connection.redis.status ?? 'end') === 'end')
      this.#connections.set(replicas, new WaitConnection(this.#parts, this.replicas, replicas, this.#clock))
    return this.#connections.get(replicas)
  }

  async #confirm({ socket }: Adapter, demand: Attempt, leftMs: number, reply: unknown): Promise<void> {
    const { replicas, timeoutMs } = demand
    const server = serverOf(socket)
    const point = () => demand.offset?.point
    const verdictOn = (result: WaitResult) => {
      const write: ExecutedWrite = { server, point, isConnectionIntact: !socket?.destroyed || !this.#session.isOpen }
      return judge(write, result, this.#isFailingOver(write))
    }
    for (let waits = 1; ; waits++) {
      const result = await this.#wait(demand, waits === 1 ? leftMs : timeoutMs)
      // A single round shows whether a new master has the write, and whether a lost connection was a failover.
      const isInDoubt = result.type === 'replaced' || (result.type === 'failed' && result.isConnectionLost)
      const check = isInDoubt ? verdictOn(await this.#wait(demand, 0)) : undefined
      const verdict = check?.type === 'unknown' ? check : verdictOn(result)
      if (verdict.type === 'reached') return
      if (verdict.type === 'missed') {
        const { required, reached, reason } = verdict.count
        const hint = !this.parent.connector && reached === 0 ? STANDALONE_HINT : undefined
        throw notReached(required, timeoutMs, reached, { reason: reason ?? hint, reply })
      }
      if (verdict.type === 'unknown' || waits === MAX_WAITS) {
        const { required } = this.replicas.available(replicas)
        throw notReached(required, timeoutMs, undefined, { cause: verdict.cause, reply })
      }
    }
  }

  #wait({ replicas, timeoutMs }: Demand, ms: number): Promise<WaitResult> {
    const closed = (): WaitResult => ({ type: 'failed', cause: connectionClosed(), isConnectionLost: true })
    return this.#connect(replicas)?.wait(ms, timeoutMs) ?? Promise.resolve(closed())
  }

  /** Whether the master that executed a write is being replaced, or has been. */
  #isFailingOver({ server }: Pick<ExecutedWrite, 'server'>): boolean {
    const watch = this.parent.connector?.watch
    return watch !== undefined && (watch.isFenced || !sameAddress(watch.master, server?.address))
  }
}
