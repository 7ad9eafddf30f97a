import { Redis as IORedis, type RedisOptions } from 'ioredis'
import { Adapter } from './adapter.js'
import { checkIoredis, type Internals } from './internals.js'
import { CLIENT_METHODS } from './methods.js'

/** A connection that the client opens for its own purposes, to a sentinel or a replica. Tracers do not see it. */
export class SideClient extends IORedis {
  static {
    Object.setPrototypeOf(SideClient.prototype, CLIENT_METHODS)
  }

  readonly adapter: Adapter = new Adapter(this)

  /** It connects when `connect()` is called, which must follow `adapter.use()`. */
  constructor(options: RedisOptions) {
    checkIoredis()
    super({ ...options, lazyConnect: true } as RedisOptions & { replyMapping?: 'legacy' })
    this.adapter.becomeSideConnection()
  }

  override connect(): Promise<void> {
    return (this as unknown as Internals)._connect()
  }

  /** Frees the socket at once, without a goodbye that a frozen peer would never answer. */
  destroy(): void {
    // A client that has ended would start a timer for a socket that is closed already.
    if (this.status !== 'end') this.disconnect()
    this.adapter.destroySocket()
  }
}
