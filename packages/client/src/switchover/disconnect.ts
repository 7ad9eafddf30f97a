// Disconnects the clients of a replaced master, and ends its pause. core-clients.sh does the same, but without `LEAVE_MS.own`.
import type { Clock } from '../base/clock.js'
import { sleep } from '../base/sleep.js'
import { isLabeled } from '../connection/label.js'
import { HANDOVER_CHANNEL } from '../pubsub/channels.js'
import { abilitiesOf } from '../server/description.js'
import { parseInfo } from '../server/info.js'
import { hasChild } from '../server/persistence.js'
import type { WritePause } from './write-pause.js'

/**
 * For how long after the pause each kind of connection stays open.
 *
 * - `idle` has no paused command, so a replica would reply READONLY or UNBLOCKED at once. The demotion closes it.
 * - `paused` hears nothing until the pause ends. It may be a Switchmaster client without the label, which leaves after the demotion.
 *   The connection on which such a client polls for that counts too.
 * - `own` has this client's label, and leaves by itself. Its paused write is refused and retried; closing it would lose the outcome.
 * - `subscriber` waits for the messages that ioredis' publishers send when they have reconnected, which takes up to 250 ms.
 * - `reading` is a subscriber that has the label or a backlog, or may be in a handover.
 */
const STAY_MS = { idle: 0, paused: 0, subscriber: 300, own: 5000, reading: 15_000 } as const
type Kind = keyof typeof STAY_MS

/** The time for Switchmaster clients to leave. A replica runs scripts, so the pause waits longer for those with the label. */
const LEAVE_MS = { paused: 100, own: 1000 } as const

/** The server scans all connections for each CLIENT KILL, so closing 10,000 by their IDs takes a second. */
const MOST_KILLS = 2000

const KILL_NORMAL = ['CLIENT', 'KILL', 'TYPE', 'normal']
const KILL_SUBSCRIBERS = ['CLIENT', 'KILL', 'TYPE', 'pubsub']

/** Replication links, the sentinels, and the connection that asks for the list. */
const NO_CLIENT = / flags=\w*[MS]| name=sentinel-\w+-(?:cmd|pubsub) | argv-mem=10 .* cmd=client/

const idOf = (line: string): number => Number.parseInt(line.slice('id='.length), 10)

const linesOf = (list: unknown): string[] => String(list).match(/^id=.*/gm) ?? []

const kindOf = (line: string, hasHandovers = false): Kind => {
  // A RESP3 subscriber can send other commands too.
  const onlyListens = / flags=\w*P.* cmd=(?:[ps]?(?:un)?subscribe|ping) /.test(line)
  const isPaused = / flags=\w*b.* cmd=(?!b[lrz]|xread|wait)| idle=[01] .* cmd=(?:NULL|auth|info|role) /.test(line)
  if (!onlyListens) return isLabeled(line) ? 'own' : isPaused ? 'paused' : 'idle'
  // A handover adds a channel to the application's subscriptions.
  const mayHandOver = hasHandovers && !/ sub=0 | sub=1 psub=0 (?:ssub=0 )?multi=/.test(line)
  return isLabeled(line) || !line.includes(' omem=0 ') || mayHandOver ? 'reading' : 'subscriber'
}

const killCommands = (lines: readonly string[]): string[][] => [
  ...(lines.filter((line) => STAY_MS[kindOf(line)] === 0).length > MOST_KILLS ? [KILL_NORMAL] : []),
  ...lines.map((line) => ['CLIENT', 'KILL', 'ID', String(idOf(line))]),
]

/** Takes a master's CLIENT LIST, and returns the commands that belong in one request with its demotion. */
export const killIdleCommands = (list: unknown): string[][] =>
  killCommands(linesOf(list).filter((line) => !NO_CLIENT.test(line) && kindOf(line) === 'idle'))

/**
 * Disconnects the former clients of a demoted master, and ends its pause. It leaves a master alone, and waits for subscribers no
 * longer than until `deadline`. Resolves with a sentence for each refused command, and rejects if the node stops replying.
 */
export const drainClients = async (
  pause: Pick<WritePause, 'tell' | 'abandon'>,
  clock: Clock,
  deadline: number,
  onUnpaused: () => void = () => {},
  mayWait: () => boolean = () => true,
): Promise<string[]> => {
  const startedAt = clock.now()
  const isWithin = (kind: keyof typeof LEAVE_MS): boolean => clock.now() < startedAt + LEAVE_MS[kind]
  const refusals = new Set<string>()
  const ask = async (...commands: string[][]): Promise<unknown[] | undefined> => {
    // The failover hook closes this connection too when it takes the same steps.
    const replies = await pause.tell(commands).catch(() => pause.tell(commands))
    const error = replies.find((reply) => reply instanceof Error)
    if (error) refusals.add(`the old master refused ${commands[0]?.slice(0, 2).join(' ')}: ${error.message}`)
    return error ? undefined : replies
  }
  let info = ''
  // Another failover may promote the node at any time.
  const isReplica = async (): Promise<boolean> => {
    info = String(await ask(['INFO', 'replication']))
    return info.includes('role:slave')
  }
  let clients: string[] = []
  let cutoff = Infinity
  let handovers: number | undefined = 0
  const list = async (): Promise<boolean> => {
    const lines = linesOf(await ask(['CLIENT', 'LIST']))
    // The link to the new master has got its ID at the demotion, so later connections have chosen a replica.
    const last = lines.find((line) => / flags=\w*M/.test(line)) ?? lines.sort((a, b) => idOf(b) - idOf(a))[0]
    if (last) cutoff = Math.min(cutoff, idOf(last))
    clients = lines.filter((line) => idOf(line) <= cutoff && !NO_CLIENT.test(line))
    return last !== undefined
  }
  const has = (kind: Kind): boolean => clients.some((line) => kindOf(line) === kind)
  const killDue = async (elapsedMs: number): Promise<boolean> => {
    const stayMs = { ...STAY_MS, ...(info.includes('_read_only:0') && { own: 0 }) }
    const due = clients.filter((line) => elapsedMs >= stayMs[kindOf(line, handovers !== 0)])
    return due.length === 0 || (await ask(...killCommands(due))) !== undefined
  }
  // A client whose connection a child process holds open does not leave, but waits for the refusal.
  const canLeave = async (): Promise<boolean> => {
    const fields = parseInfo(String(await ask(['INFO'])))
    return !(abilitiesOf(fields.redis_version).childHoldsConnections && hasChild(fields))
  }

  while ((await list()) && (has('paused') || has('own')) && isWithin('paused')) await sleep(clock, 20)
  if (!(await isReplica())) return [...refusals]
  pause.abandon()
  if (cutoff === Infinity || !(await killDue(0))) await ask(KILL_NORMAL, KILL_SUBSCRIBERS)
  if (has('own') && (await canLeave()))
    while (has('own') && mayWait() && isWithin('own')) await sleep(clock, 20).then(list)
  if (await ask(['CLIENT', 'UNPAUSE'])) onUnpaused()

  for (const unpausedAt = clock.now(); ; await sleep(clock, 100)) {
    const [count] = (await ask(['PUBSUB', 'NUMSUB', HANDOVER_CHANNEL])) ?? []
    handovers = Array.isArray(count) ? Number(count[1]) : undefined
    if ((clients.length === 0 && !handovers) || !(await list()) || !(await isReplica())) break
    const elapsedMs = clock.now() < deadline ? clock.now() - unpausedAt : Infinity
    if (!(await killDue(elapsedMs))) break
    // This tells the subscribers that the publishers are gone.
    if (handovers !== 0 && !has('own')) await ask(['PUBLISH', HANDOVER_CHANNEL, ''])
    if (elapsedMs >= STAY_MS.reading) break
  }
  return [...refusals]
}

/**
 * Closes the clients' connections to the old master, as a sentinel does when it demotes one: a client that treats
 * READONLY like any other error would stay there for good. Call it only once the sentinels name the new master, so that
 * the clients reconnect to that.
 */
export const disconnectClients = (pause: Pick<WritePause, 'tell'>): Promise<unknown> =>
  pause.tell([KILL_NORMAL, KILL_SUBSCRIBERS]).catch(() => {})
