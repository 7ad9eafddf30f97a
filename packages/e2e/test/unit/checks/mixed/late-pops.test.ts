import { expect, test } from 'vitest'
import { isLatePop } from '../../../../src/checks/mixed/loss-rules/late-pops.js'
import { acknowledged, call, OLD, schedule } from './schedule.js'

const { evidence } = schedule({})
const SCRIPT = { kind: 'played', fault: '', type: 'slow-script', on: ['client'], at: 800, until: 800, scriptMs: 400 }
const stall = (from: number, at: number) => ({ reports: [{ kind: 'stall', from, at }] })

// Sentinel selects its candidate at 950.
test.for([
  ['a pop behind a script, in a stall', 'blpop', {}, true],
  ["a write on the script's own connection", 'incr', {}, false],
  ['a pop without a script', 'blpop', { evidence }, false],
  ['a pop after the end of a script', 'blpop', { evidence: [{ ...SCRIPT, scriptMs: 100 }, ...evidence] }, false],
  ['a pop whose process has read the notice', 'blpop', stall(960, 2000), false],
  ['a pop that replies after the stall', 'blpop', stall(900, 1500), false],
  ['an exactly-once pop', 'blpop', { resend: 'once' }, false],
])('whether %s is late', ([, traffic, change, expected]) => {
  const recording = schedule({ evidence: [SCRIPT, ...evidence], ...stall(900, 2000), ...change })
  expect(isLatePop(recording, call(1, traffic, 700, acknowledged(2000, OLD)))).toBe(expected)
})
