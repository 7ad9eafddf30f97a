import type { Opened, SentinelClient } from '../../../../src/sentinels/client.js'
import { repliesOf } from '../cluster/replies.js'
import type { Sentinel } from '../cluster/sentinel.js'
import type { Connection } from '../world/connection.js'
import type { Network } from '../world/network.js'
import type { Process } from '../world/process.js'

/** One connection to a sentinel through the model's network, in the place of an ioredis client. */
export class SentinelLine implements SentinelClient {
  readonly #client: Process
  readonly #sentinel: Sentinel
  readonly #network: Network
  #connection: Connection | undefined
  #isDestroyed = false
  #failed: (error: unknown) => void = () => {}
  #heard: (channel: string, payload: string) => void = () => {}

  constructor(client: Process, sentinel: Sentinel, network: Network) {
    this.#client = client
    this.#sentinel = sentinel
    this.#network = network
  }

  onFailure(listener: (error: unknown) => void): void {
    this.#failed = listener
  }

  onMessage(listener: (channel: string, payload: string) => void): void {
    this.#heard = listener
  }

  open(): Promise<Opened> {
    const sentinel = this.#sentinel
    return new Promise((resolve) => {
      this.#network.dial(this.#client, sentinel.process, {
        opened: (connection) => {
          if (this.#isDestroyed) {
            connection.leave()
            return
          }
          this.#connection = connection
          connection.toServer(() => {
            sentinel.subscribe(connection, (channel, payload) => this.#heard(channel, payload))
            connection.toClient(() => resolve({ runId: sentinel.runId, isSubscribed: true }))
          })
        },
        refused: () => this.#failed(new Error('connect ECONNREFUSED')),
        cut: () => this.#failed(new Error('the connection was closed')),
      })
    })
  }

  /** Half of all that is asked: where the answer is certain, it is spared its way. */
  ping(): Promise<void> {
    return this.#connection?.isAlive ? Promise.resolve() : this.#request(() => undefined)
  }

  ask(): ReturnType<SentinelClient['ask']> {
    return this.#request(() => repliesOf(this.#sentinel)) as ReturnType<SentinelClient['ask']>
  }

  destroy(): void {
    this.#isDestroyed = true
    this.#connection?.leave()
  }

  /** What is lost on its way is never answered: the end of the connection is told in its place. */
  #request<T>(answer: () => T): Promise<T> {
    return new Promise((resolve) => {
      this.#connection?.toServer(() => {
        const reply = answer()
        this.#connection?.toClient(() => resolve(reply))
      })
    })
  }
}
