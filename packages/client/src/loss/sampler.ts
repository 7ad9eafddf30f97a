import type { Socket } from 'node:net'
import { isDeepStrictEqual } from 'node:util'
import type { Address } from '../base/address.js'
import { afterReading } from '../base/clock.js'
import { dialNode } from '../connection/connect-to.js'
import type { ClientSettings } from '../connection/settings.js'
import { exchange } from '../server/exchange.js'
import type { HistoryPoint } from '../server/replication.js'
import { authCommand } from '../server/role.js'
import { parseSample, type Sample } from './sample.js'

/** The time between two samples of a process. Masters that are written to at the same time share it. */
const INTERVAL_MS = 20
const TIMEOUT_MS = 5000
const RETRY_MS = 500
/** After this many failures in a row, only another write leads to another attempt. */
const MAX_RETRIES = 3

export interface Subscriber {
  readonly settings: ClientSettings
  readonly address: Address
  /** Called just before INFO is sent. The returned function gets the sample. */
  sampling(): (sample: Sample) => void
  /** Called when an attempt has failed. The subscriber's next write requests another sample. */
  seal(): void
}

const samplers = new Map<string, Sampler>()

/** Samples one server's replication offset for all clients of the process, on a connection of its own, on request. */
export class Sampler {
  /** The server had reached this point before any command that is issued now. */
  latest: HistoryPoint
  readonly #runId: string
  readonly #subscribers = new Set<Subscriber>()
  readonly #waiting = new Set<Subscriber>()
  #socket: Socket | undefined
  #cancel: () => void = () => {}
  #auth: string[] | undefined
  #isBusy = false
  #notBefore = 0
  #failures = 0

  private constructor(runId: string, point: HistoryPoint) {
    this.#runId = runId
    this.latest = point
  }

  static join(runId: string, point: HistoryPoint, subscriber: Subscriber): Sampler {
    const sampler = samplers.get(runId) ?? new Sampler(runId, point)
    samplers.set(runId, sampler)
    sampler.#subscribers.add(subscriber)
    return sampler
  }

  /** The last subscriber that leaves frees the connection and the timer. */
  leave(subscriber: Subscriber): void {
    this.#waiting.delete(subscriber)
    if (!this.#subscribers.delete(subscriber) || this.#subscribers.size > 0) return
    samplers.delete(this.#runId)
    this.#cancel()
    this.#socket?.destroy()
  }

  request(subscriber: Subscriber): void {
    this.#waiting.add(subscriber)
    if (!this.#isBusy) this.#schedule()
  }

  /** Closes a connection that has other credentials, so that it does not outlast their rotation. */
  authenticated({ settings }: Subscriber): void {
    if (!isDeepStrictEqual(this.#auth, authCommand(settings.secrets()))) this.#socket?.destroy()
  }

  #schedule(): void {
    const [first] = this.#waiting
    if (!first) return
    this.#isBusy = true
    const { clock } = first.settings
    this.#cancel = clock.after(Math.max(0, Math.ceil(this.#notBefore - clock.now())), () => void this.#run())
  }

  async #run(): Promise<void> {
    const [first] = this.#waiting
    if (first) await this.#attempt(first)
    this.#isBusy = false
    this.#schedule()
  }

  async #attempt(first: Subscriber): Promise<void> {
    const { clock } = first.settings
    const abort = new AbortController()
    const stop = afterReading(clock, TIMEOUT_MS, () => abort.abort())
    this.#cancel = () => {
      stop()
      abort.abort()
    }
    let served: Subscriber[] = []
    try {
      const socket = this.#socket?.writable ? this.#socket : await this.#connect(first, abort.signal)
      served = [...this.#waiting]
      this.#waiting.clear()
      const receivers = served.map((subscriber) => subscriber.sampling())
      this.#notBefore = clock.now() + INTERVAL_MS * this.#countActive(clock.now())
      const [reply] = await exchange(socket, [['INFO', 'replication']], abort.signal)
      if (typeof reply !== 'string') throw reply
      // The end of a socket that is not read goes unnoticed.
      socket.resume()
      const sample = parseSample(reply)
      if (sample.role === 'master') this.latest = sample
      this.#failures = 0
      for (const receive of receivers) receive(sample)
    } catch {
      // A missing sample only widens the bounds, and the clients report an unreachable master themselves.
      this.#socket?.destroy()
      this.#notBefore = clock.now() + (this.#failures === 0 ? INTERVAL_MS : RETRY_MS)
      for (const subscriber of this.#waiting) subscriber.seal()
      if (++this.#failures > MAX_RETRIES) this.#waiting.clear()
      else for (const subscriber of served) if (this.#subscribers.has(subscriber)) this.#waiting.add(subscriber)
    } finally {
      stop()
    }
  }

  #countActive(now: number): number {
    let count = 0
    for (const sampler of samplers.values()) if (sampler === this || sampler.#notBefore > now - RETRY_MS) count++
    return count
  }

  async #connect({ address, settings }: Subscriber, signal: AbortSignal): Promise<Socket> {
    const socket = await dialNode(address, settings, signal)
    this.#socket = socket.unref()
    const auth = authCommand(settings.secrets())
    this.#auth = auth
    const replies = await exchange(socket, [...(auth ? [auth] : []), ['INFO', 'server']], signal)
    if (!String(replies.at(-1)).includes(`run_id:${this.#runId}`)) throw new Error('another server has this address')
    return socket
  }
}
