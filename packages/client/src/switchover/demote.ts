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

/** Whether a reply to `CLIENT LIST TYPE pubsub` has a connection that is not a sentinel's. */
const hasSubscribers = (clients: string): boolean =>
  clients.split('\n').some((line) => line.startsWith('id=') && !/ name=sentinel-\w+-pubsub /.test(line))

/** Whether a reply to `CLIENT LIST TYPE normal` has a connection other than a sentinel's and the one that asks. */
export const hasClients = (clients: string): boolean =>
  clients.split('\n').filter((line) => line.startsWith('id=') && !/ name=sentinel-\w+-cmd /.test(line)).length > 1

/** How long subscribers get to leave. Those of this client leave within milliseconds of the promotion; others stay. */
const SUBSCRIBERS = { type: 'pubsub', remain: hasSubscribers, limitMs: 25, pollMs: 2 }

/** How long clients get to leave a demoted master by themselves, once the sentinels name the new one. */
const CLIENTS = { type: 'normal', remain: hasClients, limitMs: 500, pollMs: 20 }

const SCRIPTS: ReadonlySet<string> = new Set(['eval', 'evalsha', 'fcall', 'exec'])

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
  // No setting makes a replica refuse PUBLISH. Once the subscribers have left, a paused PUBLISH returns 0, which tells
  // its client that it reached no subscriber; before that it would count subscribers that no longer read.
  if (waiting.length > 0) await awaitDeparture(pause, clock, SUBSCRIBERS)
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

/** Polls CLIENT LIST until the connections have left or the time is over. A list that cannot be read counts as empty. */
const awaitDeparture = async (pause: WritePause, clock: Clock, who: typeof CLIENTS): Promise<void> => {
  const deadline = clock.now() + who.limitMs
  while (clock.now() < deadline) {
    const [clients] = await pause.tell([['CLIENT', 'LIST', 'TYPE', who.type]]).catch(() => [])
    if (!who.remain(String(clients))) return
    await sleep(clock, who.pollMs)
  }
}

/**
 * Waits for the clients that follow the sentinels to leave a demoted master. Closing a connection with a write in flight
 * would turn a refusal, which is retried, into an unknown outcome.
 */
export const clientsLeft = (pause: WritePause, clock: Clock): Promise<void> => awaitDeparture(pause, clock, CLIENTS)

/**
 * Closes the clients' connections to the old master, as a sentinel does when it demotes one: a client that treats
 * READONLY like any other error would stay there for good. Call it only once the sentinels name the new master, so that
 * the clients reconnect to that. Resolves with whether the node has confirmed it.
 */
export const dismissClients = (pause: WritePause): Promise<boolean> =>
  pause
    .tell([
      ['CLIENT', 'KILL', 'TYPE', 'normal', 'SKIPME', 'yes'],
      ['CLIENT', 'KILL', 'TYPE', 'pubsub'],
    ])
    .then(
      ([killed]) => !(killed instanceof Error),
      () => false,
    )
