import { totalmem } from 'node:os'
import { expect } from 'vitest'
import { until } from '../../../../e2e/src/base/wait.js'
import type { KindCluster } from '../../../../e2e/src/kind.js'
import { test } from '../../../../e2e/test/kind/kind.js'
import { infoIn } from './readings.js'

const MIB = 2 ** 20

/** Writes 100 values of 1 kB: under new keys, or under random ones up to ARGV[1]. */
const WRITE = `math.randomseed(redis.call('time')[2])
local value = string.rep('x', 1000)
for _ = 1, 100 do redis.call('set', ARGV[1] and math.random(ARGV[1]) or redis.call('incr', 'keys'), value) end`

/** A master that forks or waits for its disk can be slow to reply. */
const infoOf = (cluster: KindCluster) =>
  until(async () => infoIn(String(await cluster.command(cluster.master, 'INFO'))), { timeoutMs: 120_000, what: 'INFO' })

test.for([64, 100, 256, 1024, 8192])(
  'a full pod with a limit of %i MiB survives a full resync and an AOF rewrite under 2,000 writes a second',
  { timeout: 1_800_000 },
  async (limitMib, { start, skip }) => {
    if (totalmem() < 2.5 * limitMib * MIB) skip('this machine has too little memory for two such pods')
    const resources = { requests: { memory: '64Mi' }, limits: { memory: `${limitMib}Mi` } }
    const spec = { template: { spec: { containers: [{ name: 'redis', resources }] } } }
    const cluster = await start({
      hint: `memory-${limitMib}`,
      replicas: limitMib > 1024 ? 2 : 3,
      // A master that is busy with the filling must not be replaced.
      downAfterMs: 20_000,
      // Without eviction a full master refuses the writes, which is the easier case. The values would compress to nothing.
      redisConf: 'maxmemory-policy allkeys-lru\nrdbcompression no\nmin-replicas-max-lag 60',
      patches: [
        { patch: JSON.stringify({ apiVersion: 'apps/v1', kind: 'StatefulSet', metadata: { name: 'redis' }, spec }) },
      ],
    })
    const { master, replicas } = cluster
    const keys = Math.ceil(Number((await infoOf(cluster)).get('maxmemory')) / 100_000) * 100
    const { name } = await cluster.idlePod('writer', 'redis:8.0')
    const write = (times: number, seconds: number, ...args: string[]) => [
      ...['redis-cli', '-h', master.host, '-r', `${times}`, '-i', `${seconds}`, 'EVAL', WRITE, '0'],
      ...args,
    ]
    await cluster.namespace.exec(name, write(keys / 100, 0.002), { timeoutMs: 900_000 })
    await cluster.waitHealthy({ timeoutMs: 900_000 })
    await cluster.namespace.exec(name, ['sh', '-c', '"$@" >/dev/null 2>&1 &', 'sh', ...write(-1, 0.05, `${keys}`)])
    const waitFor = (what: string, holds: (info: ReadonlyMap<string, string>) => boolean) =>
      until(async () => holds(await infoOf(cluster)) || undefined, { timeoutMs: 900_000, everyMs: 500, what })
    const before = await infoOf(cluster)
    expect(Number(before.get('evicted_keys'))).toBeGreaterThan(0)
    const hasGrown = (info: ReadonlyMap<string, string>, field: string, by = 1) =>
      Number(info.get(field)) >= Number(before.get(field)) + by
    await waitFor('the writer', (info) => hasGrown(info, 'master_repl_offset', MIB))

    const [replica = master] = replicas
    await cluster.faults.deletePods(replica, { volumes: true })
    await waitFor('the resync to begin', (info) => hasGrown(info, 'sync_full'))
    await cluster.command(master, 'BGREWRITEAOF').catch(() => {})
    const isIdle = (info: ReadonlyMap<string, string>) =>
      ['aof_rewrite_in_progress', 'aof_rewrite_scheduled', 'rdb_bgsave_in_progress'].every(
        (field) => info.get(field) === '0',
      )
    await waitFor('the rewrite', (info) => hasGrown(info, 'aof_rewrites') && isIdle(info))
    await cluster.waitHealthy({ timeoutMs: 900_000 })

    const info = await infoOf(cluster)
    const inMib = (field: string) => `${field} ${Math.round(Number(info.get(field)) / MIB)} MiB`
    console.log(
      `${limitMib} MiB: ${['maxmemory', 'used_memory_rss', 'rdb_last_cow_size', 'aof_last_cow_size'].map(inMib).join(', ')}`,
    )
    const restarts = cluster.nodes.map(({ pod }) => pod?.status?.containerStatuses?.[0]?.restartCount)
    expect([cluster.master.name, ...restarts]).toEqual([master.name, ...restarts.map(() => 0)])
    expect([info.get('aof_last_bgrewrite_status'), hasGrown(info, 'sync_full', 2)]).toEqual(['ok', false])
  },
)
