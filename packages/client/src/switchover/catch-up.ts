import { formatAddress } from '../base/address.js'
import { sleep } from '../base/sleep.js'
import type { Limit } from '../base/within.js'
import type { HistoryPoint } from '../server/replication.js'
import type { AdminConnection } from './admin.js'
import { SwitchoverRefusedError } from './errors.js'
import { askReplication } from './inspect.js'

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

/** Waits until the candidates have all that the master has now, and resolves with that point in its history. */
export const catchUp = async (
  master: AdminConnection,
  candidates: readonly AdminConnection[],
  { clock, ms, signal }: Limit,
): Promise<HistoryPoint> => {
  const point = await askReplication(master)
  const deadline = clock.now() + ms
  const poll = async (candidate: AdminConnection): Promise<void> => {
    for (; ; await sleep(clock, POLL_MS, signal)) {
      const { role, linked, offset } = await askReplication(candidate).catch((cause: Error) => {
        throw new SwitchoverRefusedError('down', cause.message, { cause })
      })
      if (role === 'slave' && linked && offset >= point.offset) return
      if (clock.now() < deadline) continue
      const lacks = linked ? `receive the last ${point.offset - offset} bytes` : 'restore its replication link'
      throw new SwitchoverRefusedError(
        linked ? 'lags' : 'not-linked',
        `${formatAddress(candidate.address)} did not ${lacks} within ${ms} ms: retry when it has caught up with the master`,
      )
    }
  }
  await Promise.all(candidates.map(poll))
  return point
}
