import 'reflect-metadata'
import { Logger } from '@nestjs/common'
import { firstValueFrom } from 'rxjs'
import { messages } from '../shared/messages.mjs'

// The Redis transport makes its connections itself. To give it clients, the two methods that do so are replaced.

Logger.overrideLogger(false)

/** Without `retryAttempts` NestJS never reconnects. */
const RETRIES = { retryAttempts: 100, retryDelay: 100 }

export const receive = async ({ library: { ServerRedis }, connect, options, prefix }, handled) => {
  class Service extends ServerRedis {
    createRedisClient = async () => connect({ lazyConnect: true })
  }
  const service = options ? new ServerRedis({ ...options, ...RETRIES }) : new Service({})
  service.addHandler(prefix, async (id) => {
    handled(id)
    return id
  })
  await new Promise((resolve, reject) => service.listen((error) => (error ? reject(error) : resolve())))
}

export const start = async ({ library: { ClientRedis }, connect, options, prefix, startReceiver }) => {
  class Caller extends ClientRedis {
    createClient = async () => connect({ lazyConnect: true })
    // NestJS would reject every request while a client reconnects, although the client holds it.
    registerReconnectListener() {}
  }
  const handled = []
  startReceiver((id) => handled.push(id))
  const caller = options ? new ClientRedis({ ...options, ...RETRIES }) : new Caller({})
  await caller.connect()
  const { work, arrived } = messages((id) => firstValueFrom(caller.send(prefix, id)).then(arrived))
  return { work, found: () => handled }
}
