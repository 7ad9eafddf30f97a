import { execFileSync } from 'node:child_process'
import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { until } from '../../../../e2e/src/base/wait.js'
import { findRedisServer } from '../../../../e2e/src/clusters/local/binary.js'
import { type LocalCluster, type LocalNode, published, startLocal } from '../../../../e2e/src/index.js'
import { cure, finds } from './curing.js'
import { loneMaster } from './lone-master.js'

const HEALTHY = { appendonly: 'yes', appendfsync: 'always', 'min-replicas-to-write': '1' }

/** The same server, which says that it is of another version: the last digit differs. */
const otherVersion = (folder: string): string => {
  const server = findRedisServer(undefined, process.env)
  const [, version = ''] = /v=([\d.]+)/.exec(execFileSync(server, ['--version'], { encoding: 'utf8' })) ?? []
  const program = readFileSync(server)
  const text = Buffer.from(`${version}\0`)
  for (let at = program.indexOf(text); at !== -1; at = program.indexOf(text, at + 1)) {
    program.write(version.endsWith('9') ? '8' : '9', at + version.length - 1)
  }
  const path = join(folder, 'redis-server')
  writeFileSync(path, program, { mode: 0o755 })
  return path
}

const says = (redis: LocalCluster, node: LocalNode, line: string): Promise<unknown> =>
  until(async () => String(await redis.command(node, 'INFO')).includes(line) || undefined, {
    timeoutMs: 10_000,
    what: `${node.name} to say ${line}`,
  })

describe.concurrent('the commands that doctor prints', () => {
  it('put settings right', async () => {
    await using redis = await startLocal({ replicas: 2, sentinels: 3, config: HEALTHY, downAfterMs: 2500 })
    const { master, masterName } = redis
    const [one, other] = redis.replicas as readonly [LocalNode, LocalNode]
    const [first, second, third] = redis.sentinels as readonly [LocalNode, LocalNode, LocalNode]
    await redis.command(first, 'SENTINEL', 'SET', masterName, 'quorum', 4)
    await redis.command(first, 'SENTINEL', 'SET', masterName, 'down-after-milliseconds', 500)
    await redis.command(second, 'SENTINEL', 'SET', masterName, 'down-after-milliseconds', 61_000)
    await redis.command(third, 'SENTINEL', 'REMOVE', masterName)
    await redis.command(master, 'CONFIG', 'SET', 'min-replicas-to-write', 0, 'appendonly', 'no')
    await redis.command(master, 'ACL', 'SETUSER', 'default', '-config|rewrite', '-command')
    for (const replica of [one, other]) await redis.command(replica, 'CONFIG', 'SET', 'replica-priority', 0)
    await redis.command(other, 'CONFIG', 'SET', 'maxmemory-policy', 'allkeys-lru')
    // Neither a snapshot nor a new log can take the place of a folder.
    const inTheWay = [
      join(redis.folder, one.name, 'dump.rdb'),
      join(redis.folder, other.name, 'appendonlydir', 'appendonly.aof.3.base.rdb'),
    ]
    for (const path of inTheWay) {
      rmSync(path, { force: true })
      mkdirSync(path)
    }
    await redis.command(one, 'BGSAVE')
    await says(redis, one, 'rdb_last_bgsave_status:err')
    await redis.command(other, 'BGREWRITEAOF')
    await says(redis, other, 'aof_last_bgrewrite_status:err')
    for (const path of inTheWay) rmSync(path, { recursive: true })

    expect(await cure(redis)).toEqual([
      'client-lacks-rights',
      'disk-fails',
      'down-after-long',
      'down-after-short',
      'eviction-differs',
      'min-replicas-missing',
      'name-unknown',
      'no-persistence',
      'no-promotable-replica',
      'quorum-too-high',
      'rewrite-fails',
      'sentinel-lacks-rights',
    ])
    await finds(redis, [])
  })

  it('bring nodes back to the master', async () => {
    await using stranger = await loneMaster()
    await using redis = await startLocal({ replicas: 4, sentinels: 3, config: HEALTHY, downAfterMs: 2500 })
    const [first, chained, stray, second] = redis.replicas as readonly [LocalNode, LocalNode, LocalNode, LocalNode]
    // Else they put it right after four of these.
    for (const sentinel of redis.sentinels) await redis.command(sentinel, 'SENTINEL', 'DEBUG', 'PUBLISH-PERIOD', 60_000)
    await redis.command(chained, 'REPLICAOF', first.host, first.port)
    await redis.command(stray, 'REPLICAOF', stranger.master.host, stranger.master.port)
    await redis.command(second, 'REPLICAOF', 'NO', 'ONE')
    for (const node of [chained, stray]) await says(redis, node, 'master_link_status:up')
    expect(await cure(redis)).toEqual(['chained-replica', 'second-master', 'stray-replica'])
    await finds(redis, [])
  })

  it('let the sentinels forget what is gone, and agree on the master', async () => {
    await using redis = await startLocal({ replicas: 3, sentinels: 4, quorum: 2, config: HEALTHY, downAfterMs: 2500 })
    const [astray, gone, ...others] = redis.sentinels as readonly [LocalNode, LocalNode, ...LocalNode[]]
    const [replica, lost] = redis.replicas as readonly [LocalNode, LocalNode]
    const since = performance.now()
    for (const node of [gone, lost]) await redis.kill(node)
    for (const { port } of [gone, lost])
      await redis.events.waitFor(
        (event) => published('+sdown')(event) && 'payload' in event && event.payload.includes(`${port} @`),
        { since },
      )
    await redis.command(astray, 'SENTINEL', 'REMOVE', redis.masterName)
    await redis.command(astray, 'SENTINEL', 'MONITOR', redis.masterName, replica.host, replica.port, 2)
    const living = [astray, ...others]
    expect(await cure(redis, { sentinels: living })).toEqual([
      'down-after-long',
      'replica-gone',
      'sentinel-gone',
      'sentinels-disagree',
    ])
    await finds(redis, [], living)
  })

  it("give a sentinel that they point at the master its peers' failover settings", async () => {
    await using stranger = await loneMaster()
    await using redis = await startLocal({ replicas: 2, sentinels: 5, config: HEALTHY, downAfterMs: 2500 })
    const { masterName } = redis
    const [astray, ignorant, ...others] = redis.sentinels as readonly [LocalNode, LocalNode, ...LocalNode[]]
    for (const sentinel of others)
      await redis.command(sentinel, 'SENTINEL', 'SET', masterName, 'failover-timeout', 12_345, 'parallel-syncs', 7)
    for (const sentinel of [astray, ignorant]) await redis.command(sentinel, 'SENTINEL', 'REMOVE', masterName)
    await redis.command(astray, 'SENTINEL', 'MONITOR', masterName, stranger.master.host, stranger.master.port, 3)
    expect(await cure(redis)).toEqual(expect.arrayContaining(['name-unknown', 'sentinels-disagree']))
    for (const sentinel of [astray, ignorant]) {
      const fields = (await redis.command(sentinel, 'SENTINEL', 'MASTER', masterName)) as string[]
      const values = ['failover-timeout', 'parallel-syncs'].map((name) => fields[fields.indexOf(name) + 1])
      expect(values).toEqual(['12345', '7'])
    }
  })

  it('replace a master that follows somebody', async () => {
    await using stranger = await loneMaster()
    await using redis = await startLocal({ replicas: 2, sentinels: 3, config: HEALTHY, downAfterMs: 2500 })
    const { master } = redis
    await redis.command(master, 'REPLICAOF', stranger.master.host, stranger.master.port)
    for (const node of redis.nodes) await says(redis, node, 'master_link_status:up')
    expect(await cure(redis)).toEqual(['wrong-role'])
    await until(async () => (await redis.findMaster()).port !== master.port || undefined, {
      timeoutMs: 20_000,
      what: 'the failover',
    })
    // The failover goes on after the promotion. When it has ended, the old master still follows the stranger.
    await finds(redis, ['stray-replica'])
    expect(await cure(redis)).toEqual(['stray-replica'])
    await finds(redis, [])
  })

  it('give a master its first replica; that one is of another version', async () => {
    await using redis = await startLocal({
      replicas: 0,
      sentinels: 3,
      config: { appendonly: 'yes', appendfsync: 'always' },
      downAfterMs: 2500,
    })
    await using spare = await loneMaster({ redisServer: otherVersion(redis.folder) })
    for (const sentinel of redis.sentinels) await redis.command(sentinel, 'SENTINEL', 'DEBUG', 'INFO-PERIOD', 100)
    const { host, port } = spare.master
    const place = `-h ${host} -p ${port}`
    expect(await cure(redis, { known: () => ({ '-h NEW-NODE -p 6379': place }) })).toEqual(['no-replica'])
    await says(spare, spare.master, 'master_link_status:up')
    await finds(redis, ['no-persistence', 'versions-differ'])
  })
})
