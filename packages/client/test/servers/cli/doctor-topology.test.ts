import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { until } from '../../../../e2e/src/base/wait.js'
import { type LocalCluster, type LocalNode, published, startLocal } from '../../../../e2e/src/index.js'
import { loneMaster } from './lone-master.js'
import { diagnosis } from './switchmaster.js'

const HEALTHY = { appendonly: 'yes', appendfsync: 'always', 'min-replicas-to-write': '1' }

const follow = (redis: LocalCluster, node: LocalNode, master: { host: string; port: number }): Promise<unknown> =>
  redis.command(node, 'REPLICAOF', master.host, master.port)

const linked = (redis: LocalCluster, node: LocalNode): Promise<unknown> =>
  until(
    async () => String(await redis.command(node, 'INFO', 'replication')).includes('master_link_status:up') || undefined,
    { timeoutMs: 5000, what: `the link of ${node.name}` },
  )

// Each on a cluster of its own, and most of the time is spent waiting for the sentinels.
describe.concurrent('switchmaster doctor, on servers that do not fit together', () => {
  it('names sentinels that are gone, know another master or none, or share an id', async () => {
    await using redis = await startLocal({ replicas: 2, sentinels: 6, quorum: 2, config: HEALTHY, downAfterMs: 2500 })
    const [, gone, astray, ignorant, twin] = redis.sentinels as readonly LocalNode[]
    if (!gone || !astray || !ignorant || !twin) throw new Error('there are six')
    const { masterName, master } = redis
    const [replica] = redis.replicas as readonly [LocalNode]
    await redis.stop(twin)
    const file = join(redis.folder, twin.name, 'redis.conf')
    const id = String(await redis.command(astray, 'SENTINEL', 'MYID'))
    writeFileSync(file, readFileSync(file, 'utf8').replace(/^sentinel myid .*$/m, `sentinel myid ${id}`))
    await redis.start(twin)
    await redis.command(ignorant, 'SENTINEL', 'REMOVE', masterName)
    await redis.command(astray, 'SENTINEL', 'REMOVE', masterName)
    await redis.command(astray, 'SENTINEL', 'MONITOR', masterName, replica.host, replica.port, 2)
    const since = performance.now()
    await redis.kill(gone)
    await redis.events.waitFor(
      (event) => published('+sdown')(event) && 'payload' in event && event.payload.includes(`${gone.port} @`),
      { since },
    )
    expect(master.port).toBe(redis.master.port)
    expect(await diagnosis({ REDIS_SENTINELS: redis.sentinelList })).toEqual([
      'down-after-long',
      'name-unknown',
      'one-id-twice',
      'sentinel-gone',
      'sentinels-disagree',
    ])
  })

  it('names nodes that follow the wrong one, take writes of their own, or are gone', async () => {
    await using stranger = await loneMaster()
    await using redis = await startLocal({ replicas: 5, sentinels: 3, config: HEALTHY, downAfterMs: 2500 })
    const [first, chained, stray, second, gone] = redis.replicas as readonly LocalNode[]
    if (!first || !chained || !stray || !second || !gone) throw new Error('there are five')
    const since = performance.now()
    await redis.kill(gone)
    await redis.events.waitFor(
      (event) => published('+sdown')(event) && 'payload' in event && event.payload.includes(`${gone.port} @`),
      { since },
    )
    // Else they put it right after four of these.
    for (const sentinel of redis.sentinels) await redis.command(sentinel, 'SENTINEL', 'DEBUG', 'PUBLISH-PERIOD', 60_000)
    await follow(redis, chained, first)
    await follow(redis, stray, stranger.master)
    await redis.command(second, 'REPLICAOF', 'NO', 'ONE')
    await Promise.all([linked(redis, chained), linked(redis, stray)])
    expect(await diagnosis(redis.env)).toEqual(['chained-replica', 'replica-gone', 'second-master', 'stray-replica'])
  })

  it('names a majority that is missing, and a master that is down with it', async () => {
    await using redis = await startLocal({ replicas: 1, sentinels: 3, config: HEALTHY, downAfterMs: 2500 })
    const [left, ...others] = redis.sentinels as readonly [LocalNode, ...LocalNode[]]
    const since = performance.now()
    await Promise.all([...others, redis.master].map((node) => redis.kill(node)))
    const lost = (port: number) =>
      redis.events.waitFor(
        (event) => published('+sdown')(event) && 'payload' in event && event.payload.includes(`${port}`),
        { since },
      )
    await Promise.all([...others, redis.master].map(({ port }) => lost(port)))
    expect(await diagnosis({ REDIS_SENTINELS: `${left.host}:${left.port}` })).toEqual([
      'majority-missing',
      'master-down',
      'sentinel-gone',
    ])
  })

  it('names addresses that lead nowhere, differ in kind, or are two of one node', async () => {
    const names = { 'sentinel resolve-hostnames': 'yes', 'sentinel announce-hostnames': 'yes' }
    await using redis = await startLocal({
      replicas: 2,
      sentinels: 3,
      config: HEALTHY,
      downAfterMs: 2500,
      sentinelConfig: names,
    })
    const [wrong, named] = redis.replicas as readonly [LocalNode, LocalNode]
    for (const sentinel of redis.sentinels) await redis.command(sentinel, 'SENTINEL', 'DEBUG', 'INFO-PERIOD', 100)
    const since = performance.now()
    await redis.command(wrong, 'CONFIG', 'SET', 'replica-announce-port', 1)
    await redis.command(named, 'CONFIG', 'SET', 'replica-announce-ip', 'localhost')
    // They tell their address when they connect.
    for (const replica of [wrong, named]) await redis.command(replica, 'CLIENT', 'KILL', 'TYPE', 'master')
    await redis.events.waitFor(
      (event) => published('+sdown')(event) && 'payload' in event && event.payload.includes(':1 127.0.0.1 1 '),
      { since },
    )
    expect(await diagnosis(redis.env)).toEqual(['mixed-addresses', 'one-node-twice', 'wrong-address-announced'])
  })

  it('tells a wrong password, and TLS that is missing', async () => {
    await using redis = await startLocal({
      replicas: 1,
      sentinels: 3,
      password: 'secret',
      tls: true,
      config: HEALTHY,
      downAfterMs: 2500,
    })
    expect(await diagnosis({ ...redis.env, REDIS_PASSWORD: 'wrong' })).toEqual(['password-refused'])
    const { REDIS_TLS_CA: _, ...plain } = redis.env
    expect(await diagnosis(plain)).toEqual(['tls-fails'])
  })
})
