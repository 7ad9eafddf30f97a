import { type Options, Redis } from '@switchmaster/client'
import { afterEach, beforeEach, expect, it } from 'vitest'
import { until } from '../../../../e2e/src/base/wait.js'
import { type LocalCluster, type LocalNode, startLocal } from '../../../../e2e/src/index.js'
import { replicated } from '../delivery/staged.js'
import { Relays } from '../relay.js'
import { codeOf, errorsOf, optionsFor, reached, rejection, within } from '../support.js'

let cluster: LocalCluster
let clients: Redis[]
beforeEach(async () => {
  clients = []
  cluster = await startLocal({ replicas: 2, sentinels: 1, downAfterMs: 60_000 })
  await cluster.command(cluster.master, 'SET', 'key', 'value')
  await replicated(cluster)
})
afterEach(async () => {
  await Promise.all(clients.map((redis) => redis.close({ drainMs: 0 })))
  await cluster?.close()
})

const connect = (options: Options = {}): Redis => {
  const redis = new Redis(optionsFor(cluster, options))
  errorsOf(redis)
  clients.push(redis)
  return redis
}

const restartEmpty = async (node: LocalNode): Promise<void> => {
  await cluster.kill(node)
  await cluster.start(node, { asNew: true })
  expect(await cluster.command(node, 'DBSIZE')).toBe(0)
}

it('the first reads are answered by the replica that has synchronized, and writes wait for the master', async () => {
  await cluster.command(cluster.master, 'SAVE')
  await cluster.kill(cluster.master)
  await restartEmpty(cluster.replicas[0] as LocalNode)
  const redis = connect({ readFrom: 'replicaPreferred' })
  const writes = Promise.all([redis.incr('count'), redis.pipeline().get('count').incr('count').exec()])
  const ofMaster = redis.from('master').get('count')
  const reader = connect({ readFrom: 'replica', scripts: { peek: { lua: "return 'value'", readOnly: true } } })
  const reads = [
    ...Array.from({ length: 20 }, () => redis.get('key')),
    ...(['masterPreferred', 'nearest'] as const).map((readFrom) => connect({ readFrom }).get('key')),
    connect({ lazyConnect: true }).from('replica').get('key'),
    (reader as Redis & { peek(keys: number): Promise<unknown> }).peek(0),
    reader
      .pipeline()
      .strlen('key')
      .get('key')
      .exec()
      .then((results) => results?.[1]?.[1]),
  ]
  expect(new Set(await within(5000, 'the first reads', Promise.all(reads)))).toEqual(new Set(['value']))
  expect(await within(1000, 'a later read', redis.get('key'))).toBe('value')
  expect(await within(1000, 'QUIT', reader.quit())).toBe('OK')

  await cluster.start(cluster.master)
  expect(await writes).toEqual([
    1,
    [
      [null, '1'],
      [null, 2],
    ],
  ])
  expect(await ofMaster).toBe('2')
})

it('no read is answered by replicas that have not synchronized', async () => {
  await cluster.kill(cluster.master)
  await Promise.all(cluster.replicas.map(restartEmpty))
  const redis = connect({ readFrom: 'replicaPreferred', timing: { discoveryTimeoutMs: 1500 } })
  expect(codeOf(await rejection(redis.get('key')))).toBe('MASTER_UNREACHABLE')
})

it.each([0, 1])('reads go to the replica with the most data, and not to replica %i', async (index) => {
  const [outdated, current] = [cluster.replicas[index], cluster.replicas[1 - index]] as [LocalNode, LocalNode]
  await cluster.command(outdated, 'CONFIG', 'SET', 'masterauth', 'wrong')
  await cluster.command(outdated, 'CONFIG', 'SET', 'masteruser', 'nobody')
  await cluster.command(outdated, 'CLIENT', 'KILL', 'TYPE', 'master')
  await cluster.command(cluster.master, 'SET', 'key', 'new')
  const hasWrite = async () => (await cluster.command(current, 'GET', 'key')) === 'new' || undefined
  await until(hasWrite, { timeoutMs: 5000, what: 'the write to be replicated' })
  await cluster.kill(cluster.master)
  const redis = connect({ readFrom: 'replicaPreferred' })
  for (const _ of ['the first reads', 'later reads'])
    expect(await Promise.all(Array.from({ length: 20 }, () => redis.get('key')))).toEqual(Array(20).fill('new'))
})

it('reads move to a replica if the master falls silent during the handshake of its probe', async () => {
  await using relays = await Relays.before(cluster)
  const redis = connect({ natMap: relays.natMap })
  await reached(redis, 'ready')
  relays.of(cluster.master).deafenAt(/hello/i)
  expect(await within(8000, 'the read', redis.from('replica').get('key'))).toBe('value')
})
