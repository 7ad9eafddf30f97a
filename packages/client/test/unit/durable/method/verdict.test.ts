import { expect, it } from 'vitest'
import { type ExecutedWrite, judge, type WaitResult } from '../../../../src/durable/method/verdict.js'
import { abilitiesOf, type ServerDescription } from '../../../../src/server/description.js'
import { parseReplication } from '../../../../src/server/replication.js'

const server = (port: number, runId: string, info: string): ServerDescription => ({
  address: { host: 'redis', port },
  runId,
  abilities: abilitiesOf(undefined),
  replication: parseReplication(`role:master\n${info}`),
})
const MASTER = server(1, 'a', 'master_replid:one')
const successor = (end: number) => server(2, 'b', `master_replid:two\nmaster_replid2:one\nsecond_repl_offset:${end}`)
const write: ExecutedWrite = {
  server: MASTER,
  isConnectionIntact: true,
  point: () => ({ history: 'one', offset: 100 }),
}
const counted = (reached: number, server = MASTER): WaitResult => ({
  type: 'counted',
  count: { required: 1, reached },
  server,
})

it('a WAIT on the master that executed the write speaks for it', () => {
  expect(judge(write, counted(1), false)).toEqual({ type: 'reached' })
  expect(judge({ ...write, isConnectionIntact: false }, counted(3), false)).toEqual({ type: 'reached' })
  expect(judge(write, counted(0), false)).toEqual({ type: 'missed', count: { required: 1, reached: 0 } })
})

it.each([
  ['a restarted server', server(1, 'restarted', 'master_replid:one')],
  ['a server that has been a replica in between', server(1, 'a', 'master_replid:three')],
  ['a successor that lacked the write', successor(100)],
])('a WAIT on %s speaks for nothing, however many it counts', (_who, other) => {
  expect(judge({ ...write, isConnectionIntact: false }, counted(9, other), false)).toMatchObject({ type: 'unknown' })
})

it('a WAIT on a successor speaks for a write only if its offset is known to have been replicated', () => {
  expect(judge(write, counted(1, successor(101)), true)).toEqual({ type: 'reached' })
  expect(judge(write, counted(0, successor(101)), true)).toEqual({ type: 'missed', count: { required: 1, reached: 0 } })
  expect(judge({ ...write, point: () => undefined }, counted(1, successor(101)), true).type).toBe('unknown')
})

it('without INFO, the same address counts only while the connection of the write is intact', () => {
  const anonymous = { address: MASTER.address, abilities: MASTER.abilities }
  const blind = { ...write, server: anonymous }
  expect(judge(blind, counted(1, anonymous), false).type).toBe('reached')
  expect(judge({ ...blind, isConnectionIntact: false }, counted(1, anonymous), false).type).toBe('unknown')
  expect(judge(blind, counted(1, { ...anonymous, address: successor(0).address }), false).type).toBe('unknown')
})

it('a WAIT that failed is retried while the connection stands, or in a failover', () => {
  const cause = new Error('gone')
  expect(judge(write, { type: 'failed', cause, isConnectionLost: false }, false)).toEqual({ type: 'retry', cause })
  expect(judge(write, { type: 'failed', cause, isConnectionLost: true }, true)).toEqual({ type: 'retry', cause })
  expect(judge(write, { type: 'failed', cause, isConnectionLost: true }, false)).toEqual({ type: 'unknown', cause })
})

it('a replaced master speaks for nothing, and one that is being replaced has not the last word', () => {
  expect(judge(write, { type: 'replaced' }, true).type).toBe('retry')
  expect(judge(write, counted(0), true).type).toBe('retry')
})
