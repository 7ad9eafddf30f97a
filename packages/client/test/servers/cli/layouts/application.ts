import { setTimeout as sleep } from 'node:timers/promises'
import { messageOf } from '../../../../../e2e/src/base/errors.js'
import { openLink } from '../../../../../e2e/src/clusters/link.js'
import type { Servers } from '../servers.js'
import type { Observed } from './judge.js'
import { type Layout, MAX_LAG_SECONDS } from './layout.js'
import { applicationLogin } from './start.js'
import type { Writer } from './writer.js'

/** Writes must work for this long, because a master counts a frozen replica until `min-replicas-max-lag` has passed. */
const STABLE_MS = (MAX_LAG_SECONDS + 3) * 1000
const WRITE_INTERVAL_MS = 250

/** Writes as a newly started application does, and returns the name of the node that accepted the write. */
const write = async (servers: Servers, layout: Layout): Promise<string> => {
  const master = await servers.master()
  if (!master) throw new Error('No sentinel names a master.')
  const link = await openLink({ host: master.host, port: master.port, ...applicationLogin(layout) })
  await link.set('key', 'value').finally(() => link.disconnect())
  return master.name
}

/** Keeps writing until one master has accepted every write for a while, or until a write fails after `limitMs`. */
export const observeWrites = async (
  servers: Servers,
  layout: Layout,
  writer: Writer,
  limitMs: number,
): Promise<Observed> => {
  const began = performance.now()
  let streak: { readonly master: string; readonly sinceMs: number } | undefined
  let error = 'The master keeps changing.'
  for (let nowMs = 0; nowMs < limitMs + (streak ? 2 * STABLE_MS : 0); nowMs = performance.now() - began) {
    try {
      const master = await write(servers, layout)
      await writer.write()
      if (streak?.master !== master) streak = { master, sinceMs: performance.now() - began }
      if (nowMs - streak.sinceMs >= STABLE_MS) {
        const outcome = master === layout.nodes[0]?.name ? 'unaffected' : 'failover'
        return { outcome, master, downtimeMs: Math.round(streak.sinceMs) }
      }
    } catch (thrown) {
      streak = undefined
      error = messageOf(thrown)
    }
    await sleep(WRITE_INTERVAL_MS)
  }
  return { outcome: 'down', error }
}
