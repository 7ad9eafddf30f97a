import { expect, test } from 'vitest'
import { leftPaused, secondMaster } from '../../../../src/checks/mixed/server-scripts.js'
import type { EvidenceLine } from '../../../../src/recording/format.js'
import type { Recording } from '../../../../src/recording/read.js'
import { OLD, sample, schedule, selected } from './schedule.js'

const plus = (...lines: EvidenceLine[]): Recording => schedule({ evidence: [...schedule({}).evidence, ...lines] })

const pausedUntil = (at: number): EvidenceLine => ({ kind: 'paused', node: 'redis-0', since: 1000, at })

test('a pause has to end soon after the selection', () => {
  expect(leftPaused(plus(pausedUntil(7000)))).toEqual([])
  expect(leftPaused(plus(pausedUntil(7001)))).toEqual([expect.stringContaining('redis-0 was left paused')])
})

test("another master's failover does not excuse a pause", () => {
  expect(
    leftPaused(plus(selected(5000, OLD), { kind: 'paused', node: 'redis-1', since: 1000, at: 8000 })),
  ).toHaveLength(1)
})

test('a supervisor that switches over may keep a pause only while it lives', () => {
  const stop = { kind: 'fault', action: 'stop', node: 'redis-0', at: 900 } as const
  const killed = { kind: 'played', type: 'kill-scripts', fault: '', on: ['redis-0'], at: 1100, until: 1100 } as const
  expect(leftPaused(plus(stop, pausedUntil(9000)))).toEqual([])
  expect(leftPaused(plus(stop, killed, pausedUntil(9000)))).toHaveLength(1)
})

test('each promotion needs a selection of its own', () => {
  const raised = sample('redis-0', 2500, 'third')
  expect(secondMaster(plus())).toEqual([])
  expect(secondMaster(plus(raised))).toEqual([expect.stringContaining('redis-0 became a master')])
  expect(secondMaster(plus(selected(2400, OLD), raised))).toEqual([])
  const again = [sample('redis-1', 2000, 'second', { role: 'slave' }), sample('redis-1', 2500, 'third')]
  expect(secondMaster(plus(...again))).toHaveLength(1)
})
