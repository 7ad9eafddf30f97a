import { type Options, Redis } from '@switchmaster/client'
import { expect, it } from 'vitest'
import { startLocal } from '../../../../e2e/src/index.js'
import { atNight } from '../../../../e2e/test/rounds.js'
import { errorsOf, optionsFor } from '../support.js'

const waitFor = (seconds: number) =>
  `local from = redis.call('time')[1] repeat until redis.call('time')[1] - from > ${seconds} return 1`
const WRITE = "return redis.call('incr', KEYS[1])"
const READ = "return redis.call('get', KEYS[1])"

it.each<[string, Options, string]>([
  ['durable', { durable: true }, 'UNCERTAIN_WRITE'],
  ...atNight<[string, Options, string]>(
    ['all retried', { maxRetriesPerRequest: null }, 'UNCERTAIN_WRITE'],
    ['reads', {}, 'REPLY_LOST'],
  ),
])('%s: a slow script stalls two masters, and the commands around it go on', async (mode, options, code) => {
  await using cluster = await startLocal({ replicas: 3, downAfterMs: 1000, failoverTimeoutMs: 2000, hooks: true })
  await using redis = new Redis(optionsFor(cluster, options))
  errorsOf(redis)
  await redis.set('ready', 1)
  const run = (source: string) => (mode === 'reads' ? redis.eval_ro(source, 1, 'n') : redis.eval(source, 1, 'n'))
  const quick = mode === 'reads' ? READ : WRITE
  const before = run(quick)
  // The script must outlast any failover, but the sentinels kill one that only reads after 5 s.
  const slow = run(mode === 'reads' ? waitFor(4) : `redis.call('set', 'slow', 1) ${waitFor(30)}`).catch(
    (error) => error,
  )
  const around = Promise.all([before, run(quick), redis.get('n')])
  expect(await slow).toMatchObject({ code, message: expect.stringContaining('stopped replying during EVAL') })
  const replies = await around
  if (mode === 'durable') expect(replies).toEqual([1, 2, '2'])
  const switches = cluster.events.all.filter((event) =>
    /\+switch-master.*sentinel-0|sentinel-0.*\+switch-master/.test(JSON.stringify(event)),
  )
  expect(switches.length).toBeLessThanOrEqual(2)
})
