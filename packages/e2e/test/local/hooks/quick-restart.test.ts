import { setTimeout as sleep } from 'node:timers/promises'
import { Redis } from '@switchmaster/client'
import { expect, onTestFinished, test } from 'vitest'
import { until } from '../../../src/base/wait.js'
import { resolveLocalOptions } from '../../../src/clusters/local/options.js'
import { shippedConfig } from '../../../src/clusters/local/server-scripts.js'
import { startWithSettings } from '../../../src/clusters/local/start.js'
import { waitUntilInSync } from '../../../src/faults/recovery.js'
import { atNight, eachRound } from '../../rounds.js'

/** With the shipped appendfsync, the file cannot fall behind. */
const config = { ...shippedConfig(), appendfsync: 'everysec' }

const WRITERS = 4

/** This is many times what the writers can have in flight, so most of it has been acknowledged. */
const UNWRITTEN_BYTES = 10_000

/** Kills the master while its file lacks acknowledged writes, restarts it at once, and returns the lost ones. */
const lostInRestart = async (
  hooks: boolean,
  fault: 'kill' | 'killWithScripts',
  signal: AbortSignal,
): Promise<readonly string[]> => {
  const settings = resolveLocalOptions({ hooks, config, downAfterMs: 2500, failoverTimeoutMs: 10_000 }, process.env)
  await using cluster = await startWithSettings({ ...settings, hasSlowDisk: true })
  const { master, masterName: name } = cluster
  const redis = new Redis({
    sentinels: cluster.sentinels.map(({ host, port }) => ({ host, port })),
    name,
    durable: true,
  })
  redis.on('error', () => {})
  const acknowledged: string[] = []
  let isWriting = true
  onTestFinished(() => {
    isWriting = false
    redis.disconnect()
  })
  const write = async (writer: number): Promise<void> => {
    for (let count = 0; isWriting; count++) {
      const value = `${writer}:${count}`
      await redis.rpush('orders', value).then(
        () => acknowledged.push(value),
        () => {},
      )
      await sleep(2)
    }
  }
  const writing = Array.from({ length: WRITERS }, (_, writer) => write(writer))
  const isFileBehind = async (): Promise<true | undefined> => {
    const info = String(await cluster.command(master, 'INFO', 'persistence'))
    return Number(/aof_buffer_length:(\d+)/.exec(info)?.[1]) > UNWRITTEN_BYTES || undefined
  }
  await until(isFileBehind, { timeoutMs: 30_000, what: 'the append-only file to fall behind' })
  await cluster[fault](master)
  await cluster.start(master)
  const wanted = acknowledged.length + 10 * WRITERS
  await until(() => acknowledged.length >= wanted || undefined, { timeoutMs: 60_000, what: 'the writes to resume' })
  isWriting = false
  await Promise.all(writing)
  await waitUntilInSync({ cluster, over: signal })
  const kept = new Set((await cluster.command(cluster.master, 'LRANGE', 'orders', 0, -1)) as string[])
  return acknowledged.filter((value) => !kept.has(value))
}

test.for(eachRound(1, 50))(
  'an immediate restart on a slow disk loses no durable write: kill %i',
  async (round, { signal }) => {
    expect(await lostInRestart(true, round % 2 === 1 ? 'killWithScripts' : 'kill', signal)).toEqual([])
  },
)

test.for(atNight('kill'))('without the scripts, the same %s loses durable writes', async (fault, { signal }) => {
  expect(await lostInRestart(false, fault, signal)).not.toEqual([])
})
