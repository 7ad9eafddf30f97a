import { expect, it } from 'vitest'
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
