import type { Sendable } from '../ioredis/command.js'

/** What a client's marker key shows on the master of a new connection. */
export interface MarkerProgress {
  /** This master has every acknowledged write up to this position. */
  readonly done: number
  /** Every write after this position has updated this marker. If `done` has reached it, the master lacks all later writes. */
  readonly exactFrom: number
}

/** The evidence that a client with `resend: 'once'` has about its writes. */
export interface MarkerEvidence {
  /** The place of a write, or of a transaction's EXEC, in the order of the client's commands. Positions have gaps. */
  positionOf(command: Sendable): number | undefined
  /** It always resolves, with `undefined` if the current connection has found no marker. */
  readonly progress: Promise<MarkerProgress | undefined>
}
