import { describe, expect, it } from 'vitest'
import { firstDifference, plain } from '../../../../src/suites/differential/checks/compare.js'
import { compile, draw, simplerThan } from '../../../../src/suites/differential/draw.js'
import { readOptions } from '../../../../src/suites/differential/options.js'
import type { Outcome, Program, Step } from '../../../../src/suites/differential/program.js'

const programOf = (seed: number, version = 7) => compile(draw(seed), 'p1:', version)
const textOf = ({ steps }: Program) => steps.map(({ text }) => text).join('\n')
const programs = Array.from({ length: 40 }, (_, index) => programOf(index + 1))

const outcome = (value: unknown, more: Partial<Outcome> = {}): Outcome => ({
  value: plain(value),
  issuedBeforeEnd: true,
  issuedBeforeMove: true,
  settledAfterBegin: true,
  wasInterrupted: true,
  lastIssued: 0,
  before: { closes: 0, refusals: 0 },
  after: { closes: 1, refusals: 0 },
  ...more,
})

const traceOf = ({ steps }: Program, each: Outcome, hasSubscriberMoved = true) => ({
  outcomes: new Map(steps.map((step) => [step, each])),
  hasSubscriberMoved,
  hasPublisherMoved: false,
  data: { 'db0 key': 'a' },
})

describe('a seed', () => {
  it('always draws the same program, and another seed another one', () => {
    expect(textOf(programOf(5))).toBe(textOf(programOf(5)))
    expect(textOf(programOf(5))).not.toBe(textOf(programOf(6)))
  })

  it('draws functions only for a server that has them', () => {
    const needsRedis7 = /fcall|eval_ro|register_function/i
    expect(programs.map(textOf).join()).toMatch(needsRedis7)
    expect(programs.map((_, index) => textOf(programOf(index + 1, 6.2))).join()).not.toMatch(needsRedis7)
  })

  it('can be shrunk to shorter programs', () => {
    const drawn = draw(2)
    const { length } = compile(drawn, 'p1:', 7).steps
    const simpler = simplerThan(drawn).slice(0, 30)
    expect(Math.min(...simpler.map((each) => compile(each, 'p1:', 7).steps.length))).toBeLessThan(length / 2)
  })
})

describe('the comparison', () => {
  const program = programOf(1)
  const resultOf = (value: unknown, trace = {}, errorEvents: string[] = []) => ({
    trace: { ...traceOf(program, outcome(value)), ...trace },
    errorEvents,
  })

  it('takes errors with the same name and message for equal', () => {
    expect(firstDifference(program, resultOf([new Error('no')]), resultOf([new Error('no')]))).toBeUndefined()
  })

  it.each([
    ['a number for a string', resultOf([0, 1]), 'reply[1]'],
    ['a Buffer for a string', resultOf([0, Buffer.from('1')]), 'reply[1]'],
    ['an error for a reply', resultOf([0, new Error('1')]), 'reply[1]'],
    ['a missing reply', resultOf([0, '1'], { outcomes: new Map() }), 'reply'],
    ['a key in another database', resultOf([0, '1'], { data: { 'db1 key': 'a' } }), 'data[db0 key]'],
    ['an extra key', resultOf([0, '1'], { data: { 'db0 key': 'a', 'db2 key': 'a' } }), 'data[db2 key]'],
    ['an error event', resultOf([0, '1'], {}, ['redis: lost']), 'error events'],
  ])('finds %s', (_, subject, where) => {
    expect(firstDifference(program, subject, resultOf([0, '1']))?.where).toBe(where)
  })
})

describe('an unavoidable difference', () => {
  const isAccepted = (signal: string, each: Outcome, hasSubscriberMoved = true) => {
    const has = (step: Step) => step.unavoidable?.[0]?.signal === signal
    const program = programs.find(({ steps }) => steps.some(has)) as Program
    const step = program.steps.find(has) as Step
    return step.unavoidable?.[0]?.isSignalled(traceOf(program, each, hasSubscriberMoved), step)
  }

  it('is accepted for an EXEC only if it returns null and its WATCH spans the switch', () => {
    expect(isAccepted('watch', outcome(null))).toBe(true)
    expect(isAccepted('watch', outcome(new Error('EXECABORT')))).toBe(false)
    expect(isAccepted('watch', outcome(null, { issuedBeforeMove: false }))).toBe(false)
    expect(isAccepted('watch', outcome(null, { settledAfterBegin: false }))).toBe(false)
  })

  it('is accepted for a PUBLISH only if it returns 0 during the switch and the subscriber has moved', () => {
    expect(isAccepted('publish', outcome(0))).toBe(true)
    expect(isAccepted('publish', outcome(1))).toBe(false)
    expect(isAccepted('publish', outcome(0), false)).toBe(false)
    expect(isAccepted('publish', outcome(0, { issuedBeforeEnd: false }))).toBe(false)
  })

  it('is accepted for a replica read only if it returns the earlier value', () => {
    expect(isAccepted('stale', outcome(null))).toBe(true)
    expect(isAccepted('stale', outcome('other'))).toBe(false)
  })
})

it('refuses a range of seeds that runs backwards', () => {
  expect(readOptions(['--seeds', '3,7-8'])?.seeds).toEqual([3, 7, 8])
  expect(() => readOptions(['--seeds', '9-1'])).toThrow('--seeds')
})
