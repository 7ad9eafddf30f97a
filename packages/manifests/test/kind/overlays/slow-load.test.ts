import { expect } from 'vitest'
import { until } from '../../../../e2e/src/base/wait.js'
import type { KindNode } from '../../../../e2e/src/clusters/kind/node.js'
import { test } from '../../../../e2e/test/kind/kind.js'
import { infoIn } from '../hold/readings.js'

const KEYS = 20_000

/** The keys take ten minutes, and the server answers several times a second meanwhile. */
const SLOW = 'key-load-delay 30000\nloading-process-events-interval-bytes 1024\nrdbcompression no'

/** By then the liveness probe would have failed three times. */
const LOADING_S = 80

test('data that takes minutes to load, after all servers have ended: the master is waited for, and not restarted', {
  timeout: 600_000,
}, async ({ start }) => {
  const cluster = await start({ hint: 'slow', redisConf: SLOW })
  const { master, nodes } = cluster
  const info = async (node: KindNode) =>
    Object.fromEntries(infoIn(String(await cluster.command(node, 'INFO').catch(() => ''))))
  const onEach = (what: string, holds: (node: KindNode) => Promise<boolean>) =>
    Promise.all(
      nodes.map((node) =>
        until(async () => (await holds(node).catch(() => false)) || undefined, {
          timeoutMs: 120_000,
          everyMs: 200,
          what: `${node.name} ${what}`,
        }),
      ),
    )
  const keys = `for i = 1, ${KEYS} do redis.call('SET', i, string.rep('x', 200)) end`
  await cluster.command(master, 'EVAL', keys, 0)
  await onEach('to have all keys', async (node) => (await cluster.command(node, 'DBSIZE')) === KEYS)
  // Of single commands a server loads a thousand between two answers.
  for (const node of nodes) await cluster.command(node, 'BGREWRITEAOF')
  await onEach('to have rewritten its file', async (node) => Number((await info(node)).aof_base_size) > KEYS * 200)

  await Promise.all(nodes.map((node) => cluster.faults.kill(node)))
  const hasLoadedLong = async () => {
    const { loading, uptime_in_seconds } = await info(master)
    return (loading === '1' && Number(uptime_in_seconds) >= LOADING_S) || undefined
  }
  const what = `${master.name} to have loaded for ${LOADING_S} seconds`
  await until(hasLoadedLong, { timeoutMs: 180_000, everyMs: 1_000, what, explain: () => master.log() })
  // What the runbook has an operator look at.
  expect(Number((await info(master)).loading_eta_seconds)).toBeGreaterThan(0)

  await onEach(
    'to load fast',
    async (node) => (await cluster.command(node, 'CONFIG', 'SET', 'key-load-delay', 0)) === 'OK',
  )
  await cluster.waitHealthy()
  expect(cluster.master.name).toBe(master.name)
  for (const node of nodes) expect(await cluster.command(node, 'DBSIZE'), node.name).toBe(KEYS)
  expect(nodes.map(({ pod }) => pod?.status?.containerStatuses?.[0]?.restartCount)).toEqual([1, 1, 1])
})
