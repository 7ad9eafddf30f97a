import { Redis } from '@switchmaster/client'
import { expect, it } from 'vitest'
import { startLocal } from '../../../../../e2e/src/index.js'
import { NO_MONITORING, startMonitoring } from '../../../../../manifests/test/servers/night/monitoring.js'
import { errorsOf, optionsFor } from '../../support.js'
import { FAULTS, NIGHT_ROWS } from '../faults.js'
import { describeObservation, untruths } from '../judge.js'
import { observe } from '../observe.js'

it.for(NIGHT_ROWS)('every report is true when %s (%s)', async ([name, mode], context) => {
  const seen = await observe(FAULTS[name], mode, NO_MONITORING ? undefined : startMonitoring)
  expect(untruths(FAULTS[name], seen), describeObservation(seen)).toEqual([])
  if (NO_MONITORING) context.skip(`the alerts were not checked: ${NO_MONITORING}`)
})

it('a rolling restart fires no alert', async (context) => {
  if (NO_MONITORING) return context.skip(NO_MONITORING)
  const config = { 'min-replicas-to-write': '1', appendonly: 'yes' }
  await using cluster = await startLocal({ hooks: true, downAfterMs: 2500, config })
  await using monitoring = await startMonitoring(cluster)
  await using plain = new Redis(optionsFor(cluster))
  await using durable = new Redis(optionsFor(cluster, { durable: true }))
  for (const redis of [plain, durable]) errorsOf(redis)
  const write = () => Promise.all([plain.incr('a'), durable.incr('b')])
  using _writer = setInterval(() => write().catch(() => {}), 50)
  const since = Date.now()
  const untilUp = (count: number) =>
    expect.poll(() => monitoring.query('redis_up == 1'), { timeout: 30_000, interval: 250 }).toHaveLength(count)

  for (const server of [...cluster.replicas, cluster.master, ...cluster.sentinels]) {
    await cluster.stop(server)
    await untilUp(5)
    await cluster.start(server)
    await cluster.waitHealthy()
    await untilUp(6)
  }
  await write()
  expect(await monitoring.query(`ALERTS{alertstate="firing"}[${Date.now() - since}ms]`)).toEqual([])
})
