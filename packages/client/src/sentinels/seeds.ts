import { isIP } from 'node:net'
import type { SwitchmasterError } from '../base/errors.js'
import type { Seed } from '../options/resolved.js'
import { hostNames } from '../server/host-names.js'
import { sentinelError } from './errors.js'
import type { Endpoint } from './members.js'

/** Resolves a host name to all its addresses. */
export type Resolver = (host: string, family: number) => Promise<readonly string[]>

export const systemResolver: Resolver = async (host, family) =>
  (await hostNames.resolve(host, family)).addresses.map(({ address }) => address)

/**
 * Seeds as they resolve now. Names stay names: behind one there may be several sentinels (a headless Service), and
 * other ones after a restart, so it is asked again each time.
 */
export const resolveSeed = async (seed: Seed, defaultFamily: number, resolve: Resolver): Promise<Endpoint[]> => {
  const { host, port, family = defaultFamily } = seed
  if (isIP(host) !== 0) return [{ host, port, servername: seed.servername }]
  const addresses = await resolve(host, family)
  return [...new Set(addresses)].map((address) => ({ host: address, port, servername: seed.servername ?? host }))
}

/** The seeds that a client was given. Each is resolved on its own, so that a slow name does not hold up the others. */
export class Seeds {
  readonly #states: SeedState[]
  readonly #family: number
  readonly #resolve: Resolver

  constructor(seeds: readonly Seed[], defaultFamily: number, resolve: Resolver) {
    this.#states = seeds.map((seed) => ({ seed, endpoints: [], error: undefined, pending: undefined }))
    this.#family = defaultFamily
    this.#resolve = resolve
  }

  /** A name that no longer resolves keeps its last addresses. */
  get endpoints(): readonly Endpoint[] {
    return this.#states.flatMap(({ endpoints }) => endpoints)
  }

  /** Why one of the names does not resolve. */
  get error(): SwitchmasterError | undefined {
    return this.#states.find(({ error }) => error)?.error
  }

  /** The names that have neither resolved nor failed yet. */
  get unresolved(): readonly string[] {
    return this.#states.flatMap(({ seed, endpoints, error }) => (endpoints.length > 0 || error ? [] : seed.host))
  }

  /** Resolves the seeds again, and calls `changed` after each. */
  renew(changed: () => void): void {
    for (const state of this.#states) state.pending ??= this.#renew(state).then(changed)
  }

  async #renew(state: SeedState): Promise<void> {
    try {
      state.endpoints = await resolveSeed(state.seed, this.#family, this.#resolve)
      state.error = undefined
    } catch (error) {
      state.error = sentinelError(state.seed, error)
    }
    state.pending = undefined
  }
}

interface SeedState {
  readonly seed: Seed
  endpoints: readonly Endpoint[]
  error: SwitchmasterError | undefined
  pending: Promise<void> | undefined
}
