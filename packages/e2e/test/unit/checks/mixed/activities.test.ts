import { expect, it } from 'vitest'
import { activitiesAtFaults } from '../../../../src/checks/mixed/activities.js'
import { lossWindows } from '../../../../src/checks/mixed/loss-rules/windows.js'
import { activityOf } from '../../../../src/clusters/activity.js'
import { sample, schedule } from './schedule.js'

it.each([
  [{ rdb_bgsave_in_progress: '1', slave0: 'port=1,state=online' }, 'snapshot'],
  [{ rdb_bgsave_in_progress: '1', slave0: 'port=1,state=wait_bgsave' }, 'resync'],
  [{ master_sync_in_progress: '1', loading: '0' }, 'resync'],
  [{ master_sync_in_progress: '1', loading: '1' }, 'load'],
  [{ aof_rewrite_in_progress: '1' }, 'rewrite'],
  [{ aof_rewrite_scheduled: '1' }, undefined],
])('INFO with %o shows the activity %s', (info, activity) => {
  expect(activityOf(new Map(Object.entries(info)))).toBe(activity)
})

it.each([
  ['kill', 5100, ['load']],
  ['kill', 4900, []],
  ['kill', 6000, []],
  ['begin', 5100, []],
] as const)('if a node was last seen loading at 5000 ms, a %s at %d ms counts for %j', (type, at, activities) => {
  const fault = { kind: 'played', type, fault: type, at, until: at + 1000, on: ['redis-0'] } as const
  const evidence = [sample('redis-1', 5000, 'a', { activity: 'load' }), fault]
  expect(activitiesAtFaults(schedule({ evidence }))).toEqual(activities)
})

it.each([
  ['begin', false],
  ['kill', true],
] as const)('the restart in a %s step opens the loss window of a crash: %s', (type, opens) => {
  const evidence = [
    { kind: 'fault', action: 'kill', node: 'redis-0', at: 5001 },
    { kind: 'played', type, fault: type, at: 5000, until: 6000, on: ['redis-0'] },
  ] as const
  const cluster = { replicas: 1, sentinels: 3, downAfterMs: 1000, failoverTimeoutMs: 4000, persists: true }
  expect(lossWindows(schedule({ evidence }), cluster).some(({ cause }) => cause === 'master crash')).toBe(opens)
})
