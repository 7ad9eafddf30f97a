import type { EventEmitter } from 'node:events'
import { Readable } from 'node:stream'
import type { Redis as IORedis } from 'ioredis'
import { systemClock } from '../base/clock.js'
import { reading } from '../base/reading.js'
import type { TopologyConnector } from '../connection/connector.js'
import { SilenceGuard } from '../connection/silence-guard.js'
import { keepLoggedOn } from '../credentials/log-on.js'
import type { SecretsKeeper } from '../credentials/secrets-keeper.js'
import { hook, internals } from '../ioredis/internals.js'
import { skipReadyCheck } from '../ioredis/ready-check.js'
import type { ResolvedSentinel } from '../options/resolved.js'
import { Delivery } from './delivery.js'
import { readNewsBeforeReplies } from './news-before-replies.js'
import type { DeliveryOptions } from './options.js'
import { Recovery } from './recovery.js'

/** Makes an ioredis client follow its master. `base` has the methods of ioredis that the client overrides. */
export const follow = (
  client: Pick<IORedis, 'options'> & Pick<EventEmitter, 'emit' | 'once' | 'off'>,
  connector: TopologyConnector,
  { timing, failover, resend }: ResolvedSentinel,
  secrets: SecretsKeeper,
  base: Pick<DeliveryOptions, 'send' | 'fail'>,
): { readonly delivery: Delivery; readonly recovery: Recovery } => {
  const redis = internals(client)
  skipReadyCheck(redis)
  const silence = new SilenceGuard(redis, connector, timing, systemClock)
  const delivery = new Delivery({
    redis,
    connector,
    failover,
    resend,
    clock: systemClock,
    ...base,
    waitedMs: (command) => silence.waitedMs(command),
    behindMs: () => reading.behindMs,
    tellRejected: (error, name) => process.nextTick(() => client.emit('rejected', error, name)),
  })
  hook(redis, 'setStatus', (setStatus, status, argument) => {
    if (status === 'ready' && connector.isForMaster && redis.stream instanceof Readable)
      readNewsBeforeReplies(redis.stream, redis, reading)
    setStatus(status, argument)
  })
  keepLoggedOn({
    client,
    secrets,
    clock: systemClock,
    intervalMs: timing.secretsIntervalMs,
    report: (error) => redis.silentEmit('error', error),
    isInTransaction: () => delivery.transactions.isUnderWay,
  })
  return { delivery, recovery: new Recovery(redis, connector, delivery, silence, timing, systemClock) }
}
