import { type Address, formatAddress, sameAddress } from '../base/address.js'
import { type Clock, queueMicrotask } from '../base/clock.js'
import type { SwitchmasterError } from '../base/errors.js'
import { reasonOf } from '../base/excerpt.js'
import { sleep } from '../base/sleep.js'
import { unlessAborted } from '../base/unless-aborted.js'
import { warnOnce } from '../base/warn.js'
import { within } from '../base/within.js'
import type { Access } from '../connection/access.js'
import { hasInherited } from '../replication/lineage.js'
import { type HistoryPoint, isSuccessor } from '../server/replication.js'
import { AdminConnection, type NodeAt } from './admin.js'
import { epochToAnnounce } from './announce.js'
import { CATCH_UP_MS, catchUp, FOLLOW_MS } from './catch-up.js'
import { disconnectClients, drainClients } from './disconnect.js'
import { overtaken, SwitchoverRefusedError, timedOut } from './errors.js'
import { askReplication, inspectReplicas, type ReplicaReport } from './inspect.js'
import { chooseLeader, type SentinelReport } from './leader.js'
import { readSwitchoverOptions, type SwitchoverOptions, type SwitchoverRequest } from './options.js'
import { reserveOf, tooLittleTime } from './preflight.js'
import { type Prepared, prepare } from './prepare.js'
import { ChangedPriorities, raiseOthers } from './priorities.js'
import type { OnWait, Switchover, SwitchoverStep } from './progress.js'
import { type Promoted, repoint, survey } from './repoint.js'
import { SwitchoverSentinels } from './sentinels.js'
import { nextStep } from './stalled.js'
import { WritePause } from './write-pause.js'

/** The time that an undisturbed switchover may need. It is not spent on waiting for an earlier failover. */
const SWITCH_MS = 3000

/** A sentinel promotes 150 to 300 ms after it was asked. After this long the sentinels are asked what has happened. */
const OVERDUE_MS = 1000

const SENTINEL_POLL_MS = 200
const REPLICA_POLL_MS = 3

/** The leader aborts after its `failover-timeout`. The switchover waits this much longer to hear of that. */
const ABORT_GRACE_MS = 5000

/**
 * The leader notices a promotion within a second and then announces it. After this long it is taken for dead, which must
 * be before clients undo their early switch: by default 2 s after the leader has failed.
 */
const ANNOUNCEMENT_MS = 1500

/** An announcement by the hook or by this process takes less than this. */
const EARLY_ANNOUNCEMENT_MS = 250

/** Covers the steps from repointing to unpausing. */
const RELEASE_MS = 300

/** The confirmation gets at least this long, even past `timeoutMs`: the old master's clients are dismissed only after it. */
const CONFIRMATION_MS = 6000

/** Why a promotion is no longer waited for. `unknown`: the sentinels never said, or there is no pause left to keep. */
type NoPromotion = 'aborted' | 'replaced' | 'unknown'

/** A planned failover that loses nothing. `access` is `undefined` for a client without sentinels. */
export const switchover = (access?: Access, options?: SwitchoverOptions, onWait?: OnWait): Promise<Switchover> =>
  running((run) => run.run(), access, options, onWait)

/** Runs every step before the first change, and rejects if a switchover would be refused. */
export const rehearse = (access?: Access, options?: SwitchoverOptions, onWait?: OnWait): Promise<void> =>
  running((run) => run.rehearse(), access, options, onWait)

const running = async <T>(
  action: (run: Run) => Promise<T>,
  access: Access | undefined,
  options: SwitchoverOptions = {},
  onWait: OnWait = () => {},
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

/** One switchover. It follows the sequence in packages/manifests/SCRIPTS.md, beside the hook if there is one. */
class Run {
  /** Aborted when `timeoutMs` is over after a sentinel was asked. The call then rejects, and the work goes on. */
  readonly overdue = new AbortController()
  readonly #access: Access
  readonly #clock: Clock
  readonly #request: SwitchoverRequest
  readonly #onWait: OnWait
  readonly #sentinels: SwitchoverSentinels
  readonly #priorities = new ChangedPriorities()
  readonly #nodes = new Map<string, AdminConnection>()
  readonly #startedAt: number
  /** When `timeoutMs` is over. */
  readonly #deadline: number
  /** After this time no sentinel is asked any more. */
  readonly #beginBy: number
  /** Aborted at `#beginBy` or by the caller. It counts only until a sentinel has been asked. */
  readonly #cancelled: AbortSignal
  readonly #listenerErrors: unknown[] = []
  #stopTimer: () => void
  #hasAnnounced = false

  constructor(access: Access, request: SwitchoverRequest, onWait: OnWait) {
    const { clock } = access.settings
    const { timeoutMs, signal } = request
    this.#access = access
    this.#clock = clock
    this.#request = request
    this.#onWait = onWait
    this.#sentinels = new SwitchoverSentinels(access)
    this.#startedAt = clock.now()
    this.#deadline = this.#startedAt + timeoutMs
    this.#beginBy = this.#deadline - reserveOf(timeoutMs)
    const late = new AbortController()
    this.#stopTimer = clock.after(timeoutMs - reserveOf(timeoutMs), () => late.abort(tooLittleTime(timeoutMs)))
    this.#cancelled = signal ? AbortSignal.any([late.signal, signal]) : late.signal
  }

  async rehearse(): Promise<void> {
    await this.#prepare()
    this.#checkMayBegin()
  }

  async #prepare(): Promise<Prepared> {
    const servers = { access: this.#access, sentinels: this.#sentinels, nodeAt: this.#nodeAt }
    const request = { to: this.#request.to, waitUntil: this.#beginBy - SWITCH_MS, onWait: this.#onWait }
    const prepared = await prepare({ ...servers, ...request }, this.#cancelled)
    const candidates = prepared.candidates.map(({ address }) => address)
    this.#report({ type: 'planned', from: prepared.master, candidates })
    return prepared
  }

  async run(): Promise<Switchover> {
    const prepared = await this.#prepare()
    const { leader } = prepared
    const old = this.#nodeAt(prepared.master)
    const candidates = prepared.candidates.map(({ address }) => this.#nodeAt(address))
    const limit = { clock: this.#clock, signal: this.#cancelled }
    let pause: WritePause | undefined
    let pausedAt: HistoryPoint
    try {
      await this.#steer(prepared)
      await catchUp(old, candidates, { ...limit, ms: FOLLOW_MS })
      this.#checkMayBegin()
      pause = new WritePause(old, this.#clock, leader.downAfterMs)
      await pause.begin()
      this.#report({ type: 'paused' })
      pausedAt = await catchUp(old, candidates, { ...limit, ms: CATCH_UP_MS })
      this.#report({ type: 'caught-up' })
      this.#checkMayBegin()
      await pause.prolong()
      if (!pause.isSealed) throw timedOut('this process stalled for longer than the write pause')
      this.#watchDeadline()
      await this.#sentinels.begin(leader.sentinel)
    } catch (error) {
      // CLIENT UNPAUSE would also end the pause with which the hook protects another failover.
      if ((error as SwitchmasterError | undefined)?.code === 'FAILOVER_IN_PROGRESS') pause?.abandon()
      else await pause?.end()
      this.#report({ type: 'undone', left: await this.#priorities.restore() })
      throw error
    }
    this.#report({ type: 'accepted', sentinel: leader.sentinel })

    // The request cannot be withdrawn, so the master stays paused until it is demoted or no promotion can follow, even
    // when the caller's time is over.
    try {
      const promoted = await this.#awaitPromotion(prepared, pause, pausedAt)
      if (typeof promoted === 'string') throw await this.#giveUp(promoted, prepared, pause)
      this.#report({ type: 'promoted', to: promoted.address })
      return await this.#complete(promoted, prepared, pause, hasInherited(promoted.info, pausedAt) && pause.isSealed)
    } finally {
      pause.abandon()
    }
  }

  /** Errors of `onProgress` are thrown only now: an uncaught one may end the process while the master is paused. */
  end(): void {
    this.#stopTimer()
    for (const node of this.#nodes.values()) node.close()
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

  readonly #nodeAt: NodeAt = (address) => {
    const node = this.#nodes.get(formatAddress(address)) ?? new AdminConnection(address, this.#access)
    this.#nodes.set(formatAddress(address), node)
    return node
  }

  async #steer({ changes, candidates, leader }: Prepared): Promise<void> {
    const [target] = candidates
    if (changes.length === 0 || target === undefined) return
    this.#onWait('the sentinels to notice the new replica priorities')
    await this.#priorities.apply(changes, this.#nodeAt)
    await this.#sentinels.hear(leader.sentinel, changes, this.#cancelled)
    this.#report({ type: 'steered', to: target.address })
  }

  async #awaitPromotion(
    prepared: Prepared,
    pause: WritePause,
    pausedAt: HistoryPoint,
  ): Promise<Promoted | NoPromotion> {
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
  async #pollReplica(replica: ReplicaReport, pausedAt: HistoryPoint, signal: AbortSignal): Promise<Promoted> {
    for (; ; await sleep(this.#clock, REPLICA_POLL_MS, signal)) {
      const info = await askReplication(this.#nodeAt(replica.address)).catch(() => undefined)
      if (info && isSuccessor(info, pausedAt.history)) return { ...replica, info }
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
    const asked = new Set([leader.sentinel])
    let askedAt = clock.now()
    const limit = askedAt + Number(leader.record['failover-timeout']) + ABORT_GRACE_MS
    await sleep(clock, OVERDUE_MS, signal)
    while (clock.now() < (pause.remainingMs > 0 ? Math.max(limit, this.#deadline) : this.#deadline)) {
      const { reports } = await this.#sentinels.reports()
      signal.throwIfAborted()
      const step = nextStep({ master, asked, waitedMs: clock.now() - askedAt, reports })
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
        asked.add(step.sentinel)
        askedAt = clock.now()
      }
      await sleep(clock, SENTINEL_POLL_MS, signal)
    }
    return 'unknown'
  }

  /** Promotes the leader's own choice, if it has all the data. The leader then sees a master there and goes on. */
  async #promote(replica: Address, pausedAt: HistoryPoint, signal: AbortSignal): Promise<void> {
    const node = this.#nodeAt(replica)
    const { history, offset } = await askReplication(node)
    signal.throwIfAborted()
    if (history === pausedAt.history && offset >= pausedAt.offset) await node.tell([['REPLICAOF', 'NO', 'ONE']])
  }

  /** Cleans up after a failover without a verified promotion, and returns the error for the caller. */
  async #giveUp(why: NoPromotion, { master }: Prepared, pause: WritePause): Promise<Error> {
    if (why === 'replaced') {
      const limit = { clock: this.#clock, ms: CONFIRMATION_MS }
      await within(limit, (signal) => this.#sentinels.successorOf(master, signal)).catch(() => {})
      await disconnectClients(pause)
      await this.#priorities.restore()
      await this.#save([])
      return timedOut(
        `the sentinels have replaced ${formatAddress(master)} with a node that could not be verified from here: its clients were disconnected, and the sentinels will demote it; check switchmaster status`,
      )
    }
    await pause.end()
    this.#report({ type: 'undone', left: await this.#priorities.restore() })
    return timedOut(
      why === 'aborted'
        ? 'the sentinels aborted the failover before a replica was promoted: the master accepts writes again and no ' +
            'data was lost'
        : 'no replica was promoted, and the sentinels have not confirmed that the failover is over: the master is no ' +
            'longer paused, and its writes will be lost if they still promote a replica; check switchmaster status',
    )
  }

  /** A master that is not `sealed` may have more than the new one. It is left to the sentinels, and its clients are disconnected. */
  async #complete(promoted: Promoted, prepared: Prepared, pause: WritePause, sealed: boolean): Promise<Switchover> {
    const { master, leader } = prepared
    const old = this.#nodeAt(master)
    const replicas = [...prepared.replicas, ...prepared.hidden]
      .filter(({ address, info }) => info && address !== promoted.address)
      .map(({ address }) => this.#nodeAt(address))
    let pausedMs: number | undefined
    const onUnpaused = (): void => {
      pausedMs = pause.elapsedMs
      this.#report({ type: 'released', pausedMs })
    }

    this.#onWait('a majority of the sentinels to confirm the new master')
    const early = sealed ? await this.#announce(promoted, leader, [old, ...replicas]) : 'rival'
    const confirmation = this.#awaitConfirmation(promoted, leader)
    // A pause silences the master for the sentinels, so one as long as `down-after` would start a second failover.
    const spareMs = Math.min(SWITCH_MS, leader.downAfterMs - pause.elapsedMs - RELEASE_MS)
    const patienceMs = Math.max(EARLY_ANNOUNCEMENT_MS, spareMs)
    const soon = await (early === 'rival' ? confirmation : this.#atMost(patienceMs, confirmation))
    const mayRepoint = sealed && !(soon instanceof Error)
    if (mayRepoint) for (const node of replicas) repoint(node, promoted, 'if-ready').catch(() => {})
    const failure = mayRepoint ? await this.#demote(promoted, old, pause) : undefined
    const isDemoted = mayRepoint && !failure
    const cleaned = confirmation.then((confirmed) => this.#cleanUp(promoted, confirmed === true ? replicas : []))

    if (isDemoted) {
      // A writable replica would acknowledge the writes of clients that the sentinels still send there.
      if (!soon && !(await pause.refusesWrites())) await confirmation
      // A paused node does not replicate, and the next failover may promote it.
      const mayWait = (): boolean => soon === true && !this.#access.watch.candidate
      await drainClients(pause, this.#clock, this.#deadline - OVERDUE_MS, onUnpaused, mayWait).then(
        ([refusal]) =>
          refusal && warnOnce('SWITCHMASTER_SWITCHOVER_DENIED', `In a switchover, ${refusal}. See docs/security.md.`),
        () => disconnectClients(pause),
      )
    }
    const confirmed = await confirmation
    // The drain spares connections that are newer than the demotion, but the sentinels may have sent those here.
    if (!isDemoted || (!soon && (await pause.refusesWrites()))) await disconnectClients(pause)
    pausedMs ??= pause.elapsedMs
    const left = await cleaned
    await this.#save(isDemoted ? [old, ...replicas] : replicas)
    if (confirmed !== true) throw confirmed
    if (failure) throw failure
    this.#report({ type: 'confirmed' })
    return { from: master, to: promoted.address, pausedMs, tookMs: this.#elapsedMs, sealed, left }
  }

  /** Resolves with `undefined` if the work fails or takes longer. */
  #atMost<T>(ms: number, work: Promise<T>): Promise<T | undefined> {
    return within({ clock: this.#clock, ms }, (signal) => unlessAborted(work, signal)).catch(() => undefined)
  }

  /** Verifies the nodes, and announces the promotion in the leader's place if nothing speaks against that. */
  async #announce(
    promoted: Promoted,
    before: SentinelReport,
    nodes: readonly AdminConnection[] | 'overdue',
  ): Promise<'announced' | 'rival' | 'leader'> {
    const ms = this.#access.watch.withLatency(EARLY_ANNOUNCEMENT_MS)
    const verify = async (node: AdminConnection): Promise<Address[]> =>
      ['ready', 'follows'].includes(`${await this.#atMost(ms, survey(node, promoted))}`) ? [node.address] : []
    const asked = this.#atMost(ms, this.#sentinels.voters(before))
    const verified = nodes === 'overdue' ? nodes : (await Promise.all(nodes.map(verify))).flat()
    const voters = (await asked) ?? []
    const epoch = epochToAnnounce({ before, promoted: promoted.address, voters, verified })
    if (typeof epoch === 'string') return epoch
    this.#sentinels.announce(voters, promoted.announced, epoch)
    this.#hasAnnounced = true
    return 'announced'
  }

  /** Resolves with the error if it fails. After a break in the pause, the master may have writes that it would discard. */
  async #demote(promoted: Promoted, old: AdminConnection, pause: WritePause): Promise<Error | undefined> {
    const deadline = this.#clock.now() + SWITCH_MS
    let cause: unknown = new Error('it may have accepted writes that the new master does not have')
    for (; pause.isSealed && this.#clock.now() < deadline; await sleep(this.#clock, SENTINEL_POLL_MS)) {
      cause = await repoint(old, promoted, 'demote').catch((error: unknown) => error)
      if (cause === undefined) return undefined
    }
    if (await pause.refusesWrites()) return undefined
    return timedOut(
      `${formatAddress(promoted.address)} was promoted, but the old master ${formatAddress(old.address)} could not be ` +
        `demoted (${reasonOf(cause)}): stop it, because any writes that it accepts will be lost`,
      cause,
    )
  }

  /** Resolves with what is left. After this process's announcement, nobody else repoints a replica before `failover-timeout`. */
  async #cleanUp(promoted: Promoted, replicas: readonly AdminConnection[]): Promise<string[]> {
    const strays = (this.#hasAnnounced ? replicas : []).map((node) =>
      repoint(node, promoted, 'force').catch(
        (error) => `${formatAddress(node.address)} was not repointed (${reasonOf(error)})`,
      ),
    )
    return (await Promise.all([this.#priorities.restore(), ...strays])).flatMap((left) => left ?? [])
  }

  /** Comes last, because a slow disk blocks the node. The sentinel has saved the changed priorities, so they are saved again. */
  async #save(repointed: readonly AdminConnection[]): Promise<void> {
    const nodes = new Set([...repointed, ...this.#priorities.changed.keys()])
    // It fails on a node without a file, which is harmless.
    await Promise.allSettled([...nodes].map((node) => node.insist([['CONFIG', 'REWRITE']])))
  }

  /** Waits for a majority of the sentinels to name the promoted replica, and stands in for a leader that has failed. */
  #awaitConfirmation(promoted: Promoted, before: SentinelReport): Promise<true | Error> {
    const clock = this.#clock
    const late = `${formatAddress(promoted.address)} was promoted, but the sentinels did not confirm it in time`
    return within({ clock, ms: Math.max(CONFIRMATION_MS, this.#deadline - clock.now()) }, async (limit) => {
      const attempt = { clock, ms: ANNOUNCEMENT_MS, signal: limit }
      for (;;) {
        const named = await within(attempt, (signal) => this.#sentinels.successorOf(before.master, signal)).catch(
          () => {},
        )
        if (named) return sameAddress(named, promoted.address) || overtaken(promoted.address, named)
        limit.throwIfAborted()
        // A failure here is retried after the next attempt, until no time is left.
        await this.#replaceLeader(promoted, before, limit).catch(() => {})
      }
    }).catch((cause: unknown) => timedOut(`${late}: check switchmaster status`, cause))
  }

  /** A user who may not announce the promotion asks another sentinel to promote the same node instead. */
  async #replaceLeader(promoted: Promoted, before: SentinelReport, signal: AbortSignal): Promise<void> {
    const info = await askReplication(this.#nodeAt(promoted.address)).catch(() => undefined)
    if (info?.role !== 'slave' && (await this.#announce(promoted, before, 'overdue')) !== 'leader') return
    const answers = await this.#sentinels.reports()
    // A sentinel that knows the new master tells the others with its next periodic hello.
    if (answers.reports.some(({ master }) => sameAddress(master, promoted.address))) return
    const leader = chooseLeader(answers, before.master)
    const replicas = await inspectReplicas(leader.replicas, this.#nodeAt)
    const target = replicas.find(({ address }) => sameAddress(address, promoted.address))
    if (target === undefined) return
    const changes = raiseOthers(target, replicas)
    await this.#priorities.apply(changes, this.#nodeAt)
    await this.#sentinels.hear(leader.sentinel, changes, signal)
    await this.#sentinels.begin(leader.sentinel)
  }
}
