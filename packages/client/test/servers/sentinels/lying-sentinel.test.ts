import { Redis } from '@switchmaster/client'
import { afterAll, afterEach, beforeAll, beforeEach, expect, it } from 'vitest'
import { until } from '../../../../e2e/src/base/wait.js'
import { type Distortion, LyingSentinel } from '../../../../e2e/src/faults/lying-sentinel.js'
import { type LocalCluster, startLocal } from '../../../../e2e/src/index.js'
import { compute } from '../../../../e2e/src/workloads/mixed/workers/load.js'
import { errorsOf, optionsFor, placeOf, told } from '../support.js'

let cluster: LocalCluster
beforeAll(async () => {
  cluster = await startLocal({ replicas: 1, sentinels: 3 })
  await cluster.waitHealthy({ hurry: true })
})
afterAll(() => cluster?.close())

let liar: LyingSentinel
let redis: Redis
/** Two sentinels are heard as they are, the third through somebody who can change what it says. */
beforeEach(async () => {
  const [first, second, third] = cluster.sentinels
  if (!first || !second || !third) throw new Error('Expected three sentinels.')
  liar = await LyingSentinel.open(third)
  const [host = '', port] = liar.address.split(':')
  const place = { host, port: Number(port) }
  const natMap = { [`${third.host}:${third.port}`]: place }
  const sentinels = [placeOf(first), placeOf(second), place]
  redis = new Redis(optionsFor(cluster, { sentinels, natMap, timing: { pollIntervalMs: 500 } }))
  errorsOf(redis)
  await until(() => redis.topology.quorum.reachable === 3 || undefined, { timeoutMs: 10_000, what: 'three sentinels' })
})
afterEach(async () => {
  await redis.close()
  liar.close()
})

/** A failover that nobody has asked for. */
const announce = (times: number): void => {
  const { masterName, master, replicas } = cluster
  const [replica = master] = replicas
  const place = `${replica.host} ${replica.port}`
  const payload = `slave ${replica.host}:${replica.port} ${place} @ ${masterName} ${master.host} ${master.port}`
  liar.publish('+selected-slave', payload, times)
}

it('a sentinel that says too much is put aside, and counts as one that is not heard', async () => {
  const aside = told(redis, 'sentinel-put-aside')
  announce(10_000)
  expect(await aside).toMatchObject({ reason: 'floods' })
  expect(redis.topology.quorum.status).toBe('held')
  expect(await redis.set('key', '1')).toBe('OK')
  expect(redis.topology.unheard).toHaveLength(1)
})

it('a flood is recognized by a process that handles only 300 events a second', async () => {
  const aside = told(redis, 'sentinel-put-aside')
  redis.topology.on('candidate-selected', () => compute(3))
  announce(1000)
  expect(await aside).toMatchObject({ reason: 'floods' })
})

it('a sentinel that announces failovers which do not come is put aside', async () => {
  const aside = told(redis, 'sentinel-put-aside')
  redis.topology.on('released', () => {
    const { masterName, master } = cluster
    liar.publish('-failover-abort-slave-timeout', `master ${masterName} ${master.host} ${master.port}`, 1)
    announce(1)
  })
  announce(1)
  expect(await aside).toMatchObject({ reason: 'unfulfilled' })
  expect(await redis.set('key', '1')).toBe('OK')
})

it('a sentinel that names another master, with a new epoch each time, is put aside', async () => {
  const { master, replicas } = cluster
  const [replica = master] = replicas
  let epoch = 100
  const distort: Distortion = (said) =>
    said
      .replaceAll(String(master.port), 'MASTER')
      .replaceAll(String(replica.port), String(master.port))
      .replaceAll('MASTER', String(replica.port))
      .replace(/(config-epoch\r\n)\$\d+\r\n\d+/g, (_, name) => `${name}$3\r\n${epoch++}`)
  const aside = told(redis, 'sentinel-put-aside')
  liar.lie(distort)
  expect(await aside).toMatchObject({ reason: 'contradicts' })
  expect(redis.topology.master).toMatchObject(placeOf(master))
  expect(await redis.set('key', '1')).toBe('OK')
})

it('a push that is not whole is left out', async () => {
  const heard = new Promise<void>((resolve) => {
    liar.lie((said) => {
      if (said !== '+PONG\r\n') return said
      resolve()
      return `>1\r\n$7\r\nmessage\r\n>1\r\n$9\r\nsubscribe\r\n>1\r\n_\r\n${said}`
    })
  })
  await heard
  liar.lie(undefined)
  expect(await redis.set('key', '1')).toBe('OK')
  expect(redis.topology.sentinels.filter(({ status }) => status === 'up')).toHaveLength(3)
})
