import type { Random } from '../../../base/random.js'
import type { Passage } from '../../local/network/faults.js'
import type { Scheduler } from '../scheduler.js'

/** Bytes, or a change of the connection's state. */
export type Packet = Buffer | 'connect' | 'open' | 'refused' | 'end' | 'reset'

/** Is told when a packet is sent, and again without the packet when it arrives. */
export type Tracer = (at: number, sender: ConnectionEnd, packet?: Packet) => void

/** What both ends of a connection share. */
export interface Route {
  readonly id: number
  readonly scheduler: Scheduler
  readonly random: Random
  /** The mean delay in one direction, without faults. */
  readonly latencyMs: number
  /** Packets arrive at multiples of this time. A server then reads several in one turn, which is what a run costs. */
  readonly tickMs: number
  /** The share of the writes that arrive in two parts. */
  readonly splitShare: number
  readonly passage: (from: string, to: string) => Passage
  readonly trace: Tracer | undefined
}

/** Writes that follow each other this closely arrive together. */
const COALESCE_MS = 0.05
/** The second part of a write arrives at most this much later. */
const MAX_SPLIT_MS = 2

/** Chooses a place by lines, because the length of a line of INFO can differ between machines. */
const splitPoint = (bytes: Buffer, random: Random): number => {
  const starts = [0]
  for (let at = bytes.indexOf('\n'); at >= 0; at = bytes.indexOf('\n', at + 1)) starts.push(at + 1)
  return random.pick(starts) + random.between(-1, 1)
}

/** One end of a TCP connection. Its packets arrive in order, and wait for the end of a partition. */
export class ConnectionEnd {
  readonly host: string
  readonly route: Route
  readonly peer: ConnectionEnd
  /** The owner of this end sets it. */
  receive: (packet: Packet) => void = () => {}
  #state: 'open' | 'silent' | 'closed' = 'open'
  #inTransit: { readonly packet: Packet; readonly dueAt: number }[] = []
  #lastSentAt = Number.NEGATIVE_INFINITY
  #lastDueAt = 0

  constructor(route: Route, host: string, peer: string | ConnectionEnd) {
    this.route = route
    this.host = host
    this.peer = typeof peer === 'string' ? new ConnectionEnd(route, peer, this) : peer
  }

  get isClosed(): boolean {
    return this.#state === 'closed'
  }

  send(packet: Packet): void {
    if (this.#state !== 'open') return
    const { random, splitShare, scheduler, trace } = this.route
    trace?.(scheduler.now, this, packet)
    const at = typeof packet !== 'string' && random.chance(splitShare) ? splitPoint(packet, random) : 0
    if (typeof packet === 'string' || at <= 0 || at >= packet.length) {
      this.#transmit(packet)
      return
    }
    this.#transmit(packet.subarray(0, at))
    this.#lastDueAt += random.next() * MAX_SPLIT_MS
    this.#transmit(packet.subarray(at))
  }

  close(last: 'end' | 'reset' | 'refused'): void {
    if (this.isClosed) return
    const { scheduler } = this.route
    // A kernel retransmits nothing after a reset, and neither a handshake that its process has given up.
    const [first] = this.#inTransit
    if (first && (first.packet === 'connect' || (last === 'reset' && first.dueAt < scheduler.now && this.#isCut)))
      this.#inTransit = []
    this.send(last)
    this.#state = 'closed'
  }

  /** Resets this end from outside, and discards what it has sent. */
  abort(): void {
    this.#inTransit = []
    if (this.isClosed) return
    this.#state = 'closed'
    this.route.trace?.(this.route.scheduler.now, this.peer, 'reset')
    this.receive('reset')
  }

  /** Discards whatever this end sends, without telling its owner. */
  silence(): void {
    this.#inTransit = []
    if (!this.isClosed) this.#state = 'silent'
  }

  /** Delivers the packets that are due, unless a partition holds them. */
  readonly deliver = (): void => {
    const { scheduler, trace } = this.route
    const { peer } = this
    for (
      let next = this.#inTransit[0];
      next && next.dueAt <= scheduler.now && !this.#isCut;
      next = this.#inTransit[0]
    ) {
      const { packet } = next
      this.#inTransit.shift()
      if (!peer.isClosed) {
        trace?.(scheduler.now, this)
        if (packet === 'reset' || packet === 'refused') peer.#state = 'closed'
        peer.receive(packet)
      } else if (typeof packet !== 'string' && !this.isClosed) peer.#transmit('reset')
    }
  }

  get #isCut(): boolean {
    return this.route.passage(this.host, this.peer.host).type === 'drop'
  }

  #transmit(packet: Packet): void {
    const { scheduler, tickMs } = this.route
    if (scheduler.now - this.#lastSentAt > COALESCE_MS || this.#lastDueAt < scheduler.now) {
      this.#lastSentAt = scheduler.now
      this.#lastDueAt = Math.max(this.#lastDueAt, Math.ceil((scheduler.now + this.#drawDelay()) / tickMs) * tickMs)
    }
    const dueAt = this.#lastDueAt
    if (this.#inTransit.at(-1)?.dueAt !== dueAt) scheduler.at(dueAt, this.deliver)
    this.#inTransit.push({ packet, dueAt })
  }

  #drawDelay(): number {
    const { random, latencyMs, passage } = this.route
    const fault = passage(this.host, this.peer.host)
    const jitter = 2 * random.next() - 1
    return latencyMs * (1 + jitter / 2) + (fault.type === 'pass' ? fault.ms + jitter * fault.jitterMs : 0)
  }
}
