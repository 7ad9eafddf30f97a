import { unlessAborted } from '../base/unless-aborted.js'
import type { Access } from '../connection/access.js'
import type { HistoryPoint } from '../server/replication.js'
import type { AdminConnection } from './admin.js'
import { Candidates } from './catch-up.js'
import { complete } from './completion.js'
import { SwitchoverRefusedError, timedOut } from './errors.js'
import { lockMaster } from './lock.js'
import { readSwitchoverOptions, type SwitchoverOptions, type SwitchoverRequest } from './options.js'
import { reserveOf, tooLittleTime } from './preflight.js'
import { type Prepared, prepare } from './prepare.js'
import type { PriorityChange } from './priorities.js'
import { ProgressTeller, type Switchover } from './progress.js'
import { changePriorities, putBackPriorities } from './put-back.js'
import { reachMaster } from './reach.js'
import { SwitchoverSentinels } from './sentinels.js'
import { WritePause } from './write-pause.js'

/** Of what is left, what the switchover itself may need where it is not disturbed. */
const SWITCH_MS = 3000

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
      'a switchover requires sentinels, but this client connects directly to a data node: set the sentinels option',
    )
  }
  request.signal?.throwIfAborted()
  const release = access.watcher.retain(access.watch)
  const { clock } = access.settings
  const teller = new ProgressTeller(request.onProgress, () => clock.now())
  const run = new Run(access, request, teller)
  const work = action(run).finally(() => {
    run.end()
    release()
    teller.throwFailures()
  })
  return unlessAborted(work, run.overdue)
}

class Run {
  readonly #access: Access
  readonly #request: SwitchoverRequest
  readonly #teller: ProgressTeller
  readonly #sentinels: SwitchoverSentinels
  /** When `timeoutMs` is over. */
  readonly #deadline: number
  /** After this time no sentinel is asked any more. */
  readonly #beginBy: number
  /** Aborted at `#beginBy` or by the caller. It counts only until a sentinel has been asked. */
  readonly #mayGiveUp: AbortSignal
  readonly #overdue = new AbortController()
  #stopTimer: () => void
  readonly #changed: PriorityChange[] = []

  constructor(access: Access, request: SwitchoverRequest, teller: ProgressTeller) {
    const { clock } = access.settings
    const { timeoutMs, signal } = request
    this.#access = access
    this.#request = request
    this.#teller = teller
    this.#sentinels = new SwitchoverSentinels(access)
    this.#deadline = clock.now() + timeoutMs
    this.#beginBy = this.#deadline - reserveOf(timeoutMs)
    const late = new AbortController()
    this.#stopTimer = clock.after(timeoutMs - reserveOf(timeoutMs), () => late.abort(tooLittleTime(timeoutMs)))
    this.#mayGiveUp = signal ? AbortSignal.any([late.signal, signal]) : late.signal
  }

  /** Aborted when `timeoutMs` is over after a sentinel was asked. The caller is told then, and the work goes on. */
  get overdue(): AbortSignal {
    return this.#overdue.signal
  }

  end(): void {
    this.#stopTimer()
  }

  async rehearse(): Promise<void> {
    using old = await reachMaster(this.#access, this.#mayGiveUp)
    await this.#prepare(old)
    this.#checkMayBegin()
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
      this.#checkMayBegin()
      pause = await WritePause.begin(old, this.#access.settings, prepared.downAfterMs)
      this.#teller.tell({ type: 'paused' })
      held = await candidates.catchUp(old, this.#mayGiveUp)
      this.#teller.tell({ type: 'caught-up' })
      this.#checkMayBegin()
      await pause.prolong()
      if (!pause.isSealed) throw timedOut('this process stalled for longer than the write pause')
      this.#watchDeadline()
      await this.#sentinels.begin(prepared.leader)
    } catch (error) {
      await this.#undo(pause)
      throw error
    }
    this.#teller.tell({ type: 'accepted', sentinel: prepared.leader })
    using kept = pause
    // Awaited here, for the connections are closed with this function.
    return await complete({
      access: this.#access,
      sentinels: this.#sentinels,
      teller: this.#teller,
      prepared,
      pause: kept,
      held,
      changed: this.#changed,
      deadline: this.#deadline,
    })
  }

  /** It reads the clock too, because the timer of a process that was busy fires late. */
  #checkMayBegin(): void {
    this.#mayGiveUp.throwIfAborted()
    if (this.#access.settings.clock.now() >= this.#beginBy) throw tooLittleTime(this.#request.timeoutMs)
  }

  #watchDeadline(): void {
    const { clock } = this.#access.settings
    const message =
      `the switchover did not finish within ${this.#request.timeoutMs} ms, and the failover has already been ` +
      'requested: it continues in the background and keeps the old master paused until it is demoted or the ' +
      'failover is aborted; keep this process running and watch redis.topology'
    this.#stopTimer()
    this.#stopTimer = clock.after(Math.max(0, this.#deadline - clock.now()), () =>
      this.#overdue.abort(timedOut(message)),
    )
  }

  async #prepare(old: AdminConnection): Promise<Prepared> {
    await lockMaster(old)
    const preparation = {
      access: this.#access,
      sentinels: this.#sentinels,
      to: this.#request.to,
      master: old,
      patientUntil: this.#beginBy - SWITCH_MS,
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
    pause?.[Symbol.dispose]()
    const left = await putBackPriorities(this.#changed, this.#access.settings, 'not-written')
    this.#teller.tell({ type: 'undone', left })
  }
}
