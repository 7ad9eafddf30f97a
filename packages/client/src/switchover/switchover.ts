import { type Address, formatAddress, sameAddress } from '../base/address.js'
import { within } from '../base/within.js'
import type { Access } from '../connection/access.js'
import type { HistoryPoint } from '../server/replication.js'
import type { AdminConnection } from './admin.js'
import { Candidates } from './catch-up.js'
import { confirm } from './confirm.js'
import { demote, dismissClients } from './demote.js'
import { overtaken, SwitchoverRefusedError, timedOut } from './errors.js'
import { lockMaster } from './lock.js'
import { readSwitchoverOptions, type SwitchoverOptions, type SwitchoverRequest } from './options.js'
import { checkPermissions } from './permissions.js'
import { type Prepared, prepare } from './prepare.js'
import type { PriorityChange } from './priorities.js'
import { ProgressTeller, type Switchover } from './progress.js'
import { type Promotion, promotion } from './promotion.js'
import { changePriorities, putBackPriorities } from './put-back.js'
import { reachMaster } from './reach.js'
import type { ReplicaReport } from './report.js'
import { SwitchoverSentinels } from './sentinels.js'
import { WritePause } from './write-pause.js'

/** Of `timeoutMs`, what is kept for putting everything back. */
const reserveOf = (timeoutMs: number): number => Math.min(1500, timeoutMs / 4)

/** Of what is left, what the switchover itself may need where it is not disturbed. */
const SWITCH_MS = 3000

/** A sentinel promotes 0.15-0.3 s after it was asked: nobody is made to wait much longer with writes held back. */
const PROMOTION_MS = 3000

/** A planned failover that loses nothing. `access` is `undefined` for a client without sentinels. */
export const switchover = (access: Access | undefined, options: SwitchoverOptions = {}): Promise<Switchover> =>
  running(access, options, (run) => run.run())

/** Everything up to the first change: resolves where nothing speaks against a switchover, else rejects as that would. */
export const rehearse = (access: Access | undefined, options: SwitchoverOptions = {}): Promise<void> =>
  running(access, options, (run) => run.rehearse())

const running = async <T>(
  access: Access | undefined,
  options: SwitchoverOptions,
  action: (run: Run) => Promise<T>,
): Promise<T> => {
  const request = readSwitchoverOptions(options)
  if (access === undefined) {
    throw new SwitchoverRefusedError(
      'no-sentinels',
      'this client is not connected through sentinels, which a switchover takes: name them in the option sentinels',
    )
  }
  request.signal?.throwIfAborted()
  const release = access.watcher.retain(access.watch)
  const { clock } = access.settings
  const teller = new ProgressTeller(request.onProgress, () => clock.now())
  const limit = new AbortController()
  const workMs = request.timeoutMs - reserveOf(request.timeoutMs)
  const stop = clock.after(workMs, () =>
    limit.abort(timedOut(`the switchover took longer than ${request.timeoutMs} ms`)),
  )
  try {
    return await action(new Run(access, request, teller, limit.signal, clock.now() + workMs - SWITCH_MS))
  } finally {
    stop()
    release()
    teller.throwFailures()
  }
}

class Run {
  readonly #access: Access
  readonly #to: Address | undefined
  readonly #teller: ProgressTeller
  readonly #sentinels: SwitchoverSentinels
  /** The time that there is. */
  readonly #limit: AbortSignal
  /** The same, and the caller's wish to give up, which counts until a sentinel has been asked. */
  readonly #mayGiveUp: AbortSignal
  /** Until when the wake of an earlier failover is waited for. */
  readonly #patientUntil: number
  readonly #changed: PriorityChange[] = []

  constructor(
    access: Access,
    { to, signal }: SwitchoverRequest,
    teller: ProgressTeller,
    limit: AbortSignal,
    patientUntil: number,
  ) {
    this.#access = access
    this.#patientUntil = patientUntil
    this.#to = to
    this.#teller = teller
    this.#sentinels = new SwitchoverSentinels(access)
    this.#limit = limit
    this.#mayGiveUp = signal ? AbortSignal.any([limit, signal]) : limit
  }

  async rehearse(): Promise<void> {
    using old = await reachMaster(this.#access, this.#mayGiveUp)
    await this.#prepare(old)
  }

  async run(): Promise<Switchover> {
    using old = await reachMaster(this.#access, this.#mayGiveUp)
    const prepared = await this.#prepare(old)
    using candidates = await Candidates.open(prepared.candidates, this.#access.settings)
    let pause: WritePause | undefined
    let held: HistoryPoint
    try {
      await this.#steer(prepared)
      await candidates.follow(old, this.#mayGiveUp)
      this.#mayGiveUp.throwIfAborted()
      pause = await WritePause.begin(old, this.#access.settings, prepared.downAfterMs)
      this.#teller.tell({ type: 'paused' })
      held = await candidates.catchUp(old, this.#mayGiveUp)
      this.#teller.tell({ type: 'caught-up' })
      this.#mayGiveUp.throwIfAborted()
      await pause.prolong()
      if (!pause.isSealed) throw timedOut('this process was stopped for longer than writes were held back')
      await this.#sentinels.begin(prepared.leader)
    } catch (error) {
      await this.#undo(pause)
      throw error
    }
    this.#teller.tell({ type: 'accepted', sentinel: prepared.leader })
    // Awaited here, for the connections are closed with this function.
    return await this.#finish(prepared, held, pause, old)
  }

  async #prepare(old: AdminConnection): Promise<Prepared> {
    await lockMaster(old)
    await checkPermissions(old)
    const preparation = {
      access: this.#access,
      sentinels: this.#sentinels,
      to: this.#to,
      master: old,
      patientUntil: this.#patientUntil,
    }
    const prepared = await prepare(preparation, this.#mayGiveUp)
    const { master: from } = prepared
    this.#teller.tell({ type: 'planned', from, candidates: prepared.candidates.map(({ address }) => address) })
    return prepared
  }

  async #steer({ changes, candidates, leader }: Prepared): Promise<void> {
    const [target] = candidates
    if (changes.length === 0 || target === undefined) return
    await changePriorities(changes, this.#access.settings, (change) => this.#changed.push(change))
    await this.#sentinels.hear(leader, changes, this.#mayGiveUp)
    this.#teller.tell({ type: 'steered', to: target.address })
  }

  async #undo(pause: WritePause | undefined): Promise<void> {
    await pause?.end()
    const left = await putBackPriorities(this.#changed, this.#access.settings, 'not-written')
    this.#teller.tell({ type: 'undone', left })
  }

  async #finish(
    { master, replicas }: Prepared,
    held: HistoryPoint,
    pause: WritePause,
    old: AdminConnection,
  ): Promise<Switchover> {
    const { settings } = this.#access
    const { replica: promoted, hasAll } = await this.#promotion(replicas, held, pause)
    this.#teller.tell({ type: 'promoted', to: promoted.address })
    // Else it is left to the sentinels, and takes no writes until they name the new master.
    const sealed = hasAll && pause.isSealed
    const releasedMs = sealed ? await this.#demoted(promoted, pause, old) : undefined
    let named: Address
    try {
      const change = (changed: PriorityChange) => this.#changed.push(changed)
      named = await confirm({ access: this.#access, sentinels: this.#sentinels, promoted, master, change }, this.#limit)
    } catch (cause) {
      await putBackPriorities(this.#changed, settings, 'written')
      throw timedOut(
        `${formatAddress(promoted.address)} has become master, but the sentinels have not confirmed it in time: see what they say`,
        cause,
      )
    } finally {
      pause.abandon()
    }
    const left = await putBackPriorities(this.#changed, settings, 'written')
    await dismissClients(old)
    if (!sameAddress(named, promoted.address)) throw overtaken(promoted.address, named)
    this.#teller.tell({ type: 'confirmed' })
    const pausedMs = releasedMs ?? pause.elapsedMs
    return { from: master, to: promoted.address, pausedMs, tookMs: this.#teller.elapsedMs, sealed, left }
  }

  async #promotion(replicas: readonly ReplicaReport[], held: HistoryPoint, pause: WritePause): Promise<Promotion> {
    const { settings } = this.#access
    const limit = { clock: settings.clock, ms: PROMOTION_MS, signal: this.#limit }
    try {
      return await within(limit, (signal) => promotion(replicas, held, settings, signal))
    } catch (cause) {
      await this.#undo(pause)
      throw timedOut(
        'a sentinel has begun the failover, but no replica was promoted in time: writes go to the old master again, and what is written there from now on is lost if the sentinels go through with it, as when a chosen replica was frozen and thaws: watch redis.topology',
        cause,
      )
    }
  }

  /** Resolves with how long writes were held back. */
  async #demoted({ address, announced }: ReplicaReport, pause: WritePause, old: AdminConnection): Promise<number> {
    // Nothing on this connection can come after the end of the pause that would begin it anew.
    pause.abandon()
    try {
      await demote(old, announced, pause, this.#access.settings, this.#limit)
    } catch (cause) {
      await putBackPriorities(this.#changed, this.#access.settings, 'written')
      throw timedOut(
        `${formatAddress(address)} has become master, but ${formatAddress(old.address)} could not be made its replica (${cause instanceof Error ? cause.message : cause}): stop it, or writes that it still takes are lost`,
        cause,
      )
    }
    const pausedMs = pause.elapsedMs
    this.#teller.tell({ type: 'released', pausedMs })
    return pausedMs
  }
}
