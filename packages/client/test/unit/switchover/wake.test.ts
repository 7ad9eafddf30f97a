import { expect, it } from 'vitest'
import type { ReplicaReport } from '../../../src/switchover/inspect.js'
import type { SentinelReport } from '../../../src/switchover/leader.js'
import { unawareOf } from '../../../src/switchover/wake.js'
import { idle } from './reports.js'

const former = { host: '10.0.0.1', port: 6379 }

const replica = (role: 'master' | 'slave'): ReplicaReport => ({
  address: former,
  announced: former,
  sentinelSays: 'up',
  priority: 100,
  info: { role, linked: true, history: 'one', offset: 1, formerHistory: '', formerEnd: 0, priority: 100 },
})

const report = (flags: string, role: string): SentinelReport =>
  idle({
    replicas: [{ ...former, status: 'up', offset: 1, priority: 100, record: { flags, 'role-reported': role } }],
  })

it('a sentinel may demote a replica that it has last seen as a master, unless it cannot reach it', () => {
  expect(unawareOf([replica('slave')], [report('slave', 'master')])).toEqual(['s1'])
  // A demotion closes all connections to the node, the sentinels' as well.
  expect(unawareOf([replica('slave')], [report('slave,disconnected', 'master')])).toEqual(['s1'])
  expect(unawareOf([replica('slave')], [report('s_down,slave', 'master')])).toEqual([])
  expect(unawareOf([replica('slave')], [report('slave', 'slave')])).toEqual([])
  expect(unawareOf([replica('master')], [report('slave', 'master')])).toEqual([])
})
