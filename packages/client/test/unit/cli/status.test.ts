import { describe, expect, it } from 'vitest'
import type { Observation } from '../../../cli/cluster/observation.js'
import { standingOf } from '../../../cli/cluster/standing.js'
import { nodeChanges } from '../../../cli/live/node-changes.js'
import { picture } from '../../../cli/live/picture.js'
import { type Report, report } from '../../../cli/status/report.js'
import { reportAsText } from '../../../cli/status/status.js'
import { HOST, masterAt, observed, recorded, replicaAt, sentinelAt, unreached } from './observations.js'

const reported = (observation: Observation): Report => {
  const { master } = standingOf(observation)
  if (master === undefined) throw new Error('the sentinels name a master')
  return report(observation, master)
}

describe('the status of a cluster', () => {
  it('is a table', () => {
    const lost = { host: HOST, port: 6381, seen: unreached('route', 'connect ECONNREFUSED') }
    const down = recorded(6381, { flags: 's_down', 's-down-time': '90000' })
    expect(reportAsText(reported(observed(lost, ...down)))).toBe(
      [
        '         ADDRESS        STATE        LAG    PRIORITY  VERSION  RUN ID',
        'master   10.0.0.1:6379  up           -      -         7.2.4    master',
        'replica  10.0.0.1:6380  up           100 B  100       7.2.4    replica-',
        'replica  10.0.0.1:6381  unreachable  -      100       -        -         down for 1.5 min: connect ECONNREFUSED',
        '',
        '          ADDRESS         STATE  MASTER         EPOCH  VERSION  RUN ID',
        'sentinel  10.0.0.1:26379  up     10.0.0.1:6379  4      7.2.4    id-26379',
        'sentinel  10.0.0.1:26380  up     10.0.0.1:6379  4      7.2.4    id-26380',
        'sentinel  10.0.0.1:26381  up     10.0.0.1:6379  4      7.2.4    id-26381',
        '',
        'name    main',
        'epoch   4',
        'quorum  held, 3 of 3 sentinels reachable',
        '',
      ].join('\n'),
    )
  })

  it('shows a failover as it is: the new master once, the old one for what it says, and who knows it already', () => {
    const promoted = masterAt(6380, { info: { run_id: 'promoted' } })
    const leader = sentinelAt(26379, { says: { master: { host: HOST, port: 6380 } }, record: { 'config-epoch': '5' } })
    const { master, replicas, sentinels, epoch } = reported(observed(masterAt(6379), promoted, leader))
    expect(epoch).toBe(5)
    expect(master).toMatchObject({ port: 6380, state: 'up', role: 'master', runId: 'promoted' })
    expect(replicas).toMatchObject([
      { port: 6379, state: 'other-role', problem: 'it reports the master role' },
      { port: 6381, state: 'up' },
    ])
    expect(sentinels.map((sentinel) => sentinel.master?.port)).toEqual([6380, 6379, 6379])
  })

  it('tells a replica without a link, and since when', () => {
    const info = { master_link_status: 'down', master_link_down_since_seconds: '12' }
    expect(reported(observed(replicaAt(6380, { info }))).replicas[0]).toMatchObject({
      state: 'unlinked',
      downMs: 12_000,
    })
  })

  it('never shows a lag below zero, as when a replica was asked after the master', () => {
    expect(reported(observed(replicaAt(6380, { info: { slave_repl_offset: '5100' } }))).replicas[0]?.lag).toBe(0)
  })

  it('allows a link to be down for ten times down-after, plus the time that the master has been down', () => {
    const info = { master_link_status: 'down', master_link_down_since_seconds: '30' }
    const missingWith = (record: Record<string, string>) => {
      const sentinels = [26379, 26380, 26381].map((port) => sentinelAt(port, { record }))
      return reported(observed(replicaAt(6380, { info }), replicaAt(6381, { info }), ...sentinels)).missing
    }
    expect(missingWith({ 'down-after-milliseconds': '5000' })).toEqual([])
    expect(missingWith({ 'down-after-milliseconds': '2500' })).toEqual(['a replica that can be promoted'])
    expect(missingWith({ 'down-after-milliseconds': '2500', 's-down-time': '27000' })).toEqual([])
  })

  it('misses a majority, the master, and the last replica that can be promoted', () => {
    const gone = (port: number) => ({ host: HOST, port, seen: unreached('route') })
    const idle = (port: number) => replicaAt(port, { info: { slave_priority: '0' } })
    expect(reported(observed()).missing).toEqual([])
    expect(reported(observed(idle(6380), gone(26381))).missing).toEqual([])
    expect(reported(observed(idle(6380), idle(6381))).missing).toEqual(['a replica that can be promoted'])
    expect(reported(observed(gone(6379))).missing).toEqual(['the master'])
    // Their links are lost with the master, and that keeps nobody from promoting one.
    const unlinked = (port: number, seconds: string) =>
      replicaAt(port, { info: { master_link_status: 'down', master_link_down_since_seconds: seconds } })
    expect(reported(observed(gone(6379), unlinked(6380, '3'), unlinked(6381, '3'))).missing).toEqual(['the master'])
    expect(reported(observed(unlinked(6380, '-1'), unlinked(6381, '900'))).missing).toEqual([
      'a replica that can be promoted',
    ])
    expect(reported(observed(gone(26380), gone(26381))).missing).toEqual([
      'a majority of the sentinels (1 of 3 reachable)',
    ])
    const strict = (port: number) => sentinelAt(port, { record: { quorum: '3' } })
    const { missing, quorum } = reported(observed(strict(26379), strict(26380), gone(26381)))
    expect(missing).toEqual(['sentinels for the quorum of 3 (2 of 3 reachable)'])
    expect(quorum.status).toBe('lost')
  })
})

it.each([
  ['OOM', { maxmemory: '1' }],
  ['NOREPLICAS', { min_slaves_good_slaves: '0' }],
  ['MISCONF', { aof_last_write_status: 'err' }],
  ['LOADING', { loading: '1' }],
])('without a test write, INFO shows that the master refuses writes with %s', (error, info) => {
  expect(reported(observed(masterAt(6379, { info })))).toMatchObject({
    master: { problem: expect.stringContaining(error) },
    missing: ['a master that accepts writes'],
  })
})

describe('--check beside a master that accepts writes', () => {
  const second = masterAt(6380, { info: { run_id: 'second' } })
  const stale = [26380, 26381].map((port) =>
    sentinelAt(port, { says: { master: { host: HOST, port: 6380 } }, record: { 'config-epoch': '3' } }),
  )
  const leader = sentinelAt(26379, { record: { port: '6380', flags: 's_down,o_down,master,failover_in_progress' } })
  const stray = (port: number) => replicaAt(port, { info: { master_port: '7000', master_replid: 'other' } })

  it.each([
    ['a single master (also in that role: 10.0.0.1:6380)', [second]],
    ['a single master (also in that role: 10.0.0.1:6380)', [second, leader]],
    ['agreement on the master (named by 1 of 3 sentinels)', stale],
    ['a master that the sentinels see as up', recorded(6379, { flags: 's_down,o_down,master' })],
    ['a replica that can be promoted', [stray(6380), stray(6381)]],
  ])('misses %s', (missing, servers) => {
    expect(reported(observed(...servers)).missing).toEqual([missing])
  })

  it.each([
    ['the master has a second address', [masterAt(6380)]],
    ['only the leader of a failover knows the new master', [leader, ...stale]],
    ['one sentinel has lost the master', [sentinelAt(26379, { record: { flags: 's_down,master' } })]],
  ])('passes if %s', (_, servers) => {
    expect(reported(observed(...servers)).missing).toEqual([])
  })
})

it('says who considers a node down that replies', () => {
  const text = reportAsText(reported(observed(...recorded(6381, { flags: 's_down', 's-down-time': '8900' }))))
  expect(text).toMatch(/6381 +up .* marked down by a sentinel for 8.9 s\n/)
})

describe('what a rolling restart waits for', () => {
  const replica = (info: Record<string, string>) => [replicaAt(6380, { info })]
  const listing = (state: string) =>
    masterAt(6379, { info: { slave0: `ip=${HOST},port=6380,state=${state},offset=0` } })
  const syncing = { master_link_status: 'down', master_sync_in_progress: '1', master_sync_read_bytes: '2000' }
  const sending = masterAt(6379, { info: { rdb_bgsave_in_progress: '1', current_fork_perc: '12.50' } })

  it.each([
    ['6380 is unreachable (WRONGPASS)', [{ host: HOST, port: 6380, seen: unreached('route', 'WRONGPASS') }]],
    ['has the wrong role', [masterAt(6380)]],
    ['loading its files (99%)', replica({ loading: '1', loading_loaded_perc: '99.99' })],
    ['waiting for the master', [listing('wait_bgsave'), ...replica({ master_link_status: 'down' })]],
    ['receiving a full resync (40%, 2.0 kB)', replica({ ...syncing, master_sync_perc: '40.00' })],
    ['receiving a full resync (12%, 2.0 kB)', [sending, ...replica({ ...syncing, master_sync_perc: '0.00' })]],
    ['loading a full resync', replica({ ...syncing, async_loading: '1' })],
    ['has not acknowledged', [listing('online')]],
    ['waiting to rewrite', replica({ aof_rewrite_scheduled: '1' })],
    ['waiting to rewrite', replica({ aof_enabled: '0', aof_current_size: '0' })],
    ['failing to rewrite', replica({ aof_rewrite_scheduled: '1', aof_last_bgrewrite_status: 'err' })],
    ['6379 is rewriting', [masterAt(6379, { info: { aof_rewrite_in_progress: '1' } })]],
    ['cannot write', replica({ aof_last_write_status: 'err' })],
    ['does not replicate from the master', replica({ master_replid: 'other' })],
    ['2.0 MB behind', [masterAt(6379, { info: { master_repl_offset: '2004900' } })]],
    ['26380 is unreachable', [{ host: HOST, port: 26380, seen: unreached('route') }]],
    ['does not name the master', [sentinelAt(26380, { says: { master: { host: HOST, port: 6380 } } })]],
    ['failover is in progress', recorded(6379, { flags: 'master,failover_in_progress' })],
    ['has not seen', recorded(6380, { flags: 'slave,disconnected' })],
    ['has not seen', recorded(6380, { 'slave-priority': '0' })],
  ])('includes "%s", which does not fail --check', (text, servers) => {
    const { pending, missing } = reported(observed(...servers))
    expect(pending[0]).toContain(text)
    expect(missing).toEqual([])
  })

  it('includes no snapshot, no unused AOF, and no replica that is meant to have priority 0', () => {
    const backup = replica({ slave_priority: '0', aof_enabled: '0', aof_last_bgrewrite_status: 'err' })
    expect(reported(observed(sending, ...backup, ...recorded(6380, { 'slave-priority': '0' }))).pending).toEqual([])
  })
})

it('watch shows the progress of a load, and logs its start once', () => {
  const at = (perc: string) => reported(observed(masterAt(6379, { info: { loading: '1', loading_loaded_perc: perc } })))
  const scene = { name: 'main', at: 0, seen: at('7'), roundTrips: [], happenings: [] }
  expect(picture(scene, { columns: 80, rows: 24 })[3]?.text).toContain('loading its files (7%)')
  expect(nodeChanges(reported(observed()), at('7'))).toEqual(['10.0.0.1:6379 is loading its files (7%)'])
  expect(nodeChanges(at('7'), at('8'))).toEqual([])
})
