// Disconnects the clients of a replaced master, and ends its pause. core-clients.sh has the same logic.
import type { Clock } from '../base/clock.js'
import { sleep } from '../base/sleep.js'
import { isLabeled } from '../connection/label.js'
import { HANDOVER_CHANNEL } from '../pubsub/channels.js'
import type { WritePause } from './write-pause.js'

/** What a former client's connection is doing. Those that begin with `own` have this client's label, and leave by themselves. */
type Kind =
  /** It is closed at once, because a replica refuses a new write even while it is paused. */
  | 'idle'
  /** It may belong to a Switchmaster client without a label that is withdrawing a write, and gets {@link GRACE_MS}. */
  | 'busy'
  /** A replica would run its paused script or message, so the pause lasts for up to {@link HOLD_MS}. */
  | 'own-script'
  /** Its paused write is refused when the pause ends, and retried. Closing it would make the outcome unknown. */
  | 'own-write'
  | 'own-idle'
  | 'own-subscriber'
  | 'subscriber'
  /** A subscriber that has a backlog, or may be in a handover. */
  | 'reading'

const OTHERS: readonly Kind[] = ['idle', 'busy']
const OWN: readonly Kind[] = ['own-script', 'own-write', 'own-idle']

const GRACE_MS = 100
const HOLD_MS = 1000

/**
 * When each kind is closed after the pause. ioredis reconnects within 250 ms, and its publishers then send all that has waited.
 * A subscriber that reconnected at the same time would miss that.
 */
const LIMITS: ReadonlyArray<readonly [number, readonly Kind[]]> = [
  [0, OTHERS],
  [300, ['subscriber']],
  [5000, [...OWN, 'own-subscriber']],
  [15_000, ['reading']],
]

/** The server scans all connections for each CLIENT KILL, so closing 10,000 by their IDs takes a second. */
const MOST_KILLS = 500

const KILL_NORMAL = ['CLIENT', 'KILL', 'TYPE', 'normal']
const KILL_SUBSCRIBERS = ['CLIENT', 'KILL', 'TYPE', 'pubsub']

/** Replication links, the sentinels, and the connection that asks for the list. */
const NO_CLIENT = / flags=\w*[MS]| name=sentinel-\w+-(?:cmd|pubsub) | argv-mem=10 .* cmd=client/

const idOf = (line: string): number => Number.parseInt(line.slice('id='.length), 10)

/** CLIENT LIST names no channels. A handover adds one to the application's subscriptions, with its last command. */
const resemblesHandover = (line: string): boolean =>
  line.includes(' cmd=subscribe ') &&
  [...line.matchAll(/ [ps]?sub=(\d+)/g)].reduce((sum, [, n]) => sum + Number(n), 0) > 1

/** `handovers` is the number of handovers among which this connection could be. */
const kindOf = (line: string, handovers: number): Kind => {
  // A RESP3 subscriber can send other commands too.
  if (/ flags=\w*P.* cmd=(?:[ps]?(?:un)?subscribe|ping) /.test(line)) {
    if (!line.includes(' omem=0 ') || (handovers > 0 && resemblesHandover(line))) return 'reading'
    return isLabeled(line) ? 'own-subscriber' : 'subscriber'
  }
  if (!isLabeled(line)) return / flags=\w*[bP]| cmd=(?:NULL|auth|hello|info|role) /.test(line) ? 'busy' : 'idle'
  if (!/ flags=\w*b/.test(line)) return 'own-idle'
  return / cmd=(?:eval|evalsha|fcall|exec|s?publish) /.test(line) ? 'own-script' : 'own-write'
}

type OldMaster = Pick<WritePause, 'tell' | 'abandon'>

class Drain {
  readonly refusals = new Set<string>()
  readonly #node: OldMaster
  readonly #clock: Clock
  #clients: ReadonlyArray<{ readonly id: number; readonly kind: Kind }> = []
  /** Connections from this ID on have chosen a replica. The link to the new master has got its ID at the demotion. */
  #cutoff = Infinity

  constructor(node: OldMaster, clock: Clock) {
    this.#node = node
    this.#clock = clock
  }

  async run(deadline: number, onUnpaused: () => void): Promise<void> {
    const info = await this.#replicaInfo()
    if (!info) return
    this.#node.abandon()
    const isReleased = await this.#releasePublishers(info.includes('_read_only:0'))
    // Another failover may have promoted the node meanwhile.
    if (!(await this.#replicaInfo())) return
    if (!isReleased) await this.#ask(KILL_NORMAL, KILL_SUBSCRIBERS)
    if (await this.#ask(['CLIENT', 'UNPAUSE'])) onUnpaused()
    if (isReleased) await this.#releaseSubscribers(deadline)
  }

  /** Afterwards, the end of the pause fails no write. Returns `false` if a command was refused. */
  async #releasePublishers(isWritable: boolean): Promise<boolean> {
    const clock = this.#clock
    const startedAt = clock.now()
    if (!(await this.#list())) return sleep(clock, GRACE_MS).then(() => false)
    const spares = !isWritable && this.#ids(OTHERS).length <= MOST_KILLS
    // A replica executes PUBLISH, and a publisher that lost the reply would send its message again.
    if (this.#has(OTHERS)) await this.#ask(['CLIENT', 'PAUSE', String(1.5 * HOLD_MS), 'WRITE'])
    if (this.#has(['busy'])) {
      if (spares && !(await this.#kill(['idle']))) return false
      await sleep(clock, Math.max(0, startedAt + GRACE_MS - clock.now()))
      if (!(await this.#list())) return false
    }
    for (;;) {
      if (spares && !(await this.#kill(OTHERS))) return false
      if (!this.#has(spares ? ['own-script'] : ['own-script', 'own-write']) || clock.now() >= startedAt + HOLD_MS) break
      await sleep(clock, 50)
      if (!(await this.#list())) return false
    }
    const all = [...OTHERS, ...OWN]
    return spares || !this.#has(all) || (!!(await this.#ask(KILL_NORMAL)) && (await this.#list()) && this.#kill(all))
  }

  /** They get their messages through replication while they stay. */
  async #releaseSubscribers(deadline: number): Promise<void> {
    const clock = this.#clock
    for (const startedAt = clock.now(); ; ) {
      const [count] = (await this.#ask(['PUBSUB', 'NUMSUB', HANDOVER_CHANNEL])) ?? []
      const handovers = Array.isArray(count) ? Number(count[1]) : undefined
      if (this.#clients.length === 0 && !handovers) return
      // A node that is master again has new publishers, and its next handover must not be told that they are gone.
      if (!(await this.#list(handovers ?? Infinity)) || !(await this.#replicaInfo())) return
      const elapsedMs = clock.now() < deadline ? clock.now() - startedAt : Infinity
      const due = LIMITS.flatMap(([ms, kinds]) => (elapsedMs >= ms ? kinds : []))
      if (!(await this.#kill(due))) return
      if (handovers !== 0 && !this.#has(OWN)) await this.#ask(['PUBLISH', HANDOVER_CHANNEL, ''])
      if (due.includes('reading')) return
      await sleep(clock, elapsedMs < 1000 ? 50 : 250)
    }
  }

  async #list(handovers = 0): Promise<boolean> {
    const lines = String(await this.#ask(['CLIENT', 'LIST'])).match(/^id=.*/gm)
    if (!lines) return false
    const link = lines.find((line) => / flags=\w*M/.test(line))
    const end = link ? idOf(link) : lines.reduce((last, line) => Math.max(last, idOf(line)), 0) + 1
    this.#cutoff = Math.min(this.#cutoff, end)
    // From Redis 7.0, the shard channel of its marker confirms a handover.
    const known = lines.filter(
      (line) => isLabeled(line) && resemblesHandover(line) && !line.includes(' ssub=0 '),
    ).length
    this.#clients = lines
      .filter((line) => idOf(line) < this.#cutoff && !NO_CLIENT.test(line))
      .map((line) => ({ id: idOf(line), kind: kindOf(line, isLabeled(line) ? handovers : handovers - known) }))
    return true
  }

  #ids(kinds: readonly Kind[]): number[] {
    return this.#clients.filter(({ kind }) => kinds.includes(kind)).map(({ id }) => id)
  }

  #has(kinds: readonly Kind[]): boolean {
    return this.#ids(kinds).length > 0
  }

  async #kill(kinds: readonly Kind[]): Promise<boolean> {
    const commands = this.#ids(kinds).map((id) => ['CLIENT', 'KILL', 'ID', String(id)])
    while (commands.length > 0) if (!(await this.#ask(...commands.splice(0, MOST_KILLS)))) return false
    return true
  }

  async #replicaInfo(): Promise<string | undefined> {
    const info = String(await this.#ask(['INFO', 'replication']))
    return info.includes('role:slave') ? info : undefined
  }

  /** Resolves with `undefined` after a refusal. It asks twice, because the failover hook can close this connection. */
  async #ask(...commands: string[][]): Promise<unknown[] | undefined> {
    const replies = await this.#node.tell(commands).catch(() => this.#node.tell(commands))
    const error = replies.find((reply) => reply instanceof Error)
    if (!error) return replies
    this.refusals.add(`the old master refused ${commands[0]?.slice(0, 2).join(' ')}: ${error.message}`)
    return undefined
  }
}

/**
 * Disconnects the former clients of a demoted master, and ends its pause. It leaves a master alone, and waits for subscribers no
 * longer than until `deadline`. Resolves with a sentence for each refused command, and rejects if the node stops replying.
 */
export const drainClients = async (
  pause: OldMaster,
  clock: Clock,
  deadline: number,
  onUnpaused: () => void = () => {},
): Promise<string[]> => {
  const drain = new Drain(pause, clock)
  await drain.run(deadline, onUnpaused)
  return [...drain.refusals]
}

/**
 * Closes the clients' connections to the old master, as a sentinel does when it demotes one: a client that treats
 * READONLY like any other error would stay there for good. Call it only once the sentinels name the new master, so that
 * the clients reconnect to that. Resolves with whether the node has confirmed it.
 */
export const disconnectClients = (pause: Pick<WritePause, 'tell'>): Promise<boolean> =>
  pause.tell([KILL_NORMAL, KILL_SUBSCRIBERS]).then(
    ([killed]) => !(killed instanceof Error),
    () => false,
  )
