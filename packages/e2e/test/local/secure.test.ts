import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import {
  type ClientAdapter,
  ioredis,
  ioredisFailoverDetector,
  isPromotion,
  type LocalCluster,
  nodeRedis,
  pinned,
  readFinalState,
  startLocal,
  switchmaster,
} from '../../src/index.js'

const secrets = { password: 'data "secret" \\ ü', sentinelPassword: 'sentinel secret' }

test('a cluster with TLS on every port and passwords on both sides forms, and fails over', async () => {
  await using cluster = await startLocal({ ...secrets, tls: true, masterName: 'cache' })
  expect(cluster.env).toMatchObject({
    REDIS_PASSWORD: secrets.password,
    REDIS_SENTINEL_MASTER_NAME: 'cache',
    REDIS_SENTINEL_PASSWORD: secrets.sentinelPassword,
    REDIS_TLS_CA: expect.stringContaining('CERTIFICATE'),
    REDIS_TLS_CERT: '',
    REDIS_TLS_KEY: '',
  })
  const since = performance.now()
  await cluster.failover()
  await cluster.events.waitFor(isPromotion, { since, timeoutMs: 5_000 })
  await cluster.waitHealthy({ hurry: true })
})

describe('with mutual TLS', () => {
  let cluster: LocalCluster
  beforeAll(async () => {
    cluster = await startLocal({ ...secrets, tls: 'mutual', replicas: 1, sentinels: 1 })
  })
  afterAll(() => cluster?.close())

  test.each<[string, ClientAdapter]>(
    [switchmaster, ioredis, ioredisFailoverDetector, nodeRedis, pinned].map((client) => [client.name, client]),
  )('%s writes to a cluster that wants passwords and certificates', async (name, adapter) => {
    const client = adapter.open({ env: cluster.env, key: name })
    await client.ready()
    const server = await client.write('one')
    await client.close()
    expect(await readFinalState(cluster, name)).toMatchObject({ survivors: ['one'] })
    const { host, port } = cluster.master
    expect(server).toBe(name === 'node-redis' ? undefined : `${host}:${port}`)
  })
})
