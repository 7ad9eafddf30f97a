import { type Address, sameAddress } from '../base/address.js'
import type { Clock } from '../base/clock.js'
import { warnOnce } from '../base/warn.js'
import type { TopologyConnector } from '../connection/connector.js'
import type { ReplicaCount } from '../options/once.js'
import { isDenied } from '../server/exchange.js'
import { parseInfo } from '../server/info.js'
import {
  type ConnectedReplica,
  connectedReplicas,
  type MasterRole,
  parseMasterRole,
  replicationIn,
} from '../server/replication.js'
import { type Count, countReplicas, replicasFor } from './count.js'
import type { KnownReplica } from './known-replicas.js'
import { type Standing, standingsOf } from './replicas.js'
import { selfReportOf, URGENT_AGE_MS, USUAL_AGE_MS } from './self-reports.js'

export type { Count }

/** One attempt to confirm everything that a connection has written. */
export interface Round {
  readonly commands: readonly (readonly string[])[]
  /**
   * Takes one reply for each command, and returns the server's error if the replicas could not be counted. `offset` covers
   * the writes, and `at` counts the replicas that have an earlier offset.
   */
  read(
    replies: readonly unknown[],
  ): (Count & { readonly offset?: number; readonly at?: (offset: number) => Count }) | Error
}

/** A WAIT for more replicas than are required may ask for too many, so it is kept short. */
const EXTRA_WAIT_MS = 100

const ROLE = ['role']

/**
 * The lowest offset that is known to cover the writes. WAIT does not say which replicas it has counted, but they are those
 * that have acknowledged the most, unless one of them has lost its link in the meantime.
 */
export const offsetOfWrites = (before: MasterRole, waited: number, after: MasterRole): number => {
  const isStillLinked = ({ address, offset }: ConnectedReplica): boolean =>
    after.replicas.some((replica) => replica.offset >= offset && sameAddress(replica.address, address))
  const last = after.replicas.toSorted((a, b) => b.offset - a.offset)[waited - 1]
  return last && before.replicas.every(isStillLinked) ? Math.min(before.offset, last.offset) : before.offset
}

interface CounterOptions {
  /**
   * Whether a requested failover requires every eligible replica too. The candidate stops acknowledging when it is
   * promoted, so this suits only a caller that can then prove which writes the next master has.
   */
  readonly isStrictOnRequest?: boolean
  /** Gets the master's state after each round, and the time at which the round was sent. */
  readonly onSample?: (role: MasterRole, sentAt: number) => void
}

/** Counts the replicas that have the writes of one connection. Without sentinels, every replica counts. */
export class ReplicaCounter {
  readonly #connector: TopologyConnector | undefined
  readonly #clock: Clock
  /** For each count whose last round fell short, how many replicas of any kind had acknowledged. */
  readonly #shortAt = new Map<ReplicaCount, number>()
  readonly #isStrictOnRequest: boolean
  readonly #onSample: CounterOptions['onSample']
  #mayCallRole = true

  constructor(
    connector: TopologyConnector | undefined,
    clock: Clock,
    { isStrictOnRequest = true, onSample }: CounterOptions = {},
  ) {
    this.#onSample = onSample
    this.#isStrictOnRequest = isStrictOnRequest
    this.#connector = connector
    this.#clock = clock
  }

  /** Whether a round tells the replicas apart, and finds the offset of its writes. */
  get readsOffsets(): boolean {
    return this.#mayCallRole
  }

  /** How many of the replicas that the sentinels know are required, and how many are up and would count. */
  available(count: ReplicaCount): Count {
    const replicas = standingsOf(this.#known, [], () => undefined)
    return countReplicas(count, replicas, ({ isDown }) => !isDown, false)
  }

  /** `offset` is that of an earlier round for the same writes. Without it, each round also waits for other clients' writes. */
  round(count: ReplicaCount, timeoutMs: number, offset: number = Number.POSITIVE_INFINITY): Round {
    const isIdentifying = this.readsOffsets
    // A replica whose priority is unknown may turn out not to be required.
    const known = isIdentifying ? this.#known.filter(({ priority }) => priority !== undefined) : this.#known
    const least = replicasFor(count, known)
    const unidentified = (reply: unknown): Count | Error =>
      reply instanceof Error ? reply : { required: replicasFor(count, this.#known), reached: Number(reply) }
    if (!isIdentifying) {
      return { commands: [['wait', `${least}`, `${timeoutMs}`]], read: ([reply]) => unidentified(reply) }
    }
    // The replicas that were too few would satisfy the same WAIT again at once.
    const wanted = Math.max(least, (this.#shortAt.get(count) ?? 0) + 1)
    const ms = wanted > least ? Math.min(timeoutMs, EXTRA_WAIT_MS) : timeoutMs
    const sentAt = this.#clock.now()
    return {
      commands: [ROLE, ['wait', `${wanted}`, `${ms}`], ROLE],
      read: ([first, waited, second]) => {
        if (waited instanceof Error) return waited
        const error = first instanceof Error ? first : second
        if (error instanceof Error) return this.#isRoleDenied(error) ? unidentified(waited) : error
        const [before, after] = [parseMasterRole(first), parseMasterRole(second)]
        if (!before || !after) return { required: least, reached: 0, reason: 'the master has become a replica' }
        this.#onSample?.(after, sentAt)
        const covering = Math.min(offset, offsetOfWrites(before, Number(waited), after))
        const result = this.#count(count, after.replicas, covering)
        if (result.reached >= result.required) this.#shortAt.delete(count)
        else this.#shortAt.set(count, Number(waited))
        return { ...result, offset: covering, at: (earlier) => this.#count(count, after.replicas, earlier) }
      },
    }
  }

  /** A round without WAIT, which covers the writes of all connections. */
  poll(count: ReplicaCount, offset: number | undefined): Round {
    return {
      commands: [['info', 'replication']],
      read: ([reply]) => {
        if (reply instanceof Error) return reply
        const info = parseInfo(String(reply))
        const online = connectedReplicas(info).filter(({ isOnline }) => isOnline)
        const at = (covering: number): Count => this.#count(count, online, covering)
        const covering = offset ?? replicationIn(info).offset
        return { ...at(covering), offset: covering, at }
      },
    }
  }

  /** Counts the master's online replicas that have acknowledged `offset`. */
  #count(count: ReplicaCount, connected: readonly ConnectedReplica[], offset: number): Count {
    const connector = this.#connector
    const hasWrite = (replica: Pick<Standing, 'offset'>): boolean => (replica.offset ?? -1) >= offset
    if (!connector) return { required: replicasFor(count, []), reached: connected.filter(hasWrite).length }
    const maxAgeMs = this.#shortAt.has(count) ? URGENT_AGE_MS : USUAL_AGE_MS
    const ask = (address: Address) => selfReportOf(connector, address, maxAgeMs)
    const { watch } = connector
    const isSuspected = watch.isMasterSuspected || (this.#isStrictOnRequest && watch.isFailingOver)
    return countReplicas(count, standingsOf(this.#known, connected, ask), hasWrite, isSuspected)
  }

  get #known(): readonly KnownReplica[] {
    return this.#connector?.watch.knownReplicas.at(this.#clock.now()) ?? []
  }

  #isRoleDenied(error: Error): boolean {
    // Without sentinels, the server may be a proxy that words its refusal differently.
    if (this.#connector && !isDenied(error)) return false
    this.#mayCallRole = false
    if (!this.#connector) return true
    warnOnce(
      'SWITCHMASTER_REPLICAS_NOT_IDENTIFIED',
      'Durable writes also count replicas that Sentinel cannot promote, because this Redis user may not call ROLE. Grant +role.',
    )
    return true
  }
}
