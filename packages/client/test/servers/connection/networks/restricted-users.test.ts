import { Redis } from '@switchmaster/client'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { until } from '../../../../../e2e/src/base/wait.js'
import { type LocalCluster, startLocal } from '../../../../../e2e/src/index.js'
import { Relays } from '../../relay.js'
import { cutOff, errorsOf, next, optionsFor } from '../../support.js'

const timing = { heartbeatIntervalMs: 100, silenceTimeoutMs: 600 }
const warnings: string[] = []
const onWarning = ({ code, message }: NodeJS.ErrnoException) => {
  if (code === 'SWITCHMASTER_CONNECTION_NOT_CHECKED') warnings.push(message)
}
const eventually = (what: string, holds: () => boolean | Promise<boolean>) =>
  until(async () => (await holds()) || undefined, { timeoutMs: 15_000, what })

let cluster: LocalCluster
beforeAll(async () => {
  process.on('warning', onWarning)
  cluster = await startLocal({ replicas: 1, downAfterMs: 60_000 })
  // While a sentinel is not heard, clients poll the replicas.
  for (const sentinel of cluster.sentinels.slice(2)) await cluster.kill(sentinel)
})
afterAll(() => {
  process.off('warning', onWarning)
  return cluster?.close()
})

let users = 0
const clientWith = async (rules: string) => {
  const username = `user-${users++}`
  for (const node of cluster.nodes)
    await cluster.command(node, 'ACL', 'SETUSER', username, 'on', '>secret', '~*', '+@all', ...rules.split(' '))
  const relays = await Relays.before(cluster)
  const redis = new Redis(optionsFor(cluster, { natMap: relays.natMap, timing, username, password: 'secret' }))
  const seen = errorsOf(redis)
  await next(redis, 'ready')
  redis.on('close', () => seen.push('close'))
  const relay = relays.of(cluster.master)
  return {
    redis,
    relay,
    seen,
    username,
    keepalives: (count: number) => eventually(`${count} keepalives`, () => relay.sent.split('*0\r\n').length > count),
    denials: async () => {
      const logs = await Promise.all(cluster.nodes.map((node) => cluster.command(node, 'ACL', 'LOG', 128)))
      const own = (logs as unknown[][][]).flat().filter((entry) => entry.includes(username))
      return own.map((entry) => `${entry[entry.indexOf('object') + 1]}: ${entry[1]}`).sort()
    },
    [Symbol.asyncDispose]: async () => {
      redis.disconnect()
      await relays[Symbol.asyncDispose]()
    },
  }
}

it.concurrent.each([
  ['-@admin +client|tracking', 0],
  ['-@dangerous +client|tracking', 0],
  ['-client', 1],
  ['-client -@dangerous', 1],
])('a blocked worker with %s keeps its connection, and repeats no denied command', async (rules, warned) => {
  await using client = await clientWith(rules)
  const job = client.redis.blpop(client.username, 0)
  job.catch(() => {})
  await client.keepalives(3)
  const before = await client.denials()
  await client.keepalives(6)
  expect(before).not.toEqual([])
  expect(await client.denials()).toEqual(before)
  await cluster.command(cluster.master, 'RPUSH', client.username, 'job')
  expect(await job).toEqual([client.username, 'job'])
  expect(client.seen).toEqual([])
  expect(warnings.filter((message) => message.includes(`'${client.username}'`))).toHaveLength(warned)
})

it('a lost worker without CLIENT reconnects if the server blocks no client', async () => {
  await using client = await clientWith('-client')
  client.redis.blpop(client.username, 0).catch(() => {})
  await client.keepalives(1)
  await client.relay.delay().release()
  await next(client.redis, 'ready', 10_000)
  expect(client.seen).toEqual(['close'])
})

it('a grant takes effect with a later connection', async () => {
  await using client = await clientWith('-role')
  await cluster.command(cluster.master, 'ACL', 'SETUSER', client.username, '+role')
  client.relay.sent = ''
  await eventually('ROLE to be sent again', async () => {
    await cutOff(cluster, client.redis)
    return client.relay.sent.includes('ROLE')
  })
  expect(await client.redis.ping()).toBe('PONG')
})
