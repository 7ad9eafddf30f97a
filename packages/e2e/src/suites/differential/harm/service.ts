// The process of one program. Its stalls, its write lease and its exit affect no other program.
import { once } from 'node:events'
import { writeFileSync } from 'node:fs'
import { setTimeout as sleep } from 'node:timers/promises'
import { serialize } from 'node:v8'
import { type Options, Redis } from '@switchmaster/client'
import type { Redis as IORedis } from 'ioredis'
import { reportStatus } from '../../../processes/workload-process.js'
import type { Result } from '../checks/compare.js'
import { execute } from '../execute.js'
import { Progress } from '../moments.js'
import type { Outcome } from '../program.js'
import { Subject, sumOf } from '../side.js'
import { combinationOf, programOf } from './draw.js'

export interface ServiceSettings {
  readonly seed: number
  readonly version: number
  readonly address: Options
  /** A step without a reply by this time counts as a difference. */
  readonly limitMs: number
  /** The process writes its {@link ServiceReport} here as it exits. */
  readonly file: string
}

export interface ServiceReport extends Required<Omit<Result, 'trace' | 'violations'>> {
  /** The outcome of each step, by its position in the program. */
  readonly outcomes: readonly (Outcome | undefined)[]
}

const { seed, version, address, limitMs, file } = JSON.parse(process.argv[2] as string) as ServiceSettings

class Service extends Subject {
  lastWrite: (() => Promise<unknown>) | undefined
  readonly #clients: Redis[] = []
  #expiries = 0
  #heldInCrash = 0

  get holds(): readonly string[] {
    const counts = { 'stats().held': this.#held - this.#heldInCrash, 'lease-expired': this.#expiries }
    return Object.entries(counts).flatMap(([name, count]) => (count > 0 ? `${name}: ${count}` : []))
  }

  /** Waits for the layout's event. If the master crashes, nothing counts until the next one has answered a PING. */
  override async until(): Promise<void> {
    const before = { held: this.#held, expiries: this.#expiries, errors: this.errors.length, drops: this.drops.length }
    reportStatus('started')
    await once(process.stdin, 'data')
    this.progress.reach('healthy')
    if (!combinationOf(seed).layout.replacesMaster) return
    await this.roundTrip('redis')
    this.#heldInCrash = this.#held - before.held
    this.#expiries = before.expiries
    this.errors.length = before.errors
    this.drops.length = before.drops
  }

  override stall(ms: number): void {
    // Unlike a loop, this leaves the processor to the servers.
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, ms)
  }

  /** The write waits for the outcomes of the other steps, which take no further turn of the event loop. */
  override async exitAfter(write: () => Promise<unknown>): Promise<void> {
    this.lastWrite = write
  }

  protected override opened(connection: string, redis: IORedis): void {
    super.opened(connection, redis)
    if (!(redis instanceof Redis)) return
    this.#clients.push(redis)
    if (connection === 'redis') redis.topology.on('lease-expired', () => this.#expiries++)
  }

  get #held(): number {
    return sumOf(this.#clients.map((redis) => redis.stats())).held
  }
}

const program = programOf(seed, version)
const service = new Service(program.options, program.namespace, { progress: new Progress() }, address)
const { outcomes } = await execute(program, service, sleep(limitMs))
process.on('exit', () => {
  const { errors: errorEvents, drops, holds } = service
  const report: ServiceReport = { outcomes: program.steps.map((step) => outcomes.get(step)), errorEvents, drops, holds }
  writeFileSync(file, serialize(report))
})
void service.lastWrite?.()
process.exit()
