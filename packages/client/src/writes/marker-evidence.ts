import type { Address } from '../base/address.js'
import type { Access } from '../connection/access.js'
import { nodeEndpoint } from '../connection/connect-to.js'
import type { Sendable } from '../ioredis/command.js'
import type { OnSample } from '../replication/replica-counter.js'
import { SideConnection } from '../server/side-connection.js'

/** What a client's marker key shows on the master of a new connection. */
export interface MarkerProgress {
  /** This master has every acknowledged write up to this position. */
  readonly done: number
  /** Every write after this position has used this marker. Unless `done` has reached it, the marker proves no loss. */
  readonly exactFrom: number
  /** Whether the client has created the marker again at `done`, because it was missing. */
  readonly wasMissing?: boolean
}

/** The marker's member whose score is the position of the last write. Its name is replicated with every batch. */
export const DONE = 'd'

const MISSING_EXPONENT = 15

/** The score of a marker that was missing after this position. It is a fraction, so that every later position exceeds it. */
export const missingAfter = (position: number): string => `${position}e-${MISSING_EXPONENT}`

/** Reads the score of {@link DONE}. */
export const progressOf = (score: unknown, exactFrom: number): MarkerProgress | undefined => {
  const done = score === null ? Number.NaN : Number(String(score))
  if (Number.isNaN(done)) return undefined
  const wasMissing = done > 0 && done < 1
  return { done: wasMissing ? Math.round(done * 10 ** MISSING_EXPONENT) : done, exactFrom, wasMissing }
}

/** Where a write stands in relation to the marker. */
export interface Placement {
  /** Its place, or that of its transaction's EXEC, in the order of the client's commands. Positions have gaps. */
  position?: number
  /** Defined if the marker was updated only after the write: a position that the marker had reached before it. */
  markedBefore?: number
  /** Defined for a durable write: an offset at which the master had it. */
  offset?: number | undefined
  /** Whether the replicas have confirmed it, and with the marker's update all that its reply shows. */
  isConfirmed?: boolean
}

/** The evidence that a client with `resend: 'once'` has about its writes. */
export interface MarkerEvidence {
  placementOf(command: Sendable): Placement
  /** Gets the replies to the ROLE commands with which a durable client counts its replicas. */
  onSample: OnSample | undefined
  /** It resolves with `undefined` if the current connection has found no marker, and never if that is lost before it has looked. */
  readonly progress: Promise<MarkerProgress | undefined>
  /** Where the marker can be read after the client has ended; `undefined` if it has used several databases. */
  readonly location: MarkerLocation | undefined
}

export interface MarkerLocation extends Pick<MarkerProgress, 'exactFrom'> {
  readonly key: string
  readonly database: number
}

/** Reads the marker of a client that has no connection any more. It resolves with `undefined` if that fails. */
export const readMarker = (
  { key, database, exactFrom }: MarkerLocation,
  master: Address,
  { settings, watch }: Access,
  signal: AbortSignal,
): Promise<MarkerProgress | undefined> => {
  const limit = { clock: settings.clock, ms: watch.withLatency(settings.roleTimeoutMs), signal }
  const commands = [...(database === 0 ? [] : [['SELECT', String(database)]]), ['ZSCORE', key, DONE]]
  return SideConnection.open(nodeEndpoint(master, settings), limit, async (connection, limited) => {
    const { replies } = await connection.send(commands, limited)
    connection.socket.destroy()
    return progressOf(replies.at(-1), exactFrom)
  }).catch(() => undefined)
}
