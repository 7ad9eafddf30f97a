import { setTimeout as sleep } from 'node:timers/promises'
import { Redis } from '@switchmaster/client'
import { expect, it, vi } from 'vitest'
import { ACTIVITIES, type Activity } from '../../../../../e2e/src/clusters/activity.js'
import { resolveLocalOptions } from '../../../../../e2e/src/clusters/local/options.js'
import { shippedConfig } from '../../../../../e2e/src/clusters/local/server-scripts.js'
import { beginActivity, slowDataConfig, writeFiller } from '../../../../../e2e/src/clusters/local/slow-data.js'
import { startWithSettings } from '../../../../../e2e/src/clusters/local/start.js'
import {
  type ClientPlace,
  type LocalCluster,
  type LocalNode,
  type LocalOptions,
  startWriters,
} from '../../../../../e2e/src/index.js'
import { replicated } from '../../delivery/staged.js'
import { optionsFor } from '../../support.js'
import { DOWN_AFTER_MS, FAILOVER_TIMEOUT_MS, ROWS, type Trial } from '../rows.js'

// The trials with slow data mostly wait for their servers.
vi.setConfig({ maxConcurrency: 3, testTimeout: 240_000 })

interface Variant {
  readonly hooks?: boolean
  /** The cluster has slow data, and the fault follows as soon as INFO shows this activity. */
  readonly during?: Activity
}

const startClient = (cluster: LocalCluster, place: ClientPlace, name: 'default' | 'durable', pauseMs: number) => {
  const redis = place.run(() => new Redis(optionsFor(cluster, { durable: name === 'durable' }))).on('error', () => {})
  const write = async (id: string) => void (await sleep(pauseMs).then(() => place.run(() => redis.rpush(name, id))))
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
const violationsIn = async (
  title: string,
  { config, prepare, inject, lossMs }: Trial,
  { hooks = true, during }: Variant = {},
): Promise<string[]> => {
  const options: LocalOptions = {
    hooks,
    network: 'proxied',
    downAfterMs: DOWN_AFTER_MS,
    failoverTimeoutMs: FAILOVER_TIMEOUT_MS,
    sentinelConfig: { 'sentinel parallel-syncs': 'mymaster 10' },
    config: { ...shippedConfig(), ...config, ...(during && { ...slowDataConfig(), appendonly: 'yes' }) },
  }
  await using cluster = await startWithSettings({
    ...resolveLocalOptions(options, process.env),
    replyTimeoutMs: 10_000,
  })
  if (during) await writeFiller(cluster, cluster.master)
  // The pause leaves the processor to the server scripts. With slow data, every write also makes the loads longer.
  const pauseMs = during ? 50 : 10
  const place = await cluster.place('app')
  await using plain = startClient(cluster, place, 'default', pauseMs)
  await using durable = startClient(cluster, place, 'durable', pauseMs)
  const clients = [plain, durable]
  const resumed = () =>
    Promise.all(clients.map(({ writers }) => writers.acknowledge(4000 / pauseMs, { timeoutMs: 90_000 })))
  const expectOutage = async () => {
    const counts = () => clients.map(({ acknowledged }) => acknowledged().length)
    const before = counts()
    await sleep(2000)
    expect(counts()).toEqual(before)
  }
  await resumed()
  await replicated(cluster)
  const { master, replicas } = cluster
  const replica = replicas[0] as LocalNode
  const target = { cluster, master, replica, place, redis: plain.redis, resumed, expectOutage }
  await prepare?.(target)
  if (during) await beginActivity(cluster, during, replica)
  await inject(target)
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
    it(`${fault} (${index + 1}): writes resume, and the loss is within the guarantee`, async () => {
      expect(await violationsIn(fault, trial)).toEqual([])
    })
  }
}

for (const during of ACTIVITIES) {
  for (const [fault, trials] of Object.entries(ROWS)) {
    for (const [index, trial] of trials.entries()) {
      const title = `${fault} (${index + 1}), during a ${during}`
      it.concurrent(`${title}: the guarantee holds with slow data`, async ({ expect }) => {
        expect(await violationsIn(title, trial, { during })).toEqual([])
      })
    }
  }
}

it('the trials find the loss of a restart without the supervisor', async () => {
  const [trial] = ROWS['The master dies and is restarted at once'] as [Trial]
  const violations = await violationsIn('No supervisor', trial, { hooks: false })
  expect(violations).toEqual([expect.stringMatching(/^default lost/), expect.stringMatching(/^durable lost/)])
})
