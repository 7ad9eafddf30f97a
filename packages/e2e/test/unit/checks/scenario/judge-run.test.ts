import { expect, test } from 'vitest'
import { judgeRun } from '../../../../src/checks/scenario/judge-run.js'
import { describeRun } from '../../../../src/reports/scenario-verdict.js'
import { A, B, fault, promoted } from '../../evidence.js'
import { recorded, run } from './recorded.js'

test('a run in which all is as it should be has passed, and says so in a sentence', () => {
  const verdict = judgeRun(recorded())
  expect(verdict).toMatchObject({ scenario: 'master-killed', client: 'mine', passed: true })
  expect(describeRun(verdict)).toEqual([
    'passed. Downtime 1.46 s (1.41 s without a master). 0 of 454 acknowledged writes lost.',
  ])
})

test('a lost write fails it', () => {
  const good = recorded()
  const survivors = good.final.survivors.slice(1)
  const byNode = { 'redis-0': survivors, 'redis-1': survivors }
  const verdict = judgeRun({ ...good, final: { ...good.final, survivors, byNode, gone: { 'redis-0': ['0-0'] } } })
  expect(verdict).toMatchObject({ passed: false, figures: { lost: 1 } })
})

test('with next to no traffic before the fault there is no verdict', () => {
  const good = recorded()
  const verdict = judgeRun({ ...good, evidence: [fault(50), ...good.evidence] })
  expect(verdict).toMatchObject({
    passed: null,
    unjudged: expect.stringMatching(/^only 5 of the required 100 writes .* fault$/),
  })
  expect(describeRun(verdict)[1]).toMatch(/is inconclusive/)
})

test('where a fault of several did not happen there is no verdict, but for a failover that is refused beside another', () => {
  const judged = (...faults: readonly (readonly [fault: string, on: readonly string[]])[]) => {
    const played = faults.map(([fault, on]) => ({ kind: 'played', at: 2_000, until: 2_001, fault, on }) as const)
    const good = recorded()
    return judgeRun({ ...good, evidence: [...played, ...good.evidence] })
  }
  const disconnected = ['CLIENT KILL for all clients of the master', ['redis-0']] as const
  const refused = ['SENTINEL FAILOVER by sentinel-0', []] as const
  expect(judged(disconnected)).toMatchObject({ passed: true })
  expect(judged(['a new certificate for each data node', []], disconnected)).toMatchObject({
    passed: null,
    unjudged: 'a fault was not injected: a new certificate for each data node (no matching target)',
  })
  expect(judged([refused[0], ['sentinel-0']], refused)).toMatchObject({ passed: true })
  expect(judged(refused, refused)).toMatchObject({ passed: null })
})

test('where the sentinels promote two replicas there is no verdict', () => {
  const good = recorded()
  const verdict = judgeRun({ ...good, evidence: [...good.evidence, promoted(4_500, B, A)] })
  expect(verdict).toMatchObject({ passed: null, unjudged: 'the sentinels changed the master 2 times instead of 1' })
})

test('where the sentinels promote another node than they had to there is no verdict', () => {
  const promoting = (promoted: string) => judgeRun({ ...recorded(), run: { ...run, expected: { promoted } } })
  expect(promoting('redis-1')).toMatchObject({ passed: true })
  expect(promoting('redis-2')).toMatchObject({
    passed: null,
    unjudged: 'the sentinels promoted redis-1 instead of redis-2',
  })
})

test('where no client could have kept the limit there is no verdict', () => {
  const verdict = judgeRun({ ...recorded(), run: { ...run, expected: { maxGapMs: 1_000 } } })
  expect(verdict).toMatchObject({ passed: null, unjudged: expect.stringMatching(/^no server was master for 1410 ms/) })
})

test('a client program that fails has failed, with its sentence', () => {
  const trouble = 'The client program ended in the middle of the run, with exit code 1.'
  const verdict = judgeRun({ ...recorded(), run: { ...run, trouble } })
  expect(verdict).toMatchObject({
    passed: false,
    checks: expect.arrayContaining([expect.objectContaining({ found: trouble })]),
  })
})
