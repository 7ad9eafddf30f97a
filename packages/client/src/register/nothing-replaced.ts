import type { Unreplaceable } from './libraries.js'

/** What is known of a process in which no client has been replaced. */
export interface Evidence {
  readonly isExiting: boolean
  /** Whether the process looks like npm, a build tool or a launcher, which only inherit `NODE_OPTIONS`. */
  readonly isTool: boolean
  /** The titles of the loaded copies of ioredis that can be replaced. */
  readonly copies: readonly string[]
  /** Whether the main file could load ioredis. Frameworks load a route's packages at its first request. */
  readonly hasIoredisInstalled: boolean
  /** Whether a loaded copy has made a client without sentinels. */
  readonly hasPlainClient: boolean
  /** A client in the main file, or a loaded node-redis. It has opened no connection yet. */
  readonly unreplaceable: Unreplaceable | undefined
  /** Whether a `SWITCHMASTER_*` variable sets an option. */
  readonly hasOptions: boolean
}

/** Why such a client is not replaced, and what helps. */
export const describeUnreplaceable = ({ library, file }: Unreplaceable): string =>
  library === 'ioredis'
    ? `ioredis is inside a bundle (${file}), where it cannot be replaced. Mark ioredis as external: in Next.js, add it ` +
      'to serverExternalPackages.'
    : `node-redis (${file}) cannot be replaced, because register supports only ioredis and iovalkey. Use ioredis or ` +
      '@switchmaster/client for the clients with sentinels.'

/** The reason to warn that nothing was replaced, or `undefined` where that is no sign of a mistake. */
export const whyNothingReplaced = (evidence: Evidence): string | undefined => {
  const { isExiting, isTool, copies, hasIoredisInstalled, hasPlainClient, unreplaceable, hasOptions } = evidence
  const noSentinels = `it has loaded ${copies.join(' and ')}, but has made no client that uses the sentinels option.`
  if (hasPlainClient) return noSentinels
  if (isTool) return undefined
  // A running process that has a replaceable ioredis may make its first client at any time.
  if (copies.length > 0) return isExiting ? noSentinels : undefined
  if (unreplaceable) return describeUnreplaceable(unreplaceable)
  // A short script without Redis, such as a health check, shares the environment of its application.
  return isExiting || !hasOptions || hasIoredisInstalled ? undefined : 'it has not loaded ioredis.'
}
