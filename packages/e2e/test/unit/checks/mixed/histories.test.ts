import { expect, test } from 'vitest'
import { Histories } from '../../../../src/checks/mixed/histories.js'
import { OLD, sample, schedule } from './schedule.js'

test('an answer that is read after its server was demoted belongs to what that wrote as master', () => {
  const asReplica = [200, 500].map((at) => sample('redis-0', at, 'second', { role: 'slave' }))
  const histories = new Histories(schedule({ evidence: [sample('redis-0', 10, 'first'), ...asReplica] }))
  expect(histories.writtenBy(OLD, 100, 400)).toBe('first')
  expect(histories.writtenBy(OLD, 300, 400)).not.toBe('first')
})
