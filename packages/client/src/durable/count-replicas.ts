import type { Redis as IORedis } from 'ioredis'
import type { Clock } from '../base/clock.js'
import { type Backoff, backoffMs } from '../base/reconnect-delay.js'
import { sleep } from '../base/sleep.js'
import { withoutCommandTimeout } from '../ioredis/command-timeout.js'
import { abilitiesOf, versionInHello } from '../server/description.js'
import { parseInfo } from '../server/info.js'
import { acknowledgedOffsets, parseReplication } from '../server/replication.js'

/** How many replicas are required, and how long they may take. */
export interface Demand {
  readonly replicas: number
  readonly timeoutMs: number
}

type Connection = Pick<IORedis, 'stream' | 'hello' | 'ping' | 'publish' | 'wait' | 'info'>

const CHANNEL = '__switchmaster__:durable'
const MORE_THAN_ANY_CLUSTER = 1_000_000
const POLL_BACKOFF: Backoff = { firstMs: 2, maxMs: 50 }

const isReplyError = (error: unknown): boolean => error instanceof Error && error.name === 'ReplyError'

/**
 * Counts the replicas that hold everything the master has now, whichever connection wrote it.
 *
 * | method | for | how |
 * |---|---|---|
 * | `wait` | Redis before 7.2 | WAIT covers the master's offset as of the connection's last command. |
 * | `publish` | later servers | WAIT covers only what the connection has propagated, so it publishes an empty message. |
 * | `poll` | the same, for a user who may not publish | INFO lists the offset that each replica has acknowledged. |
 */
export class ReplicaCounter {
  readonly #clock: Clock
  #method: 'wait' | 'publish' | 'poll' = 'wait'
  /** The connection whose server is known to be older than 7.2: there PING, which is cheaper, stands in for HELLO. */
  #oldServer: unknown

  constructor(clock: Clock) {
    this.#clock = clock
  }

  /** Rejects where a command fails, or where the commands were answered on different connections. */
  async count(client: Connection, demand: Demand): Promise<number> {
    const method = this.#method
    if (method === 'poll') return this.#poll(client, demand)
    const isKnown = method === 'wait' && this.#oldServer !== undefined && this.#oldServer === client.stream
    const mark = () => (isKnown ? client.ping() : client.hello())
    let markedOn: unknown
    const [marker, wait] = withoutCommandTimeout(client, (): [Promise<unknown>, Promise<number>] => [
      method === 'wait' ? mark() : client.publish(CHANNEL, ''),
      client.wait(demand.replicas, demand.timeoutMs),
    ])
    marker.then(
      (reply) => {
        markedOn = client.stream
        if (method !== 'wait' || isKnown) return
        if (abilitiesOf(versionInHello(reply)).waitCoversAllWrites) this.#oldServer = markedOn
        else this.#method = 'publish'
      },
      (error: unknown) => {
        if (method === 'wait' && isReplyError(error)) this.#method = 'publish'
        else if (/^(?:NOPERM|ERR unknown command)/.test((error as Error).message)) this.#method = 'poll'
      },
    )
    const replicas = await wait
    const hasMoved = isKnown && this.#oldServer !== client.stream
    if (this.#method !== method || hasMoved) return this.count(client, demand)
    if (markedOn !== client.stream) throw connectionChanged()
    return replicas
  }

  async #poll(client: Connection, { replicas, timeoutMs }: Demand): Promise<number> {
    const deadline = this.#clock.now() + timeoutMs
    const ask = () => withoutCommandTimeout(client, () => client.info('replication'))
    let info = await ask()
    const { stream } = client
    const { offset } = parseReplication(info)
    for (let attempt = 0; ; attempt++) {
      const count = acknowledgedOffsets(parseInfo(info)).filter((at) => at >= offset).length
      if (count >= replicas || this.#clock.now() >= deadline) return count
      // Replicas acknowledge once a second, unless a WAIT that cannot be satisfied makes the master ask them.
      withoutCommandTimeout(client, () => client.wait(MORE_THAN_ANY_CLUSTER, 1)).catch(() => {})
      await sleep(this.#clock, backoffMs(POLL_BACKOFF, attempt))
      info = await ask()
      if (client.stream !== stream) throw connectionChanged()
    }
  }
}

const connectionChanged = (): Error => new Error('the connection was lost')
