import { expect } from 'vitest'
import { until } from '../../../../e2e/src/base/wait.js'
import { test } from '../../../../e2e/test/kind/kind.js'
import { plugin } from '../helm/helm.js'
import { infoIn } from './readings.js'

const MIB = 2 ** 20
const BATCH = 200
const PATIENT = { timeoutMs: 600_000 }

/** Writes values of 1 kB that hardly compress: under new keys, or with an argument, over random ones. */
const WRITE = `local batch = redis.call('incr', 'batches')
math.randomseed(batch)
local value = ''
for i = 1, 25 do value = value .. redis.sha1hex(batch + i) end
local keys = redis.call('get', 'keys')
for _ = 1, ${BATCH} do redis.call('set', ARGV[1] and math.random(keys) or redis.call('incr', 'keys'), value) end`

/** Sends about ten batches a second to the current master. */
const OVERWRITE = `while :; do
  master=$(redis-cli -h "$REDIS_SENTINEL_SERVICE_HOST" -p 26379 SENTINEL GET-MASTER-ADDR-BY-NAME mymaster | head -n 1)
  timeout 5 redis-cli -h "$master" -r 20 -i 0.08 EVAL "$1" 0 overwrite || sleep 0.1
done >/dev/null 2>&1 &`

/**
 * Records a container's start, its peaks of anonymous memory and its kills on the volume, because the cgroup ends with the container.
 * Kubernetes does not report the kill of a child. The names are those of cgroup v1 and v2.
 */
const RECORD = `cd /sys/fs/cgroup; [ ! -d memory ] || cd memory
events=memory.events; [ -f $events ] || events=memory.oom_control
{
  echo start 1; peak=0
  while :; do
    for file in memory.stat $events; do
      while read -r name value; do
        case $name in
          rss | anon) [ $value -le $peak ] || { peak=$value; echo peak $value; } ;;
          oom_kill) [ $value = 0 ] || echo kills $value ;;
        esac
      done <$file
    done
    sleep 0.2
  done
} >>/data/memory.log 2>&1 &`

test('with the default memory limit and 90% of maxmemory in use, a rolling restart and a backup under writes kill no process', {
  timeout: 1_800_000,
}, async ({ start }) => {
  const lifecycle = { postStart: { exec: { command: ['sh', '-c', RECORD] } } }
  const spec = { template: { spec: { containers: [{ name: 'redis', lifecycle }] } } }
  const patch = JSON.stringify({ apiVersion: 'apps/v1', kind: 'StatefulSet', metadata: { name: 'redis' }, spec })
  const cluster = await start({ hint: 'full-size', overlays: ['backup'], patches: [{ patch }] })
  const { namespace } = cluster
  const ask = (name: string, ...args: string[]) =>
    until(async () => String(await cluster.command(await cluster.findMaster(), name, ...args)), {
      ...PATIENT,
      what: name,
    })
  /** The share of maxmemory that is in use. It includes the backlog, as the server's own limit does. */
  const usage = async (): Promise<number> => {
    const info = infoIn(await ask('INFO', 'memory'))
    return (
      (Number(info.get('used_memory')) - Number(info.get('mem_not_counted_for_evict'))) / Number(info.get('maxmemory'))
    )
  }
  const recordOf = async (pod: string) => {
    const log = await namespace.kubectl('exec', pod, '--', 'cat', '/data/memory.log')
    const all = (name: string): number[] => (log.match(new RegExp(`(?<=^${name} )\\d+`, 'gm')) ?? []).map(Number)
    return { starts: all('start').length, kills: Math.max(0, ...all('kills')), peak: Math.max(...all('peak')) }
  }

  const fill = async () => {
    for (let i = 0; i < 5; i++) await ask('EVAL', WRITE, '0')
    return (await usage()) >= 0.9 || undefined
  }
  await until(fill, { ...PATIENT, everyMs: 20, what: 'the master to be 90% full' })
  await cluster.waitHealthy(PATIENT)
  const [keys, batches, began] = [await ask('DBSIZE'), Number(await ask('GET', 'batches')), performance.now()]
  const writer = await cluster.idlePod('writer', 'redis:8.0')
  await namespace.exec(writer.name, ['sh', '-c', OVERWRITE, 'sh', WRITE])

  await cluster.rollingRestart('redis')
  await cluster.waitHealthy(PATIENT)
  expect(await plugin(namespace, 'backup')).toContain(`${keys} keys`)
  expect(await namespace.kubectl('get', 'jobs', '-o', 'jsonpath={.items[*].status.failed}')).toBe('')

  const writes = (Number(await ask('GET', 'batches')) - batches) * BATCH
  const records = await Promise.all(cluster.nodes.map(({ name }) => recordOf(name)))
  const peaks = records.map(({ peak }) => Math.round(peak / MIB))
  console.log(
    `${keys} keys, ${(writes / (performance.now() - began)).toFixed(1)} MB/s; peak anonymous memory: ${peaks.join(', ')} MiB`,
  )
  expect(records).toMatchObject(records.map(() => ({ starts: 2, kills: 0 })))
  expect(writes).toBeGreaterThan(Number(keys) / 4)

  // This shows that the limit is enforced, and that the record would have a kill. With cgroup v2, the whole container ends.
  await namespace.exec('redis-2', ['dd', 'if=/dev/zero', 'of=/dev/null', 'bs=512M', 'count=1'])
  await expect
    .poll(() => recordOf('redis-2'), { timeout: 120_000, interval: 1_000 })
    .toSatisfy(({ starts, kills }) => starts > 2 || kills > 0)
})
