import { Redis } from '@switchmaster/client'
import { expect, it } from 'vitest'
import { startLocal } from '../../../../e2e/src/index.js'
import { errorsOf, optionsFor } from '../support.js'

it('300 clients that start at once all write, and one of them asks what the commands of the server do', async () => {
  await using cluster = await startLocal({ replicas: 1, sentinels: 3 })
  const { master } = cluster
  await cluster.command(master, 'CONFIG', 'RESETSTAT')
  const clients = Array.from({ length: 300 }, () => new Redis(optionsFor(cluster)))
  for (const redis of clients) errorsOf(redis)
  const answers = await Promise.all(clients.map((redis, i) => redis.set(`key:${i}`, 1)))
  expect(new Set(answers)).toEqual(new Set(['OK']))
  expect(await cluster.command(master, 'INFO', 'commandstats')).toMatch(/^cmdstat_command:calls=1,/m)
  await Promise.all(clients.map((redis) => redis.close()))
})
