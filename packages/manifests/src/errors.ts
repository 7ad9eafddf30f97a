/** Identifies the kind of failure. Match on the code, because messages may change. */
export type ManifestsErrorCode =
  | 'OPTIONS_INVALID'
  | 'OVERLAY_UNKNOWN'
  | 'OVERLAYS_EXCLUDE'
  | 'KUSTOMIZATION_INVALID'
  | 'CLUSTER_UNREACHABLE'
  | 'NAMESPACE_MISSING'
  | 'SECRET_MISSING'
  | 'REFUSED'
  | 'NOT_READY'
  | 'NOT_DONE'
  | 'ABORTED'

/**
 * The error that this package throws. Nothing has been applied if the code is `OPTIONS_INVALID`, `OVERLAY_UNKNOWN`,
 * `OVERLAYS_EXCLUDE`, `KUSTOMIZATION_INVALID`, `NAMESPACE_MISSING` or `SECRET_MISSING`.
 *
 * @example
 * ```ts
 * await apply(kubeConfig, { overlays: ['tls'] }).catch((error) => {
 *   if (error instanceof ManifestsError && error.code === 'NOT_READY') console.error(error.message)
 * })
 * ```
 */
export class ManifestsError extends Error {
  /** The kind of failure, which is stable across versions. */
  readonly code: ManifestsErrorCode

  constructor(code: ManifestsErrorCode, message: string, cause?: unknown) {
    super(message, cause === undefined ? undefined : { cause })
    this.name = 'ManifestsError'
    this.code = code
  }
}

/** Creates an `OPTIONS_INVALID` error. */
export const refuse = (message: string): ManifestsError => new ManifestsError('OPTIONS_INVALID', message)

/** The message of anything that can be thrown. */
export const messageOf = (error: unknown): string => (error instanceof Error ? error.message : String(error))
