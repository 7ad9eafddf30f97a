import type { Clock } from '../base/clock.js'
import { reading } from '../base/reading.js'
import { specOf } from '../commands/spec.js'
import type { TopologyConnector } from '../connection/connector.js'
import type { SampledItem } from '../delivery/retries.js'
import type { Adapter } from '../ioredis/adapter.js'
import type { Sendable } from '../ioredis/command.js'
import type { Send, Status } from '../ioredis/stage.js'
import { encodeCommand } from '../server/exchange.js'
import { type MasterRole, parseMasterRole } from '../server/replication.js'
import { membershipOf } from '../session/transactions.js'
import { mayChange } from '../writes/change.js'
import type { OwnSamples } from '../writes/tracker.js'

const ROLE = encodeCommand(['ROLE'])

/** A command that has a ROLE behind it on the wire has the time at which both were written. */
type Trailed = SampledItem & { roleSentAt?: number }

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
export class TrailingRole implements OwnSamples {
  readonly #parts: TrailingRoleParts
  #isPlanned = false
  #hasSubscribed = false
  /** The last command with a ROLE behind it, until that has its reply. */
  #last: Trailed | undefined
  /** Defined if the next reply is that of a ROLE. */
  #answered: Trailed | undefined

  constructor(parts: TrailingRoleParts) {
    this.#parts = parts
  }

  get isAwaited(): boolean {
    return this.#last !== undefined
  }

  forward(command: Sendable, stream: unknown, next: Send, isRateHigh: boolean): unknown {
    if (specOf(command).subscription) this.#hasSubscribed = true
    // The last writes before a promotion need their exact offset. A process that is busy in every turn sees that too late.
    const isDue = !isRateHigh || this.#parts.connector.watch.isFailingOver || reading.isPinging
    const isWanted = isDue && !this.#isPlanned && this.#isWanted(command)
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
    if (role) {
      answered.offsetBehind = role.offset
      answered.replicasBehind = role.replicas.length
      this.#parts.sampled(role, answered.roleSentAt)
    } else this.#parts.connector.permissions.note('role', reply)
    return true
  }

  status(status: Status): void {
    if (status !== 'connect' && status !== 'close') return
    this.#isPlanned = false
    this.#last = this.#answered = undefined
  }

  #isWanted(command: Sendable): boolean {
    const { redis, connector } = this.#parts
    if (command.isOwn || redis.status !== 'ready') return false
    return mayChange(command, connector.watch.facts) && connector.permissions.allows('role')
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
