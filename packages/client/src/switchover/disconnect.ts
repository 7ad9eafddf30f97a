import type { Clock } from '../base/clock.js'
import { sleep } from '../base/sleep.js'
import { HANDOVER_CHANNEL } from '../pubsub/channels.js'
import type { WritePause } from './write-pause.js'

const POLL_MS = 20

/** How long clients get to leave a demoted master by themselves, once the sentinels name the new one. */
const CLIENTS_MS = 500

/** How long subscribers get to begin a handover, and to finish it. `core-failover.sh` has the same limits. */
const SUBSCRIBERS_MS = 5000
const HANDOVER_MS = 15_000

/** Covers the round trips from the pause to the disconnection. */
const LAST_PAUSE_MS = 1000

const KILL_NORMAL = ['CLIENT', 'KILL', 'TYPE', 'normal', 'SKIPME', 'yes']
const KILL_SUBSCRIBERS = ['CLIENT', 'KILL', 'TYPE', 'pubsub']
const LIST_SUBSCRIBERS = ['CLIENT', 'LIST', 'TYPE', 'pubsub']

/** The lines of a reply to CLIENT LIST, without the sentinels' connections. */
const clientsIn = (list: unknown): string[] =>
  String(list)
    .split('\n')
    .filter((line) => line.startsWith('id=') && !/ name=sentinel-\w+-(?:cmd|pubsub) /.test(line))

/** Whether a reply to `CLIENT LIST TYPE normal` has a connection other than a sentinel's and the one that asks. */
export const hasClients = (list: unknown): boolean => clientsIn(list).length > 1

/**
 * Releases the clients of a demoted master in an order that loses no message: first the publishers, and then the subscribers,
 * which get their messages through replication meanwhile. It waits for them no longer than until `deadline`. It rejects if
 * the node stops replying.
 */
export const drainClients = async (pause: WritePause, clock: Clock, deadline: number): Promise<void> => {
  // The failover hook closes this connection too when it takes the same steps.
  const ask = (...commands: string[][]): Promise<unknown[]> => pause.tell(commands).catch(() => pause.tell(commands))
  const isReplica = async (): Promise<boolean> => String(await ask(['INFO', 'replication'])).includes('role:slave')
  // Closing a connection with a write in flight would turn a refusal, which is retried, into an unknown outcome.
  for (const end = clock.now() + CLIENTS_MS; clock.now() < end; await sleep(clock, POLL_MS))
    if (!hasClients(await ask(['CLIENT', 'LIST', 'TYPE', 'normal']))) break

  // A replica executes PUBLISH, and a publisher that lost the reply would send its message again.
  await ask(['CLIENT', 'PAUSE', String(LAST_PAUSE_MS), 'WRITE'])
  await sleep(clock, POLL_MS)
  // A RESP3 subscriber can send other commands too, and then needs the new master at once.
  const writers = clientsIn(await ask(LIST_SUBSCRIBERS)).filter((line) => !/ cmd=(?:\w*subscribe|ping)\b/.test(line))
  const killWriters = writers.map((line) => ['CLIENT', 'KILL', 'ID', line.slice('id='.length, line.indexOf(' '))])
  await ask(KILL_NORMAL, ...killWriters, ['CLIENT', 'UNPAUSE'])

  const startedAt = clock.now()
  while (clock.now() < Math.min(deadline, startedAt + HANDOVER_MS)) {
    const subscribers = clientsIn(await ask(LIST_SUBSCRIBERS))
    if (subscribers.length === 0) break
    // A node that is master again has new publishers, and its next handover must not be told that they are gone.
    if (!(await isReplica())) break
    // Without the permission to count them, any subscriber may be in a handover.
    const [count] = await ask(['PUBSUB', 'NUMSUB', HANDOVER_CHANNEL])
    if (!Array.isArray(count) || count[1] !== 0) await ask(['PUBLISH', HANDOVER_CHANNEL, ''])
    else if (clock.now() - startedAt > SUBSCRIBERS_MS && subscribers.every((line) => line.includes(' omem=0 '))) break
    await sleep(clock, 5 * POLL_MS)
  }
  // Another failover may have promoted the node meanwhile.
  if (await isReplica()) await ask(KILL_SUBSCRIBERS)
}

/**
 * Closes the clients' connections to the old master, as a sentinel does when it demotes one: a client that treats
 * READONLY like any other error would stay there for good. Call it only once the sentinels name the new master, so that
 * the clients reconnect to that. Resolves with whether the node has confirmed it.
 */
export const disconnectClients = (pause: WritePause): Promise<boolean> =>
  pause.tell([KILL_NORMAL, KILL_SUBSCRIBERS]).then(
    ([killed]) => !(killed instanceof Error),
    () => false,
  )
