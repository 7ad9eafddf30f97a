/** The codes of {@link HarnessError}. Errors of the client under test never use them. */
export type HarnessErrorCode =
  | 'OPTIONS_INVALID'
  | 'REDIS_SERVER_MISSING'
  | 'OPENSSL_MISSING'
  | 'NETWORK_UNAVAILABLE'
  | 'NETWORK_DIRECT'
  | 'START_FAILED'
  | 'PORT_TAKEN'
  | 'NODE_STATE'
  | 'COMMAND_FAILED'
  | 'CLIENT_FAILED'
  | 'KIND_UNAVAILABLE'
  | 'POD_FAILED'
  | 'NO_MASTER'
  | 'FAILOVER_REFUSED'
  | 'TIMED_OUT'
  | 'CLOSED'

/**
 * An error of the harness itself, such as a server that does not start. The message includes the servers' output.
 *
 * @example
 * ```ts
 * await cluster.waitHealthy({ timeoutMs: 5_000 }).catch((error) => {
 *   if (error instanceof HarnessError && error.code === 'TIMED_OUT') console.error(error.message)
 * })
 * ```
 */
export class HarnessError extends Error {
  /** A stable identifier for the error. */
  readonly code: HarnessErrorCode

  constructor(code: HarnessErrorCode, message: string, cause?: unknown) {
    super(message, cause === undefined ? undefined : { cause })
    this.name = 'HarnessError'
    this.code = code
  }
}

/** The message of anything that can be thrown. */
export const messageOf = (error: unknown): string => (error instanceof Error ? error.message : String(error))
