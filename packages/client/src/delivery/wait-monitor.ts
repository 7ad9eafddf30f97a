import type { Clock } from '../base/clock.js'
import { explainWait, isSlowConfirmation, type Wait } from '../base/wait-reason.js'
import { blocks } from '../commands/blocking.js'
import { UNKNOWN_TABLE } from '../commands/command-table.js'
import { specOf } from '../commands/spec.js'
import type { Item, Sendable } from '../ioredis/command.js'
import type { ReplicaCount } from '../options/once.js'
import type { Count } from '../replication/count.js'
import { transactionOf } from '../session/transactions.js'
import { historyOf } from './history.js'
import type { WaitingStats } from './tally.js'
import { gatherWaitFacts, type WaitSources } from './wait-facts.js'
import { LINGER_MS, WriteOutage } from './write-outage.js'

const SAMPLE_MS = 250

/** A shorter wait is part of normal operation, such as a planned failover. */
const REPORT_AFTER_MS = 1000

/** A process that has stalled runs its timers before it reads its replies, so one sample proves nothing. */
const REPORT_AFTER_SAMPLES = 2

/** A wait that follows a longer time without any belongs to another outage. */
const FORGET_MS = 60_000

/** A sample looks at no more than this many commands of a queue. */
const MAX_SCANNED = 1024

/** The time from a write that has waited to the next one that succeeds. */
interface Stall {
  readonly since: number
  readonly seenAt: number
  readonly samples: number
  readonly wait: Wait
  /** The replicas that a call of `durable()` lacks. Only their confirmation ends the stall. */
  readonly awaits: ReplicaCount | undefined
}

/**
 * Notices when the writes of one client wait, and when they succeed again. It samples the oldest write while the client has
 * commands, so that no command needs a timestamp or a timer.
 */
export class WaitMonitor {
  readonly #sources: WaitSources
  readonly #clock: Clock
  readonly #outage: WriteOutage
  #stopSampling: (() => void) | undefined
  /** The oldest write of the last sample, and when it was first seen. */
  #oldest: { readonly command: WeakRef<Sendable>; readonly since: number } | undefined
  #stall: Stall | undefined
  #hasConnected = false
  #statsOfTick: WaitingStats | null | undefined

  constructor(sources: WaitSources, clock: Clock) {
    this.#sources = sources
    this.#clock = clock
    this.#outage = WriteOutage.of(sources.connector.watch)
  }

  get stats(): WaitingStats | null {
    const [stall, now] = [this.#stall, this.#clock.now()]
    if (stall && now - stall.seenAt < LINGER_MS) return { ...stall.wait, durationMs: Math.round(now - stall.since) }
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
    if (this.#stopSampling === undefined && this.#sources.redis.status !== 'end')
      this.#stopSampling = this.#clock.after(SAMPLE_MS, this.#sample)
  }

  connected(): void {
    this.#hasConnected = true
    this.start()
  }

  ended(): void {
    this.#stopSampling?.()
    this.#stopSampling = this.#oldest = undefined
    this.#forget()
  }

  timedOut(command: Sendable, wait: Wait): void {
    if (!this.#isWrite(command) || blocks(command)) return
    const ms = this.#sources.redis.options.commandTimeout ?? 0
    // A tight limit on a slow reply is no outage yet.
    this.#waiting(wait, this.#clock.now() - ms, { isUrgent: wait.reason !== 'reply' || ms >= REPORT_AFTER_MS })
  }

  /** A command has reached the time limit of `durable` or `resend: 'once'`, so the wait is no longer only slow. */
  expired(): void {
    if (this.#stall) this.#waiting(this.#stall.wait, this.#stall.since, { isUrgent: true })
  }

  /** If a write has waited for the new connection, its success is reported however short the wait was. */
  reconnected(outageMs: number): void {
    if (this.#oldestWrite() === undefined) return
    const now = this.#clock.now()
    const since = now - outageMs
    this.#stall ??= { since, seenAt: now - LINGER_MS, samples: 0, wait: this.explain(), awaits: undefined }
    this.#outage.waiting(this, since, now)
  }

  /** A successful reply is about to reach its caller. */
  replied(command: Sendable, reply: unknown): void {
    if (this.#stall === undefined || command.isSettled) return
    const isEmpty = reply === null && (blocks(command) || transactionOf(command) !== undefined)
    if (!isEmpty && this.#provesRecovery(command)) this.#succeeded()
  }

  /** Too few replicas have confirmed a call of `durable()`. */
  unconfirmed(replicas: ReplicaCount, shortage: Count): void {
    const wait = explainWait(gatherWaitFacts(this.#sources, undefined, shortage))
    this.#waiting(wait, this.#clock.now(), { awaits: replicas })
  }

  confirmed(replicas: ReplicaCount): void {
    if (this.#stall && (this.#stall.awaits ?? replicas) === replicas) this.#succeeded()
  }

  readonly #sample = (): void => {
    const { redis, gate } = this.#sources
    const now = this.#clock.now()
    const [previous, write] = [this.#oldest?.command.deref(), this.#oldestWrite()]
    this.#stopSampling = undefined
    // A reply that was withheld reaches its caller without passing `replied()`.
    if (previous?.isResolved && historyOf(previous).isExamined && this.#provesRecovery(previous)) this.#succeeded()
    if (this.#oldest && write && write === previous) this.#waiting(this.explain(write), this.#oldest.since)
    else this.#oldest = write && { command: new WeakRef(write), since: now }
    if (this.#stall && now - this.#stall.seenAt >= FORGET_MS) this.#forget()
    this.#outage.review(now)
    const hasWork = this.#stall || write || redis.queues.has('in-flight') || gate.held.length > 0
    if (hasWork && (redis.status === 'ready' || !redis.isEnding)) this.start()
  }

  #waiting(wait: Wait, from: number, { isUrgent, awaits }: { isUrgent?: boolean; awaits?: ReplicaCount } = {}): void {
    const now = this.#clock.now()
    const before = this.#stall
    const since = Math.min(before?.since ?? from, from)
    const samples = (before?.samples ?? 0) + 1
    this.#stall = { since, seenAt: now, samples, wait, awaits: awaits ?? before?.awaits }
    this.start()
    // Once its obstacle has gone, every write waits for its reply for a moment.
    if (wait.reason === 'reply' && before && before.wait.reason !== 'reply') return
    if (isUrgent || (samples >= REPORT_AFTER_SAMPLES && now - since >= REPORT_AFTER_MS))
      this.#outage.waiting(this, since, now, {
        ...wait,
        isOnlySlow: this.#isOnlySlow(wait, isUrgent || awaits !== undefined),
      })
  }

  #isOnlySlow({ reason }: Wait, hasRejected: boolean): boolean {
    const { lastError, watch } = this.#sources.connector
    if (lastError || watch.isMasterSuspected) return false
    if (reason === 'reply' || !this.#hasConnected) return true
    return !hasRejected && isSlowConfirmation(gatherWaitFacts(this.#sources, this.#oldest?.command.deref()))
  }

  #succeeded(): void {
    this.#stall = this.#oldest = undefined
    this.#outage.succeeded(this, this.#clock.now())
  }

  #forget(): void {
    this.#stall = undefined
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
    const needsReplicas = (each: Sendable): boolean =>
      this.#hasWriteFlag(each) && !specOf(each).runsScript && !specOf(each).publishes
    const isKnown = connector.watch.facts.commands !== UNKNOWN_TABLE
    if (isKnown && (transaction?.commands ?? [command]).some(needsReplicas)) return true
    // A master without replicas still publishes messages, and runs the scripts that do not write.
    const { refusal, shortage, cluster } = gatherWaitFacts(this.#sources)
    if (refusal || shortage) return historyOf(command).refusals !== undefined
    return stall.wait.reason !== 'replicas' || (!specOf(command).publishes && cluster?.replicas.up !== 0)
  }

  #isWrite(command: Sendable): boolean {
    if (command.isOwn || !this.#sources.connector.isForMaster) return false
    const members = specOf(command).name === 'exec' ? transactionOf(command)?.commands : undefined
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
    const withheld = retries.tail?.find(isWaiting, MAX_SCANNED)
    return (withheld ?? redis.queues.find(isWaiting, MAX_SCANNED) ?? held())?.command
  }
}
