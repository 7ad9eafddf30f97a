import { channel } from 'node:diagnostics_channel'
import { type Address, formatAddress } from '../base/address.js'
import { type Clock, timeOfDay } from '../base/clock.js'
import { tellListeners } from '../base/tell-listeners.js'
import { warnOnce } from '../base/warn.js'
import type { LeaseChange } from '../lease/write-lease.js'
import type { AsideReason } from '../sentinels/aside.js'
import type { TopologyEventBase, TopologyEvents } from './events.js'
import type { Published } from './published.js'
import type { TopologyReplica, TopologySentinel, TopologySnapshot } from './snapshot.js'
import type { Consequence } from './state.js'
import type { Topology } from './topology.js'

export const LEASE_WAIVED: string =
  'writes continue without a lease, and a failover can lose them: the master has a replica that does not confirm ' +
  'them, and too few sentinels vouch for the master'

/** The cause of an event that follows from a time limit, and not from a server's report. */
export const TIME_PASSED = 'time passed'

/** These events describe the state of one watch, which starts by itself and has its own lease. */
const OF_ONE_WATCH = /^(discovered$|lease-)|-changed$/

/** Turns what has happened into the events of `redis.topology`, and into messages on `switchmaster:*` of diagnostics_channel. */
export class Announcer {
  /** How many failovers there were, and for how long writes were held in all. */
  readonly past = { failovers: 0, fencedMs: 0 }
  readonly #topology: Topology
  readonly #clock: Clock
  readonly #published: Published | undefined
  #replicas = ''
  #sentinels = ''
  #isForewarned = true

  constructor(topology: Topology, clock: Clock, published?: Published) {
    this.#published = published
    this.#topology = topology
    this.#clock = clock
  }

  tell(consequence: Consequence, { master, epoch }: TopologySnapshot, cause: string): void {
    const base = this.#base(epoch, cause)
    switch (consequence.type) {
      case 'ask':
      case 'put-aside':
        break
      case 'discovered':
        this.#emit('discovered', { ...base, master: consequence.claim.address })
        break
      case 'switched': {
        const { from, to, standing, failingOverSince } = consequence
        const tookMs = failingOverSince === undefined ? undefined : Math.round(this.#clock.now() - failingOverSince)
        this.past.failovers++
        this.#emit('switched', { ...base, from: from.address, to: to.address, standing, tookMs })
        break
      }
      case 'confirmed':
        this.#emit('confirmed', { ...base, master: consequence.claim.address, tookMs: Math.round(consequence.after) })
        break
      case 'rolled-back':
        this.#emit('rolled-back', { ...base, from: consequence.from.address, to: consequence.to.address })
        break
      case 'released': {
        const tookMs = Math.round(this.#clock.now() - consequence.since)
        this.past.fencedMs += tookMs
        this.#emit('released', { ...base, reason: consequence.reason, tookMs })
        break
      }
      case 'fenced':
      case 'failover-detected':
        this.#emit(consequence.type, { ...base, master })
        break
      case 'candidate-selected':
        this.#emit('candidate-selected', { ...base, candidate: consequence.candidate })
        break
      case 'aborted':
        this.#emit('aborted', base)
        break
      case 'quorum-lost':
      case 'quorum-restored':
        this.#emit(consequence.type, { ...base, reachable: consequence.reachable, known: consequence.known })
        break
      default:
        consequence satisfies never
    }
  }

  replicas({ replicas, epoch }: TopologySnapshot, cause: string): void {
    const now = replicas.map(statusLine).sort().join(' ')
    if (now === this.#replicas) return
    this.#replicas = now
    this.#emit('replicas-changed', { ...this.#base(epoch, cause), replicas })
  }

  sentinels({ sentinels, epoch }: TopologySnapshot): void {
    const now = sentinels.map(statusLine).sort().join(' ')
    if (now === this.#sentinels) return
    this.#sentinels = now
    this.#emit('sentinels-changed', { ...this.#base(epoch, 'connections to the sentinels'), sentinels })
  }

  putAside(sentinel: Address, reason: AsideReason, { epoch }: TopologySnapshot): void {
    this.#emit('sentinel-put-aside', { ...this.#base(epoch, 'what the sentinel says'), sentinel, reason })
  }

  lease({ type, ...details }: LeaseChange, { master, epoch }: TopologySnapshot): void {
    const event = { ...this.#base(epoch, 'the write lease'), master, ...details }
    this.#emit(type, event)
    if (type === 'lease-waived')
      warnOnce('SWITCHMASTER_LEASE_WAIVED', `${event.masterName}: ${LEASE_WAIVED}.`, `lease ${event.masterName}`)
  }

  tilt(sentinel: Address, { epoch }: TopologySnapshot): void {
    this.#emit('sentinel-tilt', { ...this.#base(epoch, 'what the sentinel says'), sentinel })
  }

  /** An empty list is no recovery until it `isComplete`, because it omits the sentinels that are still being tried. */
  unheard({ unheard, epoch }: TopologySnapshot, isComplete: boolean): void {
    const isForewarned = unheard.length === 0
    if (isForewarned === this.#isForewarned || (isForewarned && !isComplete)) return
    this.#isForewarned = isForewarned
    const event = isForewarned ? 'forewarning-restored' : 'forewarning-lost'
    this.#emit(event, { ...this.#base(epoch, 'connections to the sentinels'), unheard })
  }

  #base(epoch: number, cause: string): TopologyEventBase {
    return { masterName: this.#topology.masterName, epoch, at: timeOfDay(), cause }
  }

  #isNewToProcess(event: keyof TopologyEvents, payload: object): boolean {
    if (!this.#published || OF_ONE_WATCH.test(event)) return true
    const { masterName, from = this.#topology.master, to, sentinel } = payload as Partial<Record<string, unknown>>
    // Two clusters can have one name, so their sentinels tell them apart until a master is known.
    const cluster = from ?? this.#topology.sentinels.map(formatAddress).sort()
    return this.#published.isNew(JSON.stringify([event, masterName, cluster, to, sentinel]), this, this.#clock.now())
  }

  #emit<E extends keyof TopologyEvents>(event: E, payload: Parameters<TopologyEvents[E]>[0]): void {
    if (this.#isNewToProcess(event, payload)) channel(`switchmaster:${event}`).publish(payload)
    const emit = this.#topology.emit as (event: E, payload: unknown) => boolean
    tellListeners(() => emit.call(this.#topology, event, payload))
  }
}

const statusLine = ({ host, port, status }: TopologyReplica | TopologySentinel): string => `${host}:${port}:${status}`
