import type { Socket } from 'node:net'
import { nextTick, setImmediate, timeOfDay } from '../base/clock.js'
import { SwitchmasterError } from '../base/errors.js'
import { blocks, latestEntryIds, limitWait } from '../commands/blocking.js'
import { type CommandTable, changesData } from '../commands/command-table.js'
import { isIdempotent } from '../commands/idempotent.js'
import { specOf } from '../commands/spec.js'
import { flushAtExit, flushIfExiting } from '../connection/flush-at-exit.js'
import type { Delivery } from '../delivery/delivery.js'
import { saidOf } from '../delivery/fate.js'
import type { Size } from '../delivery/held-limit.js'
import { isDisposable, mayHaveRun } from '../delivery/history.js'
import type { Departure, PolicyWaitFacts, RetryPolicy, Tracking } from '../delivery/options.js'
import { ProtectionState } from '../delivery/protection.js'
import { isRefusal } from '../delivery/refusal.js'
import { detach, type Item, type Sendable } from '../ioredis/command.js'
import { onSettled } from '../ioredis/results.js'
import type { Data, Stage, Status } from '../ioredis/stage.js'
import { DURABLE_TIMEOUT_MS, type ResolvedOnce } from '../options/once.js'
import type { Resend } from '../options/types.js'
import { ReplicaCounter } from '../replication/replica-counter.js'
import { serverOf } from '../server/description.js'
import { indexOf } from '../session/database.js'
import { membershipOf, transactionOf } from '../session/transactions.js'
import type { MarkerEvidence, MarkerProgress, Placement } from '../writes/marker-evidence.js'
import { BatchConnection } from './batch-connection.js'
import { MAX_COMMANDS } from './batching.js'
import { doubtOf, hasOwnRule, noteLoadedScripts } from './doubt.js'
import { notLeased } from './durability-error.js'
import { type Doubt, Entry, isExec, isPop, isUnansweredMessage, kindOf, sendsMessage, takenBy } from './entry.js'
import { explainUnmarked, markerForbidden, undecidedInTime } from './errors.js'
import { HiddenKeys } from './hidden-keys.js'
import { Marker, obstacleOf } from './marker.js'
import { patternFor } from './names.js'
import { OldConnections } from './old-connections.js'
import type { ClientParts } from './parts.js'
import { reportPop, reportUnclaimed } from './uncertain-pop.js'

/** The doubt stays with a command while it passes through the queues of ioredis and the gate. */
type Doubted = Sendable & {
  doubt?: Doubt | undefined
  /** What it had taken from a queue when its connection was lost. */
  taken?: unknown
  /** How much of its time limit it has used up on the master with this replication ID. */
  waited?: { readonly history: string; readonly ms: number }
}

const isUnsettled = (command: WeakRef<Sendable>): boolean => command.deref()?.isSettled === false

/** Delivery has not seen a reply that waits for the replicas, and could take its write for one that the master never read. */
const untracked = ({ hasReply, ticket }: Entry): Tracking => (hasReply && ticket > 0 ? 'executed' : 'untracked')

/** Whether a direct command can be sent again, even if it is the rest of a pipeline or belongs to its connection. */
const mayResend = (command: Sendable, table: CommandTable): boolean => {
  const { control, waitsForReplicas } = specOf(command)
  if (control === 'reset' || waitsForReplicas || membershipOf(command) || isDisposable(command)) return false
  if (command.isSettled) return false
  return !changesData(table, command) || isIdempotent(command.name, command.args, timeOfDay())
}

export interface ExactlyOnceParts
  extends Pick<ClientParts, 'redis' | 'session' | 'connector' | 'clock' | 'retriesPops'> {
  /** Delivery is made later, with this as its policy. */
  readonly delivery: () => Delivery
  readonly options: ResolvedOnce
  readonly resend: Resend
}

/**
 * Implements `resend: 'once'` and the option `durable` for one client. It works below ioredis' queue of commands in
 * flight, so the other stages see a server that replies to each command in order.
 */
export class ExactlyOnce implements Stage, RetryPolicy, MarkerEvidence {
  readonly resumesTransactions = true
  readonly isolatesSuspects = true
  readonly leaseLimit: RetryPolicy['leaseLimit']
  readonly options: ResolvedOnce
  readonly hiddenKeys: HiddenKeys
  readonly protection: ProtectionState
  onSample: MarkerEvidence['onSample']
  readonly #parts: ExactlyOnceParts
  readonly #marker: Marker
  readonly #replicas: ReplicaCounter
  readonly #oldConnections = new OldConnections()
  readonly #doubtMs: number
  /** The commands that the gate holds beyond its own limit. */
  readonly #overdue = new WeakSet<Sendable>()
  /** The commands that were in doubt when a connection was lost. */
  #doubted: ReadonlyArray<WeakRef<Sendable>> = []
  #connection: BatchConnection | undefined
  #release: () => void = () => {}
  #queuedInTick = 0
  #tickBeganAt = 0
  #firstReset: PromiseWithResolvers<void> | undefined
  #hasReportedPermissions = false

  constructor(parts: ExactlyOnceParts) {
    const { redis, options, clock } = parts
    this.#parts = parts
    this.options = options
    this.#marker = new Marker(options.marker.prefix, String(redis.options.keyPrefix ?? ''), options.marker.ttlMs)
    this.hiddenKeys = new HiddenKeys(this.#marker, options.marker.prefix)
    this.#replicas = new ReplicaCounter(parts.connector, clock)
    const { durable } = options
    this.protection = new ProtectionState({
      client: { masterName: parts.connector.watch.name, clientName: parts.redis.name },
      waits: durable !== undefined,
      emit: (event) => redis.emit('protection-changed', event),
    })
    this.#doubtMs = durable?.timeoutMs ?? DURABLE_TIMEOUT_MS
    this.leaseLimit = durable && {
      ms: durable.timeoutMs,
      error: () => notLeased(this.#replicas.available(durable.replicas).required),
    }
  }

  /** Without the marker, Delivery has to find out whether the next master has a write that was answered late. */
  get hasDoubtfulReplies(): boolean {
    return !this.protection.hasMarker
  }

  /** Settles when the current connection has checked its permissions, or cannot check them now. */
  get permitted(): Promise<void> | undefined {
    return this.#firstReset?.promise
  }

  get progress(): Promise<MarkerProgress | undefined> {
    return this.#connection?.found ?? Promise.resolve(undefined)
  }

  get location(): MarkerEvidence['location'] {
    const { key, databases, exactFrom } = this.#marker
    const [database] = databases
    return database === undefined || databases.size > 1 ? undefined : { key, database, exactFrom }
  }

  placementOf(command: Sendable & Placement): Placement {
    return command
  }

  write(command: Doubted, data: Data): void {
    const { redis, connector, clock } = this.#parts
    const connection = this.#connection as BatchConnection
    if (this.#queuedInTick++ === 0) {
      this.#tickBeganAt = clock.now()
      if (redis.options.enableAutoPipelining) setImmediate(this.#endTick)
      else nextTick(this.#endTick)
    } else if (this.#queuedInTick > MAX_COMMANDS && !membershipOf(command)?.position) {
      this.#queuedInTick = 1
      connection.sendEarly()
    }
    const kind = membershipOf(command) ? 'member' : kindOf(command, connector.watch.facts)
    if (specOf(command).changesSession) this.#noteSession(command, connection)
    // The client's own probes need the server's refusal, which a batch would wait out.
    const entry = new Entry(
      command,
      data,
      kind === 'write' && isDisposable(command) ? 'direct' : kind,
      this.#tickBeganAt,
    )
    const { blockingTimeout = 0 } = redis.options
    // Only the server can end a wait without the risk that it has served the pop meanwhile.
    if (kind === 'blocking' && blockingTimeout > 0)
      for (const call of [command, entry.call]) limitWait(call, blockingTimeout)
    if (command.doubt) {
      entry.inherit(command.doubt)
      command.doubt = undefined
    }
    if (command.waited && command.waited.history === connection.server?.history)
      entry.waitedBeforeMs = command.waited.ms
    connection.backlog.add(entry)
    flushIfExiting()
  }

  receive(reply: unknown): boolean {
    return this.#connection?.receive(reply) ?? false
  }

  status(status: Status): void {
    if (status === 'end') this.protection.ended()
  }

  wantsText(): boolean {
    return this.#connection?.wire.wantsText() === true
  }

  /** A pipeline can have been sent in part, and ioredis would reject the rest. */
  readonly requeue: (item: Item) => Item = detach

  connected(): void {
    const { redis, connector, options, delivery } = this.#parts
    if (redis.options.monitor) return
    const { durable } = options
    const socket = redis.socket as Socket
    this.#replicas.connected(serverOf(socket))
    this.protection.connected()
    this.#marker.user = (Array.isArray(redis.auth) && redis.auth[0]) || 'default'
    // A provider names the user only now. After that, the chain decides when the key can follow a change.
    if (this.#marker.key === '') this.#marker.rename()
    this.#marker.databases.add(redis.database)
    // A reset fences only the marker of one database, and the lost connection may have written to another.
    if (this.#marker.databases.size > 1) this.#oldConnections.lost(undefined)
    this.#firstReset = Promise.withResolvers()
    this.#firstReset.promise.catch(() => {})
    const connection = new BatchConnection({
      ...this.#parts,
      marker: this.#marker,
      oldConnections: this.#oldConnections,
      hiddenKeys: this.hiddenKeys,
      durable: durable && {
        timeoutMs: durable.timeoutMs,
        round: (ms, offset) => this.#replicas.round(durable.replicas, ms, offset, this.onSample),
        look: (offset) => this.#replicas.look(durable.replicas, offset, this.onSample),
        readsOffsets: () => this.#replicas.readsOffsets,
        poll: (offset) => this.#replicas.poll(durable.replicas, offset),
      },
      isPreferred: options.isPreferred,
      protection: this.protection,
      delivery: delivery(),
      doubtMs: this.#doubtMs,
      waitMs: durable?.timeoutMs ?? connector.access.settings.failover.fenceTimeoutMs,
      waitsForResync: !options.hasTimeout,
      hasDoubts: () => this.#doubted.some(isUnsettled),
      forbidden: this.#forbidden,
      onUnmarked: this.#reportUnmarked,
      onReset: (error) => this.#reset(error),
    })
    if (!connection.isChecking) this.#firstReset.resolve()
    const { end, destroy } = socket
    socket.destroy = (error) => {
      if (!error && connection.closing.isDraining) connection.sendRest()
      return destroy.call(socket, error)
    }
    socket.end = (...args: unknown[]) => {
      const endSocket = (): void => void Reflect.apply(end, socket, args)
      if (connector.isDisconnecting) {
        // ioredis then treats later commands as it does after the end of the socket.
        Object.assign(socket, { writable: false })
        connection.disconnect(endSocket)
      } else endSocket()
      return socket
    }
    const stopFlushing = flushAtExit(() => connection.exit())
    const stopWatching = connector.watch.onChange(() => {
      if (connection.backlog.first) nextTick(connection.advance)
    })
    this.#connection = connection
    this.#release = () => {
      this.#release = () => {}
      connection.close()
      stopFlushing()
      stopWatching()
    }
  }

  lost(departure: Departure): (command: Sendable) => Tracking {
    const { isRestUnexecuted } = departure
    const connection = this.#connection
    const states = new Map<Sendable, Tracking>()
    const { redis, connector, delivery, clock } = this.#parts
    const isEnding = redis.isEnding && connector.isDisconnecting
    connection?.releaseReplies(departure, isEnding)
    this.#connection = undefined
    this.#release()
    this.#firstReset?.resolve()
    const { scripts } = connector.watch.facts
    const overwritten = connection?.hazards.overwrittenAt()
    const history = connection?.server?.history
    const entries = [...(connection?.backlog ?? [])]
    const sent: Entry[] = []
    // A transaction can run behind a failed batch: see `Marker.opening()`.
    const lastMulti = entries.findLastIndex(({ route }) => route === 'multi')
    this.#marker.receipts.connectionLost()
    for (const [index, entry] of entries.entries()) {
      const { kind, route, hasReply, earlier } = entry
      const command: Doubted = entry.command
      this.#noteTaken(entry, isEnding)
      if (connection && history) command.waited = { history, ms: connection.waitedMs(entry, clock.now()) }
      const isRewound = !isRestUnexecuted && connection?.isRewound(entry) === true
      const isAnswered = hasReply || entry.served !== undefined
      const isSent = isRewound || (route !== undefined && (isAnswered || !isRestUnexecuted))
      if (isSent) sent.push(entry)
      const mayDropJob = !hasReply && isPop(entry) && !connection?.closing.hasEndedPromptly
      if (isSent && (route === 'unmarked' || (connection?.lacksMarker && earlier === undefined))) {
        if (isEnding && mayDropJob) reportPop(this.#parts, command)
        states.set(command, this.#lostUnmarked(entry))
        continue
      }
      const isUnmarked = entry.unbatched !== undefined || (route === 'plain' && sendsMessage(entry))
      // XREAD from `$` would skip the entries that have been added since.
      const isTracked = isUnmarked ? hasReply || kind === 'blocking' : latestEntryIds(command).length === 0
      if (isSent && isUnmarked && !isTracked) this.#forbidResend(command)
      if (kind !== 'member' || isExec(command) || entry.reply instanceof Error) {
        const mayBeOvertaken = isRewound || (!hasReply && index < lastMulti)
        const mayOutliveMarker = clock.now() - entry.since >= this.#marker.ttlMs / 2
        const mayBePublished = connection?.wire.isAbandoned === true && isUnansweredMessage(entry)
        const doubt =
          isSent && isTracked
            ? { ...doubtOf(entry, earlier, history, mayBeOvertaken), mayOutliveMarker, mayBePublished }
            : earlier
        const positions = [overwritten?.get(entry), earlier?.overwrittenAt].filter((each) => each !== undefined)
        command.doubt = doubt && positions.length > 0 ? { ...doubt, overwrittenAt: Math.min(...positions) } : doubt
      }
      if (isSent && !hasReply) {
        const mayRunLate = isRewound || route === 'multi' || route === 'alone'
        this.#marker.isContested ||= mayRunLate
        if (mayRunLate || entry.restriction === 'must-block') this.#oldConnections.lost(entry.unbatched?.pop)
        else if (route === 'script') this.#oldConnections.lostWithBatch()
        if (mayDropJob) this.#reportIfDropped(command)
        if (kind === 'read' && isTracked && blocks(command)) delivery().tally.count('resent', command)
      }
      // With `'all'`, the marker is asked first.
      const obeysRule =
        hasOwnRule(command, this.#parts.options.isPreferred) &&
        command.resend !== 'all' &&
        command.doubt?.reply?.isFinal !== true
      states.set(command, isSent ? (isTracked && !obeysRule ? 'tracked' : untracked(entry)) : 'unsent')
    }
    // The next connection loads the scripts when it opens, and a command that is recovered from the marker does not run there.
    noteLoadedScripts(sent, scripts)
    const doubted = entries.flatMap(({ command }) => ((command as Doubted).doubt ? [new WeakRef(command)] : []))
    this.#doubted = [...this.#doubted.filter(isUnsettled), ...doubted]
    if (isEnding) this.ending()
    for (const { command } of connection ? redis.queues.in('in-flight') : []) {
      if (states.has(command) || !mayResend(command, connector.watch.facts.commands)) continue
      states.set(command, 'tracked')
      delivery().tally.count('resent', command)
    }
    return (command) => {
      const end = transactionOf(command)?.end
      return (end && states.get(end)) ?? states.get(command) ?? 'untracked'
    }
  }

  /** Without the marker, Delivery decides as for a client that has none. Only a reply that needs no replica is kept. */
  #lostUnmarked(entry: Entry): Tracking {
    const { state, kind, ticket, reply } = entry
    const command: Doubted = entry.command
    if (state !== 'replied' || ticket > 0 || kind === 'member' || kind === 'read') return untracked(entry)
    if (isRefusal(reply)) return 'unsent'
    command.doubt = { ...doubtOf(entry, undefined, undefined), reply: { value: reply, isFinal: true } }
    return 'tracked'
  }

  answered(): readonly Sendable[] {
    return [...(this.#connection?.backlog ?? [])].filter(({ hasReply }) => hasReply).map(({ command }) => command)
  }

  keepsWaiting(command: Doubted): boolean {
    const { clock, delivery } = this.#parts
    const write: Doubted = transactionOf(command)?.end ?? command
    if (write.doubt === undefined || !mayHaveRun(write)) return false
    if (this.#overdue.has(command)) return true
    this.#overdue.add(command)
    const ms = this.#doubtMs
    const cancel = clock.after(ms, () => {
      this.#overdue.delete(command)
      if (write.doubt && !command.isSettled) delivery().reject(command, undecidedInTime(command.name, ms, undefined))
    })
    command.promise.then(cancel, cancel)
    return true
  }

  findUnsent(reply: Promise<unknown>): Sendable | undefined {
    const entry = this.#connection?.backlog.find(reply)
    return entry?.isWaiting && entry.kind !== 'direct' && !this.#connection?.isRewound(entry)
      ? entry.command
      : undefined
  }

  /** The error for the write with this promise, if the master has executed it and too few replicas have confirmed it. */
  unconfirmedError(reply: Promise<unknown>, timeoutMs: number): Error | undefined {
    const entry = this.#connection?.backlog.find(reply)
    return entry && this.#connection?.unconfirmedError(entry, timeoutMs)
  }

  heldSize(): Size | undefined {
    return this.#connection?.heldSize
  }

  waitFacts(): PolicyWaitFacts | undefined {
    return this.#connection?.waitFacts
  }

  awaitsMessage(): boolean {
    return [...(this.#connection?.backlog ?? [])].some(isUnansweredMessage)
  }

  sweep(): void {
    this.#connection?.sweep()
  }

  /** No later connection will confirm these pops. A failover can then repeat a job, but a rejection would lose it. */
  ending(): void {
    for (const reference of this.#doubted) {
      const command: Doubted | undefined = reference.deref()
      if (command?.doubt && command.taken !== undefined && !command.isSettled)
        this.#parts.redis.answer(command, command.taken)
    }
  }

  /** Keeps what a pop of a lost connection has taken for `ending()`, or reports it if its caller has given up. */
  #noteTaken(entry: Entry, isEnding: boolean): void {
    const command: Doubted = entry.command
    if (entry.state !== 'in-doubt') command.taken = takenBy(entry)
    // The next connection returns an element that is still in the holding list to its queue.
    if (entry.hasReply || isEnding) reportUnclaimed(this.#parts, entry)
  }

  /** Errors such as "Connection is closed." do not tell a worker that its pop may have taken a job. */
  #reportIfDropped(pop: Doubted): void {
    const { doubt } = pop
    onSettled(pop, (error) => {
      if (error && doubt && pop.doubt === doubt && !(error instanceof SwitchmasterError)) reportPop(this.#parts, pop)
    })
  }

  /** Delivery repeats a write that looks harmless, such as SET. Here only a rule of the application may allow that. */
  #forbidResend(command: Sendable): void {
    const { resend = this.#parts.resend } = command
    if (typeof resend !== 'function' && saidOf(resend, command) === undefined) command.resend = 'none'
  }

  #noteSession(command: Sendable, connection: BatchConnection): void {
    const { name } = specOf(command)
    if (name === 'quit') connection.closing.begin()
    const index = name === 'select' ? indexOf(command.args) : name === 'reset' ? 0 : undefined
    if (index !== undefined) this.#marker.databases.add(index)
  }

  readonly #endTick = (): void => {
    this.#queuedInTick = 0
    this.#connection?.advance()
  }

  readonly #forbidden = (cause: Error): Error =>
    markerForbidden(patternFor(this.#marker.prefix), this.#parts.options.durable !== undefined, cause)

  readonly #reportUnmarked = (cause: Error): void => {
    if (this.protection.hasMarker)
      this.protection.setMarkerRefusal(explainUnmarked(patternFor(this.#marker.prefix), cause))
  }

  #reset(cause: Error | undefined): void {
    const error =
      cause && obstacleOf(cause) === 'forbidden' && !this.#parts.options.isPreferred
        ? this.#forbidden(cause)
        : undefined
    if (error) this.#firstReset?.reject(error)
    else this.#firstReset?.resolve()
    if (error && !this.#hasReportedPermissions) this.#parts.redis.emitError(error)
    this.#hasReportedPermissions = error !== undefined
  }
}
