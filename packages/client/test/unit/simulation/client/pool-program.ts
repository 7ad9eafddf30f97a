import { resolvePool } from '../../../../src/options/pool.js'
import { Pool } from '../../../../src/pool/pool.js'
import type { Violations } from '../judge/violations.js'
import type { Random } from '../world/random.js'
import type { Client } from './client.js'
import { PooledClient } from './pooled-client.js'
import { Write } from './write.js'

/** Beyond those of all other writes. */
const FIRST_ID = 10_000_000

/** generic-pool has timers of its own, which go by the time of this machine: here none of them ever fires. */
const NEVER_MS = 3_600_000

/** A program that borrows a connection for each write, and does not always give it back as it was. */
export class PoolProgram {
  readonly #process: Client['process']
  readonly #random: Random
  readonly #violations: Violations
  readonly #pool: Pool
  readonly #lent = new Set<PooledClient>()
  /** When a connection was lent last. */
  servedAt = Number.NEGATIVE_INFINITY

  /** It runs in the process of another client, and shares what that knows of the sentinels. */
  constructor(client: Client, random: Random, violations: Violations) {
    const { process } = client
    this.#process = process
    this.#random = random
    this.#violations = violations
    const make = () => new PooledClient(client).pooled
    this.#pool = new Pool(resolvePool({ max: 3, acquireTimeoutMs: NEVER_MS, idleTimeoutMs: NEVER_MS }), {
      clock: process.clock,
      random: () => random.next(),
      withLatency: client.watch.withLatency,
      template: make(),
      make,
    })
    this.#go(FIRST_ID)
  }

  async close(): Promise<void> {
    this.#process.thaw()
    await this.#pool.close({ drainMs: 0 })
  }

  #go(id: number): void {
    const giveUp = new AbortController()
    if (this.#random.chance(0.1)) this.#process.clock.after(50, () => giveUp.abort(new Error('enough')))
    const isPatient = this.#random.chance(0.8)
    const write = new Write(id, 'set')
    const use = this.#pool.use(
      async (redis) => {
        const client = redis as unknown as PooledClient
        this.#served(client)
        client.write(write)
        if (isPatient) await write.promise
        this.#lent.delete(client)
      },
      { signal: giveUp.signal },
    )
    use.catch(() => {})
    this.#process.clock.after(this.#random.between(50, 200), () => this.#go(id + 1))
  }

  #served(client: PooledClient): void {
    const { name, clock } = this.#process
    this.servedAt = clock.now()
    if (this.#lent.has(client)) this.#violations.add('a pool lends a connection to one at a time', name)
    this.#lent.add(client)
    if (client.status !== 'ready' || client.connector.leadsTo !== 'right')
      this.#violations.add('a pool lends connections to the master', `${name}: it leads to ${client.connector.leadsTo}`)
  }
}
