import { Readable } from 'node:stream'
import { hook, type Internals, type Sendable } from '../ioredis/internals.js'
import { onReply } from '../ioredis/on-reply.js'
import { hoistPushes } from './nested-pushes.js'

/** The oldest Redis that was seen to keep invalidations out of its replies. */
const ORDERED_PUSHES = '7.0.15'

/** HPTTL came with Redis 7.4, but Valkey can call itself Redis 7.2. */
const FIELD_EXPIRY = '7.2'

const versionIn = (hello: unknown): string | undefined => {
  const fields = (Array.isArray(hello) ? hello : Object.entries(hello ?? {}).flat()).map(String)
  return fields.includes('version') ? fields[fields.indexOf('version') + 1] : undefined
}

/** Learns each connection's server version from the handshake, and adapts the connection to an old server. */
export class ServerVersion {
  #version: string | undefined
  #stopHoisting: (() => void) | undefined

  constructor(redis: Internals) {
    hook(redis, 'setStatus', (base, status, argument) => {
      // The start of a connection is the only point that is known to lie between two replies.
      if (status === 'connect' && redis.stream instanceof Readable) this.#stopHoisting = hoistPushes(redis.stream)
      base(status, argument)
    })
  }

  get mayHaveFieldExpiry(): boolean {
    return !this.#isBefore(FIELD_EXPIRY)
  }

  /** Takes the HELLO of a handshake. */
  greeting(hello: Sendable): void {
    onReply(hello, (_error, reply) => {
      this.#version = versionIn(reply)
      if (!this.#isBefore(ORDERED_PUSHES)) this.#stopHoisting?.()
    })
  }

  #isBefore(version: string): boolean {
    const [own, other] = [this.#version ?? version, version].map((text) => text.split('.').map(Number))
    const difference = other?.map((part, index) => (own?.[index] ?? 0) - part).find((step) => step !== 0)
    return (difference ?? 0) < 0
  }
}
