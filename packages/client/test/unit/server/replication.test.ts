import { expect, it } from 'vitest'
import { hasInherited } from '../../../src/replication/lineage.js'
import { isSuccessor, parseReplication, type ReplicationInfo } from '../../../src/server/replication.js'
import type { ReplicaReport } from '../../../src/switchover/inspect.js'
import { wakeOf } from '../../../src/switchover/wake.js'

/** As Redis 7.0 answers. */
const PROMOTED = `# Replication\r
role:master\r
connected_slaves:1\r
slave0:ip=127.0.0.1,port=6381,state=online,offset=2048,lag=0\r
master_failover_state:no-failover\r
master_replid:bbbb\r
master_replid2:aaaa\r
master_repl_offset:2048\r
second_repl_offset:1025\r
`
const FILLING = `role:slave\r
master_link_status:up\r
master_sync_in_progress:1\r
slave_repl_offset:7\r
slave_priority:5\r
master_replid:aaaa\r
master_replid2:0000\r
second_repl_offset:-1\r
`

it('INFO replication is read for masters and replicas', () => {
  expect(parseReplication(PROMOTED)).toEqual({
    role: 'master',
    priority: undefined,
    linked: false,
    history: 'bbbb',
    offset: 2048,
    formerHistory: 'aaaa',
    formerEnd: 1025,
  })
  expect(parseReplication(FILLING)).toEqual({
    role: 'slave',
    priority: 5,
    linked: false,
    history: 'aaaa',
    offset: 7,
    formerHistory: '0000',
    formerEnd: -1,
  })
})

it('a successor has been in the history of its master, and has all of it up to where it left', () => {
  const promoted = parseReplication(PROMOTED)
  const master = { history: 'aaaa', offset: 1024 }
  expect(isSuccessor(promoted, 'aaaa')).toBe(true)
  expect(hasInherited(promoted, master)).toBe(true)
  expect(hasInherited(promoted, { ...master, offset: 1025 })).toBe(false)
  // The master before: for some ten seconds it is a master, too.
  expect(isSuccessor({ ...promoted, history: 'aaaa', formerHistory: '0000' }, 'bbbb')).toBe(false)
  expect(isSuccessor({ ...promoted, role: 'slave' }, 'aaaa')).toBe(false)
  // A server that does not tell proves nothing.
  expect(isSuccessor(parseReplication('role:master'), '')).toBe(false)
})

it('an earlier failover is over once every replica says that it is one, of this master', () => {
  const replica = (info: Partial<ReplicationInfo> | undefined): ReplicaReport => ({
    address: { host: 'redis-1', port: 6379 },
    announced: { host: 'redis-1', port: 6379 },
    sentinelSays: 'up',
    priority: 100,
    info: info && { ...parseReplication(FILLING), linked: true, ...info },
  })
  const master = { history: 'aaaa', offset: 7 }
  expect(wakeOf([replica({}), replica(undefined), replica({ linked: false, history: 'cccc' })], master)).toBeUndefined()
  expect(wakeOf([replica({}), replica({ role: 'master', history: 'cccc' })], master)).toMatch(/reports the master role/)
  expect(wakeOf([replica({ history: 'cccc' })], master)).toMatch(/replicates from another master/)
})
