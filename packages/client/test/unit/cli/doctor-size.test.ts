import { expect, it } from 'vitest'
import { apply } from '../../../cli/doctor/check.js'
import { CHECKS, masterAt, observed, recorded, replicaAt } from './observations.js'

const MB = 1_000_000
const findings = (...servers: Parameters<typeof observed>) => CHECKS.flatMap((one) => apply(one, observed(...servers)))
const limit = (hard: number, soft = 0) => ({ 'client-output-buffer-limit': `slave ${hard * MB} ${soft * MB} 60` })
const took = (seconds: number) => ({ rdb_last_bgsave_time_sec: `${seconds}` })
const LARGE = { used_memory: `${2000 * MB}`, ...took(-1) }
const CHANNEL = { 'repl-rdb-channel': 'yes', 'repl-diskless-sync': 'yes' }

it.each([
  ['the transfer fits, but not the load', true, took(40), limit(256)],
  ['both fit', false, took(20), limit(256)],
  ['only a rewrite was measured', true, { aof_last_rewrite_time_sec: '40' }, limit(256)],
  ['the first snapshot is still running', true, { rdb_current_bgsave_time_sec: '40' }, limit(256)],
  ['compressed data has had no snapshot', true, LARGE, { ...limit(256), rdbcompression: 'yes' }],
  ['uncompressed data has had none', false, LARGE, limit(256)],
  ['the data has grown since its snapshot', true, { ...LARGE, ...took(2) }, limit(128)],
  ['the soft limit is exceeded for 64 s', true, took(40), limit(0, 64)],
  ['the soft limit is exceeded for 54 s', false, took(35), limit(0, 64)],
  ['the backlog is above the soft limit', true, took(40), { ...limit(0, 64), 'repl-backlog-size': `${900 * MB}` }],
  ['the backlog is above the hard limit', false, took(5), limit(1)],
  ['the same on Redis 6.2', true, { ...took(5), redis_version: '6.2.14' }, limit(1)],
  ['a tiny snapshot has crossed a second', false, { ...took(1), redis_version: '6.2.14' }, limit(1)],
  ['the replica buffers the rest', false, took(40), { ...limit(256), ...CHANNEL }],
  ['both buffers overflow', true, took(80), { ...limit(256), ...CHANNEL }],
])('at 4 MB/s, where %s, the buffer is too small: %s', (_, isSmall, info, settings) => {
  const config = { 'repl-backlog-size': `${64 * MB}`, ...settings }
  const at = (bytesPerSecond: number, more = {}) =>
    findings(
      masterAt(6379, { info, config: { ...config, ...more }, examined: { bytesPerSecond } }),
      replicaAt(6380, { info }),
      replicaAt(6381, { info }),
    )
  expect(at(4 * MB).map(({ code }) => code)).toEqual(isSmall ? ['replica-buffer-small'] : [])
  expect(at(300)).toEqual([])
  for (const { command } of at(4 * MB))
    expect(at(4 * MB, { 'client-output-buffer-limit': command.split('"')[1] })).toEqual([])
})

it('a resync may outlast failover-timeout if all replicas are repointed at once', () => {
  const sentinels = recorded(6379, { 'failover-timeout': '10000', 'parallel-syncs': '10' })
  expect(findings(masterAt(6379, { info: LARGE }), ...sentinels)).toEqual([])
})

it.each([
  [1300, '2500'],
  [1300, '1000'],
  [1300, '30000'],
  [6000, '10000'],
])('with a fork of %i ms and a down-after of %s ms, each fix leaves no finding', (forkMs, downAfter) => {
  const master = masterAt(6379, { info: { latest_fork_usec: `${forkMs * 1000}` } })
  const at = (ms = '') => findings(master, ...recorded(6379, { 'down-after-milliseconds': ms }))
  expect(at(downAfter)).not.toEqual([])
  for (const { command } of at(downAfter)) expect(at(command.split(' ').at(-1))).toEqual([])
})

it('a node that is loading is not told to enable its AOF', () => {
  const info = { loading: '1', aof_enabled: '0', aof_current_size: '0', master_link_status: 'down' }
  expect(findings(replicaAt(6380, { info }))).toMatchObject([{ found: 'The replica is loading its files.' }])
})
