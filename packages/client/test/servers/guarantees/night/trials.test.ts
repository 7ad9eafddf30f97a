import { setTimeout as sleep } from 'node:timers/promises'
import { Redis } from '@switchmaster/client'
import { expect, it } from 'vitest'
import {
  type ClientPlace,
  type LocalCluster,
  type LocalNode,
  startLocal,
  startWriters,
} from '../../../../../e2e/src/index.js'
import { replicated } from '../../delivery/staged.js'
import { optionsFor } from '../../support.js'
import { DOWN_AFTER_MS, ROWS, type Trial } from '../rows.js'

const startClient = (cluster: LocalCluster, place: ClientPlace, name: 'default' | 'durable') => {
  const redis = place.run(() => new Redis(optionsFor(cluster, { durable: name === 'durable' }))).on('error', () => {})
  // The pause leaves the processor to the server scripts.
  const write = async (id: string) => void (await sleep(10).then(() => place.run(() => redis.rpush(name, id))))
  const writers = startWriters({ write, count: 2 })
  return {
    name,
    redis,
    writers,
    acknowledged: () => writers.ops.filter(({ outcome }) => outcome === 'ok'),
    [Symbol.asyncDispose]: async () => void (await Promise.all([writers.stop(), redis.close({ drainMs: 0 })])),
  }
}

/** Returns the broken promises. The downtime is only printed, because the benchmarks measure it. */
const violationsIn = async (title: string, { config, inject, lossMs }: Trial, hooks = true): Promise<string[]> => {
  await using cluster = await startLocal({
    hooks,
    network: 'proxied',
    downAfterMs: DOWN_AFTER_MS,
    failoverTimeoutMs: 10_000,
    sentinelConfig: { 'sentinel parallel-syncs': 'mymaster 10' },
    config: { appendonly: 'yes', 'min-replicas-to-write': '1', 'min-replicas-max-lag': '3', ...config },
  })
  const place = await cluster.place('app')
  await using plain = startClient(cluster, place, 'default')
  await using durable = startClient(cluster, place, 'durable')
  const clients = [plain, durable]
  const resumed = () => Promise.all(clients.map(({ writers }) => writers.acknowledge(400, { timeoutMs: 90_000 })))
  const expectOutage = async () => {
    const counts = () => clients.map(({ acknowledged }) => acknowledged().length)
    const before = counts()
    await sleep(2000)
    expect(counts()).toEqual(before)
  }
  await resumed()
  await replicated(cluster)
  const { master, replicas } = cluster
  await inject({ cluster, master, replica: replicas[0] as LocalNode, place, redis: plain.redis, resumed, expectOutage })
  await resumed()

  const violations: string[] = []
  for (const { name, writers, acknowledged } of clients) {
    await writers.stop()
    const stored = (await cluster.command(await cluster.findMaster(), 'LRANGE', name, 0, -1)) as string[]
    const kept = new Set(stored)
    const lostAt = acknowledged().flatMap(({ id, tDone }) => (kept.has(id) ? [] : tDone))
    const periodMs = lostAt.length && Math.round(Math.max(...lostAt) - Math.min(...lostAt))
    const gaps = acknowledged().map(({ tDone }, at, all) => tDone - (all[at - 1]?.tDone ?? tDone))
    const loss = `${name} lost ${lostAt.length} writes in ${periodMs} ms`
    console.log(`${title}: ${loss}, and waited ${Math.round(Math.max(...gaps))} ms`)
    if (lostAt.length > 0 && periodMs >= (lossMs?.[name] ?? 0)) violations.push(loss)
    if (kept.size < stored.length) violations.push(`${name} repeated a write`)
  }
  return violations
}

for (const [fault, trials] of Object.entries(ROWS)) {
  for (const [index, trial] of trials.entries()) {
    it(`${fault} (${index + 1}): writes resume, and the loss is within the guarantee`, {
      timeout: 240_000,
    }, async () => {
      expect(await violationsIn(fault, trial)).toEqual([])
    })
  }
}

it('the trials find the loss of a restart without the supervisor', async () => {
  const [trial] = ROWS['The master dies and is restarted at once'] as [Trial]
  const violations = await violationsIn('No supervisor', trial, false)
  expect(violations).toEqual([expect.stringMatching(/^default lost/), expect.stringMatching(/^durable lost/)])
})
