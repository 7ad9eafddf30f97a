import { describe, expect, it } from 'vitest'
import { decide, type GateInput, type GateState } from '../../../src/delivery/failover.js'
import { FAILOVER } from '../../../src/options/defaults.js'
import type { Failover } from '../../../src/options/types.js'
import { CALM } from './place.js'

const POLICY: Partial<Failover> = { isolation: 'fence', fenceTimeoutMs: 2000 }
const WORST: GateInput = {
  fence: 'closed',
  quorum: 'lost',
  lease: 'expired',
  connection: 'unwanted',
  unfinished: 'transaction',
}

const after = (before: GateState, input: GateInput, policy = POLICY) =>
  decide(before, { type: 'changed', input }, 100, FAILOVER.resolve(policy))

describe('writes wait', () => {
  it.each<[GateState['type'], GateInput, Partial<Failover>?]>([
    ['leaving', WORST],
    ['fenced', { ...WORST, connection: 'wrong' }],
    ['isolated', { ...WORST, connection: 'wrong' }, { ...POLICY, fence: 'off' }],
    ['broken', { ...WORST, connection: 'wrong' }, { fence: 'off' }],
    ['moving', { ...CALM, connection: 'wrong', unfinished: 'refused' }],
    ['refused', { ...CALM, unfinished: 'refused' }],
  ])('%s: the first reason of several counts, as far as the options heed it', (reason, input, policy) => {
    expect(after({ type: 'open' }, input, policy)).toMatchObject({ state: { type: reason }, held: 'wait' })
  })

  it('and leave on the connection that there is, or when there is another one', () => {
    expect(after({ type: 'fenced' }, CALM)).toEqual({ state: { type: 'open' }, held: 'leave' })
    const moving = after({ type: 'fenced' }, { ...CALM, connection: 'none' })
    expect(moving).toEqual({ state: { type: 'moving', until: 2100 }, held: 'wait' })
    const ready = decide(moving.state, { type: 'ready', input: CALM }, 200, FAILOVER.resolve(POLICY))
    expect(ready).toEqual({ state: { type: 'open' }, held: 'wait' })
  })

  it('no longer than they may: then they leave, or are rejected where nobody knows who is master', () => {
    const late = (before: GateState) => decide(before, { type: 'time-passed' }, 2100, FAILOVER.resolve(POLICY))
    expect(late({ type: 'moving', until: 2100 })).toEqual({ state: { type: 'open' }, held: 'leave' })
    const refusing = late({ type: 'isolated', until: 2100 })
    expect(refusing).toEqual({ state: { type: 'refusing' }, held: 'reject' })
    expect(after(refusing.state, { ...CALM, quorum: 'lost' }).state).toBe(refusing.state)
  })
})

it('an overdue fence rejects the held writes again and again, and leaves them to the offline queue without a connection', () => {
  const overdue = { ...CALM, fence: 'overdue' } as const
  const first = after({ type: 'fenced' }, overdue)
  expect(first).toEqual({ state: { type: 'overdue', until: 2100, isConnected: true }, held: 'reject' })
  expect(after(first.state, overdue)).toEqual({ state: first.state, held: 'wait' })
  const late = (state: typeof first.state) => decide(state, { type: 'time-passed' }, 2100, FAILOVER.resolve(POLICY))
  expect(late(first.state)).toMatchObject({ state: { type: 'overdue', until: 4100 }, held: 'reject' })
  expect(late(after(first.state, { ...overdue, connection: 'none' }).state).held).toBe('leave')
  expect(after(first.state, CALM)).toEqual({ state: { type: 'open' }, held: 'leave' })
})
