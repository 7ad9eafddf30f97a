import type { Address } from '../base/address.js'
import { type Backoff, backoffMs } from '../base/reconnect-delay.js'
import type { ReplicationInfo } from '../server/replication.js'
import type { ReplicaNode } from './choose.js'
import type { MasterMarks } from './lag.js'
import type { NodeConnection } from './node-connection.js'
import type { Read } from './read.js'

/** A node that keeps refusing the credentials is tried again after 1, 2, 4, ... seconds. */
const AUTH_BACKOFF: Backoff = { firstMs: 1000, maxMs: 30_000 }

/** A node that the sentinels name: the connection to it, while there is one, and what was measured there. */
export class ReadNode implements ReplicaNode {
  readonly host: string
  connection: NodeConnection | undefined
  /** Whether its last connection was lost, and none has answered since. */
  isSilent = false
  /** Whether it has said that it is a replica with data. */
  isMeasured = false
  /** What it said then. */
  info: ReplicationInfo | undefined
  isLinked = false
  answersAlone = true
  freshAt: number = Number.NEGATIVE_INFINITY
  missing: number = Number.POSITIVE_INFINITY
  /** How often in a row it has refused the credentials, and when it is tried again. */
  authFailures = 0
  retryAt: number = Number.NEGATIVE_INFINITY
  #openedAt: readonly number[] = []

  constructor({ host }: Address) {
    this.host = host
  }

  get roundTripMs(): number {
    return this.connection?.roundTripMs ?? Number.POSITIVE_INFINITY
  }

  get inFlight(): number {
    return this.connection?.inFlight ?? 0
  }

  send(read: Read): void {
    this.connection?.send(read)
  }

  authFailed(now: number): void {
    this.retryAt = now + backoffMs(AUTH_BACKOFF, this.authFailures++)
  }

  opened(connection: NodeConnection, now: number): void {
    this.connection = connection
    this.#openedAt = [...this.#openedAt, now]
  }

  /** How many connections have been opened to it since then; those before are forgotten. */
  openedSince(time: number): number {
    this.#openedAt = this.#openedAt.filter((at) => at > time)
    return this.#openedAt.length
  }

  /** It may come back with other data: nothing that was measured counts any more. */
  lost(): void {
    this.connection = undefined
    this.isSilent = true
    this.isMeasured = false
    this.freshAt = Number.NEGATIVE_INFINITY
  }

  /** It is loading its data, is busy, or has no master and `replica-serve-stale-data no`. */
  refused(): void {
    this.isLinked = false
    this.answersAlone = false
  }

  /** It says that it is a replica, and this far. */
  measured(info: ReplicationInfo, marks: MasterMarks): void {
    // A replica forgets its offset when it begins a full copy. Without a master to compare with, only that shows a copy
    // that was cut short, which may have left it empty.
    const mayBeEmpty = info.hasNeverSynced || (!info.linked && info.offset <= 1 && marks.latest === undefined)
    this.isMeasured = info.role === 'slave' && !mayBeEmpty
    this.info = info
    this.isLinked = info.linked
    this.answersAlone ||= info.linked
    this.freshAt = Math.max(this.freshAt, marks.reachedBy(info))
    this.missing = marks.missingTo(info)
  }
}
