import { startLocal } from '@switchmaster/e2e'
import { Redis } from 'ioredis'
import { afterAll, expect, it } from 'vitest'
import { ioredisDriver } from '../../../src/bench/local/speed/drivers.js'
import {
  dataCommands,
  KEY_PREFIX,
  verify,
  WORKLOADS,
  type WorkloadName,
} from '../../../src/bench/local/speed/workloads.js'

const cluster = await startLocal({ replicas: 0, sentinels: 1 })
const redis = new Redis({ host: cluster.master.host, port: cluster.master.port })
const driver = ioredisDriver(redis)
await Promise.all(dataCommands().map(([name = '', ...args]) => redis.call(name, ...args)))

afterAll(async () => {
  redis.disconnect()
  await cluster.close()
})

/** A client that repeats its first reply instead of sending the other calls of this kind. */
const repeating = (method: keyof Driver): Driver => {
  let first: Promise<unknown> | undefined
  return { ...driver, [method]: (...args: unknown[]) => (first ??= Reflect.apply(driver[method], driver, args)) }
}

it.for(Object.keys(WORKLOADS) as WorkloadName[])('%s accepts a correct client, and no shortcut', async (name) => {
  await verify(driver, name, 8)
  await redis.del(await redis.keys('written:*').then((keys) => [...keys, 'none']))
  await expect(verify(repeating(name.split('-')[0] as keyof Driver), name, 8)).rejects.toThrow('Wrong reply')
})

it('notices a client that ignores its key prefix', async () => {
  await expect(verify(driver, 'incr', 8, KEY_PREFIX)).rejects.toThrow('expected "app:", got ""')
})
