import type { Clock } from '../base/clock.js'
import type { Delivery } from '../delivery/delivery.js'
import type { ProtectionState } from '../delivery/protection.js'
import type { Session } from '../session/session.js'
import type { Backlog } from './backlog.js'
import type { Hazards } from './hazards.js'
import type { HiddenKeys } from './hidden-keys.js'
import type { Obstacles } from './obstacles.js'
import type { OldConnections } from './old-connections.js'
import type { Recorder, RecorderParts } from './recorder.js'
import type { Durability, Rounds } from './rounds.js'
import type { Wire } from './wire.js'

/** What outlasts a connection. */
export interface ClientParts extends RecorderParts {
  readonly session: Session
  readonly delivery: Delivery
  readonly clock: Clock
  readonly oldConnections: OldConnections
  readonly hiddenKeys: HiddenKeys
  /** `undefined` without the option `durable`. */
  readonly durable: Durability | undefined
  /** Whether writes go on with less protection where the replicas or the marker cannot be had. */
  readonly isPreferred: boolean
  readonly protection: ProtectionState
  /** The limit for a write that may have been executed, and for every write of a durable client. */
  readonly doubtMs: number
  /** The limit for the other writes. */
  readonly waitMs: number
  /** Whether a resync extends these limits. */
  readonly waitsForResync: boolean
  /** Whether the application has asked for retries, so that a pop which may have taken nothing waits again. */
  readonly retriesPops: boolean
  /** Whether a command of a lost connection still waits for its result, which only the current marker can show. */
  readonly hasDoubts: () => boolean
  /** Makes the error for a marker that the user may not use. */
  readonly forbidden: (cause: Error) => Error
  /** Reports that a write goes without the marker, which the server has refused with this error. */
  readonly onUnmarked: (cause: Error) => void
  /** Called after each reset of the marker, with its error. */
  readonly onReset: (error: Error | undefined) => void
}

/** The same, with what the classes of one connection share. */
export interface ConnectionParts extends ClientParts {
  readonly backlog: Backlog
  readonly wire: Wire
  readonly recorder: Recorder
  readonly rounds: Rounds
  readonly obstacles: Obstacles
  readonly hazards: Hazards
}
