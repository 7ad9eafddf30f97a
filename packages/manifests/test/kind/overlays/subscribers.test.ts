import { expect } from 'vitest'
import { masterDeleted } from '../../../../e2e/src/clusters/kind/under-writers.js'
import { test } from '../../../../e2e/test/kind/kind.js'

/** Publishes with plain ioredis until the key `stop` exists, and prints what its subscriber has received. */
const PROGRAM = `
const subscriber = new (require('@switchmaster/client').Redis)()
const sentinels = [{ host: process.env.REDIS_SENTINEL_SERVICE_HOST, port: 26379 }]
const publisher = new (require('ioredis').Redis)({ sentinels, name: 'mymaster' }).on('error', () => {})
const report = { sent: [], received: [], gaps: [] }
subscriber.on('message', (_, text) => report.received.push(Number(text))).on('message-gap', (gap) => report.gaps.push(gap))
subscriber.subscribe('news').then(async () => {
  while (!(await publisher.exists('stop'))) {
    await publisher.publish('news', report.sent.length)
    report.sent.push(report.sent.length)
    await new Promise((resolve) => setTimeout(resolve, 20))
  }
  await subscriber.ping()
  process.stdout.write(JSON.stringify(report), () => process.exit())
})`

test("a subscriber misses no message when the master's pod is deleted", { timeout: 600_000 }, async ({ start }) => {
  const cluster = await start({ hint: 'subscribers' })
  const running = (await cluster.client()).exec(['node', '-e', PROGRAM], { timeoutMs: 300_000 })
  const subscribers = () => cluster.command(cluster.master, 'PUBSUB', 'NUMSUB', 'news')
  await expect.poll(subscribers, { timeout: 60_000 }).toEqual(['news', 1])
  for (let round = 0; round < 2; round++) {
    await masterDeleted(cluster)
    await cluster.waitHealthy()
  }
  await cluster.command(cluster.master, 'SET', 'stop', 1)
  const { sent, received, gaps } = JSON.parse((await running).stdout)
  expect(sent.length).toBeGreaterThan(0)
  expect({ received, gaps }).toEqual({ received: sent, gaps: [] })
})
