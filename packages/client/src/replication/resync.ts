import { sameAddress } from '../base/address.js'
import type { Access } from '../connection/access.js'
import { nodeEndpoint } from '../connection/connect-to.js'
import { parseInfo } from '../server/info.js'
import { type ConnectedReplica, connectedReplicas } from '../server/replication.js'
import type { MasterWatch } from '../topology/master-watch.js'
import type { KnownReplica } from './known-replicas.js'

/** The master is asked at this interval, and only while a write waits for replicas. */
const POLL_MS = 500

/** A replica that has loaded its data acknowledges within a second, and the master recounts once a second. */
const GRACE_MS = 2500

/** After a failover, the sentinels take up to about 20 s to point the old master at the new one. */
const REJOIN_MS = 30_000

/** A resync that is seen after a longer break is another one, with a time limit of its own. */
const SAME_RESYNC_MS = 10_000

export interface Replication {
  /** The replicas that the master lists; none if the user may not call INFO. */
  readonly connected: readonly ConnectedReplica[]
  readonly known: readonly KnownReplica[]
  /** The time since a planned failover has made this node the master. */
  readonly plannedMs: number
}

/** Whether a live replica is on its way back to the master. */
export const isResyncing = ({ connected, known, plannedMs }: Replication): boolean => {
  const isUp = ({ address }: ConnectedReplica): boolean =>
    // A backup tool such as `redis-cli --rdb` is listed with port 0.
    address.port !== 0 && !known.some(({ announced, isDown }) => isDown && sameAddress(announced, address))
  // A replica that is still loading what it has received is online, and has acknowledged nothing.
  if (connected.some((replica) => isUp(replica) && !(replica.isOnline && replica.offset > 0))) return true
  return plannedMs < REJOIN_MS && known.filter(({ isDown }) => !isDown).length > connected.length
}

/** Tells the clients of one master whether writes that lack replicas should wait for a full resync. */
export class Resync {
  static readonly #byWatch = new WeakMap<MasterWatch, Resync>()
  #askedAt = Number.NEGATIVE_INFINITY
  #isAsking = false
  #firstSeenAt = Number.NEGATIVE_INFINITY
  #lastSeenAt = Number.NEGATIVE_INFINITY

  /**
   * Whether a write that has waited for replicas for `waitedMs` goes on waiting: up to `limitMs`, and beyond that during a
   * resync. It must be called repeatedly, because the calls keep the knowledge of the master current.
   */
  static allowsWaiting(access: Access, waitedMs: number, limitMs: number): boolean {
    const { watch, settings } = access
    const { resyncTimeoutMs } = settings.failover
    if (resyncTimeoutMs === 0 || waitedMs < limitMs / 4) return waitedMs < limitMs
    const resync = Resync.#byWatch.get(watch) ?? new Resync()
    Resync.#byWatch.set(watch, resync)
    const now = settings.clock.now()
    if (!resync.#isAsking && now - resync.#askedAt >= POLL_MS) void resync.#ask(access)
    return waitedMs < limitMs || (Resync.isAwaited(access) && now - resync.#firstSeenAt < resyncTimeoutMs)
  }

  /** Whether writes have just been seen to wait for a resync. */
  static isAwaited({ watch, settings }: Access): boolean {
    const resync = Resync.#byWatch.get(watch)
    return resync !== undefined && settings.clock.now() - resync.#lastSeenAt < watch.withLatency(GRACE_MS)
  }

  async #ask({ watch, settings }: Access): Promise<void> {
    const { master } = watch
    if (master === undefined) return
    this.#isAsking = true
    const inspection = await watch.inspector.ask(nodeEndpoint(master, settings), [['INFO', 'replication']])
    const now = settings.clock.now()
    this.#isAsking = false
    this.#askedAt = now
    const connected = connectedReplicas(parseInfo(inspection?.replies[0]))
    const plannedMs = watch.oldMasterAnswers ? now - watch.switchedAt : Number.POSITIVE_INFINITY
    if (!isResyncing({ connected, known: watch.knownReplicas.at(now), plannedMs })) return
    if (now - this.#lastSeenAt > SAME_RESYNC_MS || this.#firstSeenAt < watch.switchedAt) this.#firstSeenAt = now
    this.#lastSeenAt = now
  }
}
