import { Readable } from 'node:stream'
import { hook, type Internals, type Sendable } from '../ioredis/internals.js'
import { onReply } from '../ioredis/on-reply.js'
import { abilitiesOf, versionInHello } from '../server/description.js'
import { hoistPushes } from './nested-pushes.js'

/** Learns each connection's server version from the handshake, and adapts the connection to an old server. */
export class ServerVersion {
  #abilities = abilitiesOf(undefined)
  #stopHoisting: (() => void) | undefined

  constructor(redis: Internals) {
    hook(redis, 'setStatus', (base, status, argument) => {
      // The start of a connection is the only point that is known to lie between two replies.
      if (status === 'connect' && redis.stream instanceof Readable) this.#stopHoisting = hoistPushes(redis.stream)
      base(status, argument)
    })
  }

  get mayHaveFieldExpiry(): boolean {
    return this.#abilities.mayHaveFieldExpiry
  }

  /** Takes the HELLO of a handshake. */
  greeting(hello: Sendable): void {
    onReply(hello, (_error, reply) => {
      this.#abilities = abilitiesOf(versionInHello(reply))
      if (this.#abilities.keepsPushesOutOfReplies) this.#stopHoisting?.()
    })
  }
}
