import { fork } from 'node:child_process'
import { fileURLToPath } from 'node:url'
import { Worker } from 'node:worker_threads'
import { Redis } from '@switchmaster/client'
import { afterAll, beforeAll, beforeEach, expect, it } from 'vitest'
import { isPromotion, type LocalCluster, startLocal } from '../../../../e2e/src/index.js'
import { atNight } from '../../../../e2e/test/rounds.js'
import { next, optionsFor } from '../support.js'
import { ready, replicated } from './staged.js'

const WRITER = fileURLToPath(new URL('../fixtures/writer.mjs', import.meta.url))

let cluster: LocalCluster
beforeAll(async () => {
  cluster = await startLocal({ replicas: 2, sentinels: 3 })
})
afterAll(() => cluster?.close())
beforeEach(() => ready(cluster))

/** Asks for a failover from another thread: this one is busy by then. Resolves with its beginning. */
const failoverFromElsewhere = async (): Promise<void> => {
  const port = cluster.sentinels[0]?.port
  const ask = `
    const socket = require('node:net').connect(${port}, '127.0.0.1', () => {
      require('node:worker_threads').parentPort.postMessage('connected')
      setTimeout(() => socket.end('SENTINEL FAILOVER ${cluster.masterName}\\r\\n'), 50)
    })
    socket.resume()`
  await next(new Worker(ask, { eval: true }), 'message')
}

/** Ids that were acknowledged and are not there once the cluster is whole again. */
const lost = async (key: string, acknowledged: readonly number[]): Promise<number[]> => {
  await ready(cluster)
  const list = (await cluster.command(cluster.master, 'LRANGE', key, 0, -1)) as unknown[]
  const there = new Set(list.map(Number))
  return acknowledged.filter((id) => !there.has(id))
}

it.each([
  ['single commands', {}],
  ...atNight(['single commands, written one by one', { joinWrites: false }]),
  ...atNight(['autopipelining', { enableAutoPipelining: true }]),
] as const)('a program that computed while its master was replaced loses nothing: %s', async (name, options) => {
  await using redis = new Redis(optionsFor(cluster, options))
  await redis.set('the replicas', 'are fed')
  await replicated(cluster)
  const from = cluster.master
  await failoverFromElsewhere()
  const since = performance.now()
  while (performance.now() - since < 500);
  const acknowledged: number[] = []
  const write = async (id: number): Promise<void> => {
    await redis.rpush(name, id)
    acknowledged.push(id)
  }
  const transaction = redis.multi().rpush(name, 1000).rpush(name, 1001).exec()
  await Promise.all([...Array.from({ length: 500 }, (_, id) => write(id)), transaction])
  expect(await lost(name, [...acknowledged, 1000, 1001])).toEqual([])
  expect(cluster.master).not.toBe(from)
})

it('a program that was stopped while its master was replaced loses nothing', async () => {
  const writer = fork(WRITER, [JSON.stringify(optionsFor(cluster))])
  try {
    await next(writer, 'message')
    await replicated(cluster)
    const since = performance.now()
    await cluster.failover()
    writer.kill('SIGSTOP')
    await cluster.events.waitFor(isPromotion, { since })
    writer.kill('SIGCONT')
    writer.send('stop')
    const acknowledged = await next<number[]>(writer, 'message')
    expect(acknowledged?.length).toBeGreaterThan(0)
    expect(await lost('stopped', acknowledged ?? [])).toEqual([])
  } finally {
    writer.kill('SIGKILL')
  }
})
