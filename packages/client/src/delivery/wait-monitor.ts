import type { Clock } from '../base/clock.js'
import { explainWait, isSlowConfirmation, type Wait } from '../base/wait-reason.js'
import { blocks } from '../commands/blocking.js'
import { UNKNOWN_TABLE } from '../commands/command-table.js'
import { specOf } from '../commands/spec.js'
import type { Item, Sendable } from '../ioredis/command.js'
import { definedSourceOf } from '../ioredis/scripts.js'
import type { ReplicaCount } from '../options/once.js'
import type { Count } from '../replication/count.js'
import { transactionOf } from '../session/transactions.js'
import { historyOf } from './history.js'
import { deniesKey, describeRefusal, isServerWide } from './refusal.js'
import type { WaitingStats } from './tally.js'
import { gatherWaitFacts, type WaitSources } from './wait-facts.js'
import { type WaitPeriod, WriteOutage } from './write-outage.js'

const SAMPLE_MS = 250

/** A shorter wait is part of normal operation, such as a planned failover. */
const REPORT_AFTER_MS = 1000

/** A process that has stalled runs its timers before it reads its replies, so one sample proves nothing. */
const REPORT_AFTER_SAMPLES = 2

/** A write that has waited this long is blocked, even if nothing is known to have failed. */
const BLOCKED_AFTER_MS = 5000

/** A client counts as waiting for at least this long after it was last seen to, which bridges the gaps between failing writes. */
const LINGER_MS = 1000

/** A wait that follows a longer time without any belongs to another outage. */
const FORGET_MS = 60_000

/** A sample looks at no more than this many commands of a queue. */
const MAX_SCANNED = 1024

/** An application can generate its scripts, so only this many refused ones are remembered. */
const MAX_REFUSED = 256

/** What all calls of one script, or of one other command, have in common. */
const identityOf = (command: Sendable): string => {
  const { runsScript, name } = specOf(command)
  return runsScript ? (definedSourceOf(command)?.sha ?? String(command.args[0])) : name
}

/** The commands that this one runs, if it is an EXEC. */
const membersOf = (command: Sendable): readonly Sendable[] | undefined =>
  specOf(command).name === 'exec' ? transactionOf(command)?.commands : undefined

/** The time from a write that has waited or failed to the next one that succeeds. */
interface Stall extends WaitPeriod {
  readonly hasFailed: boolean
  readonly samples: number
  readonly wait: Wait
  /** The replicas that a call of `durable()` lacks. Only their confirmation ends the stall. */
  readonly awaits: ReplicaCount | undefined
}

interface Evidence {
  /** It is reported at once. */
  readonly isUrgent?: boolean
  /** A caller has got an error. */
  readonly hasFailed?: boolean
  readonly awaits?: ReplicaCount
  readonly write?: Sendable
}

/**
 * Notices when the writes of one client wait or fail, and when they succeed again. It samples the oldest write while the client has
 * commands, so that no command needs a timestamp or a timer.
 */
export class WaitMonitor {
  static readonly #refusedByOutage = new WeakMap<WriteOutage, Set<WaitMonitor>>()
  readonly #sources: WaitSources
  readonly #clock: Clock
  readonly #outage: WriteOutage
  /** The clients of this master that have met a server-wide refusal, which a write of any client ends. */
  readonly #refusedClients: Set<WaitMonitor>
  /** The identities of the writes that were refused during the stall. */
  readonly #refusedWrites = new Set<string>()
  #stopSampling: (() => void) | undefined
  /** The oldest write of the last sample, and when it was first seen. */
  #oldest: { readonly command: WeakRef<Sendable>; readonly since: number } | undefined
  #stall: Stall | undefined
  #firstConnectedAt: number | undefined
  /** Whether the last connection was closed without the application asking for that. */
  #wasCutOff = false
  #lastFailure: { readonly message: string; readonly at: number } | undefined
  #statsOfTick: WaitingStats | null | undefined

  constructor(sources: WaitSources, clock: Clock) {
    this.#sources = sources
    this.#clock = clock
    this.#outage = WriteOutage.of(sources.connector.watch)
    this.#refusedClients = WaitMonitor.#refusedByOutage.get(this.#outage) ?? new Set()
    WaitMonitor.#refusedByOutage.set(this.#outage, this.#refusedClients)
  }

  get clientName(): string {
    return this.#sources.redis.name
  }

  get stats(): WaitingStats | null {
    const [stall, now] = [this.#stall, this.#clock.now()]
    if (stall && now < stall.expiresAt) return { ...stall.wait, durationMs: Math.round(now - stall.since) }
    const write = this.#oldestWrite()
    return write && historyOf(write).isUnsent ? { ...this.explain(write), durationMs: 0 } : null
  }

  /** Why writes wait, if they do. Thousands of commands can be aborted in one tick, so they share one scan of the queues. */
  get message(): string | undefined {
    if (this.#statsOfTick === undefined) {
      this.#statsOfTick = this.stats
      void Promise.resolve().then(() => {
        this.#statsOfTick = undefined
      })
    }
    return this.#statsOfTick?.message
  }

  /** Says why a command waits or, without one, why the next write would. */
  explain(command?: Sendable): Wait {
    return explainWait(gatherWaitFacts(this.#sources, command))
  }

  /** The client has a command. Sampling stops by itself once it has none. */
  start(): void {
    if (this.#stopSampling !== undefined) return
    if (this.#sources.redis.status !== 'end') this.#stopSampling = this.#clock.after(SAMPLE_MS, this.#sample)
    else if (this.#stall) this.#stopSampling = this.#clock.afterUnref?.(SAMPLE_MS, this.#sample)
  }

  connected(): void {
    this.#firstConnectedAt ??= this.#clock.now()
    this.start()
  }

  disconnected(): void {
    this.#wasCutOff = !this.#sources.redis.isEnding
  }

  /** Between two attempts to connect, ioredis ends the client without setting `isEnding`. */
  closedByApplication(): void {
    this.#wasCutOff = false
  }

  ended(): void {
    this.#stopSampling?.()
    this.#stopSampling = this.#oldest = undefined
    if (this.#hasGivenUp) this.start()
    else this.#forget()
  }

  timedOut(command: Sendable, wait: Wait): void {
    if (!this.#isWrite(command) || blocks(command)) return
    const ms = this.#sources.redis.options.commandTimeout ?? 0
    // A tight limit on a slow reply is no outage yet.
    const isUrgent = wait.reason !== 'reply' || ms >= REPORT_AFTER_MS
    const now = this.#clock.now()
    const since = this.#stall?.since ?? now - ms
    // A cache's tight limit also expires during a healthy first connection.
    const isStarting = ms < REPORT_AFTER_MS && since < (this.#firstConnectedAt ?? now) && now - since < BLOCKED_AFTER_MS
    this.#waiting(wait, now - ms, { isUrgent, write: command, ...(!isStarting && { hasFailed: true }) })
  }

  /** The server has replied with an error, and the caller gets it. */
  errorReply(command: Sendable, error: Error): void {
    const refusal = describeRefusal(error)
    if (refusal) this.failed(command, refusal)
    // The server looks at a key only after it has accepted the write.
    else if (error.message.startsWith('WRONGTYPE')) this.replied(command, error)
  }

  /** A command is rejected, by this client or with the server's `refusal`. */
  failed(command: Sendable, refusal?: string): void {
    const [stall, last, now] = [this.#stall, this.#lastFailure, this.#clock.now()]
    if (refusal && stall) this.#rememberRefused(command)
    // Thousands of commands can fail at once.
    if (stall?.hasFailed && last && now - last.at < SAMPLE_MS) return
    if (!this.#isWrite(command) || blocks(command)) return
    const facts = gatherWaitFacts(this.#sources)
    const wait = explainWait({ ...facts, refusal: refusal ?? facts.refusal, isConfirming: false })
    // Nothing is in the way of the next write, so the failure concerns only this one.
    if (wait.reason === 'blocking-command' || (wait.reason === 'reply' && !facts.isSilent)) return
    // A master at its memory limit can refuse every other write, which must not flood the log.
    const isNew = last?.message !== wait.message || now - last.at >= FORGET_MS
    this.#lastFailure = { message: wait.message, at: now }
    const isUrgent = isNew && (refusal ? !deniesKey(refusal) : facts.connectError !== undefined)
    this.#waiting(wait, now, { isUrgent, hasFailed: true, write: command })
  }

  /** A command has reached the time limit of `durable` or `resend: 'once'`, so the wait is no longer only slow. */
  expired(): void {
    if (this.#stall) this.#waiting(this.#stall.wait, this.#stall.since, { isUrgent: true, hasFailed: true })
  }

  /** If a write has waited for the new connection, its success is reported however short the wait was. */
  reconnected(outageMs: number): void {
    if (this.#oldestWrite() === undefined) return
    const now = this.#clock.now()
    const period = { since: Math.min(now - outageMs, this.#stall?.since ?? now), seenAt: now, expiresAt: now }
    this.#stall ??= { ...period, samples: 0, wait: this.explain(), hasFailed: false, awaits: undefined }
    this.#outage.reconnected(this, { ...period, expiresAt: Math.max(now + LINGER_MS, this.#stall.expiresAt) })
  }

  /** A successful reply is about to reach its caller. */
  replied(command: Sendable, reply: unknown): void {
    if ((this.#stall === undefined && this.#refusedClients.size === 0) || command.isSettled) return
    const isEmpty = reply === null && (blocks(command) || transactionOf(command) !== undefined)
    if (isEmpty || !this.#isWrite(command)) return
    if (this.#provesRecovery(command)) this.#succeeded()
    // A client that has a write under way finds out for itself.
    for (const other of this.#refusedClients)
      if (other.#provesRecovery(command) && other.#oldestWrite() === undefined) other.#succeeded()
  }

  /** Too few replicas have confirmed a call of `durable()`. */
  unconfirmed(replicas: ReplicaCount, shortage: Count): void {
    const wait = explainWait(gatherWaitFacts(this.#sources, undefined, shortage))
    this.#waiting(wait, this.#clock.now(), { awaits: replicas })
  }

  confirmed(replicas: ReplicaCount): void {
    if (this.#stall && (this.#stall.awaits ?? replicas) === replicas) this.#succeeded()
  }

  /** This client is the template of a pool, which has had no working connection for a caller who came at `since`. */
  borrowFailed(since: number, problem: unknown): void {
    if (!this.#sources.connector.isForMaster) return
    const connectError = problem instanceof Error ? problem.message : undefined
    const wait = explainWait({ ...gatherWaitFacts(this.#sources), connectError })
    this.#waiting(wait, since, { isUrgent: this.#clock.now() - since >= REPORT_AFTER_MS, hasFailed: true })
  }

  borrowed(): void {
    if (this.#stall) this.#succeeded()
  }

  /** Whether `retryStrategy` has ended the client, and not the application. Its writes fail, which is an outage. */
  get #hasGivenUp(): boolean {
    const { status, isEnding } = this.#sources.redis
    return status === 'end' && this.#wasCutOff && !isEnding
  }

  get #isClosed(): boolean {
    const { status, isEnding } = this.#sources.redis
    return status === 'end' ? !this.#hasGivenUp : isEnding && status !== 'ready'
  }

  readonly #sample = (): void => {
    const { redis, gate } = this.#sources
    const now = this.#clock.now()
    const [previous, write] = [this.#oldest?.command.deref(), this.#oldestWrite()]
    this.#stopSampling = undefined
    // A reply that was withheld reaches its caller without passing `replied()`.
    if (previous?.isResolved && historyOf(previous).isExamined && this.#provesRecovery(previous)) this.#succeeded()
    if (this.#oldest && write && write === previous) this.#waiting(this.explain(write), this.#oldest.since, { write })
    else this.#oldest = write && { command: new WeakRef(write), since: now }
    if (this.#stall && (this.#isClosed || now - this.#stall.seenAt >= FORGET_MS)) this.#forget()
    this.#outage.review(now)
    const hasWork = this.#stall || write || redis.queues.has('in-flight') || gate.held.length > 0
    if (hasWork && !this.#isClosed) this.start()
  }

  #waiting(wait: Wait, from: number, { isUrgent, awaits, write, ...evidence }: Evidence = {}): void {
    if (this.#isClosed) return
    const now = this.#clock.now()
    const before = this.#stall
    const since = Math.min(before?.since ?? from, from)
    const samples = (before?.samples ?? 0) + 1
    const hasFailed = evidence.hasFailed ?? before?.hasFailed ?? false
    // An application that writes rarely stays blocked between its attempts, and a busy one that stops is soon idle.
    const lingerMs = before
      ? Math.max(LINGER_MS, before.expiresAt - before.seenAt, 2 * (now - before.seenAt))
      : LINGER_MS
    const period = { since, seenAt: now, expiresAt: now + lingerMs }
    this.#stall = { ...period, samples, wait, hasFailed, awaits: awaits ?? before?.awaits }
    if (write && wait.reason === 'refusal') this.#rememberRefused(write)
    if (wait.reason === 'refusal' && isServerWide(wait.message)) this.#refusedClients.add(this)
    else this.#refusedClients.delete(this)
    this.start()
    // Once its obstacle has gone, every write waits for its reply for a moment.
    if (wait.reason === 'reply' && before && before.wait.reason !== 'reply') return
    if (isUrgent || (samples >= REPORT_AFTER_SAMPLES && now - since >= REPORT_AFTER_MS)) {
      const isOnlySlow = !hasFailed && now - from < BLOCKED_AFTER_MS && this.#isOnlySlow(wait, awaits !== undefined)
      this.#outage.waiting(this, period, { ...wait, isOnlySlow })
    } else this.#outage.prolong(this, period)
  }

  #isOnlySlow({ reason }: Wait, isUnconfirmed: boolean): boolean {
    const { lastError, watch } = this.#sources.connector
    if (lastError || watch.isMasterSuspected) return false
    if (reason === 'reply' || this.#firstConnectedAt === undefined) return true
    return !isUnconfirmed && isSlowConfirmation(gatherWaitFacts(this.#sources, this.#oldest?.command.deref()))
  }

  #rememberRefused(write: Sendable): void {
    for (const each of membersOf(write) ?? [write])
      if (this.#refusedWrites.size < MAX_REFUSED) this.#refusedWrites.add(identityOf(each))
  }

  #endStall(): void {
    this.#stall = undefined
    this.#refusedWrites.clear()
    this.#refusedClients.delete(this)
  }

  #succeeded(): void {
    this.#endStall()
    this.#oldest = undefined
    this.#outage.succeeded(this, this.#clock.now())
  }

  #forget(): void {
    this.#endStall()
    this.#outage.forget(this, this.#clock.now())
  }

  /** Whether the success of this command shows that writes work again. */
  #provesRecovery(command: Sendable): boolean {
    const { policy, connector } = this.#sources
    const stall = this.#stall
    if (stall === undefined || stall.awaits !== undefined || !this.#isWrite(command)) return false
    // A call of `durable()` has yet to wait for the replicas.
    if (historyOf(command).leaseError && !policy.leaseLimit) return false
    const transaction = transactionOf(command)
    if (transaction && specOf(command).name !== 'exec') return false
    if (stall.wait.reason === 'refusal')
      return (transaction?.commands ?? [command]).some((each) => this.#endsRefusal(each, stall))
    const needsReplicas = (each: Sendable): boolean =>
      this.#hasWriteFlag(each) && !specOf(each).runsScript && !specOf(each).publishes
    const isKnown = connector.watch.facts.commands !== UNKNOWN_TABLE
    if (isKnown && (transaction?.commands ?? [command]).some(needsReplicas)) return true
    // A master without replicas still publishes messages, and runs the scripts that do not write.
    const { refusal, shortage, cluster } = gatherWaitFacts(this.#sources)
    if (refusal || shortage) return historyOf(command).refusals !== undefined
    return stall.wait.reason !== 'replicas' || (!specOf(command).publishes && cluster?.replicas.up !== 0)
  }

  /** A full master still accepts DEL, PUBLISH and some scripts. A script therefore counts only if it has been refused. */
  #endsRefusal(command: Sendable, { wait }: Stall): boolean {
    const { runsScript, publishes } = specOf(command)
    const needsMemory = this.#sources.connector.watch.facts.commands.needsMemory(command)
    if (runsScript || needsMemory === undefined)
      return deniesKey(wait.message) || this.#refusedWrites.has(identityOf(command))
    return wait.message.includes('OOM ') ? needsMemory : this.#hasWriteFlag(command) && !publishes
  }

  #isWrite(command: Sendable): boolean {
    if (command.isOwn || !this.#sources.connector.isForMaster) return false
    const members = membersOf(command)
    return members ? members.some(this.#hasWriteFlag) : this.#hasWriteFlag(command)
  }

  readonly #hasWriteFlag = (command: Sendable): boolean =>
    !specOf(command).subscription &&
    this.#sources.connector.watch.facts.commands.kindOf(command.name, command.args[0]) === 'write'

  /** A blocking pop does not count, because it waits by design. */
  #oldestWrite(): Sendable | undefined {
    const { redis, gate, retries } = this.#sources
    const isWaiting = ({ command }: Item): boolean => !command.isSettled && this.#isWrite(command) && !blocks(command)
    const held = (): Item | undefined => gate.held.slice(0, MAX_SCANNED).find(isWaiting)
    const withheld = retries().tail?.find(isWaiting, MAX_SCANNED)
    return (withheld ?? redis.queues.find(isWaiting, MAX_SCANNED) ?? held())?.command
  }
}
