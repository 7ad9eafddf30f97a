import { nextTick } from '../base/clock.js'
import { configError } from '../base/errors.js'
import type { Adapter } from '../ioredis/adapter.js'
import { query } from '../ioredis/command.js'
import type { Stage, Status } from '../ioredis/stage.js'
import { parseInfo } from '../server/info.js'
import { connectedReplicas } from '../server/replication.js'

const hasReplicas = (): Error =>
  configError(
    'This server has replicas, but a standalone client would wait for none and follow no failover. Unset ' +
      'SWITCHMASTER_STANDALONE or the option standalone, and set REDIS_SENTINELS.',
  )

/** Refuses each connection of a standalone client to a server that has replicas, as a wrong password would. */
export class StandaloneGuard implements Stage {
  readonly #redis: Adapter

  constructor(redis: Adapter) {
    this.#redis = redis
  }

  status(status: Status): void {
    const redis = this.#redis
    if (status !== 'connect') return
    const check = query('info', ['replication'], (error, reply) => {
      if (!error && connectedReplicas(parseInfo(String(reply))).length > 0) redis.refuseConnection(hasReplicas())
    })
    // By then, ioredis has written its login. The reply precedes that of any command of the application.
    nextTick(() => redis.status === 'connect' && redis.transmit(check))
  }
}
