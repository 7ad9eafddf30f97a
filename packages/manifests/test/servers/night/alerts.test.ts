import { spawnSync } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { mkdtempDisposable, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, type TestContext, test } from 'vitest'
import { BASE } from '../scripted-cluster.js'
import { findProgram } from './served.js'

const PROMTOOL = findProgram('promtool')
const RULES = join(BASE, '../components/metrics/alerts.yaml')
const STEP_S = 10
const HOUR_S = 3_600

/** Series with their values; `'rising'` for a counter that grows, any other text in promtool's notation, and `undefined` for one that is not there. */
type Figures = Readonly<Record<string, number | string | undefined>>

const of = (pod: string, name: string, more = ''): string =>
  `redis_${name}{namespace="shop",cluster="orders",instance="${pod}"${more}}`
const role = (pod: string, is: string): string => of(pod, 'instance_info', `,role="${is}"`)
const names = (pod: string, master: string): string =>
  of(pod, 'sentinel_master_status', `,master_name="mymaster",master_address="${master}"`)
const job = (name: string, cronjob = 'orders-redis-backup'): string =>
  `kube_cronjob_${name}{namespace="shop",cronjob="${cronjob}"}`
const AT_LEAST = 'switchmaster_writes_lost_total{namespace="shop",switchmaster_bound="at_least"}'
const AT_MOST = 'switchmaster_writes_lost_total{namespace="shop",switchmaster_bound="at_most"}'
const UNREPLICATED = 'switchmaster_writes_unreplicated_total{namespace="shop"}'
const reports = (reason: string): string =>
  `switchmaster_loss_reports_total{namespace="shop",switchmaster_reason="${reason}"}`
const REPORTED: Figures = { [AT_LEAST]: 0, [AT_MOST]: 'rising', [UNREPLICATED]: 0, [reports('unknown-history')]: 0 }
const lease = (state: string): string => `switchmaster_lease_state{namespace="shop",switchmaster_state="${state}"}`
const blocked = (reason: string): string =>
  `switchmaster_writes_blocked{namespace="shop",switchmaster_reason="${reason}"}`
const counted = (pod: string, kind: string, ok: number, known: number): Figures => ({
  [of(pod, `sentinel_master_ok_${kind}`)]: ok,
  [of(pod, `sentinel_master_${kind}`)]: known,
})
/** The pods of another cluster, with one letter for the node of each. */
const placed = (kind: 'redis' | 'sentinel', nodes: string): Figures => {
  const name = kind === 'redis' ? 'connected_slaves' : 'sentinel_tilt'
  return Object.fromEntries([...nodes].map((node, i) => [`redis_${name}{instance="${kind}${i}",node="${node}"}`, 0]))
}
/** A volume of 100 bytes, and the memory of the pod that it is named after. */
const volume = (claim: string, free: number, memory: number): Figures => ({
  [`kubelet_volume_stats_available_bytes{namespace="shop",persistentvolumeclaim="data-${claim}"}`]: free,
  [`kubelet_volume_stats_capacity_bytes{namespace="shop",persistentvolumeclaim="data-${claim}"}`]: 100,
  [of(claim, 'memory_used_bytes', `,pod="${claim}"`)]: memory,
})
/** A file system, and a data node with 2 GB on 10.0.0.1. */
const disk = (host: string, mountpoint: string, freeGb: number): Figures => ({
  [`node_filesystem_avail_bytes{instance="${host}:9100",mountpoint="${mountpoint}"}`]: freeGb * 1e9,
  'redis_memory_used_bytes{instance="10.0.0.1:9121"}': 2e9,
})
const LAST_GOOD = job('status_last_successful_time')

/** Prometheus' clock begins at 0, so what was before is negative. */
const HEALTHY: Figures = {
  [of('redis-0', 'up')]: 1,
  [role('redis-0', 'master')]: 1,
  [of('redis-0', 'connected_slaves')]: 1,
  [of('redis-0', 'memory_used_bytes')]: 89,
  [of('redis-0', 'memory_max_bytes')]: 100,
  [of('redis-1', 'up')]: 1,
  [role('redis-1', 'slave')]: 1,
  [of('redis-1', 'connected_slaves')]: 0,
  [of('redis-1', 'master_link_up')]: 1,
  [of('redis-1', 'slave_priority')]: 100,
  [names('sentinel-0', 'a')]: 1,
  [names('sentinel-1', 'a')]: 1,
  [of('sentinel-0', 'sentinel_master_ckquorum_status')]: 1,
  [of('sentinel-0', 'sentinel_tilt')]: 0,
  ...counted('sentinel-0', 'slaves', 1, 1),
  ...counted('sentinel-0', 'sentinels', 3, 3),
  [job('created')]: -100 * HOUR_S,
  [LAST_GOOD]: -25 * HOUR_S,
}

const without = (part: string): Figures =>
  Object.fromEntries(Object.keys(HEALTHY).flatMap((series) => (series.includes(part) ? [[series, undefined]] : [])))

const UNSYNCED: Figures = { [of('redis-1', 'master_link_up')]: 0, [of('redis-1', 'slave_priority')]: 0 }
const WAITING: Figures = {
  ...UNSYNCED,
  [of('redis-0', 'connected_slave_offset_bytes', ',slave_state="wait_bgsave"')]: 0,
}
const RECEIVING: Figures = { ...UNSYNCED, [of('redis-1', 'master_sync_in_progress')]: 1 }

const FAULTS: ReadonlyArray<readonly [alertAndSeverity: string, when: string, afterS: number, figures: Figures]> = [
  ['RedisNoMaster critical', 'no pod is master', 30, without('role="master"')],
  ['RedisNoMaster critical', 'no exporter is reached', 30, without('instance=')],
  [
    'RedisTwoMasters critical',
    'a second pod is master',
    30,
    { ...without('role="slave"'), [role('redis-1', 'master')]: 1, [of('redis-1', 'connected_slaves')]: 1 },
  ],
  [
    'RedisSentinelsDisagree critical',
    'one names another',
    60,
    { ...without('sentinel-1'), [names('sentinel-1', 'b')]: 1 },
  ],
  ['RedisNoQuorum critical', 'one knows too few', 60, { [of('sentinel-0', 'sentinel_master_ckquorum_status')]: 0 }],
  ['RedisSentinelInTilt warning', 'one is in tilt', 60, { [of('sentinel-0', 'sentinel_tilt')]: 1 }],
  ['RedisReplicaWithoutMaster warning', 'a link is down', 60, { [of('redis-1', 'master_link_up')]: 0 }],
  [
    'RedisReplicaWithoutMaster warning',
    'a resync starts over again and again',
    120,
    { ...RECEIVING, [of('redis-0', 'replica_resyncs_full')]: 'rising' },
  ],
  [
    'RedisReplicaWithoutMaster warning',
    'a link is down while another replica gets a snapshot',
    60,
    { ...WAITING, ...RECEIVING, [of('redis-2', 'master_link_up')]: 0 },
  ],
  [
    'RedisReplicaMissing warning',
    'only one sentinel remembers a dead replica',
    300,
    counted('sentinel-1', 'slaves', 1, 2),
  ],
  ['RedisSentinelMissing warning', 'one is dead', 120, counted('sentinel-0', 'sentinels', 2, 3)],
  ['RedisPodsShareNode warning', 'a node has two of three data pods', 600, placed('redis', 'abb')],
  ['RedisPodsShareNode warning', 'a node has two of three sentinels', 600, placed('sentinel', 'aab')],
  ['RedisWritesBlocked critical', 'a client cannot write', 30, { [blocked('reply')]: 1, [blocked('connection')]: 0 }],
  ['RedisReplicaNotPromotable warning', 'a priority is 0', 600, { [of('redis-1', 'slave_priority')]: 0 }],
  ['RedisPodWithoutServer warning', 'a server is silent', 120, { ...without('redis-1'), [of('redis-1', 'up')]: 0 }],
  ['RedisWritesRefused critical', 'the master has no replica', 30, { [of('redis-0', 'connected_slaves')]: 0 }],
  [
    'RedisWritesRefused critical',
    "the master's only replica is a backup tool",
    30,
    { [of('redis-0', 'connected_slave_offset_bytes', ',slave_port="0"')]: 0 },
  ],
  ['RedisDiskNearlyFull warning', 'less than a fifth of a volume is free', 60, volume('orders-redis-2', 19, 1)],
  ['RedisDiskNearlyFull warning', 'a volume has no room for a copy', 60, volume('redis-2', 45, 50)],
  ['RedisDiskNearlyFull warning', 'a machine has little more room than for a copy', 60, disk('10.0.0.1', '/', 2.9)],
  ['RedisMemoryNearlyFull warning', 'over nine tenths are used', 300, { [of('redis-0', 'memory_used_bytes')]: 91 }],
  ['RedisWritesLost critical', 'a client reports a loss', STEP_S, { ...REPORTED, [AT_LEAST]: 'rising' }],
  ['RedisWritesLost critical', 'only scripts are lost', STEP_S, { ...REPORTED, [UNREPLICATED]: 'rising' }],
  ['RedisWritesPossiblyLost warning', 'a loss is possible', STEP_S, { ...REPORTED, [reports('restart')]: 'rising' }],
  [
    'RedisWritesPossiblyLost critical',
    'the histories cannot be compared',
    STEP_S,
    { ...REPORTED, [reports('unknown-history')]: 'rising' },
  ],
  [
    'RedisWriteProtectionReduced warning',
    'a client has reduced protection',
    300 + STEP_S,
    { 'switchmaster_protection_reduced{namespace="shop",switchmaster_reason="no-replica"}': 'rising' },
  ],
  ['RedisWriteLeaseWaived warning', 'a lease is waived', STEP_S, { [lease('waived')]: 'rising' }],
  ['RedisBackupTooOld warning', 'the last good one is 27 hours old', 300, { [LAST_GOOD]: -27 * HOUR_S }],
  [
    'RedisBackupTooOld warning',
    'none has ever gone well',
    300,
    { [LAST_GOOD]: undefined, [job('created')]: -27 * HOUR_S },
  ],
]

const NO_FAULTS: ReadonlyArray<readonly [when: string, figures: Figures]> = [
  ['all is well', {}],
  ['a replica loads', { ...UNSYNCED, [of('redis-1', 'loading_dump_file')]: 1 }],
  ['a replica waits for a snapshot', WAITING],
  [
    'one replica waits while another loads its files',
    { ...WAITING, [of('redis-2', 'master_link_up')]: 0, [of('redis-2', 'loading_dump_file')]: 1 },
  ],
  ['each pod has its own node', { ...placed('redis', 'ab'), ...placed('sentinel', 'abc') }],
  ['the release has only one node', { ...placed('redis', 'aaa'), ...placed('sentinel', 'aaa') }],
  [
    'two processes are briefly blocked, one after the other',
    {
      'switchmaster_writes_blocked{instance="a"}': '0x86 1 1 0 0',
      'switchmaster_writes_blocked{instance="b"}': '0x88 1 1',
    },
  ],
  ['enough pods are on other nodes', { ...placed('redis', 'aabc'), ...placed('sentinel', 'aabbc') }],
  ['a replica receives a snapshot', RECEIVING],
  ['writes were lost long ago', { [AT_LEAST]: 7, [AT_MOST]: 7, [UNREPLICATED]: 7, [reports('unknown-history')]: 1 }],
  ['a lease holds writes', { [lease('expired')]: 1, [lease('waived')]: 0 }],
  ['there is no maxmemory', { [of('redis-0', 'memory_max_bytes')]: 0 }],
  ['the disks have room', { ...volume('redis-2', 21, 20), ...disk('10.0.0.1', '/', 3.1) }],
  [
    'other disks are full',
    { ...volume('postgres-0', 0, 1), ...disk('10.0.0.9', '/', 0), ...disk('10.0.0.1', '/boot', 0) },
  ],
  ['there are no backups', without('kube_cronjob')],
  ['the first backup is still to come', { [LAST_GOOD]: undefined, [job('created')]: -23 * HOUR_S }],
  ["somebody else's CronJob has never gone well", { [job('created', 'reports')]: -100 * HOUR_S }],
  [
    'another cluster in the namespace has a master of its own',
    {
      [role('other-0', 'master').replace('orders', 'carts')]: 1,
      [names('other-1', 'b').replace('orders', 'carts')]: 1,
    },
  ],
]

type BySecond = Record<number, readonly string[]>

/** Has Prometheus' own engine evaluate an expression at these seconds, on a healthy cluster with these differences. */
const expectSamples = async (context: TestContext, figures: Figures, expr: string, expected: BySecond) => {
  if (!PROMTOOL) return context.skip('promtool is not installed')
  const one = {
    interval: `${STEP_S}s`,
    input_series: Object.entries({ ...HEALTHY, ...figures }).flatMap(([series, value]) =>
      value === undefined
        ? []
        : [{ series, values: typeof value === 'number' ? `${value}+0x100` : value.replace('rising', '0+1x100') }],
    ),
    promql_expr_test: Object.entries(expected).map(([second, samples]) => ({
      expr,
      eval_time: `${second}s`,
      exp_samples: samples.map((sample) => ({
        labels: sample.replace(/(\w+) (\w+)/, '{alertname="$1",severity="$2"}'),
        value: 1,
      })),
    })),
  }
  // The client's package has the same file for plain machines, whose series lack the labels of Kubernetes.
  const unlabelled = one.input_series.map(({ series, values }) => ({
    // The series of `placed` must remain another cluster.
    series: series.replace(/(namespace="shop"|cluster="orders"),?/g, '').replace('node=', 'cluster="other",node='),
    values,
  }))
  const tests = [one, { ...one, name: 'without labels', input_series: unlabelled }]
  await using folder = await mkdtempDisposable(join(tmpdir(), 'switchmaster-alerts-'))
  const file = join(folder.path, 'test.yaml')
  await writeFile(file, JSON.stringify({ rule_files: [RULES], evaluation_interval: `${STEP_S}s`, tests }))
  const { status, stdout, stderr } = spawnSync(PROMTOOL, ['test', 'rules', file], { encoding: 'utf8' })
  expect(status, stdout + stderr).toBe(0)
}

const expectFiring = (context: TestContext, figures: Figures, firing: BySecond) =>
  expectSamples(context, figures, 'count by (alertname, severity) (ALERTS{alertstate="firing"})', firing)

test.for(FAULTS)('%s fires alone when %s, after %i s and no sooner', ([alert, , afterS, figures], context) =>
  expectFiring(context, figures, { [afterS - STEP_S]: [], [afterS]: [alert], 900: [alert] }),
)

test.for(NO_FAULTS)('no alert fires when %s', ([, figures], context) => expectFiring(context, figures, { 900: [] }))

const GONE = '0 stale'
const inPod = (pod: string, ip: string, name: string): string => of(ip, name, `,pod="${pod}"`)

test.for<readonly [when: string, figures: Figures, servers: readonly string[]]>([
  [
    'a machine is lost, and the other node waits',
    {
      ...without('redis-'),
      [of('redis-0', 'connected_slaves')]: GONE,
      [of('redis-1', 'connected_slaves')]: GONE,
      [of('redis-1', 'up')]: 0,
    },
    ['redis-0'],
  ],
  [
    'two pods are gone, and the third has a new address',
    {
      ...without('redis-'),
      ...Object.fromEntries([0, 1, 2].map((i) => [inPod(`redis-${i}`, `10.1.0.${i}`, 'connected_slaves'), GONE])),
      [inPod('redis-2', '10.1.0.9', 'up')]: 0,
    },
    ['redis-0', 'redis-1'],
  ],
  ['a node is gone, but there is a master', { [of('redis-2', 'connected_slaves')]: GONE }, []],
])('RedisWaitingForNode names the missing nodes when %s', ([, figures, servers], context) => {
  const named = servers.map((server) => `{server="${server}"}`)
  return expectSamples(
    context,
    figures,
    'count by (server) (ALERTS{alertname="RedisWaitingForNode",alertstate="firing"})',
    {
      50: [],
      60: named,
      900: named,
    },
  )
})

test('every alert is seen to fire', () => {
  const rules = readFileSync(RULES, 'utf8').matchAll(/- alert: (\w+).*?severity: (\w+)/gs)
  const alerts = Array.from(rules, ([, name, severity]) => `${name} ${severity}`)
  expect(new Set([...FAULTS.map(([alert]) => alert), 'RedisWaitingForNode critical'])).toEqual(new Set(alerts))
})
