import { outcomeOf, Redis } from '@switchmaster/client'
import { expect, it, onTestFinished } from 'vitest'
import { startLocal } from '../../../../e2e/src/index.js'
import { errorsOf, next, optionsFor } from '../support.js'

const ofFailure = (reply: Promise<unknown>) => reply.then(() => 'resolved', outcomeOf)
const ofBatch = (batch: { exec(): Promise<unknown> }) => batch.exec().then(outcomeOf, outcomeOf)

it.each([{}, { durable: false }])('outcomeOf() never denies a write that has run, with %j', async (options) => {
  await using cluster = await startLocal({ replicas: 1, sentinels: 1 })
  await using redis = new Redis(optionsFor(cluster, options))
  await using offline = new Redis(optionsFor(cluster, { ...options, enableOfflineQueue: false }))
  expect(await ofFailure(offline.incr('n'))).toBe('not-executed')
  await redis.set('text', 'a')
  const WRITE_THEN_FAIL = "redis.call('INCR', 'n') return redis.call('INCR', 'text')"
  redis.defineCommand('half', { lua: WRITE_THEN_FAIL, numberOfKeys: 0 })
  expect({
    command: await ofFailure(redis.lpush('text', 1)),
    script: await ofFailure(redis.eval(WRITE_THEN_FAIL, 0)),
    defined: await ofFailure(redis.half()),
    missingScript: await ofFailure(redis.evalsha('0'.repeat(40), 0)),
    pipeline: await ofBatch(redis.pipeline().incr('n').get('n')),
    partOfPipeline: await ofBatch(redis.pipeline().incr('n').incr('text')),
    failedPipeline: await ofBatch(redis.pipeline().incr('text').incr('text')),
    transaction: await ofBatch(redis.multi().incr('n')),
    partOfTransaction: await ofBatch(redis.multi().incr('n').incr('text')),
    abortedTransaction: await ofBatch(redis.multi().incr('n').call('set')),
  }).toEqual({
    command: 'not-executed',
    script: 'unknown',
    defined: 'unknown',
    missingScript: 'not-executed',
    pipeline: 'executed',
    partOfPipeline: 'unknown',
    failedPipeline: 'not-executed',
    transaction: 'executed',
    partOfTransaction: 'unknown',
    abortedTransaction: 'not-executed',
  })
  expect(await redis.get('n')).toBe('6')
  expect(await ofBatch(redis.pipeline().multi().incr('text').exec())).toBe('unknown')
  await redis.watch('n')
  await cluster.command(cluster.master, 'SET', 'n', 0)
  expect([await ofBatch(redis.pipeline().multi().incr('n').exec()), await redis.get('n')]).toEqual(['unknown', '0'])
  await redis.close()
  expect(await ofFailure(redis.incr('n'))).toBe('not-executed')
  expect([new Error('other'), 'text', null, undefined, [1]].map(outcomeOf)).toEqual(Array(5).fill('unknown'))
})

it('in an outage, a pipeline is not called executed, and a write that nobody awaits is reported', async () => {
  await using cluster = await startLocal({ replicas: 1, sentinels: 1, downAfterMs: 60_000 })
  const clients = [{ commandTimeout: 500 }, { maxRetriesPerRequest: 1 }].map(
    (options) => new Redis(optionsFor(cluster, options)),
  )
  const [timed, impatient] = clients
  const rejected = clients.map((redis) => {
    onTestFinished(() => redis.disconnect())
    errorsOf(redis)
    return new Promise((resolve) => redis.once('rejected', (error, name) => resolve([name, outcomeOf(error)])))
  })
  for (const redis of clients)
    await expect.poll(() => redis.incr('warm').catch(() => 0), { timeout: 10_000 }).toBeGreaterThan(0)
  await cluster.pause(cluster.master)
  // Vitest fails the run for an unhandled rejection.
  for (const redis of clients) void redis.incr('n')
  expect(await rejected[0]).toEqual(['incr', 'unknown'])
  await Promise.all([next(timed, 'close'), cluster.kill(cluster.master)])
  expect(await rejected[1]).toEqual(['incr', 'unknown'])
  expect(await ofBatch(timed.pipeline().incr('a').incr('b'))).toBe('not-executed')
  expect(await ofFailure(impatient.incr('a'))).toBe('not-executed')
})
