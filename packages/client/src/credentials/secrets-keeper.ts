import { isDeepStrictEqual } from 'node:util'
import type { RedisOptions } from 'ioredis'
import type { Secrets } from '../options/resolved.js'
import type { Credentials, CredentialsProvider } from '../options/types.js'
import { ProvidedCredentials } from './provided.js'

/**
 * Keeps the secrets among a client's options up to date with the files and the provider they come from. Only what has changed at its
 * source is written: a program may set `redis.options.password` itself, and has the last word then.
 */
export class SecretsKeeper {
  readonly provided: ProvidedCredentials | undefined
  readonly #read: () => Secrets
  #last: Secrets
  #answer: Credentials | undefined
  #overridden: Pick<RedisOptions, 'username' | 'password'> | undefined

  constructor(read: () => Secrets, provider?: CredentialsProvider) {
    this.provided = provider && ProvidedCredentials.by(provider)
    this.#read = read
    this.#last = read()
  }

  /** As they were read last. */
  get latest(): Secrets {
    return this.#last
  }

  /** Throws `CONFIG_INVALID` where a file cannot be read. */
  refresh(options: RedisOptions): void {
    const now = { ...this.#read(), ...this.#provided() } as Secrets
    const names = Object.keys({ ...(this.provided ? { username: undefined } : {}), ...now }) as Array<keyof Secrets>
    for (const name of names) {
      if (isDeepStrictEqual(now[name], this.#last[name])) continue
      const isOverridden = this.#overridden && name in this.#overridden
      Object.assign(isOverridden ? (this.#overridden ?? {}) : options, { [name]: now[name] })
    }
    this.#last = now
  }

  /** The program has sent AUTH: from now on its connections authenticate that way, whatever the sources say. */
  override(options: RedisOptions, credentials: Credentials): void {
    this.#overridden ??= { username: options.username, password: options.password }
    Object.assign(options, credentials)
  }

  /** The credentials that the options would have without {@link override}. */
  get overridden(): Pick<RedisOptions, 'username' | 'password'> | undefined {
    return this.#overridden
  }

  /** A provider that names no user leaves the configured one. What it gave stands until it has answered again. */
  #provided(): Partial<Credentials> {
    this.#answer = this.provided?.latest ?? this.#answer
    if (!this.#answer) return {}
    const { username, password } = this.#answer
    return username === undefined ? { password } : { username, password }
  }

  /** The same, with an answer of the provider that is new. */
  async renew(options: RedisOptions): Promise<void> {
    await this.provided?.renew()
    this.refresh(options)
  }

  /** The same where a file that cannot be read is no reason to give up what was read before. */
  tryRefresh(options: RedisOptions, report: (error: unknown) => void = () => {}): void {
    try {
      this.refresh(options)
    } catch (error) {
      report(error)
    }
  }
}
