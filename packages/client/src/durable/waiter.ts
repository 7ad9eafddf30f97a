import type { Clock } from '../base/clock.js'
import { type Backoff, backoffMs } from '../base/reconnect-delay.js'
import { sleep } from '../base/sleep.js'
import type { Adapter } from '../ioredis/adapter.js'
import { isReplyError, ownCommand } from '../ioredis/command.js'
import type { ReplicaCount } from '../options/once.js'
import { abilitiesOf, versionInHello } from '../server/description.js'
import { parseInfo } from '../server/info.js'
import { connectedReplicas, replicationIn } from '../server/replication.js'
import type { Count } from './count.js'
import type { ReplicaCounter, Round } from './replica-counter.js'

/** How many replicas are required, and how long they may take. */
export interface Demand {
  readonly replicas: ReplicaCount
  readonly timeoutMs: number
}

const CHANNEL = '__switchmaster__:durable'
const MORE_THAN_ANY_CLUSTER = 1_000_000
const POLL_BACKOFF: Backoff = { firstMs: 2, maxMs: 50 }

const connectionChanged = (): Error => new Error('the connection was lost')

/** Rejects unless the server has answered every command. */
const exchange = (redis: Adapter, { commands }: Round): Promise<unknown[]> =>
  Promise.all(
    commands.map(([name = '', ...args]) =>
      redis.send(ownCommand(name, args)).catch((error: unknown) => {
        if (isReplyError(error)) return error
        throw error
      }),
    ),
  )

/**
 * Waits for the replicas to hold everything that the master has now, whichever connection wrote it.
 *
 * | method | for | how |
 * |---|---|---|
 * | `wait` | Redis before 7.2 | WAIT covers the master's offset as of the connection's last command. |
 * | `publish` | later servers | WAIT covers only what the connection has propagated, so it publishes an empty message. |
 * | `poll` | the same, for a user who may not publish | INFO lists the offset that each replica has acknowledged. |
 */
export class Waiter {
  readonly #counter: ReplicaCounter
  readonly #clock: Clock
  #method: 'wait' | 'publish' | 'poll' = 'wait'
  /** The connection whose server is known to be older than 7.2: there PING, which is cheaper, stands in for HELLO. */
  #oldServer: unknown

  constructor(counter: ReplicaCounter, clock: Clock) {
    this.#counter = counter
    this.#clock = clock
  }

  /** Rejects where a command fails, or where the commands were answered on different connections. */
  async wait(redis: Adapter, demand: Demand): Promise<Count> {
    const method = this.#method
    if (method === 'poll') return this.#poll(redis, demand)
    const deadline = this.#clock.now() + demand.timeoutMs
    const isKnown = method === 'wait' && this.#oldServer !== undefined && this.#oldServer === redis.socket
    let markedOn: unknown
    const marker = redis.send(
      method === 'wait' ? ownCommand(isKnown ? 'ping' : 'hello') : ownCommand('publish', [CHANNEL, '']),
    )
    marker.then(
      (reply) => {
        markedOn = redis.socket
        if (method !== 'wait' || isKnown) return
        if (abilitiesOf(versionInHello(reply)).waitCoversAllWrites) this.#oldServer = markedOn
        else this.#method = 'publish'
      },
      (error: unknown) => {
        if (method === 'wait' && isReplyError(error)) this.#method = 'publish'
        else if (/^(?:NOPERM|ERR unknown command)/.test((error as Error).message)) this.#method = 'poll'
      },
    )
    let round = this.#counter.round(demand.replicas, demand.timeoutMs)
    for (;;) {
      const count = round.read(await exchange(redis, round))
      if (count instanceof Error) throw count
      const hasMoved = isKnown && this.#oldServer !== redis.socket
      if (this.#method !== method || hasMoved) return this.wait(redis, demand)
      if (markedOn !== redis.socket) throw connectionChanged()
      const leftMs = Math.floor(deadline - this.#clock.now())
      if (count.reached >= count.required || leftMs < 1) return count
      round = this.#counter.round(demand.replicas, leftMs, count.offset)
    }
  }

  async #poll(redis: Adapter, { replicas, timeoutMs }: Demand): Promise<Count> {
    const deadline = this.#clock.now() + timeoutMs
    const ask = async () => parseInfo(String(await redis.send(ownCommand('info', ['replication']))))
    let info = await ask()
    const { socket } = redis
    const { offset } = replicationIn(info)
    for (let attempt = 0; ; attempt++) {
      const online = connectedReplicas(info).filter(({ isOnline }) => isOnline)
      const count = this.#counter.count(replicas, online, offset)
      if (count.reached >= count.required || this.#clock.now() >= deadline) return count
      // Replicas acknowledge once a second, unless a WAIT that cannot be satisfied makes the master ask them.
      void redis.send(ownCommand('wait', [MORE_THAN_ANY_CLUSTER, 1]))
      await sleep(this.#clock, backoffMs(POLL_BACKOFF, attempt))
      info = await ask()
      if (redis.socket !== socket) throw connectionChanged()
    }
  }
}
