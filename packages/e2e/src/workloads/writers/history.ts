/** The outcome of a write: acknowledged (`ok`), certainly not executed (`fail`), or possibly executed (`unknown`). */
export type Outcome = 'ok' | 'fail' | 'unknown'

/** One write. Times are milliseconds on this process's monotonic clock (`performance.now()`), as those of the events. */
export interface Op {
  readonly worker: number
  /** Unique within a run. */
  readonly id: string
  readonly tInvoke: number
  readonly tDone: number
  readonly outcome: Outcome
  /** The `host:port` of the acknowledging server, if the client reports it. */
  readonly server?: string
  /** The client's error message, if the write was not acknowledged. */
  readonly error?: string
}

/** One read of the list's length. */
export interface Read {
  readonly tInvoke: number
  readonly tDone: number
  readonly count: number
}

/** A published message, and when the subscriber received it, if at all. */
export interface Message {
  readonly at: number
  readonly heardAt?: number
}

/** A queued job, with the times of its first delivery and its last redelivery, if any. */
export interface Job {
  readonly at: number
  readonly takenAt?: number
  readonly takenAgainAt?: number
}

/** A state reported by the client. */
export interface ClientState {
  readonly at: number
  readonly state: string
}

/** All writes of a run, in order of completion. */
export interface History {
  /** The start of the judged period: when the writers started or reached a steady rate. */
  readonly startedAt: number
  /** When the writers were told to stop. */
  readonly stoppedAt: number
  readonly ops: readonly Op[]
  /** The reads, if the run included any. */
  readonly reads?: readonly Read[]
  /** The published messages, if the run included a subscriber. */
  readonly messages?: readonly Message[]
  /** The queued jobs, if the run included a worker. */
  readonly jobs?: readonly Job[]
  /** The states that the client reported, if any. */
  readonly states?: readonly ClientState[]
}

/** The writes that were acknowledged. */
export const acknowledged = (history: History): readonly Op[] => history.ops.filter((op) => op.outcome === 'ok')

/**
 * Reads an error as a verdict on the write. Only the client knows whether it sent the command once, so only its own
 * `outcome: 'not-executed'` is proof. Not even a refusal by the server is: the client may have sent the command before,
 * to a server that executed it and died, and the refusal is the answer to the second try.
 */
export const outcomeOf = (error: unknown): Exclude<Outcome, 'ok'> =>
  typeof error === 'object' && error !== null && 'outcome' in error && error.outcome === 'not-executed'
    ? 'fail'
    : 'unknown'
