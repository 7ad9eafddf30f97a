import { expect, it } from 'vitest'
import { checkHiddenReplicas } from '../../../src/switchover/preflight.js'
import { nextStep } from '../../../src/switchover/stalled.js'
import { A, B, idle, listed, MASTER } from './reports.js'

const leading = idle({ isFailingOver: true, candidate: A })
const aIsDown = listed(A, 'slave,s_down')

it.each([
  ['the leader has given up', 1000, { s1: idle(), s2: idle() }, { type: 'aborted' }],
  ['the leader has given up and another one leads', 1000, { s1: idle(), s2: leading }, { type: 'wait' }],
  ['the leader has only just fallen silent', 1000, { s2: idle() }, { type: 'wait' }],
  ['nobody answers', 9000, {}, { type: 'wait' }],
  ['the leader stays silent', 3000, { s2: idle() }, { type: 'ask', sentinel: 's2' }],
  ['the leader is in TILT', 3000, { s1: { ...leading, isInTilt: true }, s2: idle() }, { type: 'ask', sentinel: 's2' }],
  ['the candidate stays a replica', 3000, { s1: leading, s2: idle() }, { type: 'promote', replica: A }],
  [
    'the candidate is down and another replica is up',
    3000,
    { s1: leading, s2: idle({ replicas: [aIsDown, listed(B)] }) },
    { type: 'ask', sentinel: 's2' },
  ],
  ['the only replica is down', 3000, { s2: idle({ replicas: [aIsDown] }) }, { type: 'wait' }],
  ['the leader names another master', 1000, { s1: idle({ master: A }) }, { type: 'replaced' }],
  ['one bystander names another master', 1000, { s1: leading, s2: idle({ master: B }) }, { type: 'wait' }],
])('a stalled failover where %s', (_, waitedMs, statuses, step) => {
  const stalled = {
    master: MASTER,
    asked: new Set(['s1']),
    waitedMs,
    reports: Object.entries(statuses).map(([sentinel, report]) => ({ ...report, sentinel })),
  }
  expect(nextStep(stalled)).toEqual(step)
})

it('a hidden replica is accepted only where it is known to have priority 0', () => {
  const hidden = (priority: number) => ({
    address: A,
    announced: A,
    sentinelSays: 'up' as const,
    priority,
    info: undefined,
  })
  const refusal = expect.objectContaining({ reason: 'hidden-replica' })
  expect(() => checkHiddenReplicas(0, [])).not.toThrow()
  expect(() => checkHiddenReplicas(1, [hidden(0)])).not.toThrow()
  expect(() => checkHiddenReplicas(1, [hidden(100)])).toThrow(refusal)
  expect(() => checkHiddenReplicas(2, [hidden(0)])).toThrow(refusal)
})
