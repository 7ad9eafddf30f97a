import { expect, test } from 'vitest'
import { LatestMaster } from '../../../../src/suites/scenarios/traffic/latest-master.js'
import { sample } from '../../samples.js'

test('the master is who became one last, although the one before still calls itself so', () => {
  const master = new LatestMaster()
  master.see(sample('redis-0', 0))
  expect(master.name).toBe('redis-0')
  master.see(sample('redis-1', 50))
  master.see(sample('redis-0', 100))
  expect(master.name).toBe('redis-1')
})

test('a server that was a replica in between is master anew', () => {
  const master = new LatestMaster()
  for (const one of [sample('redis-0', 0), sample('redis-1', 50), sample('redis-0', 100, 'slave')]) master.see(one)
  master.see(sample('redis-0', 150))
  expect(master.name).toBe('redis-0')
})
