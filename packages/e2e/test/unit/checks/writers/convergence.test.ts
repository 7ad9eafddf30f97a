import { expect, test } from 'vitest'
import { converged, healed } from '../../../../src/checks/writers/convergence.js'
import { evidence, ok } from '../../evidence.js'

const good = evidence([ok('a', 1), ok('b', 2)], ['a', 'b'])
const digests = { 'redis-0': 'd1', 'redis-1': 'd1' }

test('a cluster whose nodes hold the same has converged', () => {
  expect(converged({ ...good, final: { ...good.final, digests } })).toMatchObject({ passed: true })
  expect(healed({ ...good, problems: [] })).toMatchObject({ passed: true })
})

test('a replica with another list has not', () => {
  const byNode = { 'redis-0': ['a'], 'redis-1': ['a', 'b'] }
  const check = converged({ ...good, final: { ...good.final, byNode } })
  expect(check).toMatchObject({ passed: false, found: expect.stringContaining('redis-0 has a list of length 1') })
})

test('nor has one that differs in anything else', () => {
  const check = converged({ ...good, final: { ...good.final, digests: { ...digests, 'redis-0': 'd2' } } })
  expect(check).toMatchObject({ passed: false, found: expect.stringContaining('redis-0 has a different digest') })
})

test('what is wrong with roles, epochs or offsets is told', () => {
  const problems = ['the sentinels are at different epochs: 1, 2']
  const check = healed({ ...good, problems, final: { ...good.final, behind: ['redis-0'] } })
  expect(check).toMatchObject({ passed: false, found: `${problems[0]}; redis-0 has not caught up` })
})
