import { setTimeout as sleep } from 'node:timers/promises'
import { type MessageGapEvent, type Options, Redis } from '@switchmaster/client'
import { expect, onTestFinished } from 'vitest'
import type { LocalCluster, LocalNode } from '../../../../e2e/src/index.js'
import { connectionsOf, optionsFor } from '../support.js'

export const SOON = { timeout: 30_000 }

/** Waits until a node has no subscriber but the sentinels. */
export const vacated = (cluster: LocalCluster, node: LocalNode) =>
  expect
    .poll(
      async () =>
        (await connectionsOf(cluster, node)).filter(
          ({ flags, name }) => flags?.includes('P') && !name?.startsWith('sentinel-'),
        ),
      SOON,
    )
    .toEqual([])

export const connect = (cluster: LocalCluster, options: Options = {}) => {
  const redis = new Redis(optionsFor(cluster, options)).on('error', () => {})
  onTestFinished(() => redis.disconnect())
  return redis
}

/** Subscribes to `news`, and records the messages of all subscriptions and the gaps. */
export const subscribe = async (cluster: LocalCluster, options: Options = {}) => {
  const [redis, messages, gaps] = [connect(cluster, options), [] as string[], [] as MessageGapEvent[]]
  redis.on('message', (_, message) => messages.push(message)).on('message-gap', (gap) => gaps.push(gap))
  await redis.subscribe('news')
  return { redis, messages, gaps }
}

/** Publishes numbered messages while `action` runs, and returns them. */
export const publishDuring = async (redis: Redis, action: () => Promise<unknown>) => {
  const sent: string[] = []
  let isOver = false
  const publish = async () => {
    for (; !isOver; await sleep(5)) {
      await redis.publish('news', String(sent.length))
      sent.push(String(sent.length))
    }
  }
  const stop = () => {
    isOver = true
  }
  await Promise.all([publish(), action().finally(stop)])
  return sent
}
