import 'reflect-metadata'
import { Logger } from '@nestjs/common'
import { firstValueFrom, timeout } from 'rxjs'

Logger.overrideLogger(false)

/** The Redis transport, which makes its connections itself. To give it clients, the two methods that do so are replaced. */
export const start = async ({ library: { ClientRedis, ServerRedis }, connect, options, prefix }) => {
  class Service extends ServerRedis {
    createRedisClient = async () => connect({ lazyConnect: true })
  }
  class Caller extends ClientRedis {
    createClient = async () => connect({ lazyConnect: true })
    // NestJS would reject every request while a client reconnects, although the client holds it.
    registerReconnectListener() {}
  }
  const answered = []
  // Without `retryAttempts` NestJS never reconnects.
  const transport = { ...options, retryAttempts: 100, retryDelay: 100 }
  const service = options ? new ServerRedis(transport) : new Service({})
  service.addHandler(prefix, async (id) => {
    answered.push(id)
    return id
  })
  await new Promise((resolve, reject) => service.listen((error) => (error ? reject(error) : resolve())))
  const caller = options ? new ClientRedis(transport) : new Caller({})
  await caller.connect()
  return {
    work: (id) => firstValueFrom(caller.send(prefix, id).pipe(timeout(500))),
    found: () => answered,
  }
}
