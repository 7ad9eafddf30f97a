import { expect, test } from 'vitest'
import { judgeRun } from '../../../../src/checks/scenario/judge-run.js'
import type { ScenarioRecording } from '../../../../src/checks/scenario/record.js'
import { A, B, ok } from '../../evidence.js'
import { recorded, run } from './recorded.js'

const NAME = 'lost writes not explained by replication'

/** A run whose servers have the histories that Redis gives them: redis-1 goes on from where it was promoted, at 1900. */
const withHistories = (): ScenarioRecording => {
  const { ops, evidence, final, ...rest } = recorded()
  const lines = evidence.map((line) =>
    line.kind !== 'sample'
      ? line
      : line.node === 'redis-1' && line.role === 'master'
        ? { ...line, replid: 'b', replid2: 'a', secondOffset: 1_900 }
        : { ...line, replid2: '0', offset: Math.min(line.at, 1_900) + (line.node === 'redis-0' ? 50 : 0) },
  )
  return {
    ...rest,
    run: { ...run, expected: { ...run.expected, maxLost: 20 } },
    ops: ops.map((op) => ({ ...op, server: op.tDone < 3_000 ? A : B })),
    evidence: lines,
    final,
  }
}

const without = (good: ScenarioRecording, id: string): ScenarioRecording => {
  const survivors = good.final.survivors.filter((one) => one !== id)
  return { ...good, final: { ...good.final, survivors, byNode: { 'redis-0': survivors, 'redis-1': survivors } } }
}

const explained = (recorded: ScenarioRecording) => judgeRun(recorded).checks.find(({ name }) => name === NAME)

test('the last write before a crash may be lost: it was not replicated yet', () => {
  const good = withHistories()
  const last = good.ops.findLast(({ tDone }) => tDone < 2_000)
  expect(explained(without(good, last?.id ?? ''))).toMatchObject({ passed: true })
})

test('planted: a write that is lost although later ones of the same master are there has no explanation', () => {
  const good = withHistories()
  const check = explained(without(good, good.ops[50]?.id ?? ''))
  expect(check).toMatchObject({ passed: false, found: expect.stringContaining('the promoted replica had received it') })
})

test('planted: so has one that a replaced master took after the promotion', () => {
  const good = withHistories()
  const stale = { ...ok('9-0', 4_000, A), tInvoke: 3_990 }
  const check = explained({ ...good, ops: [...good.ops, stale] })
  expect(check).toMatchObject({ passed: false, found: expect.stringContaining('9-0') })
})
