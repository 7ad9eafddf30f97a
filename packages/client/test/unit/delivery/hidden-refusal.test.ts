import { expect, it } from 'vitest'
import { abilitiesOf } from '../../../src/server/description.js'
import { mayHaveRefused } from '../../../src/unmarked/hidden-refusal.js'
import { planRetry, type Unit } from '../../../src/unmarked/plan.js'

const ERRORS = { errorstat_READONLY: 'count=1', errorstat_NOREPLICAS: 'count=1' }
const DEMOTED = { role: 'slave', ...ERRORS }
const ALONE = { role: 'master', connected_slaves: '0', ...ERRORS }

it.each([
  { node: 'was demoted only after the script', info: DEMOTED, behind: 2, expected: false },
  { node: 'was demoted at some time', info: DEMOTED, expected: true },
  { node: 'was demoted and has refused nothing', info: { role: 'slave' }, expected: false },
  { node: 'was demoted and counts no caught errors', info: { role: 'slave' }, version: '6.2.0', expected: true },
  { node: 'cannot be asked', expected: true },
  { node: 'lost its replicas only after the script', info: ALONE, behind: 1, expected: false },
  { node: 'had no replica right after the script', info: DEMOTED, behind: 0, expected: true },
  { node: 'lost its replicas at some time', info: ALONE, expected: true },
  { node: 'still has a replica', info: { ...ALONE, slave0: 'ip=a,port=6379' }, expected: false },
  { node: 'has only a backup tool', info: { ...ALONE, slave0: 'ip=a,port=0' }, expected: true },
])('a node that $node may have refused a script: $expected', ({ info, behind, version = '7.0.0', expected }) => {
  expect(mayHaveRefused({ abilities: abilitiesOf(version), goodReplicas: 2 }, info, behind)).toBe(expected)
})

it('a script that catches errors behind a refusal is delivered only after an accepted write', () => {
  const keys = () => []
  const refused: Unit = { impact: 'write', keys, result: { type: 'refused', refusal: 'not-now', mayRetry: true } }
  const accepted: Unit = { impact: 'write', keys, result: { type: 'replied' } }
  const script: Unit = { ...accepted, impact: 'script', mayHideRefusal: true }
  expect(planRetry([script, refused, script], true)).toEqual(['deliver', 'retry', 'retry'])
  expect(planRetry([refused, script, accepted, script], false)).toEqual(['retry', 'reject', 'deliver', 'deliver'])
})
