import { type Address, sameAddress } from '../base/address.js'
import type { Clock } from '../base/clock.js'
import { warnOnce } from '../base/warn.js'
import type { ReplicaCount } from '../options/once.js'
import type { ServerDescription } from '../server/description.js'
import { parseInfo } from '../server/info.js'
import { UserPermissions } from '../server/permissions.js'
import {
  type ConnectedReplica,
  connectedReplicas,
  type MasterRole,
  parseMasterRole,
  replicationIn,
} from '../server/replication.js'
import { type CatchUp, catchUpAfter } from './catch-up.js'
import { type Count, countReplicas, replicasFor } from './count.js'
import type { KnownReplica } from './known-replicas.js'
import type { ReplicationMonitor } from './monitor.js'
import type { MasterState, NodeClient } from './parts.js'
import { standingsOf } from './replicas.js'

export type { Count }

/** One attempt to confirm everything that a connection has written. */
export interface Round {
  readonly commands: readonly (readonly string[])[]
  /**
   * Takes one reply for each command, and returns the server's error if the replicas could not be counted. `offset` covers
   * the writes, and `at` counts the replicas that have an earlier offset.
   */
  read(replies: readonly unknown[]): RoundResult | Error
}

export interface RoundResult extends Count {
  readonly offset?: number
  readonly at?: (offset: number) => Count
  /** Whether the round has ended before the replicas answered, so that a short count may only be early. */
  readonly isPremature?: boolean
}

/** A WAIT for more replicas than are required may ask for too many, so it is kept short. */
const EXTRA_WAIT_MS = 100

const ROLE = ['role']

/** For this long, the ROLE that has ended one round also serves as the start of the next. */
const ROLE_REUSE_MS = 100

/** A round that takes longer may well time out next time, and is not slowed much by a second ROLE. */
const QUICK_ROUND_MS = 1

export const LEASE_EXPIRED = 'the write lease has expired, so the master may have been replaced'

const DEMOTED = 'the master has become a replica'

const FAILOVER_POSSIBLE = 'the sentinels have not ruled out a failover to a replica that lacks the write'

const warnWithoutRole = (): void =>
  warnOnce(
    'SWITCHMASTER_REPLICAS_NOT_IDENTIFIED',
    'Durable writes also count replicas that Sentinel cannot promote, because this Redis user may not call ROLE. Grant +role.',
  )

/**
 * The lowest offset that is known to cover the writes. WAIT does not say which replicas it has counted, but they are those
 * that have acknowledged the most, unless one of them has lost its link in the meantime.
 */
export const offsetOfWrites = (before: MasterRole, waited: number, after: MasterRole): number => {
  const isStillLinked = ({ address, offset }: ConnectedReplica): boolean =>
    after.replicas.some((replica) => replica.offset >= offset && sameAddress(replica.address, address))
  const servers = waited - Math.max(before.tools ?? 0, after.tools ?? 0)
  const last = after.replicas.toSorted((a, b) => b.offset - a.offset)[servers - 1]
  return last && before.replicas.every(isStillLinked) ? Math.min(before.offset, last.offset) : before.offset
}

type CountingClient = NodeClient & { readonly watch: MasterState & { readonly replication: ReplicationMonitor } }

/** Gets the master's state after a round, and the time at which the round was sent. */
export type OnSample = (role: MasterRole, sentAt: number) => void

/** Counts the replicas that have the writes of one connection. Without sentinels, every replica counts. */
export class ReplicaCounter {
  readonly #client: CountingClient | undefined
  readonly #clock: Clock
  /** For each count whose last round fell short, how many replicas of any kind had acknowledged. */
  readonly #shortAt = new Map<ReplicaCount, number>()
  /** A client without sentinels shares its permissions with no other. */
  readonly #ownPermissions = new UserPermissions()
  /** Defined while the rounds fall short. */
  #catchUp: CatchUp | undefined
  /** The end of the last round, if its WAIT has confirmed its writes. */
  #lastRole: { readonly role: MasterRole; readonly at: number } | undefined
  #master: Address | undefined
  #reconnectedAt = Number.NEGATIVE_INFINITY

  constructor(client: CountingClient | undefined, clock: Clock) {
    this.#client = client
    this.#clock = clock
  }

  get permissions(): UserPermissions {
    return this.#client?.permissions ?? this.#ownPermissions
  }

  /** Without INFO, a new connection to the same address may have reached a master that has restarted. */
  connected(server: ServerDescription | undefined): void {
    const isUnknown = server !== undefined && !server.runId && sameAddress(server.address, this.#master)
    this.#reconnectedAt = isUnknown ? this.#clock.now() : Number.NEGATIVE_INFINITY
    this.#master = server?.address
  }

  /** Whether a round tells the replicas apart, and finds the offset of its writes. */
  get readsOffsets(): boolean {
    return this.permissions.allows('role')
  }

  /** How many of the replicas that the sentinels know are required, and how many are up and would count. */
  available(count: ReplicaCount): Count {
    const replicas = standingsOf(this.#known, [], () => undefined)
    return countReplicas(count, replicas, ({ isDown }) => !isDown, false)
  }

  /** `offset` is that of an earlier round for the same writes. Without it, each round also waits for other clients' writes. */
  round(count: ReplicaCount, timeoutMs: number, offset: number = Number.POSITIVE_INFINITY, onSample?: OnSample): Round {
    this.#client?.watch.renewContact()
    const isIdentifying = this.readsOffsets
    // A replica whose priority is unknown may turn out not to be required.
    const known = isIdentifying ? this.#known.filter(({ priority }) => priority !== undefined) : this.#known
    const least = replicasFor(count, known)
    // The replicas that were too few would satisfy the same WAIT again at once.
    const wanted = Math.max(least, (this.#shortAt.get(count) ?? 0) + 1)
    const ms = wanted > least ? Math.min(timeoutMs, EXTRA_WAIT_MS) : timeoutMs
    const wait = ['wait', `${wanted}`, `${ms}`]
    const remember = (result: RoundResult, waited: unknown): RoundResult => {
      if (result.reached >= result.required) this.#shortAt.delete(count)
      else this.#shortAt.set(count, Number(waited))
      return result
    }
    const unidentified = (reply: unknown): Count | Error => {
      if (reply instanceof Error) return this.#waitFailed(reply)
      if (this.#client) warnWithoutRole()
      const reached = Number(reply)
      const isEverywhere = (): boolean => reached >= this.#known.filter(({ isGone }) => !isGone).length
      const required =
        this.#client?.watch.replication.requiredUnidentified(count, this.#reconnectedAt) ?? replicasFor(count, [])
      const result = this.#unlessPartitioned({ required, reached }, isEverywhere)
      // This WAIT has returned before the other replicas could acknowledge, so nothing shows yet that they are stuck.
      const isCatchingUp = result.isVouchedFor !== undefined && reached >= wanted
      return remember(isCatchingUp ? { ...result, isCatchingUp } : result, reply)
    }
    if (!isIdentifying) return { commands: [wait], read: ([reply]) => unidentified(reply) }
    const sentAt = this.#clock.now()
    // The offset before WAIT matters only if WAIT falls short, which is unlikely while the last one has not.
    const recent = this.#lastRole && sentAt - this.#lastRole.at < ROLE_REUSE_MS ? this.#lastRole.role : undefined
    return {
      commands: recent ? [wait, ROLE] : [ROLE, wait, ROLE],
      read: (replies) => {
        const waited = replies.at(-2)
        this.#lastRole = undefined
        if (waited instanceof Error) return this.#waitFailed(waited)
        const error = replies.find((reply) => reply instanceof Error)
        if (error) return this.#isRoleDenied(error) ? unidentified(waited) : error
        const after = parseMasterRole(replies.at(-1))
        const before =
          recent && after
            ? { offset: after.offset, replicas: recent.replicas, tools: recent.tools ?? 0 }
            : parseMasterRole(replies[0])
        if (!before || !after) return { required: least, reached: 0, reason: DEMOTED }
        onSample?.(after, sentAt)
        const covering = Math.min(offset, offsetOfWrites(before, Number(waited), after))
        const result = this.#resultAt(count, after.replicas, covering, Number(waited) < wanted)
        const isQuick = !result.isPremature && this.#clock.now() - sentAt < QUICK_ROUND_MS
        if (isQuick && result.reached >= result.required) this.#lastRole = { role: after, at: sentAt }
        return remember(result, waited)
      },
    }
  }

  /** A round that only looks at what the replicas have acknowledged. It needs {@link readsOffsets}. */
  look(count: ReplicaCount, offset: number | undefined, onSample?: OnSample): Round {
    const sentAt = this.#clock.now()
    return {
      commands: [ROLE],
      read: ([reply]) => {
        if (reply instanceof Error) return reply
        const role = parseMasterRole(reply)
        if (!role) return { required: replicasFor(count, this.#known), reached: 0, reason: DEMOTED }
        onSample?.(role, sentAt)
        return this.#resultAt(count, role.replicas, offset ?? role.offset, true)
      },
    }
  }

  /** A round without WAIT, which covers the writes of all connections. */
  poll(count: ReplicaCount, offset: number | undefined): Round {
    this.#client?.watch.renewContact()
    return {
      commands: [['info', 'replication']],
      read: ([reply]) => {
        if (reply instanceof Error) return reply
        const info = parseInfo(String(reply))
        const online = connectedReplicas(info).filter(({ isOnline }) => isOnline)
        return this.#resultAt(count, online, offset ?? replicationIn(info).offset, false)
      },
    }
  }

  #resultAt(
    count: ReplicaCount,
    connected: readonly ConnectedReplica[],
    offset: number,
    isPremature: boolean,
  ): RoundResult {
    const at = (earlier: number): Count => this.#count(count, connected, earlier)
    return Object.assign({ offset, at, isPremature }, this.#countWithProgress(count, connected, offset))
  }

  #countWithProgress(count: ReplicaCount, connected: readonly ConnectedReplica[], offset: number): Count {
    const result = this.#count(count, connected, offset)
    if (result.reached >= result.required) {
      this.#catchUp = undefined
      return result
    }
    const isDown = ({ address }: ConnectedReplica): boolean =>
      this.#known.some((known) => known.isDown && sameAddress(known.announced, address))
    const behind = connected.filter((replica) => replica.offset < offset && !isDown(replica))
    const now = this.#clock.now()
    this.#catchUp = catchUpAfter(this.#catchUp, behind, offset, now)
    return now < this.#catchUp.until ? { ...result, isCatchingUp: true } : result
  }

  /** Counts the master's online replicas that have acknowledged `offset`. */
  #count(count: ReplicaCount, connected: readonly ConnectedReplica[], offset: number): Count {
    const client = this.#client
    if (!client)
      return { required: replicasFor(count, []), reached: connected.filter((one) => one.offset >= offset).length }
    const request = { count, client, isUrgent: this.#shortAt.has(count), reconnectedAt: this.#reconnectedAt }
    const { replication } = client.watch
    const isEverywhere = (): boolean => replication.confirmedOffset(connected) >= offset
    return this.#unlessPartitioned(replication.count(connected, offset, request), isEverywhere)
  }

  /**
   * A replica that still follows the master confirms writes that a failover discards, during a partition and just after it.
   * So a write needs the sentinels' word too, unless it is on every replica that they could promote.
   */
  #unlessPartitioned(count: Count, isEverywhere: () => boolean): Count {
    const { reached, required } = count
    const watch = this.#client?.watch
    if (reached < required || !watch) return count
    if (watch.replication.isPartitioned) return { required: reached + 1, reached, reason: LEASE_EXPIRED }
    const countedAt = this.#clock.now()
    const isVouchedFor = (): boolean => !watch.mayHaveFailedOver(countedAt)
    if (isVouchedFor() || !watch.replication.hasSuccessor || isEverywhere()) return count
    return { required: reached + 1, reached, reason: FAILOVER_POSSIBLE, isVouchedFor }
  }

  get #known(): readonly KnownReplica[] {
    return this.#client?.watch.replication.replicas ?? []
  }

  #waitFailed(error: Error): Error {
    this.permissions.note('wait', error)
    return error
  }

  #isRoleDenied(error: Error): boolean {
    // Without sentinels, the server may be a proxy that words its refusal differently.
    return this.permissions.note('role', this.#client ? error : new Error('NOPERM'))
  }
}
