import { expect, it } from 'vitest'
import { delaysIn } from '../../servers/cli/layouts/delays.js'
import { disagreements, type Observed, type Prediction } from '../../servers/cli/layouts/judge.js'

const OBSERVED = {
  unaffected: { outcome: 'unaffected', master: 'redis-0', downtimeMs: 0 },
  failover: { outcome: 'failover', master: 'redis-1', downtimeMs: 3000 },
  down: { outcome: 'down', error: 'NOREPLICAS' },
} as const satisfies Record<string, Observed>

const judge = (outcome: Prediction['outcome'], observed: Observed, candidates = ['redis-1']): string[] =>
  disagreements({ mustPass: false, passed: false, prediction: { servers: [], outcome, candidates }, observed })

it.each([
  ['unaffected', ['unaffected']],
  ['resumes', ['unaffected']],
  ['failover', ['failover']],
  ['down', ['down']],
  ['at-risk', ['failover', 'down']],
  ['unknown', ['unaffected', 'failover', 'down']],
] as const)('the prediction %s agrees only with %j', (outcome, agreeing) => {
  const accepted = Object.values(OBSERVED).filter((observed) => judge(outcome, observed).length === 0)
  expect(accepted.map((observed) => observed.outcome)).toEqual(agreeing)
})

it.each(['failover', 'at-risk'] as const)('the prediction %s must name the promoted replica', (outcome) => {
  expect(judge(outcome, OBSERVED.failover, ['redis-2'])).toEqual([expect.stringContaining('redis-1 was promoted')])
})

it('a passed layout must survive a failure that doctor did not list', () => {
  const trial = { mustPass: false, passed: true, prediction: undefined, observed: OBSERVED.down }
  expect(disagreements(trial)).toEqual(['doctor passed a layout that stayed down'])
})

it('a layout without a mistake must pass', () => {
  const trial = { mustPass: true, passed: false, prediction: undefined, observed: OBSERVED.failover }
  expect(disagreements(trial)).toEqual(['doctor rejected a layout without a mistake'])
})

const LOSSES = {
  nothing: { acknowledged: 90, old: 10, lost: 0, oldLost: 0 },
  recent: { acknowledged: 90, old: 10, lost: 1, oldLost: 0 },
  old: { acknowledged: 90, old: 10, lost: 50, oldLost: 10 },
}
const FAILOVER = { servers: [], outcome: 'failover', candidates: ['redis-1'] } as const
const TRIAL = { mustPass: false, passed: false, prediction: undefined, observed: OBSERVED.failover }

it.each([
  [{ prediction: { ...FAILOVER, lossKind: 'none' } }, ['nothing']],
  [{ prediction: { ...FAILOVER, lossKind: 'unreplicated' } }, ['nothing', 'recent']],
  [{ prediction: { ...FAILOVER, lossKind: 'unsynced' } }, ['nothing', 'recent']],
  [{ prediction: { ...FAILOVER, lossKind: 'snapshot' } }, ['old']],
  [{ passed: true }, ['nothing', 'recent']],
  [{ passed: true, isDurable: true }, ['nothing']],
])('the verdict %j agrees only with the loss of %j', (verdict, agreeing) => {
  const accepted = Object.entries(LOSSES).filter(
    ([, losses]) => !disagreements({ ...TRIAL, ...verdict, losses }).length,
  )
  expect(accepted.map(([name]) => name)).toEqual(agreeing)
})

it('a predicted pause must happen', () => {
  expect(disagreements({ ...TRIAL, prediction: { ...FAILOVER, downtimeMs: 13_000 } })).toHaveLength(1)
})

it.each([
  ['one election', '', '+new-epoch 1', 7500],
  ['a late supervisor', '', '+sdown master +new-epoch 1 +try-failover', 13_500],
  ['a supervisor in time', '', '+new-epoch 1 +try-failover +sdown master', 7500],
  ['two elections', '', '+new-epoch 1 +new-epoch 2', 18_500],
  ['TILT mode', '', '+tilt -tilt +new-epoch 1', 39_500],
  ['TILT mode that began earlier', '+tilt', '-tilt +new-epoch 1', 39_500],
  ['trouble that was over before the failure', '+tilt -tilt +new-epoch 1', '+new-epoch 2', 7500],
])('a pause has an upper bound after %s', (_, before, after, limitMs) => {
  const delays = delaysIn(Array(3).fill({ before, after }))
  const trial = { ...TRIAL, prediction: { ...FAILOVER, downtimeMs: 4000, detectionMs: 6000 }, delays }
  expect(disagreements({ ...trial, pauseMs: limitMs })).toEqual([])
  expect(disagreements({ ...trial, pauseMs: limitMs + 1 })).toHaveLength(1)
})
