import { expect, it } from 'vitest'
import type { PooledRedis } from '../../../src/pool/connection.js'
import { ConnectionFactory } from '../../../src/pool/factory.js'
import { VirtualTime } from '../topology-model/world/virtual-time.js'

it('where no connection can be made it tries again later, until the pool closes', async () => {
  const clock = new VirtualTime()
  const template = {} as PooledRedis
  const closing = new AbortController()
  const errors: unknown[] = []
  const make = () => {
    throw new Error('the file with the password is gone')
  }
  const surroundings = { clock, random: () => 0.5, template, make }
  const factory = new ConnectionFactory(surroundings, closing.signal, (error) => errors.push(error))
  const created = factory.create()
  while (clock.now() < 60_000 && clock.step()) await new Promise(process.nextTick)
  expect(errors.length).toBeGreaterThan(20)
  expect(errors.length).toBeLessThan(60)
  expect(factory.problem).toBe(errors.at(-1))
  closing.abort()
  expect(await created).toBe(template)
})
