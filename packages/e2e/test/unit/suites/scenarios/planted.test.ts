import { expect, test } from 'vitest'
import { judgeRun } from '../../../../src/checks/scenario/judge-run.js'
import type { ScenarioRecording } from '../../../../src/checks/scenario/record.js'
import { recorded, run } from '../../checks/scenario/recorded.js'
import { A, unknown } from '../../evidence.js'
import { sample } from '../../samples.js'

const good: ScenarioRecording = {
  ...recorded(),
  run: {
    ...run,
    connections: { before: 9, after: 9 },
    expected: {
      ...run.expected,
      maxUncertain: 0,
      executedOnce: true,
      maxStaleReads: 0,
      maxDeafMs: 0,
      maxIdleMs: 10,
      maxTwoMastersMs: 0,
      maxReplicaLagMs: 500,
      maxMoreConnections: 0,
    },
  },
  reads: [{ tInvoke: 5, tDone: 6, count: 0 }],
  messages: [{ at: 5, heardAt: 6 }],
  jobs: [{ at: 5, takenAt: 6 }],
}
const [first = ''] = good.final.survivors

const withSurvivors = (survivors: readonly string[]): ScenarioRecording['final'] => ({
  ...good.final,
  survivors,
  byNode: { 'redis-0': survivors, 'redis-1': survivors },
})

test('a run with nothing planted passes every check', () => {
  expect(judgeRun(good)).toMatchObject({ passed: true, lost: {} })
})

test.each<[string, Partial<ScenarioRecording>]>([
  ['writes with an unknown outcome', { ops: [...good.ops, unknown('1-0', 1_000)] }],
  ['writes executed more than once', { final: withSurvivors([...good.final.survivors, first]) }],
  ['stale reads', { reads: [{ tInvoke: 1_000, tDone: 1_001, count: 1 }] }],
  ['longest period of missed messages', { messages: [{ at: 5 }] }],
  ['longest stall of a blocked worker', { jobs: [{ at: 5 }] }],
  ['jobs delivered more than once', { jobs: [{ at: 5, takenAt: 6, takenAgainAt: 7 }] }],
  ['time with two masters', { evidence: [...good.evidence, sample('redis-0', 3_500), sample('redis-0', 3_600)] }],
  ['replica lag', { evidence: [...good.evidence, { ...sample('redis-1', 1_900, 'slave'), offset: 100 }] }],
  ['connections leaked', { run: { ...good.run, connections: { before: 9, after: 10 } } }],
])('%s: planted, it fails that check and no other', (name, planted) => {
  const { passed, checks } = judgeRun({ ...good, ...planted })
  expect(passed).toBe(false)
  expect(checks.filter((check) => !check.passed).map((check) => check.name)).toEqual([name])
})

test('a lost write is told with the node that had acknowledged it', () => {
  const ops = good.ops.map((op) => (op.id === first ? { ...op, server: A } : op))
  const final = { ...withSurvivors(good.final.survivors.slice(1)), gone: { 'redis-0': [], 'redis-1': [first] } }
  const { lost, checks } = judgeRun({ ...good, ops, final })
  expect(lost).toEqual({ 'redis-0': [first] })
  expect(checks.find(({ name }) => name === 'acknowledged writes lost')?.found).toBe(`1: ${first} on redis-0`)
})
