import { setTimeout as sleep } from 'node:timers/promises'
import { Redis } from '@switchmaster/client'
import type { ServerProcess } from '../../../../../e2e/src/clusters/local/server-process.js'
import { MASTER_NAME, type Servers } from '../servers.js'
import type { Losses } from './judge.js'
import type { Layout } from './layout.js'
import { applicationLogin, SENTINEL_PASSWORD } from './start.js'

/** A write that is older than this is on the replicas and in the append-only file. */
export const RECENT_MS = 2000
const INTERVAL_MS = 50

/** A client with the application's settings, which keeps writing and remembers what was acknowledged. */
export class Writer implements Disposable {
  readonly #redis: Redis
  readonly #acknowledgedAt = new Map<string, number>()
  #next = 0
  #isStopped = false

  constructor(servers: Servers, layout: Layout) {
    this.#redis = new Redis({
      sentinels: servers.sentinels.map(({ host, port }) => ({ host, port })),
      name: MASTER_NAME,
      ...applicationLogin(layout),
      ...(layout.auth !== 'none' && { sentinelPassword: SENTINEL_PASSWORD }),
      durable: layout.durable !== undefined && { replicas: layout.durable },
      commandTimeout: 3000,
    }).on('error', () => {})
    void this.#keepWriting()
  }

  async write(): Promise<void> {
    const id = String(this.#next++)
    await this.#redis.rpush('ids', id)
    this.#acknowledgedAt.set(id, performance.now())
  }

  /** The longest time without an acknowledgement, including one that has not ended yet. */
  longestPauseSince(start: number): number {
    const ends = [...this.#acknowledgedAt.values(), performance.now()].filter((at) => at >= start)
    return Math.round(Math.max(...ends.map((at, index) => at - (ends[index - 1] ?? start))))
  }

  async lossesOn(master: ServerProcess, failedAt: number): Promise<Losses> {
    const acknowledged = [...this.#acknowledgedAt]
    const kept = new Set((await master.ask('LRANGE', 'ids', 0, -1)) as string[])
    const old = acknowledged.filter(([, at]) => at < failedAt - RECENT_MS)
    const lostOf = (writes: typeof old): number => writes.filter(([id]) => !kept.has(id)).length
    return { acknowledged: acknowledged.length, lost: lostOf(acknowledged), old: old.length, oldLost: lostOf(old) }
  }

  [Symbol.dispose](): void {
    this.#isStopped = true
    this.#redis.disconnect()
  }

  async #keepWriting(): Promise<void> {
    while (!this.#isStopped) {
      await this.write().catch(() => {})
      await sleep(INTERVAL_MS)
    }
  }
}
