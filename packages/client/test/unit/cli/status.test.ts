import { describe, expect, it } from 'vitest'
import type { Observation } from '../../../src/cli/cluster/observation.js'
import { standingOf } from '../../../src/cli/cluster/standing.js'
import { type Report, report } from '../../../src/cli/status/report.js'
import { reportAsText } from '../../../src/cli/status/status.js'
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
