import type { Address } from '../base/address.js'
import type { Clock } from '../base/clock.js'
import { sleep } from '../base/sleep.js'
import type { Commands } from '../server/exchange.js'
import { parseInfo } from '../server/info.js'
import { commandRefused } from './errors.js'
import type { Config } from './preflight.js'
import type { WritePause } from './write-pause.js'

/** How long a master that does not answer is retried. */
const DEMOTION_MS = 3000

const RETRY_MS = 20

/**
 * `released`: the old master has refused the paused commands. `writable`: it is a replica that would execute them, so it
 * stays paused.
 */
export type Demoted = { readonly type: 'released'; readonly left: readonly string[] } | { readonly type: 'writable' }

/** The last command of each blocked or paused connection in a reply to CLIENT LIST. */
const waitingCommands = (clients: string): string[] =>
  [...clients.matchAll(/ flags=\w*b\w* .* cmd=(\S+)/g)].map(([, name]) => String(name))

/** A replica accepts a paused message, so no refusal would precede a script behind it, which CLIENT LIST does not show. */
const SCRIPTS: ReadonlySet<string> = new Set(['eval', 'evalsha', 'fcall', 'exec', 'publish', 'spublish'])

const serveStaleData = (value: 'yes' | 'no'): readonly string[] => ['CONFIG', 'SET', 'replica-serve-stale-data', value]

/**
 * Makes the old master a replica of the new one, and lifts the pause only once the node has confirmed that it is a
 * read-only replica. Rejects, with the pause still in place, where it could not be demoted. `to` is the address at
 * which the old master reaches the new one, and `config` holds the old master's settings.
 *
 * A replica starts a script and refuses only its writes, so a paused script that just publishes, or that ignores errors,
 * would succeed there. A replica that has no link and serves no stale data refuses the whole script with MASTERDOWN.
 * Where a script is waiting, the node is therefore first pointed at port 0, which keeps its link down until the release.
 */
export const demote = async (pause: WritePause, to: Address, config: Config, clock: Clock): Promise<Demoted> => {
  const deadline = clock.now() + DEMOTION_MS
  const tell = async (commands: Commands): Promise<unknown[]> => {
    for (;;) {
      try {
        return await pause.tell(commands)
      } catch (error) {
        if (clock.now() >= deadline) throw error
        await sleep(clock, RETRY_MS)
      }
    }
  }
  const [clients] = await tell([['CLIENT', 'LIST', 'TYPE', 'normal']])
  const waiting = waitingCommands(String(clients))
  const hasScripts = waiting.some((name) => SCRIPTS.has(name))
  // Writes that the master took after a break in the pause would be discarded.
  if (!pause.isSealed) throw new Error('it may have accepted writes that the new master does not have')

  const follow = ['REPLICAOF', to.host, String(to.port)]
  const [demoted, info] = await tell([hasScripts ? ['REPLICAOF', to.host, '0'] : follow, ['INFO', 'replication']])
  if (demoted instanceof Error) throw commandRefused('REPLICAOF', demoted)
  // As a sentinel does, so that the node does not restart as a master.
  const rewrite = ['CONFIG', 'REWRITE']
  const fields = parseInfo(info)
  if (fields.slave_read_only === '0' || fields.replica_read_only === '0') {
    await tell([follow, rewrite])
    return { type: 'writable' }
  }

  pause.abandon()
  const unpause = ['CLIENT', 'UNPAUSE']
  // A setting that could not be read is left alone, because it could not be restored.
  if (!hasScripts || config['replica-serve-stale-data'] !== 'yes') {
    await tell([follow, unpause, rewrite])
    return { type: 'released', left: [] }
  }
  const [changed] = await tell([serveStaleData('no'), follow, unpause])
  const [restored] = await tell([serveStaleData('yes'), rewrite]).catch((error: unknown) => [error])
  const isLeft = restored instanceof Error && !(changed instanceof Error)
  return { type: 'released', left: isLeft ? ['replica-serve-stale-data of the old master is no (was yes)'] : [] }
}
