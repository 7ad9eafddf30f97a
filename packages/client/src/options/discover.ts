import { resolve } from './resolve.js'
import type { Resolved } from './resolved.js'
import { readTextFile } from './text.js'
import type { Environment, ReadFile } from './types.js'

/** The connection settings found in the environment, before options are applied. */
export type Discovered = Resolved

/** Options of {@link discover}. */
export interface DiscoverOptions {
  /** The sentinels' Kubernetes Service, as in `SwitchmasterOptions`. Default: `redis-sentinel`. */
  readonly service?: string | undefined
  /** Default: `process.env`. */
  readonly env?: Environment | undefined
  /** Reads the files of `..._FILE` variables. Default: reads from the file system. */
  readonly readFile?: ReadFile | undefined
}

/**
 * Returns the settings that `new Redis()` would use, and the source of each. It reads environment variables and the
 * files that they refer to, and opens no connections.
 *
 * Throws `SENTINELS_NOT_CONFIGURED` if no address is configured, and `CONFIG_INVALID` if a variable is invalid or a
 * file is unreadable.
 *
 * @example
 * ```ts
 * const found = discover({ service: 'cache' })          // CACHE_SERVICE_HOST, CACHE_SERVICE_PORT
 * if (found.kind === 'sentinel') console.log(found.masterName, found.seeds)
 * console.table(found.provenance)                       // secrets are '******'
 * ```
 */
export const discover = (options?: DiscoverOptions): Discovered => {
  const { service, env, readFile } = options ?? {}
  // Whoever prints what was found is not to print the passwords in it.
  return Object.defineProperty(resolve([{ service }], env ?? process.env, readFile ?? readTextFile), 'ioredis', {
    enumerable: false,
  })
}
