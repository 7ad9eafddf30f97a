import { setImmediate as nextTurn, setTimeout as sleep } from 'node:timers/promises'
import type { Pool, Redis } from '@switchmaster/client'
import { clientLibrary } from '../../base/client-library.js'
import { monotonicNow } from '../../base/clock.js'
import { messageOf } from '../../base/errors.js'
import { Pace } from '../../base/pace.js'
import { DEFAULT_WORKERS } from '../../base/worker-names.js'
import type { Load, Stop } from '../../faults/fault.js'
import { durabilityOf } from '../../recording/client-options.js'
import type { Durability, HistoryLine, Traffic } from '../../recording/format.js'
import { reportGaps, reportLosses, reportPops, reportProtection, reportTopology } from './client-events.js'
import type { SwitchmasterWorkerContext } from './context.js'
import { LastMessage } from './last-message.js'
import { openResources, watchListeners } from './leaks.js'
import { Ledger } from './ledger.js'
import type { WorkloadRequest, WorkloadSettings } from './protocol.js'
import { watchForStalls } from './stalls.js'
import { runLoad } from './workers/load.js'
import { runWorkers, WORKERS } from './workers/run.js'

const LOOK_MS = 20
/** What is under way when the traffic ends has this long; what is left then has no end. */
const SETTLE_MS = 20_000
/** What `close()` lets go of, Node frees in one of its next turns. */
const FREE_MS = 200
/** The journal holds every write of a schedule, so that a report lists all of its commands. */
const REPORTING = { reportLoss: true, journal: { maxCommands: 2_000_000, maxBytes: 2 ** 30 } }

/** The program under test: one client as a service would have it, its pool and its subscribers, under all its traffic. */
export class MixedWorkload {
  readonly pace: Pace
  readonly #expected: readonly Traffic[]
  readonly #write: (line: HistoryLine) => void
  readonly #ledger: Ledger
  readonly #stop = new AbortController()
  readonly #leftListeners: () => readonly string[]
  readonly #endReports: readonly (() => void)[]
  readonly #redis: Redis
  readonly #pool: Pool
  readonly #durability: Durability
  readonly #pauses = new Set<object>()
  readonly #others: Redis[] = []
  readonly #traffic: Promise<void>
  /** Those that were asked for; they have connections of their own, which end with them. */
  readonly #switchovers: Promise<void>[] = []
  readonly #loads: Promise<unknown>[] = []
  readonly #lastMessage = new LastMessage()
  #hasHeard = false

  constructor({ options: drawn, db, traffic }: WorkloadSettings, record: (line: HistoryLine) => void) {
    const write = (line: HistoryLine): void => {
      this.#lastMessage.observe(line)
      record(line)
    }
    const { createPool, Redis } = clientLibrary()
    const groups = (traffic?.workers ?? DEFAULT_WORKERS).map((name) => WORKERS[name])
    this.#expected = groups.flatMap((group) => group.traffic)
    this.pace = new Pace(traffic?.calmRestMs)
    const options = { ...drawn, ...(db && { db }), failover: { ...drawn.failover, ...REPORTING } }
    this.#write = write
    this.#durability = durabilityOf(drawn) ?? { replicas: 1, timeoutMs: 500 }
    this.#ledger = new Ledger(write)
    const leftOnProcess = watchListeners({ process })
    this.#redis = new Redis(options)
    this.#redis.on('error', () => {})
    this.#pool = createPool({ ...options, pool: { max: 4 } })
    const { topology } = this.#redis
    const leftOnTopology = watchListeners({ topology })
    this.#leftListeners = () => [...leftOnProcess(), ...leftOnTopology()]
    this.#endReports = [
      reportTopology(topology, write),
      reportLosses(write),
      reportGaps(write),
      reportPops(write),
      reportProtection(write),
      watchForStalls(write, write),
    ]
    this.#traffic = runWorkers(
      groups.flatMap(({ workers }) => workers),
      this.#context(),
      this.#stop.signal,
      this.pace,
    )
  }

  /** Resolves when every kind of traffic has been acknowledged once, or the traffic has ended. */
  async started(): Promise<void> {
    const isRunning = (): boolean => this.#expected.every((kind) => this.#ledger.acknowledged.has(kind))
    while (!isRunning() && !this.#stop.signal.aborted) await sleep(LOOK_MS)
  }

  load(load: Load): void {
    this.#loads.push(runLoad(this.#context(), load))
  }

  switchover(request: Extract<WorkloadRequest, { type: 'switchover' }>): Promise<void> {
    const switchover = this.#switchover(request)
    this.#switchovers.push(switchover)
    return switchover
  }

  async #switchover({ timeoutMs, to }: Extract<WorkloadRequest, { type: 'switchover' }>): Promise<void> {
    const issuedAt = monotonicNow()
    const result = await this.#redis.switchover({ timeoutMs, ...(to === undefined ? {} : { to }) }).then(
      (done) => ({ to: `${done.to.host}:${done.to.port}` }),
      (error) => ({ code: String(error.code ?? error.name), message: messageOf(error) }),
    )
    this.#write({ kind: 'switchover', issuedAt, at: monotonicNow(), timeoutMs, result })
  }

  /** Ends the traffic, closes every client, and writes down what is left of them. */
  async close(abruptly?: Stop): Promise<void> {
    this.#stop.abort()
    this.pace.rush(Infinity)
    if (!abruptly) await this.#drain()
    const issuedAt = monotonicNow()
    // QUIT can reject like any command.
    const stop = async (redis: Redis): Promise<unknown> =>
      abruptly === 'quit' ? redis.quit().catch(() => {}) : redis[abruptly ?? 'close']()
    await Promise.all([this.#pool.close(), ...[...this.#others, this.#redis].map(stop)])
    if (abruptly) await this.#drain()
    const at = monotonicNow()
    // A report that close() has flushed is published in a later tick.
    await nextTurn()
    for (const end of this.#endReports) end()
    await sleep(FREE_MS)
    this.#ledger.close()
    this.#write({ kind: 'closed', issuedAt, at, resources: openResources(), listeners: this.#leftListeners() })
  }

  async #drain(): Promise<void> {
    await Promise.all(this.#switchovers)
    const deadline = monotonicNow() + SETTLE_MS
    await Promise.race([Promise.all([this.#traffic, ...this.#loads]), sleep(SETTLE_MS, undefined, { ref: false })])
    while (this.#lastMessage.isOutstanding && monotonicNow() < deadline) await sleep(LOOK_MS)
  }

  #context(): SwitchmasterWorkerContext {
    return {
      redis: this.#redis,
      pool: this.#pool,
      ledger: this.#ledger,
      channel: 'news',
      durability: this.#durability,
      pauses: this.#pauses,
      open: () => {
        const redis = this.#redis.duplicate() as Redis
        redis.on('error', () => {})
        this.#others.push(redis)
        return redis
      },
      hear: (message) => {
        const at = monotonicNow()
        if (!this.#hasHeard) this.#write({ kind: 'message-gap', at, reason: 'start', since: 0, until: at })
        this.#hasHeard = true
        this.#write({ kind: 'message', at, ...message })
      },
    }
  }
}
