import { SwitchmasterError } from '../../../src/base/errors.js'
import type { TopologyConnector } from '../../../src/connection/connector.js'
import { notSentAgain } from '../../../src/delivery/errors.js'
import type { GateInput } from '../../../src/delivery/failover.js'
import { Gate } from '../../../src/delivery/gate.js'
import { HeldLimit } from '../../../src/delivery/held-limit.js'
import { mayHaveRun } from '../../../src/delivery/history.js'
import { UNTRACKED } from '../../../src/delivery/options.js'
import type { Sendable } from '../../../src/ioredis/command.js'
import { FAILOVER } from '../../../src/options/defaults.js'
import type { Failover } from '../../../src/options/types.js'
import { LoadedScripts } from '../../../src/server/loaded-scripts.js'
import { command, FakeRedis, lineOf, pipelineStream, table } from './fake.js'
import { ManualClock } from './manual-clock.js'

export const CALM: GateInput = {
  fence: 'open',
  quorum: 'held',
  lease: 'valid',
  connection: 'right',
  unfinished: 'nothing',
}
export const FENCED: GateInput = { ...CALM, fence: 'closed' }
export const NOT_READY: GateInput = { ...CALM, connection: 'none' }

/** A gate between a program and a client that writes down what it is given to send. */
export class Place {
  readonly redis = new FakeRedis()
  readonly clock = new ManualClock()
  /** What was counted as held. */
  readonly waited: string[] = []
  readonly sent: string[] = []
  /** The database that each has reached. */
  readonly databases: number[] = []
  readonly gate: Gate
  /** Called where a command leaves. */
  leaves: () => void = () => {}
  #inputWhenReady = CALM

  constructor(policy: Partial<Failover> = {}) {
    const { adapter } = this.redis
    const failover = FAILOVER.resolve(policy)
    const gate = new Gate({
      limit: new HeldLimit(failover, () => [gate.size]),
      redis: adapter,
      connector: {
        watch: { facts: { commands: table, scripts: new LoadedScripts() }, lease: { held: () => {} } },
      } as TopologyConnector,
      policy: UNTRACKED,
      send: (sendable, stream) => {
        this.sent.push(lineOf(sendable))
        this.databases.push(this.redis.database)
        const result = adapter.transmit(sendable, stream)
        this.leaves()
        return result
      },
      isCollecting: () => false,
      failover,
      clock: this.clock,
      reject: (sendable, why) => sendable.reject(mayHaveRun(sendable) ? notSentAgain(sendable.name, why) : why),
      tally: { count: (_, sendable) => this.waited.push(lineOf(sendable)) },
    })
    this.gate = gate
    adapter.use([
      {
        send: (issued, stream) => gate.pass(issued, stream),
        status: (status) => (status === 'ready' ? gate.ready(this.#inputWhenReady) : gate.restored()),
      },
    ])
  }

  issue(line: string, stream?: unknown): Sendable {
    const issued = command(line)
    this.redis.adapter.sendCommand(issued, stream)
    return issued
  }

  pipeline(...lines: string[]): Sendable[] {
    const stream = pipelineStream()
    return lines.map((line) => this.issue(line, stream))
  }

  /** The connection is lost with what was not answered, and ioredis opens another one, which begins with a handshake. */
  reconnect(): void {
    const { redis } = this
    const { select } = redis.condition
    redis.prevCommandQueue = redis.commandQueue
    redis.newQueue()
    redis.condition = { select, handshake: true }
    redis.setStatus('connect')
    if (select !== 0) this.issue(`select ${select}`)
  }

  /** The handshake is over. Returns what has left, each with the database that it has reached. */
  ready(input: GateInput): string[] {
    const { length } = this.sent
    this.#inputWhenReady = input
    this.redis.becomeReady()
    return this.sent.slice(length).map((line, i) => `${this.databases[length + i]}: ${line}`)
  }
}

export const codeOf = (outcome: unknown): unknown => (outcome instanceof SwitchmasterError ? outcome.code : outcome)
