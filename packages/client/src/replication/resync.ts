import { sameAddress } from '../base/address.js'
import { parseInfo } from '../server/info.js'
import { type ConnectedReplica, connectedReplicas } from '../server/replication.js'
import type { KnownReplica, KnownReplicas } from './known-replicas.js'
import type { MonitorParts, NodeClient } from './parts.js'

/** The master is asked at this interval, and only while a write waits for replicas. */
const POLL_MS = 500

/** A replica that has loaded its data acknowledges within a second, and the master recounts once a second. */
const GRACE_MS = 2500

/** After a failover, the sentinels take up to about 20 s to point the other nodes at the new master. */
const REJOIN_MS = 30_000

/** A resync that is seen after a longer break is another one, with a time limit of its own. */
const SAME_RESYNC_MS = 10_000

export interface Replication {
  /** The replicas that the master lists; none if the user may not call INFO. */
  readonly connected: readonly ConnectedReplica[]
  readonly known: readonly KnownReplica[]
  /** The time since a failover has made this node the master. */
  readonly sinceFailoverMs: number
}

/** Whether a live replica is on its way back to the master. */
export const isResyncing = ({ connected, known, sinceFailoverMs }: Replication): boolean => {
  const isUp = ({ address }: ConnectedReplica): boolean =>
    !known.some(({ announced, isDown }) => isDown && sameAddress(announced, address))
  // A replica that is still loading what it has received is online, and has acknowledged nothing.
  if (connected.some((replica) => isUp(replica) && !(replica.isOnline && replica.offset > 0))) return true
  return sinceFailoverMs < REJOIN_MS && known.filter(({ isDown }) => !isDown).length > connected.length
}

/** Tells the clients of one master whether writes that lack replicas should wait for a full resync. */
export class Resync {
  readonly #parts: MonitorParts
  readonly #known: KnownReplicas
  #askedAt = Number.NEGATIVE_INFINITY
  #isAsking = false
  #firstSeenAt = Number.NEGATIVE_INFINITY
  #lastSeenAt = Number.NEGATIVE_INFINITY

  constructor(parts: MonitorParts, known: KnownReplicas) {
    this.#parts = parts
    this.#known = known
  }

  /**
   * Whether a write that has waited for replicas for `waitedMs` goes on waiting: up to `limitMs`, and beyond that during a
   * resync. It must be called repeatedly, because the calls keep the knowledge of the master current.
   */
  allowsWaiting(client: NodeClient, waitedMs: number, limitMs: number): boolean {
    const { clock, resyncTimeoutMs } = this.#parts
    if (resyncTimeoutMs === 0 || waitedMs < limitMs / 4) return waitedMs < limitMs
    const now = clock.now()
    if (!this.#isAsking && now - this.#askedAt >= POLL_MS) void this.#ask(client)
    // After a reconnect, the last answer stands until the next one has come.
    const isUnderWay = this.isAwaited || (this.#isAsking && this.#lastSeenAt === this.#askedAt)
    return waitedMs < limitMs || (isUnderWay && now - this.#firstSeenAt < resyncTimeoutMs)
  }

  /** Whether writes have just been seen to wait for a resync. */
  get isAwaited(): boolean {
    const { clock, withLatency } = this.#parts
    return clock.now() - this.#lastSeenAt < withLatency(GRACE_MS)
  }

  async #ask(client: NodeClient): Promise<void> {
    const { clock, inspector, state } = this.#parts
    const { permissions } = client
    if (state.master === undefined) return
    this.#isAsking = true
    const inspection = permissions.allows('info')
      ? await inspector.ask(client.endpoint(state.master), [['INFO', 'replication']], 0, permissions)
      : undefined
    permissions.note('info', inspection?.replies[0])
    const now = clock.now()
    this.#isAsking = false
    this.#askedAt = now
    const connected = connectedReplicas(parseInfo(inspection?.replies[0]))
    if (!isResyncing({ connected, known: this.#known.at(now), sinceFailoverMs: now - state.switchedAt })) return
    if (now - this.#lastSeenAt > SAME_RESYNC_MS || this.#firstSeenAt < state.switchedAt) this.#firstSeenAt = now
    this.#lastSeenAt = now
  }
}
