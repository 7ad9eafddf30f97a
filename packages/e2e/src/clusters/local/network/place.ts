import type { ClientPlace } from '../../network.js'
import { childEnvironment, connectingFrom } from './source-address.js'

/** A loopback address that clients connect from, and what they are told there. */
export class LocalPlace implements ClientPlace {
  readonly kind = 'client'
  readonly name: string
  readonly #readEnv: () => Readonly<Record<string, string>>
  readonly #source: string

  constructor(name: string, source: string, readEnv: () => Readonly<Record<string, string>>) {
    this.name = name
    this.#readEnv = readEnv
    this.#source = source
  }

  get env(): Readonly<Record<string, string>> {
    return this.#readEnv()
  }

  get childEnv(): Readonly<Record<string, string>> {
    return Object.freeze({ ...this.env, ...childEnvironment(this.#source) })
  }

  run<T>(action: () => T): T {
    return connectingFrom(this.#source, action)
  }
}
