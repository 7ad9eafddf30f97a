import { type ErrorCode, SwitchmasterError } from '@switchmaster/client'
import { describe, expect, it } from 'vitest'
import { plain } from '../../../../src/suites/differential/checks/compare.js'
import { mayGiveUp, mayLoseReplies } from '../../../../src/suites/differential/checks/unavoidable.js'
import { compile, draw } from '../../../../src/suites/differential/draw.js'
import { totalOf } from '../../../../src/suites/differential/faults.js'
import type { Outcome, Program, Step, Trace } from '../../../../src/suites/differential/program.js'
import { isProof } from '../../../../src/suites/differential/report.js'
import type { Side } from '../../../../src/suites/differential/side.js'

const programs = Array.from({ length: 60 }, (_, index) => compile(draw(index + 1, 'faults'), 'p1:', 7))
const steps = programs.flatMap((program) => program.steps)

const NONE = { closes: 0, refusals: 0 }

const outcomeOf = (value: unknown, more: Partial<Outcome> = {}): Outcome => ({
  value: plain(value),
  issuedBeforeEnd: true,
  issuedBeforeMove: true,
  settledAfterBegin: true,
  wasInterrupted: true,
  lastIssued: 0,
  before: NONE,
  after: { ...NONE, closes: 1 },
  ...more,
})

const traceOf = (outcomes: readonly (readonly [Step, Outcome])[], more: Partial<Trace> = {}): Trace => ({
  outcomes: new Map(outcomes),
  hasSubscriberMoved: true,
  hasPublisherMoved: false,
  data: {},
  ...more,
})

const errorOf = (code: ErrorCode, outcome: SwitchmasterError['outcome']) =>
  new SwitchmasterError(code, code, { outcome })
const rejected = (reason: Error) => ({ status: 'rejected', reason })
const LOST = errorOf('REPLY_LOST', 'executed')
const UNCERTAIN = errorOf('UNCERTAIN_WRITE', 'unknown')

const signalOf = (step: Step, trace: Trace) => step.unavoidable?.find(({ isSignalled }) => isSignalled(trace, step))

describe('a lost reply', () => {
  const accepting = (error: Error, more: Partial<Outcome> = {}) =>
    steps.filter((step) => signalOf(step, traceOf([[step, outcomeOf(rejected(error), more)]]))).map(({ text }) => text)
  const ADMINISTRATIVE = /evalsha|config.*'SET'|slowlog|acl.*'LOG'|flushdb/i
  const WAITING = /^(blocked|consumer|bystander)\d+\.(bzpop|blmove|brpoplpush|xreadgroup)/
  const mayBeUncertain = (text: string) => ADMINISTRATIVE.test(text) || WAITING.test(text)
  const UNKEPT = /fcall|function|multi\(\).*select|^redis\.(call\(')?exec/i

  it('is accepted only for the listed commands', () => {
    expect(accepting(LOST).length).toBeGreaterThan(0)
    expect(accepting(LOST).filter((text) => !(UNKEPT.test(text) || mayBeUncertain(text)))).toEqual([])
    expect(accepting(UNCERTAIN).length).toBeGreaterThan(0)
    expect(accepting(UNCERTAIN).filter((text) => !mayBeUncertain(text))).toEqual([])
  })

  it('is accepted only if a connection was lost, and with the right outcome', () => {
    expect(accepting(LOST, { after: NONE })).toEqual([])
    expect(accepting(errorOf('REPLY_LOST', 'unknown'))).toEqual([])
  })

  it("does not excuse the pipeline's other replies", async () => {
    const run = async () => [
      [null, 1],
      [null, 2],
    ]
    const step = mayLoseReplies(programs[0] as Program, { text: '', run }, [undefined, 'executed'])
    const trace = traceOf([[step, outcomeOf([[LOST], [LOST]])]])
    expect(await signalOf(step, trace)?.follow({} as Side, trace, step)).toEqual([[null, 1], plain([LOST])])
  })
})

it.each([
  ['not-executed', true, 0],
  ['not-executed', false, 0],
  ['unknown', true, 1],
  ['unknown', false, 0],
  ['executed', false, 1],
] as const)(
  'after an abort that is %s, with an effect: %s, the reference runs it %i times',
  async (said, hasRun, times) => {
    let runs = 0
    const step = mayGiveUp({ text: '', run: () => runs++ }, 'abort', () => hasRun)
    const trace = traceOf([[step, outcomeOf(rejected(errorOf('ABORTED', said)))]])
    await signalOf(step, trace)?.follow({} as Side, trace, step)
    expect(runs).toBe(times)
  },
)

it('accepts null from EXEC only after a lost connection or a refusal', () => {
  const exec = steps.find((step) => step.unavoidable?.[0]?.signal === 'watch') as Step
  const signalAfter = (after: Outcome['after']) =>
    signalOf(exec, traceOf(steps.map((step) => [step, outcomeOf(null, { after })])))?.signal
  expect([NONE, { ...NONE, closes: 1 }, { ...NONE, refusals: 1 }].map(signalAfter)).toEqual([
    undefined,
    'watch',
    'watch',
  ])
})

describe('the messages of a subscriber', () => {
  const program = programs.find(({ published }) => published.size >= 3) as Program
  const step = program.steps.find(({ unavoidable }) => unavoidable?.[0]?.signal === 'message') as Step
  const all = [...program.published.keys()]
  const [safe, second, third, ...rest] = all as [string, string, string]

  const isAccepted = async (received: readonly string[], more: Partial<Trace> = {}) => {
    const published = [...program.published].map(
      ([message, publish]) => [publish, outcomeOf(1, { settledAfterBegin: message !== safe })] as const,
    )
    const trace = traceOf([...published, [step, outcomeOf(received)]], more)
    const side = { messages: all, connection: () => ({ ping: async () => {} }) } as unknown as Side
    return String(await signalOf(step, trace)?.follow(side, trace, step)) === String(received)
  }

  it('may lack or repeat one that was published around a fault', async () => {
    expect(await isAccepted([safe, third, ...rest])).toBe(true)
    expect(await isAccepted([safe, second, second, third, ...rest])).toBe(true)
  })

  it.each([
    ['lack another one', [second, third, ...rest], {}],
    ['have one three times', [safe, second, second, second, third, ...rest], {}],
    ['change their order', [third, safe, ...rest], {}],
    ['lack one without a reconnection', [safe, third, ...rest], { hasSubscriberMoved: false }],
  ])('may not %s', async (_, received, more) => {
    expect(await isAccepted(received, more)).toBe(false)
  })
})

it('takes a fault for proof only if it has caught what it is meant to catch', () => {
  const waiting = { ...totalOf([]), inFlight: 9 }
  expect([isProof('cut', waiting), isProof('delay', waiting), isProof('refusal', waiting)]).not.toContain(true)
  expect(isProof('cut', { ...waiting, unanswered: 1 })).toBe(true)
})
