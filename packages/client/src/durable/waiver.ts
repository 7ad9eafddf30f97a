import type { Clock } from '../base/clock.js'
import type { TopologyConnector } from '../connection/connector.js'
import type { WaiverReason } from '../delivery/protection.js'
import { WAIT_SLICE_MS } from '../replication/wait-loop.js'
import { queryReplication } from './replication-query.js'
import type { Rounds } from './rounds.js'
import type { Wire } from './wire.js'

/** A stall for replicas that have fallen silent is over within this time. */
export const MAX_STALL_MS = 2000

/** By this time into a shortage, every sentinel has pinged the master, and a replica that is merely busy has reported. */
const SILENT_MS = 1400

/** A client that is closing waits this long into a shortage, which is less than `close()` and `disconnect()` allow. */
export const CLOSING_MS = 400

/** What the master has said of its replicas. */
export interface MasterReport {
  /** Whether it has `min-replicas-to-write`, so that its operator prefers a stall to a loss. */
  readonly hasMinimum: boolean
  /** Whether a replica reports to it that the sentinels may promote. */
  readonly isFollowed: boolean
}

export interface WaiverFacts {
  /** For how long too few replicas have confirmed; `undefined` if they are not overdue. */
  readonly shortageMs: number | undefined
  /** Whether a replica that lacks the writes may be making progress. */
  readonly isCatchingUp: boolean
  /** For how long the application has been closing the client. */
  readonly closingMs: number | undefined
  /** Whether the connection is about to be destroyed, so that waiting for each write would leave the later ones unanswered. */
  readonly isOutOfTime: boolean
  readonly mayWait: boolean
  /** Whether the sentinels know a replica that they could promote. */
  readonly hasSuccessor: boolean
  /** `undefined` until the master has answered. */
  readonly master: MasterReport | undefined
  /** Whether enough sentinels have heard from the master since the shortage began, and none sees a failover. */
  readonly isMasterKept: boolean
  /** Whether the replicas are overdue, and the sentinels do not rule out that one of them has been promoted. */
  readonly mayBeReplaced: boolean
}

/** Why the writes of a client with `durable: 'preferred'` may go on without a replica; `undefined` if they wait. */
export const reasonToGoOn = (facts: WaiverFacts): WaiverReason | undefined => {
  const { shortageMs = -1, closingMs = -1, master } = facts
  if (!facts.mayWait) return 'wait-refused'
  if (master && !master.hasMinimum) {
    if (!facts.hasSuccessor && !master.isFollowed) return 'no-replica'
    const isSilent = shortageMs >= SILENT_MS && !(facts.isCatchingUp && master.isFollowed)
    if (isSilent && facts.isMasterKept) return 'replicas-silent'
  }
  if (facts.mayBeReplaced) return undefined
  return facts.isOutOfTime || Math.min(shortageMs, closingMs) >= CLOSING_MS ? 'closing' : undefined
}

interface WaiverParts {
  readonly connector: TopologyConnector
  readonly clock: Clock
  readonly wire: Wire
  readonly rounds: Rounds
}

/** Gathers the facts for {@link reasonToGoOn} on one connection. It sends no query while the replicas confirm in time. */
export class WaiverCheck {
  readonly #parts: WaiverParts
  #report: (MasterReport & { readonly readAt: number }) | undefined
  #isAsking = false

  constructor(parts: WaiverParts) {
    this.#parts = parts
  }

  /** Whether the master's answer may make a round needless, whose WAIT would only hold up the next command. */
  get precedesRound(): boolean {
    return this.#isAsking && !this.#parts.connector.watch.replication.hasSuccessor
  }

  /** Even a client that is closing must then not acknowledge a write, which a partition would discard. */
  get mayBeReplaced(): boolean {
    const { connector, clock, rounds } = this.#parts
    const { watch } = connector
    return rounds.shortage !== undefined && watch.replication.hasSuccessor && watch.mayHaveFailedOver(clock.now())
  }

  /** The connection must be free. `since` is when the application began to close the client. */
  maintain({
    since: closingSince,
    isOutOfTime,
  }: {
    readonly since: number | undefined
    readonly isOutOfTime: boolean
  }): void {
    const { connector, clock, rounds } = this.#parts
    const { watch, permissions } = connector
    const mayWait = permissions.allows('wait')
    const { hasSuccessor } = watch.replication
    // A replica that cannot be promoted confirms writes too, but protects none.
    const isOver = rounds.waiver === 'wait-refused' ? mayWait : rounds.isCaughtUp && hasSuccessor
    if (isOver && rounds.waiver !== 'closing') rounds.endWaiver()
    if (rounds.released >= rounds.issued) return
    const { shortage } = rounds
    if (!shortage && hasSuccessor && mayWait && !isOutOfTime) return
    const now = clock.now()
    const shortageMs = shortage && now - shortage.since
    const master =
      mayWait && (!hasSuccessor || Number(shortageMs) >= SILENT_MS)
        ? this.#ask(now, shortage?.isCatchingUp === true)
        : undefined
    const reason = reasonToGoOn({
      shortageMs,
      isCatchingUp: shortage?.isCatchingUp === true,
      closingMs: closingSince === undefined ? undefined : now - closingSince,
      isOutOfTime,
      mayWait,
      hasSuccessor,
      master,
      isMasterKept: shortage !== undefined && master?.hasMinimum === false && watch.keepsMaster(shortage.since),
      mayBeReplaced: closingSince !== undefined && this.mayBeReplaced,
    })
    if (reason) rounds.waive(reason)
  }

  /** Returns the master's last answer if that is recent, and otherwise asks again. */
  #ask(now: number, isCatchingUp: boolean): MasterReport | undefined {
    const { connector, clock, wire } = this.#parts
    const { watch, permissions } = connector
    // A master with a minimum refuses the writes by itself, once its replicas have been silent for long enough.
    if (!permissions.allows('info')) return { hasMinimum: false, isFollowed: isCatchingUp }
    if (this.#report && now - this.#report.readAt < WAIT_SLICE_MS) return this.#report
    if (this.#isAsking) return undefined
    this.#isAsking = true
    queryReplication(wire, permissions, ({ following, hasMinimum }) => {
      this.#isAsking = false
      this.#report = { hasMinimum, isFollowed: watch.replication.mayPromoteOneOf(following), readAt: clock.now() }
    })
    return undefined
  }
}
