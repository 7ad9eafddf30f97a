import { HarnessError } from '../../../base/errors.js'
import type { Random } from '../../../base/random.js'
import type { Address } from '../../local/config.js'
import { admission, type NetworkFault, type Passage, passage } from '../../local/network/faults.js'
import type { FaultyNetwork } from '../../local/network/network.js'
import type { Scheduler } from '../scheduler.js'
import { ConnectionEnd, type Route, type Tracer } from './connection.js'

/** Every server has this address. Faults tell the servers apart by their names. */
export const HOST = '127.0.0.1'
/** The harness reaches the same ports at this address, which no fault affects. */
export const DIRECT_HOST = '127.0.0.2'

const FIRST_PORT = 61_001
const DIRECT: Passage = { type: 'pass', ms: 0, jitterMs: 0 }

type LinkSpeed = Pick<Route, 'latencyMs' | 'tickMs' | 'splitShare'>

const DIRECT_LINK: LinkSpeed = { latencyMs: 0.01, tickMs: 0.25, splitShare: 0 }

export interface Listener {
  readonly name: string
  /** Returns whether it takes the connection. */
  accept(end: ConnectionEnd): boolean
}

/** A network in memory, with the same faults as the proxied one. */
export class SimulatedNetwork implements FaultyNetwork {
  readonly #scheduler: Scheduler
  readonly #randomFor: (purpose: string) => Random
  readonly #trace: Tracer | undefined
  readonly #clientLink: LinkSpeed
  readonly #serverLink: LinkSpeed
  /** The listener behind each port. That of a Service changes with each connection. */
  readonly #ports: (() => Listener | undefined)[] = []
  readonly #listeners = new Map<string, Listener>()
  /** The dialling end of each connection that faults affect. */
  readonly #connections: ConnectionEnd[] = []
  #faults: readonly NetworkFault[] = []

  constructor(scheduler: Scheduler, randomFor: (purpose: string) => Random, trace: Tracer | undefined) {
    this.#scheduler = scheduler
    this.#randomFor = randomFor
    this.#trace = trace
    const random = randomFor('network')
    const latencyMs = random.pick([0.125, 0.5, 2])
    this.#clientLink = { latencyMs, tickMs: latencyMs, splitShare: random.pick([0, 0.2]) }
    this.#serverLink = { latencyMs: 0.125, tickMs: random.pick([0.25, 2, 4]), splitShare: 0 }
  }

  /** Returns the listener's port. */
  listen(listener: Listener): number {
    this.#listeners.set(listener.name, listener)
    return this.#openPort(() => listener)
  }

  dial(from: string, { host, port }: Address): ConnectionEnd {
    const isDirect = host === DIRECT_HOST
    const listener = isDirect || host === HOST ? this.#ports[port - FIRST_PORT]?.() : undefined
    const to = listener?.name ?? `${host}:${port}`
    const route: Route = {
      id: this.#connections.length,
      scheduler: this.#scheduler,
      random: this.#randomFor(`${from} to ${host} ${to}`),
      ...(isDirect ? DIRECT_LINK : this.#listeners.has(from) ? this.#serverLink : this.#clientLink),
      passage: (one, other) => (isDirect || this.#faults.length === 0 ? DIRECT : passage(this.#faults, one, other)),
      trace: isDirect ? undefined : this.#trace,
    }
    const near = new ConnectionEnd(route, from, to)
    const far = near.peer
    far.receive = (packet) => {
      const isAdmitted = packet === 'connect' && (isDirect || admission(this.#faults, from, to) !== 'reset')
      if (isAdmitted && listener?.accept(far)) far.send('open')
      else far.close('refused')
    }
    if (!isDirect) this.#connections.push(near)
    near.send('connect')
    return near
  }

  /** The source address of a place is its name. */
  async place(name: string, next: () => string | undefined): Promise<{ source: string; service: Address }> {
    return { source: name, service: { host: HOST, port: this.#openPort(() => this.#listeners.get(next() ?? '')) } }
  }

  add(fault: NetworkFault): () => void {
    if (fault.type === 'throttle')
      throw new HarnessError('OPTIONS_INVALID', 'The simulated network cannot limit the bandwidth.')
    this.#change([...this.#faults, fault])
    return () => this.#change(this.#faults.filter((other) => other !== fault))
  }

  heal(): void {
    this.#change([])
  }

  reset(ones: ReadonlySet<string>, others: ReadonlySet<string>): void {
    for (const near of this.#between(ones, others)) for (const end of [near, near.peer]) end.abort()
  }

  blackhole(ones: ReadonlySet<string>, others: ReadonlySet<string>): () => void {
    const silenced = this.#between(ones, others)
    for (const near of silenced) {
      near.silence()
      near.peer.abort()
    }
    return () => {
      for (const near of silenced) near.abort()
    }
  }

  dialled(from: string, to: string): number {
    return this.#connections.filter(({ host, peer }) => host === from && peer.host === to).length
  }

  #openPort(find: () => Listener | undefined): number {
    return FIRST_PORT + this.#ports.push(find) - 1
  }

  #between(ones: ReadonlySet<string>, others: ReadonlySet<string>): readonly ConnectionEnd[] {
    return this.#connections.filter(
      ({ host, peer }) => (ones.has(host) && others.has(peer.host)) || (others.has(host) && ones.has(peer.host)),
    )
  }

  #change(faults: readonly NetworkFault[]): void {
    this.#faults = faults
    for (const near of this.#connections) {
      if (near.isClosed && near.peer.isClosed) continue
      const isReset = admission(faults, near.host, near.peer.host) === 'reset'
      for (const end of [near, near.peer]) {
        if (isReset) end.abort()
        else this.#scheduler.at(this.#scheduler.now, end.deliver)
      }
    }
  }
}
