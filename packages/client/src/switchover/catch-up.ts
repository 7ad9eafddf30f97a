import { formatAddress } from '../base/address.js'
import { sleep } from '../base/sleep.js'
import type { Access } from '../connection/access.js'
import type { HistoryPoint } from '../server/replication.js'
import { AdminConnection } from './admin.js'
import { SwitchoverRefusedError } from './errors.js'
import { askReplication, type ReplicaReport } from './inspect.js'

/**
 * How long a candidate may take to get what the master had when it was asked. A replica that was just filled gets
 * nothing for up to a second, though its link is up: the master waits for its first acknowledgement.
 */
export const FOLLOW_MS = 3000

/**
 * How long writes are held back for the candidates to get what is under way to them. Sentinel's own greetings are held
 * back as well, and it takes a master for down that is silent for `down-after-milliseconds`.
 */
export const CATCH_UP_MS = 500

const POLL_MS = 2

/** The replicas of which one becomes master, on connections that are opened before anybody is made to wait. */
export class Candidates implements Disposable {
  readonly #connections: readonly AdminConnection[]
  readonly #access: Access

  private constructor(connections: readonly AdminConnection[], access: Access) {
    this.#connections = connections
    this.#access = access
  }

  static async open(candidates: readonly ReplicaReport[], access: Access): Promise<Candidates> {
    const opening = await Promise.allSettled(candidates.map(({ address }) => AdminConnection.open(address, access)))
    const open = opening.flatMap((one) => (one.status === 'fulfilled' ? [one.value] : []))
    const failed = opening.find((one) => one.status === 'rejected')
    if (failed === undefined) return new Candidates(open, access)
    for (const connection of open) connection[Symbol.dispose]()
    throw new SwitchoverRefusedError('down', String(failed.reason?.message ?? failed.reason), { cause: failed.reason })
  }

  /** Waits until the candidates have all that the master has now, and resolves with that point in its history. */
  async reach(master: AdminConnection, limitMs: number, signal: AbortSignal): Promise<HistoryPoint> {
    const point = await askReplication(master)
    await Promise.all(this.#connections.map((connection) => this.#poll(connection, point.offset, limitMs, signal)))
    return point
  }

  [Symbol.dispose](): void {
    for (const connection of this.#connections) connection[Symbol.dispose]()
  }

  async #poll(connection: AdminConnection, offset: number, limitMs: number, signal: AbortSignal): Promise<void> {
    const { clock } = this.#access.settings
    const deadline = clock.now() + limitMs
    for (;;) {
      const info = await askReplication(connection)
      if (info.role === 'slave' && info.linked && info.offset >= offset) return
      if (clock.now() >= deadline) {
        const lacks = info.linked
          ? `did not receive the last ${offset - info.offset} bytes`
          : 'did not restore its replication link'
        throw new SwitchoverRefusedError(
          info.linked ? 'lags' : 'not-linked',
          `${formatAddress(connection.address)} ${lacks} within ${limitMs} ms: retry when it has caught up with the master`,
        )
      }
      await sleep(clock, POLL_MS, signal)
    }
  }
}
