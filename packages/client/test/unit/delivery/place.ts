import { SwitchmasterError } from '../../../src/base/errors.js'
import { notSentAgain } from '../../../src/delivery/errors.js'
import type { GateInput } from '../../../src/delivery/failover.js'
import { Gate } from '../../../src/delivery/gate.js'
import { Ledger } from '../../../src/delivery/ledger.js'
import type { Sendable } from '../../../src/ioredis/internals.js'
import { FAILOVER } from '../../../src/options/defaults.js'
import type { Failover } from '../../../src/options/types.js'
import { command, FakeQueue, FakeRedis, lineOf, table } from './fake.js'
import { ManualClock } from './manual-clock.js'

export const CALM: GateInput = { fence: 'open', quorum: 'held', connection: 'right', unfinished: 'nothing' }
export const FENCED: GateInput = { ...CALM, fence: 'closed' }
export const NOT_READY: GateInput = { ...CALM, connection: 'none' }

/** A gate between a program and a client that writes down what it is given to send. */
export class Place {
  readonly redis = new FakeRedis()
  readonly clock = new ManualClock()
  readonly sent: string[] = []
  /** What was counted as held. */
  readonly waited: string[] = []
  readonly ledger = new Ledger(this.redis)
  /** The database that each has reached. */
  readonly databases: number[] = []
  readonly gate: Gate
  /** What the server has selected for this connection, whatever ioredis believes. */
  #database = 0
  /** Called where a command leaves. */
  leaves: () => void = () => {}

  constructor(policy: Partial<Failover> = {}) {
    this.gate = new Gate({
      redis: this.redis,
      ledger: this.ledger,
      send: (sendable, stream) => this.#send(sendable, stream),
      facts: { commands: table },
      isCollecting: () => false,
      keepsWaiting: () => false,
      failover: FAILOVER.resolve(policy),
      clock: this.clock,
      reject: (sendable, why) =>
        sendable.reject(this.ledger.mayHaveRun(sendable) ? notSentAgain(sendable.name, why) : why),
      tally: { count: (_, sendable) => this.waited.push(lineOf(sendable)) },
    })
  }

  /** As `sendCommand` does. */
  issue(line: string, stream?: unknown): Sendable {
    const issued = command(line)
    this.#sendCommand(issued, stream)
    return issued
  }

  #sendCommand(issued: Sendable, stream: unknown): void {
    if (this.gate.isClosed || this.gate.isReplaying) this.gate.pass(issued, stream)
    else this.#send(issued, stream)
  }

  #send(sendable: Sendable, stream: unknown): unknown {
    const { condition, commandQueue } = this.redis
    this.sent.push(lineOf(sendable))
    this.databases.push(this.#database)
    commandQueue.push({ command: sendable, stream, select: condition?.select ?? 0 })
    const selected = Number(sendable.args[0])
    if (condition && sendable.name.toLowerCase() === 'select' && Number.isInteger(selected)) {
      condition.select = selected
      this.#database = selected
    }
    this.leaves()
    return sendable.promise
  }

  pipeline(...lines: string[]): Sendable[] {
    const stream = {}
    return lines.map((line) => this.issue(line, stream))
  }

  /** The connection is lost with what was not answered, and ioredis opens another one, which begins with a handshake. */
  reconnect(): void {
    const { commandQueue, condition } = this.redis
    this.redis.prevCommandQueue = commandQueue
    this.redis.commandQueue = new FakeQueue()
    this.redis.status = 'connect'
    const select = condition?.select ?? 0
    this.redis.condition = { select, handshake: true }
    if (select !== 0) this.issue(`select ${select}`)
  }

  /**
   * The handshake is over. Does what ioredis does then, in its order (`readyHandler`), and returns what has left, each
   * with the database that it has reached.
   */
  ready(input: GateInput): string[] {
    const { redis, ledger, sent } = this
    const { length } = sent
    const condition = { select: redis.condition?.select ?? 0, handshake: false }
    Object.assign(redis, { status: 'ready', condition })
    this.#database = condition.select
    this.gate.ready(input)
    const last = condition.select
    for (const place of ['left-behind', 'queued'] as const) {
      for (const { command: queued, stream, select = 0 } of ledger.take(place)) {
        if (select !== condition.select && queued.name !== 'select') this.issue(`select ${select}`)
        this.#sendCommand(queued, stream)
      }
    }
    if (condition.select !== last) this.issue(`select ${last}`)
    return sent.slice(length).map((line, i) => `${this.databases[length + i]}: ${line}`)
  }
}

export const codeOf = (outcome: unknown): unknown => (outcome instanceof SwitchmasterError ? outcome.code : outcome)
