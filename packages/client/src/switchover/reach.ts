import { formatAddress } from '../base/address.js'
import { reasonOf } from '../base/excerpt.js'
import { sleep } from '../base/sleep.js'
import type { Access } from '../connection/access.js'
import { AdminConnection } from './admin.js'
import { SwitchoverRefusedError } from './errors.js'

const EVERY_SENTINEL_MS = 400

/** Connects to the master, once it is known who that is and which sentinels there are. */
export const reachMaster = async (access: Access, signal: AbortSignal): Promise<AdminConnection> => {
  const { watch, settings } = access
  if (watch.master === undefined) await watch.settled(signal)
  if (watch.master === undefined) throw watch.problem()
  await everySentinel(access, signal)
  const { master } = watch
  try {
    return await AdminConnection.open(master, settings)
  } catch (cause) {
    const reason = reasonOf(cause instanceof Error ? (cause.cause ?? cause) : cause)
    throw new SwitchoverRefusedError(
      'master-down',
      `the master ${formatAddress(master)} cannot be reached (${reason}): wait for the sentinels to fail over ` +
        'automatically',
      { cause },
    )
  }
}

/** A client that has only just come into being knows one sentinel before the others: the choice is among all. */
const everySentinel = async ({ watch, settings }: Access, signal: AbortSignal): Promise<void> => {
  const deadline = settings.clock.now() + EVERY_SENTINEL_MS
  while (settings.clock.now() < deadline) {
    const { reachable, known } = watch.topology.quorum
    if (reachable === known) return
    await sleep(settings.clock, 10, signal)
  }
}
