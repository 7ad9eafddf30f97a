import type { AppsV1Api, ConfigurationOptions, CoreV1Api, Exec, KubeConfig, PortForward } from '@kubernetes/client-node'
import { ManifestsError, messageOf } from '../errors.js'
import { type Clock, systemClock } from './clock.js'
import type { ObjectApi } from './object-api.js'
import { isTransient, type RetryLimits, retrying, statusCode } from './retry.js'

const RETRY_FOR_MS = { least: 2_000, most: 60_000 }

/** Stops waiting for `promise` when `signal` says so. What the promise does later is nobody's affair any more. */
const abortable = <T>(promise: Promise<T>, signal: AbortSignal): Promise<T> =>
  new Promise((resolve, reject) => {
    const aborted = () => reject(signal.reason)
    signal.addEventListener('abort', aborted, { once: true })
    promise.then(resolve, reject).finally(() => signal.removeEventListener('abort', aborted))
    if (signal.aborted) aborted()
  })

/** The APIs of one Kubernetes cluster. */
export interface Connection extends RetryLimits {
  readonly objects: ObjectApi
  readonly core: CoreV1Api
  readonly apps: AppsV1Api
  readonly exec: Exec
  readonly portForward: PortForward
  /** For a patch that changes what it has, and leaves the rest. */
  readonly merging: ConfigurationOptions
  /** For a JSON patch (RFC 6902). */
  readonly jsonPatching: ConfigurationOptions
  readonly server: string
}

/**
 * Opens nothing yet: every call makes its own request. The library comes with the first connection, because it takes most of
 * a second: whoever renders need not wait for it. `timeoutMs` is that of the whole command, and also bounds each request's retries.
 */
export const connect = async (
  kubeConfig: KubeConfig,
  timeoutMs: number = RETRY_FOR_MS.most,
  clock: Clock = systemClock,
): Promise<Connection> => {
  const server = kubeConfig.getCurrentCluster()?.server
  if (!server)
    throw new ManifestsError(
      'CLUSTER_UNREACHABLE',
      'The kubeconfig has no current cluster: set KUBECONFIG, or --kubeconfig and --context.',
    )
  const library = await import('@kubernetes/client-node')
  const { ObjectApi } = await import('./object-api.js')
  const { AppsV1Api, CoreV1Api, Exec, PatchStrategy, PortForward, setHeaderOptions } = library
  return {
    objects: ObjectApi.forConfig(kubeConfig),
    core: kubeConfig.makeApiClient(CoreV1Api),
    apps: kubeConfig.makeApiClient(AppsV1Api),
    exec: new Exec(kubeConfig),
    portForward: new PortForward(kubeConfig),
    merging: setHeaderOptions('Content-Type', PatchStrategy.MergePatch),
    jsonPatching: setHeaderOptions('Content-Type', PatchStrategy.JsonPatch),
    server,
    clock,
    retryForMs: Math.min(Math.max(timeoutMs, RETRY_FOR_MS.least), RETRY_FOR_MS.most),
  }
}

/** Whether the API server said that there is no such thing. */
export const isMissing = (error: unknown): boolean => statusCode(error) === 404

/** What the API server said, without the envelope that the client library puts around it. */
const serverMessage = (error: unknown): string => {
  const body = error instanceof Error && 'body' in error ? error.body : undefined
  try {
    const status: unknown = typeof body === 'string' ? JSON.parse(body) : body
    if (typeof status === 'object' && status !== null && 'message' in status) return String(status.message)
  } catch {
    return String(body)
  }
  return messageOf(error)
}

const causes = (error: unknown): string =>
  error instanceof Error
    ? [error.message, error.cause ? causes(error.cause) : ''].filter(Boolean).join(': ')
    : String(error)

/**
 * Makes a request, retries it after transient failures, and turns any other failure except 404 into a ManifestsError.
 * `call` must be idempotent, as reads, deletions and patches with absolute values are. Use {@link create} for a POST.
 */
export const request = async <T>(
  connection: Connection,
  what: string,
  call: (isRetry: boolean) => Promise<T>,
  signal: AbortSignal,
): Promise<T> => {
  try {
    return await retrying(connection, (isRetry) => abortable(call(isRetry), signal), isTransient, signal)
  } catch (error) {
    signal.throwIfAborted()
    if (isMissing(error) || error instanceof ManifestsError) throw error
    if (statusCode(error) !== undefined)
      throw new ManifestsError('REFUSED', `Kubernetes refused ${what}: ${serverMessage(error)}`, error)
    throw new ManifestsError(
      'CLUSTER_UNREACHABLE',
      `Cannot reach the API server at ${connection.server} (${what}): ${causes(error)}`,
      error,
    )
  }
}

/** Creates an object with a fixed name. If a retry finds that it exists, the attempt that seemed to fail has created it. */
export const create = async (
  connection: Connection,
  what: string,
  call: () => Promise<unknown>,
  signal: AbortSignal,
): Promise<void> => {
  const attempt = (isRetry: boolean) =>
    call().catch((error: unknown) => {
      if (!isRetry || statusCode(error) !== 409) throw error
    })
  await request(connection, what, attempt, signal)
}

/** The answer, or undefined when there is no such thing. */
export const orMissing = async <T>(answer: Promise<T>): Promise<T | undefined> => {
  try {
    return await answer
  } catch (error) {
    if (isMissing(error)) return undefined
    throw error
  }
}
