import type { Clock } from '../base/clock.js'
import { specOf } from '../commands/spec.js'
import type { TopologyConnector } from '../connection/connector.js'
import type { Adapter } from '../ioredis/adapter.js'
import type { Item, Sendable } from '../ioredis/command.js'
import type { Send, Stage, Status } from '../ioredis/stage.js'
import { encodeCommand, isDenied } from '../server/exchange.js'
import { type MasterRole, parseMasterRole } from '../server/replication.js'
import { membershipOf } from '../session/transactions.js'
import { mayChange } from './change.js'

const ROLE = encodeCommand(['ROLE'])

/** A client with more writes than this in a window, or more packets of their replies, would feel the cost of ROLE. */
const MAX_PER_WINDOW = { writes: 1000, packets: 200 }
const WINDOW_MS = 100

/** A command that has a ROLE behind it on the wire has the time at which both were written. */
type Trailed = Item & { roleSentAt?: number }

export interface TrailingRoleParts {
  readonly redis: Adapter
  readonly connector: TopologyConnector
  readonly clock: Clock
  /** Gets the master's state after every command that has its reply so far. */
  readonly sampled: (role: MasterRole, sentAt: number) => void
}

/**
 * Sends ROLE in the same packet as the writes of a tick. Its reply places them in the master's history exactly, and shows
 * how far the replicas have come, for no further system call on either side.
 *
 * The ROLE is not in ioredis' queue, so nothing retries, times or traces it. Its bytes belong to the write of the command
 * before it, and are taken back or dropped with these.
 */
export class TrailingRole implements Stage {
  readonly #parts: TrailingRoleParts
  #isPlanned = false
  #window = { since: -Infinity, writesBefore: 0, packets: 0 }
  #writes = 0
  #isBusy = false
  #isDenied = false
  #hasSubscribed = false
  /** The last command with a ROLE behind it, until that has its reply. */
  #last: Trailed | undefined
  /** Defined if the next reply is that of a ROLE. */
  #answered: Trailed | undefined

  constructor(parts: TrailingRoleParts) {
    this.#parts = parts
  }

  /** Whether a sample is on its way. */
  get isAwaited(): boolean {
    return this.#last !== undefined
  }

  /** A packet has arrived. The client had this many writes acknowledged before it. */
  count(writes: number, now: number): void {
    const window = this.#window
    if (writes > this.#writes) window.packets++
    this.#writes = writes
    const windows = (now - window.since) / WINDOW_MS
    const isOver =
      writes - window.writesBefore > Math.max(1, windows) * MAX_PER_WINDOW.writes ||
      window.packets > Math.max(1, windows) * MAX_PER_WINDOW.packets
    // A burst counts as soon as it is over the limit, but only a whole window shows that it has ended.
    this.#isBusy = isOver || (this.#isBusy && windows < 1)
    if (windows < 1) return
    this.#window = { since: now, writesBefore: writes, packets: 0 }
  }

  /** Passes a command on, with a ROLE behind it if one is due. The reporter calls this only while it records writes. */
  forward(command: Sendable, stream: unknown, next: Send): unknown {
    if (specOf(command).subscription) this.#hasSubscribed = true
    const isWanted = !this.#isBusy && !this.#isPlanned && this.#isWanted(command)
    const writes = isWanted ? this.#parts.connector.joinedWrites : undefined
    if (writes === undefined) return next(command, stream)
    this.#isPlanned = true
    writes.planTrailer(this.#trailer)
    const result = next(command, stream)
    // A pipeline is written with its last command, and then waits for the end of the tick.
    if (stream === undefined) writes.releaseUnjoined()
    return result
  }

  receive(reply: unknown): boolean {
    if (this.#last === undefined) return false
    const answered = this.#answered
    if (answered?.roleSentAt === undefined) {
      this.#answered = this.#parts.redis.queues.inFlight.peekFront()
      return false
    }
    this.#answered = undefined
    if (answered === this.#last) this.#last = undefined
    const role = parseMasterRole(reply)
    if (role) this.#parts.sampled(role, answered.roleSentAt)
    else if (reply instanceof Error && isDenied(reply)) this.#isDenied = true
    return true
  }

  status(status: Status): void {
    if (status !== 'connect' && status !== 'close') return
    this.#isPlanned = this.#isDenied = false
    this.#last = this.#answered = undefined
  }

  #isWanted(command: Sendable): boolean {
    const { redis, connector } = this.#parts
    return !this.#isDenied && !command.isOwn && redis.status === 'ready' && mayChange(command, connector.watch.facts)
  }

  /** Inside a transaction, the server would queue the ROLE. Some other commands, such as CLIENT, concern the next one. */
  #mayFollow(command: Sendable): boolean {
    const { redis, connector } = this.#parts
    // In RESP2, a message can arrive where a reply is expected.
    if (redis.status !== 'ready' || (this.#hasSubscribed && redis.protocol !== 3)) return false
    if (membershipOf(command)) return specOf(command).name === 'exec'
    const kind = connector.watch.facts.commands.kindOf(command.name, command.args[0])
    const { control, subscription } = specOf(command)
    return (kind === 'read' || kind === 'write') && !control && !subscription
  }

  readonly #trailer = (hasRoom: boolean): string | undefined => {
    const { redis, clock } = this.#parts
    const item: Trailed | undefined = redis.queues.inFlight.peekBack()
    this.#isPlanned = false
    if (!hasRoom || item === undefined || item.roleSentAt !== undefined || !this.#mayFollow(item.command)) return
    item.roleSentAt = clock.now()
    this.#last = item
    return ROLE
  }
}
