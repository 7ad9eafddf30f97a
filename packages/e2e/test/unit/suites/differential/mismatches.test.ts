import { describe, expect, it } from 'vitest'
import { type Argument, type Call, styled } from '../../../../src/suites/differential/actions/calls.js'
import { chain, issue } from '../../../../src/suites/differential/actions/client.js'
import { firstDifference } from '../../../../src/suites/differential/checks/compare.js'
import { accepting, mismatchesOf, signalOf } from '../../../../src/suites/differential/checks/mismatches.js'
import { draw } from '../../../../src/suites/differential/draw.js'
import type { FaultKind } from '../../../../src/suites/differential/moments.js'
import { type Outcome, Program, type Trace } from '../../../../src/suites/differential/program.js'

const KEY = 'p1:redis:key'
const call = (name: string, ...args: Argument[]) => styled('method', name, ...args)
const [GET, INCR, DEL] = ['get', 'incr', 'del'].map((name) => call(name, KEY)) as [Call, Call, Call]
const script = (source: string) => call('eval', source, 1, KEY)
const PEEK = script("return redis.call('get', KEYS[1])")

const lost = (outcome: string) => ({ status: 'rejected', reason: { code: 'REPLY_LOST', outcome } })
const LOST = lost('executed')

interface Case {
  /** The result of the first line differs. A list is a transaction. */
  readonly lines: readonly (Call | Call[] | 'sleep' | { pipeline: Call[] })[]
  readonly actual: unknown
  readonly expected?: unknown
  readonly fault?: FaultKind | undefined
  readonly cache?: boolean
  readonly version?: number
  readonly outcome?: Partial<Outcome>
}

/** What the reference reads after each later line, if the key starts at 1. */
const REREADS: Readonly<Record<string, unknown>> = { 2: '2', 3: '3' }

const isAccepted = (each: Case): boolean => {
  const { lines, actual, expected = '1', cache = false, version = 7, outcome } = each
  const options = { ...draw(1).options.value_, readFrom: 'master', keyPrefix: '', ...(cache && { cache }) } as const
  const program = new Program(options, 'p1:', version, 'fault' in each ? each.fault : 'cut')
  for (const line of lines) {
    if (line === 'sleep') program.sleep(1)
    else if (Array.isArray(line)) chain(program, 'multi', line)
    else if ('pipeline' in line) chain(program, 'pipeline', line.pipeline)
    else issue(program, line)
  }
  const common = { wasInterrupted: true, lastIssued: lines.length, ...outcome }
  const traceOf = (value: unknown): Trace => ({
    outcomes: new Map(program.steps.map((step, at) => [step, { ...common, value: at === 1 ? value : 0 } as Outcome])),
    hasSubscriberMoved: false,
    hasPublisherMoved: false,
    data: {},
  })
  const [subject, reference] = [traceOf(actual), traceOf(expected)]
  const accepted = mismatchesOf(program, subject, reference).filter((mismatch) =>
    signalOf(program, mismatch, (_, write) => {
      if (write.form === 'pipeline') return [null, '2']
      return write.calls.includes(DEL) ? null : REREADS[write.line]
    }),
  )
  const wanted = { trace: accepting(reference, accepted), errorEvents: [] }
  return firstDifference(program, { trace: subject, errorEvents: [] }, wanted) === undefined
}

/** Tests that a case is accepted, and that each of the changes makes it a difference. */
const onlyAccepts = (base: Case, changes: Readonly<Record<string, Partial<Case>>>): void => {
  it('is accepted', () => expect(isAccepted(base)).toBe(true))
  it.each(
    Object.entries({
      'on a connection that was not lost': { outcome: { wasInterrupted: false } },
      'in a planned failover': { fault: undefined },
      ...changes,
    }),
  )('is a difference %s', (_, change) => expect(isAccepted({ ...base, ...change })).toBe(false))
}

describe('a read that sees later additions', () => {
  onlyAccepts(
    { lines: [GET, INCR, INCR], actual: '3' },
    {
      'with a value that no addition has left': { actual: '4' },
      'if the addition was issued after its reply': { outcome: { lastIssued: 2 } },
      'if the addition is to another key': { lines: [GET, INCR, call('incr', `${KEY}2`)] },
      'if the addition is in another database': { lines: [GET, call('select', 1), INCR] },
      'as null before DEL': { lines: [GET, DEL], actual: null },
      'as the value of a later SET': { lines: [GET, call('set', KEY, 2)], actual: '2' },
      'behind a removal': { lines: [GET, DEL, INCR] },
      'behind a script that builds the key and removes it': {
        lines: [GET, call('eval', "redis.call('del', KEYS[1] .. 'y')", 1, KEY.slice(0, -1)), INCR],
      },
      'behind a short expiry': { lines: [GET, call('expire', KEY, 0), INCR] },
      'behind XADD with trimming': { lines: [GET, INCR, call('xadd', KEY, 'MAXLEN', 1, '*', 'a', 1)] },
      'behind a transaction that also removes': { lines: [GET, INCR, [call('lpop', KEY), INCR]] },
      'if it is a write': { lines: [INCR, INCR, INCR] },
      'if it is a script that writes': { lines: [script("return redis.call('incr', KEYS[1])"), INCR, INCR] },
    },
  )

  it.each([PEEK, call('getex', KEY, 'EX', 100_000)])('may be $method', (read) => {
    expect(isAccepted({ lines: [read, INCR], actual: '2' })).toBe(true)
  })

  it("does not excuse the pipeline's other replies", () => {
    const results = (...replies: unknown[]) => replies.map((reply) => [null, reply])
    const pipeline = { lines: [{ pipeline: [GET, INCR] }], expected: results('1', 2) }
    expect(isAccepted({ ...pipeline, actual: results('2', 2) })).toBe(true)
    expect(isAccepted({ ...pipeline, actual: results('2', 3) })).toBe(false)
  })
})

describe('REPLY_LOST for a read that a script cannot run', () => {
  onlyAccepts(
    { lines: [GET, DEL], actual: lost('unknown'), cache: true },
    {
      'if the read gets null instead': { actual: null },
      'without a cache': { cache: false },
      'since Redis 7.2': { version: 7.2 },
      'before an addition': { lines: [GET, INCR] },
      'before the removal of another key': { lines: [GET, call('del', `${KEY}2`)] },
      'for a write': { lines: [INCR, DEL], actual: LOST },
    },
  )

  it('includes XINFO', () => {
    expect(isAccepted({ lines: [call('xinfo', 'GROUPS', KEY), DEL], actual: LOST })).toBe(true)
  })
})

describe.each([PEEK, GET])('REPLY_LOST for $method before a removal in a later tick', (read) => {
  onlyAccepts(
    { lines: [read, 'sleep', DEL], actual: LOST },
    {
      'if the removal was issued in the same tick': { lines: [read, DEL] },
      'before an addition': { lines: [read, 'sleep', INCR] },
      'if it gets null instead': { actual: null },
      'for a script that wrote': { lines: [script("return redis.call('incr', KEYS[1])"), 'sleep', DEL] },
    },
  )
})

describe('REPLY_LOST for a reply that was kept on the master alone', () => {
  const large = 'x'.repeat(600)
  onlyAccepts(
    { lines: [GET, DEL], actual: LOST, expected: large, fault: 'kill' },
    {
      'if the master has stayed': { fault: 'cut' },
      'for a small reply': { expected: 'x'.repeat(300) },
      'if the read could have been repeated': { lines: [GET, INCR] },
      'for a pop': { lines: [call('lpop', KEY), DEL] },
      'for a script that pops': { lines: [script("return redis.call('lpop', KEYS[1])"), DEL] },
    },
  )

  it('covers the reads of a transaction, but not its pops', () => {
    const transaction = { actual: LOST, expected: [large, 1], fault: 'kill' } as const
    expect(isAccepted({ ...transaction, lines: [[GET, INCR]] })).toBe(true)
    expect(isAccepted({ ...transaction, lines: [[call('lpop', KEY), INCR]] })).toBe(false)
  })
})

describe('REPLY_LOST for a write with huge arguments', () => {
  const huge = Buffer.alloc(4 * 2 ** 20)
  onlyAccepts(
    { lines: [call('rpush', KEY, huge)], actual: LOST },
    {
      'below 4 MiB': { lines: [call('rpush', KEY, huge.subarray(100))] },
      'for a plain SET': { lines: [call('set', KEY, huge)] },
      'without the outcome "executed"': { actual: lost('unknown') },
    },
  )
})

describe('REPLY_LOST for a huge reply', () => {
  onlyAccepts(
    { lines: [call('getdel', KEY)], actual: LOST, expected: Buffer.alloc(2 ** 20 + 1) },
    { 'below 1 MiB': { expected: Buffer.alloc(1e6) }, 'if the read could have been repeated': { lines: [GET] } },
  )
})
