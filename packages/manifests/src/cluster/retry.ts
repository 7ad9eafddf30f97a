import type { Clock } from './clock.js'

/** client-go's limit for responses that carry Retry-After. */
const MAX_RETRIES = 10
/** Fewer without that header, because the API server also reports some permanent faults as 500. */
const MAX_BACKOFFS = 5
const FIRST_BACKOFF_MS = 250

const BROKEN_CONNECTION: ReadonlySet<unknown> = new Set(['ECONNRESET', 'EPIPE', 'UND_ERR_SOCKET'])

/** What limits the retries of one request. */
export interface RetryLimits {
  readonly clock: Clock
  /** No retry starts later than this after the first failure. */
  readonly retryForMs: number
}

const field = (value: unknown, key: string): unknown =>
  typeof value === 'object' && value !== null ? Reflect.get(value, key) : undefined

/** The HTTP status of a failed request, or undefined if there was no response. */
export const statusCode = (error: unknown): number | undefined => {
  const code = error instanceof Error ? field(error, 'code') : undefined
  return typeof code === 'number' ? code : undefined
}

const isBroken = (error: unknown): boolean =>
  error instanceof Error && (BROKEN_CONNECTION.has(field(error, 'code')) || isBroken(error.cause))

/** Whether the same request may succeed later: the server is overloaded or failing, or the connection broke. */
export const isTransient = (error: unknown): boolean => {
  const status = statusCode(error)
  return status === undefined ? isBroken(error) : status === 429 || (status >= 500 && status !== 501)
}

/** The delay that the response asks for. Like client-go, this reads only the form in seconds. */
export const retryAfterMs = (error: unknown): number | undefined => {
  const seconds = String(field(field(error, 'headers'), 'retry-after'))
  return /^\d+$/.test(seconds) ? Number(seconds) * 1_000 : undefined
}

const delayAfter = (error: unknown, retries: number): number | undefined => {
  const asked = retryAfterMs(error)
  if (retries >= (asked === undefined ? MAX_BACKOFFS : MAX_RETRIES)) return undefined
  return asked ?? FIRST_BACKOFF_MS * 2 ** retries
}

/** Calls `attempt` until it succeeds or a limit is reached, and then rejects with its last error. */
export const retrying = async <T>(
  { clock, retryForMs }: RetryLimits,
  attempt: (isRetry: boolean) => Promise<T>,
  mayRetry: (error: unknown) => boolean,
  signal: AbortSignal,
): Promise<T> => {
  let deadline: number | undefined
  for (let retries = 0; ; retries++) {
    try {
      return await attempt(retries > 0)
    } catch (error) {
      const delay = mayRetry(error) ? delayAfter(error, retries) : undefined
      if (delay === undefined) throw error
      deadline ??= clock.now() + retryForMs
      if (clock.now() + delay > deadline) throw error
      await clock.sleep(delay, signal)
    }
  }
}

/**
 * Opens the WebSocket of an exec or a port-forward. Only a handshake rejected with 429 or 503 is retried: after any other
 * failure the command may have started. The library does not expose Retry-After here, so the backoff applies.
 */
export const openingStream = <T>(limits: RetryLimits, open: () => Promise<T>, signal: AbortSignal): Promise<T> =>
  retrying(
    limits,
    // The library rejects with an ErrorEvent, which wraps the error.
    () => open().catch((event: unknown) => Promise.reject(field(event, 'error') ?? event)),
    (error) => /^Unexpected server response: (429|503)$/.test(String(field(error, 'message'))),
    signal,
  )
