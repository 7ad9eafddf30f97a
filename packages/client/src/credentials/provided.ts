import { systemClock } from '../base/clock.js'
import { configError, SwitchmasterError, userFunctionError } from '../base/errors.js'
import { outside } from '../base/outside.js'
import { unlessAborted } from '../base/unless-aborted.js'
import type { Credentials, CredentialsProvider } from '../options/types.js'

/** Several clients ask at about the same time: they get the same answer. */
const NEW_MS = 1000

/** A question that has no answer after this may never get one. */
const PATIENCE_MS = 10_000

/** ACL users are not replicated: a replica may refuse good credentials for ever. */
const REPLICA_REFUSAL_MS = 5000

/** What a program's provider has said last: one for all clients that were given the same function. */
export class ProvidedCredentials {
  static readonly #all = new WeakMap<CredentialsProvider, ProvidedCredentials>()
  readonly #provider: CredentialsProvider
  #latest: Credentials | undefined
  #answeredAt = Number.NEGATIVE_INFINITY
  #askedAt = 0
  #refusedByReplicaAt = Number.NEGATIVE_INFINITY
  #asking: Promise<void> | undefined

  private constructor(provider: CredentialsProvider) {
    this.#provider = provider
  }

  static by(provider: CredentialsProvider): ProvidedCredentials {
    const known = ProvidedCredentials.#all.get(provider) ?? new ProvidedCredentials(provider)
    ProvidedCredentials.#all.set(provider, known)
    return known
  }

  get latest(): Credentials | undefined {
    return this.#latest
  }

  /** Resolves when there are any: only the first connection waits for that, and the first after a refusal. */
  async known(signal: AbortSignal): Promise<void> {
    if (this.#latest) return
    try {
      await unlessAborted(this.renew(), signal)
    } finally {
      // Whoever tries next asks anew: this question may never be answered.
      if (signal.aborted) this.#asking = undefined
    }
  }

  /** Asks the provider. Rejects with `CONFIG_INVALID` where it fails, or its answer makes no sense. */
  renew(): Promise<void> {
    const now = systemClock.now()
    if (now - this.#answeredAt < NEW_MS) return Promise.resolve()
    if (this.#asking && now - this.#askedAt < PATIENCE_MS) return this.#asking
    this.#askedAt = now
    const asking = outside(() => this.#ask()).finally(() => {
      if (this.#asking === asking) this.#asking = undefined
    })
    this.#asking = asking
    return asking
  }

  /** A server has refused them: nobody connects with them again before the provider was asked. */
  refused(): void {
    this.#latest = undefined
    this.#answeredAt = Number.NEGATIVE_INFINITY
    this.#asking = undefined
  }

  /** The same as {@link refused}, but at most once in a while, however many clients and replicas there are. */
  refusedByReplica(): void {
    const now = systemClock.now()
    if (now - this.#refusedByReplicaAt < REPLICA_REFUSAL_MS) return
    this.#refusedByReplicaAt = now
    this.refused()
  }

  async #ask(): Promise<void> {
    try {
      this.#latest = checked(await this.#provider())
      this.#answeredAt = systemClock.now()
    } catch (error) {
      throw error instanceof SwitchmasterError ? error : userFunctionError(error)
    }
  }
}

/** Says what is wrong, and never what was given: this is where passwords are. */
const checked = (given: unknown): Credentials => {
  const { username, password } = (given ?? {}) as Partial<Record<keyof Credentials, unknown>>
  if (typeof password === 'string' && (username === undefined || typeof username === 'string')) {
    return { username, password }
  }
  throw configError('Expected credentials() to return { username, password } or { password }, with string values.')
}
