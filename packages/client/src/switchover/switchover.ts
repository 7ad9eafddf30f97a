import { type Address, formatAddress, sameAddress } from '../base/address.js'
import { type Clock, queueMicrotask } from '../base/clock.js'
import { sleep } from '../base/sleep.js'
import { unlessAborted } from '../base/unless-aborted.js'
import { within } from '../base/within.js'
import type { Access } from '../connection/access.js'
import { hasInherited } from '../replication/lineage.js'
import { type HistoryPoint, isSuccessor } from '../server/replication.js'
import { AdminConnection } from './admin.js'
import { CATCH_UP_MS, Candidates, FOLLOW_MS } from './catch-up.js'
import { type Demoted, demote } from './demote.js'
import { disconnectClients, drainClients } from './disconnect.js'
import { overtaken, SwitchoverRefusedError, timedOut } from './errors.js'
import { askReplication, inspectReplicas, type ReplicaReport } from './inspect.js'
import { chooseLeader } from './leader.js'
import { readSwitchoverOptions, type SwitchoverOptions, type SwitchoverRequest } from './options.js'
import { reserveOf, tooLittleTime } from './preflight.js'
import { connectToMaster, type Prepared, prepare } from './prepare.js'
import { ChangedPriorities, raiseOthers } from './priorities.js'
import type { OnWait, Switchover, SwitchoverStep } from './progress.js'
import { SwitchoverSentinels } from './sentinels.js'
import { nextStep } from './stalled.js'
import { WritePause } from './write-pause.js'

/** The time that an undisturbed switchover may need. It is not spent on waiting for an earlier failover. */
const SWITCH_MS = 3000

/** A sentinel promotes 150 to 300 ms after it was asked. After this long the sentinels are asked what has happened. */
const OVERDUE_MS = 1000

const SENTINEL_POLL_MS = 200
const REPLICA_POLL_MS = 3

/** A sentinel closes a replica's connections as it promotes it, so a lost one is reopened quickly. */
const RECONNECT_MS = 5

/** The leader aborts after its `failover-timeout`. The switchover waits this much longer to hear of that. */
const ABORT_GRACE_MS = 5000

/** The leader notices a promotion within a second and then announces it. After this long another sentinel is asked. */
const ANNOUNCEMENT_MS = 2500

/** The confirmation gets at least this long, even past `timeoutMs`: the old master's clients are dismissed only after it. */
const CONFIRMATION_MS = 6000

interface Promotion {
  readonly replica: ReplicaReport
  /** Whether it has everything that the old master had when it was paused. */
  readonly hasAll: boolean
}

/** Why a promotion is no longer waited for. `unknown`: the sentinels never said, or there is no pause left to keep. */
type NoPromotion = 'aborted' | 'replaced' | 'unknown'

const ignore: OnWait = () => {}

/** A planned failover that loses nothing. `access` is `undefined` for a client without sentinels. */
export const switchover = (
  access: Access | undefined,
  options: SwitchoverOptions = {},
  onWait: OnWait = ignore,
): Promise<Switchover> => running(access, options, onWait, (run) => run.run())

/** Runs every step before the first change, and rejects if a switchover would be refused. */
export const rehearse = (
  access: Access | undefined,
  options: SwitchoverOptions = {},
  onWait: OnWait = ignore,
): Promise<void> => running(access, options, onWait, (run) => run.rehearse())

const running = async <T>(
  access: Access | undefined,
  options: SwitchoverOptions,
  onWait: OnWait,
  action: (run: Run) => Promise<T>,
): Promise<T> => {
  const request = readSwitchoverOptions(options)
  if (access === undefined) {
    throw new SwitchoverRefusedError(
      'no-sentinels',
      'a switchover requires sentinels, but this client connects directly to a data node: set the sentinels option',
    )
  }
  request.signal?.throwIfAborted()
  const release = access.watcher.retain(access.watch)
  const run = new Run(access, request, onWait)
  const work = action(run).finally(() => {
    run.end()
    release()
  })
  return unlessAborted(work, run.overdue.signal)
}

/** One switchover: prepare, steer, pause, catch up, request the failover, await the promotion, demote, confirm. */
class Run {
  /** Aborted when `timeoutMs` is over after a sentinel was asked. The call then rejects, and the work goes on. */
  readonly overdue = new AbortController()
  readonly #access: Access
  readonly #clock: Clock
  readonly #request: SwitchoverRequest
  readonly #onWait: OnWait
  readonly #sentinels: SwitchoverSentinels
  readonly #priorities: ChangedPriorities
  readonly #startedAt: number
  /** When `timeoutMs` is over. */
  readonly #deadline: number
  /** After this time no sentinel is asked any more. */
  readonly #beginBy: number
  /** Aborted at `#beginBy` or by the caller. It counts only until a sentinel has been asked. */
  readonly #cancelled: AbortSignal
  readonly #listenerErrors: unknown[] = []
  #stopTimer: () => void

  constructor(access: Access, request: SwitchoverRequest, onWait: OnWait) {
    const { clock } = access.settings
    const { timeoutMs, signal } = request
    this.#access = access
    this.#clock = clock
    this.#request = request
    this.#onWait = onWait
    this.#sentinels = new SwitchoverSentinels(access)
    this.#priorities = new ChangedPriorities(access)
    this.#startedAt = clock.now()
    this.#deadline = this.#startedAt + timeoutMs
    this.#beginBy = this.#deadline - reserveOf(timeoutMs)
    const late = new AbortController()
    this.#stopTimer = clock.after(timeoutMs - reserveOf(timeoutMs), () => late.abort(tooLittleTime(timeoutMs)))
    this.#cancelled = signal ? AbortSignal.any([late.signal, signal]) : late.signal
  }

  async rehearse(): Promise<void> {
    using old = await this.#connect()
    await this.#prepare(old)
    this.#checkMayBegin()
  }

  async run(): Promise<Switchover> {
    using old = await this.#connect()
    const prepared = await this.#prepare(old)
    const { leader } = prepared
    using candidates = await Candidates.open(prepared.candidates, this.#access)
    let pause: WritePause | undefined
    let pausedAt: HistoryPoint
    try {
      await this.#steer(prepared)
      await candidates.reach(old, FOLLOW_MS, this.#cancelled)
      this.#checkMayBegin()
      pause = await WritePause.begin(old, this.#access, leader.downAfterMs)
      this.#report({ type: 'paused' })
      pausedAt = await candidates.reach(old, CATCH_UP_MS, this.#cancelled)
      this.#report({ type: 'caught-up' })
      this.#checkMayBegin()
      await pause.prolong()
      if (!pause.isSealed) throw timedOut('this process stalled for longer than the write pause')
      this.#watchDeadline()
      await this.#sentinels.begin(leader.sentinel)
    } catch (error) {
      await pause?.end()
      pause?.[Symbol.dispose]()
      this.#report({ type: 'undone', left: await this.#priorities.restore({ rewrite: false }) })
      throw error
    }
    this.#report({ type: 'accepted', sentinel: leader.sentinel })

    // The request cannot be withdrawn, so the master stays paused until it is demoted or no promotion can follow, even
    // when the caller's time is over.
    using kept = pause
    const outcome = await this.#awaitPromotion(prepared, kept, pausedAt)
    if (typeof outcome === 'string') throw await this.#giveUp(outcome, prepared, kept)
    // Without `await`, the connections would be closed before the switchover is complete.
    return await this.#complete(outcome, prepared, kept)
  }

  /** Errors of `onProgress` are thrown only now: an uncaught one may end the process while the master is paused. */
  end(): void {
    this.#stopTimer()
    for (const error of this.#listenerErrors) {
      queueMicrotask(() => {
        throw error
      })
    }
  }

  get #elapsedMs(): number {
    return Math.round(this.#clock.now() - this.#startedAt)
  }

  #report(step: SwitchoverStep): void {
    try {
      this.#request.onProgress({ atMs: this.#elapsedMs, ...step })
    } catch (error) {
      this.#listenerErrors.push(error)
    }
  }

  /** It reads the clock too, because the timer of a process that was busy fires late. */
  #checkMayBegin(): void {
    this.#cancelled.throwIfAborted()
    if (this.#clock.now() >= this.#beginBy) throw tooLittleTime(this.#request.timeoutMs)
  }

  #watchDeadline(): void {
    const message =
      `the switchover did not finish within ${this.#request.timeoutMs} ms, and the failover has already been ` +
      'requested: it continues in the background and keeps the old master paused until it is demoted or the ' +
      'failover is aborted; keep this process running, and follow it with switchmaster watch'
    this.#stopTimer()
    this.#stopTimer = this.#clock.after(Math.max(0, this.#deadline - this.#clock.now()), () =>
      this.overdue.abort(timedOut(message)),
    )
  }

  #connect(): Promise<AdminConnection> {
    this.#onWait('the sentinels and the master to reply')
    return connectToMaster(this.#access, this.#cancelled)
  }

  async #prepare(master: AdminConnection): Promise<Prepared> {
    const { to } = this.#request
    const waitUntil = this.#beginBy - SWITCH_MS
    const preparation = {
      access: this.#access,
      sentinels: this.#sentinels,
      to,
      master,
      waitUntil,
      onWait: this.#onWait,
    }
    const prepared = await prepare(preparation, this.#cancelled)
    const candidates = prepared.candidates.map(({ address }) => address)
    this.#report({ type: 'planned', from: prepared.master, candidates })
    return prepared
  }

  async #steer({ changes, candidates, leader }: Prepared): Promise<void> {
    const [target] = candidates
    if (changes.length === 0 || target === undefined) return
    this.#onWait('the sentinels to notice the new replica priorities')
    await this.#priorities.apply(changes)
    await this.#sentinels.hear(leader.sentinel, changes, this.#cancelled)
    this.#report({ type: 'steered', to: target.address })
  }

  async #awaitPromotion(
    prepared: Prepared,
    pause: WritePause,
    pausedAt: HistoryPoint,
  ): Promise<Promotion | NoPromotion> {
    this.#onWait('the promotion')
    const over = new AbortController()
    try {
      const replicas = [...prepared.replicas, ...prepared.hidden]
      return await Promise.race([
        ...replicas.map((replica) => this.#pollReplica(replica, pausedAt, over.signal)),
        this.#supervise(prepared, pause, pausedAt, over.signal),
      ])
    } finally {
      over.abort()
    }
  }

  /**
   * Resolves once the replica is a master whose history continues that of the old one; any other master is ignored. It
   * rejects only with the reason of `signal`.
   */
  async #pollReplica(replica: ReplicaReport, pausedAt: HistoryPoint, signal: AbortSignal): Promise<Promotion> {
    for (;;) {
      try {
        using connection = await AdminConnection.open(replica.address, this.#access)
        for (;;) {
          const info = await askReplication(connection)
          if (isSuccessor(info, pausedAt.history)) return { replica, hasAll: hasInherited(info, pausedAt) }
          await sleep(this.#clock, REPLICA_POLL_MS, signal)
        }
      } catch {
        await sleep(this.#clock, RECONNECT_MS, signal)
      }
    }
  }

  /** Helps a stalled failover on, since writes wait until it ends. Resolves when no promotion is going to be seen. */
  async #supervise(
    { master, leader, changes }: Prepared,
    pause: WritePause,
    pausedAt: HistoryPoint,
    signal: AbortSignal,
  ): Promise<NoPromotion> {
    const clock = this.#clock
    const asked = [leader.sentinel]
    let askedAt = clock.now()
    const limit = askedAt + leader.failoverTimeoutMs + ABORT_GRACE_MS
    await sleep(clock, OVERDUE_MS, signal)
    while (clock.now() < (pause.isHeld ? Math.max(limit, this.#deadline) : this.#deadline)) {
      const statuses = await this.#sentinels.failoverStatuses()
      signal.throwIfAborted()
      const step = nextStep({ master, asked, waitedMs: clock.now() - askedAt, statuses })
      if (step.type === 'aborted' || step.type === 'replaced') {
        // A promotion that has just happened is reported by the replica itself within this time.
        await sleep(clock, step.type === 'replaced' ? OVERDUE_MS : SENTINEL_POLL_MS, signal)
        return step.type
      }
      // A step that fails is decided again in the next round.
      if (step.type === 'promote') await this.#promote(step.replica, pausedAt, signal).catch(() => {})
      if (step.type === 'ask') {
        const hearing = { clock, ms: OVERDUE_MS, signal }
        await within(hearing, (late) => this.#sentinels.hear(step.sentinel, changes, late)).catch(() => {})
        signal.throwIfAborted()
        await this.#sentinels.begin(step.sentinel).catch(() => {})
        asked.push(step.sentinel)
        askedAt = clock.now()
      }
      await sleep(clock, SENTINEL_POLL_MS, signal)
    }
    return 'unknown'
  }

  /** Promotes the leader's own choice, if it has all the data. The leader then sees a master there and goes on. */
  async #promote(replica: Address, pausedAt: HistoryPoint, signal: AbortSignal): Promise<void> {
    using connection = await AdminConnection.open(replica, this.#access)
    const { history, offset } = await askReplication(connection)
    signal.throwIfAborted()
    if (history === pausedAt.history && offset >= pausedAt.offset) await connection.ask('REPLICAOF', 'NO', 'ONE')
  }

  /** Cleans up after a failover without a verified promotion, and returns the error for the caller. */
  async #giveUp(why: NoPromotion, { master }: Prepared, pause: WritePause): Promise<Error> {
    if (why === 'replaced') {
      const limit = { clock: this.#clock, ms: CONFIRMATION_MS }
      await within(limit, (signal) => this.#sentinels.successorOf(master, signal)).catch(() => {})
      await disconnectClients(pause)
      await this.#priorities.restore({ rewrite: true })
      return timedOut(
        `the sentinels have replaced ${formatAddress(master)} with a node that could not be verified from here: its clients were disconnected, and the sentinels will demote it; check switchmaster status`,
      )
    }
    await pause.end()
    this.#report({ type: 'undone', left: await this.#priorities.restore({ rewrite: false }) })
    return timedOut(
      why === 'aborted'
        ? 'the sentinels aborted the failover before a replica was promoted: the master accepts writes again and no ' +
            'data was lost'
        : 'no replica was promoted, and the sentinels have not confirmed that the failover is over: the master is no ' +
            'longer paused, and its writes will be lost if they still promote a replica; check switchmaster status',
    )
  }

  async #complete(
    { replica: promoted, hasAll }: Promotion,
    prepared: Prepared,
    pause: WritePause,
  ): Promise<Switchover> {
    this.#report({ type: 'promoted', to: promoted.address })

    // A master that may have more than the new one is left to the sentinels, and stays paused until they name the new one.
    const sealed = hasAll && pause.isSealed
    const demoted = sealed ? await this.#demote(promoted, prepared, pause) : undefined
    const released = demoted instanceof Error || demoted?.type !== 'released' ? undefined : demoted
    const releasedMs = released && pause.elapsedMs
    if (releasedMs !== undefined) this.#report({ type: 'released', pausedMs: releasedMs })

    this.#onWait('a majority of the sentinels to confirm the new master')
    const named = await this.#awaitConfirmation(promoted, prepared.master)
    const left = [...(released?.left ?? []), ...(await this.#priorities.restore({ rewrite: true }))]
    if (named instanceof Error) throw named
    if (released)
      await drainClients(pause, this.#clock, this.#deadline - OVERDUE_MS).catch(() => disconnectClients(pause))
    const isDisconnected = !released && (await disconnectClients(pause))
    if (demoted instanceof Error) throw demoted
    if (demoted?.type === 'writable' && isDisconnected) await pause.end()
    if (!sameAddress(named, promoted.address)) throw overtaken(promoted.address, named)
    this.#report({ type: 'confirmed' })
    const pausedMs = releasedMs ?? pause.elapsedMs
    return { from: prepared.master, to: promoted.address, pausedMs, tookMs: this.#elapsedMs, sealed, left }
  }

  #demote(promoted: ReplicaReport, { master, config }: Prepared, pause: WritePause): Promise<Demoted | Error> {
    return demote(pause, promoted.announced, config, this.#clock).catch((cause: unknown) =>
      timedOut(
        `${formatAddress(promoted.address)} was promoted, but the old master ${formatAddress(master)} ` +
          `could not be demoted (${cause instanceof Error ? cause.message : cause}): stop it, because any writes ` +
          'that it accepts will be lost',
        cause,
      ),
    )
  }

  /**
   * Waits for a majority of the sentinels to name a new master. That is the promoted replica, unless a simultaneous
   * failover by another sentinel has overridden it.
   */
  #awaitConfirmation(promoted: ReplicaReport, oldMaster: Address): Promise<Address | Error> {
    const clock = this.#clock
    return within({ clock, ms: Math.max(CONFIRMATION_MS, this.#deadline - clock.now()) }, async (limit) => {
      const attempt = { clock, ms: ANNOUNCEMENT_MS, signal: limit }
      for (let isFirst = true; ; isFirst = false) {
        try {
          return await within(attempt, (signal) => this.#sentinels.successorOf(oldMaster, signal))
        } catch {
          limit.throwIfAborted()
        }
        // A leader that has just sent its periodic hello announces the promotion only with the next one, two seconds later.
        if (isFirst && (await this.#sentinels.anyNames(promoted.address))) continue
        // A failure here is retried after the next attempt, until no time is left.
        await this.#askAnotherSentinel(promoted, oldMaster, limit).catch(() => {})
      }
    }).catch((cause: unknown) =>
      timedOut(
        `${formatAddress(promoted.address)} was promoted, but the sentinels did not confirm it in time: check ` +
          'switchmaster status',
        cause,
      ),
    )
  }

  /**
   * If the leader fails before it announces the promotion, the other sentinels still name the old master. One of them
   * is then asked to promote the same replica, which is a master already.
   */
  async #askAnotherSentinel(promoted: ReplicaReport, oldMaster: Address, signal: AbortSignal): Promise<void> {
    const leader = chooseLeader(await this.#sentinels.reports(), oldMaster)
    const replicas = await inspectReplicas(leader.replicas, this.#access)
    const target = replicas.find(({ address }) => sameAddress(address, promoted.address))
    if (target === undefined) return
    const changes = raiseOthers(target, replicas)
    await this.#priorities.apply(changes)
    await this.#sentinels.hear(leader.sentinel, changes, signal)
    await this.#sentinels.begin(leader.sentinel)
  }
}
