import { describe, expect, test } from 'vitest'
import { judge } from '../../../../src/checks/mixed/judge.js'
import type { Call, EvidenceLine, LossReport } from '../../../../src/recording/format.js'
import { acknowledged, call, ending, NEW, OLD, rejected, sample, schedule, selected } from './schedule.js'

type Own = Parameters<typeof schedule>[0]

/** The master crashes at 900, which opens a loss window for everything that it acknowledged. */
const crash: readonly EvidenceLine[] = [
  ...schedule({}).evidence,
  { kind: 'fault', action: 'kill', node: 'redis-0', at: 900 },
  { kind: 'exit', node: 'redis-0', at: 901, code: null, signal: 'SIGKILL' },
]

const set = (id: number, at: number, server: string = OLD): Call => call(id, 'set', at - 1, acknowledged(at, server))
const listed = (id: number, certain = true) => ({ name: 'set', args: [`set:${id}`, `${id}`], certain })

const report = (commands: LossReport['commands'], more: Partial<LossReport> = {}): LossReport => ({
  kind: 'writes-lost',
  at: 1100,
  atLeast: commands.filter(({ certain }) => certain).length,
  atMost: commands.length,
  from: OLD,
  to: NEW,
  since: 0,
  until: 1100,
  commands,
  ...more,
})

const brokenBy = (own: Own, ...reports: NonNullable<Own['reports']>) =>
  judge(schedule({ evidence: crash, ...own, reports: [...reports, ...ending] })).broken

describe('Rule 1: reports are complete and true', () => {
  const calls = [set(1, 800), set(2, 850)]

  test('a reported loss within its window passes, and the verdict has its figures', () => {
    const reports = [report([listed(1, false), listed(2)]), ...ending]
    expect(judge(schedule({ calls, evidence: crash, reports, contents: { 'set:1': '1' } }))).toMatchObject({
      passed: true,
      windows: ['master crash'],
      figures: { lost: 1, reported: { atLeast: 1, atMost: 2 } },
    })
  })

  test.each([
    ['there is no report', []],
    ['the report omits a write', [report([listed(2)], { atMost: 2 })]],
    ['atMost is too low', [report([listed(1, false), listed(2)], { atMost: 1 })]],
    ['the report begins too late', [report([listed(1), listed(2)], { since: 820 })]],
    ['the report ends too early', [report([listed(1), listed(2)], { until: 820 })]],
  ])('fails if %s', (_, reports) => {
    expect(brokenBy({ calls }, ...reports)).toEqual(['unreported'])
  })

  test.each([
    ['a certain write is present', report([listed(1), listed(2, false)])],
    ['atLeast is too high', report([listed(1, false), listed(2)], { atLeast: 2 })],
  ])('fails if %s', (_, wrong) => {
    expect(brokenBy({ calls, contents: { 'set:1': '1' } }, wrong)).toEqual(['overstated'])
  })

  test('the final data cannot refute a report about a master that Sentinel recorded and then discarded', () => {
    const discarded = [...crash, sample('redis-1', 1950, 'third', { replid2: 'first', secondOffset: 1900 })]
    const own = { calls: [set(1, 800)], contents: { 'set:1': '1' } }
    const recorded = selected(1050, NEW, '+promoted-slave')
    expect(brokenBy({ ...own, evidence: [...discarded, recorded] }, report([listed(1)]))).toEqual([])
    expect(brokenBy({ ...own, evidence: discarded }, report([listed(1)]))).toEqual(['overstated'])
    expect(brokenBy({ ...own, evidence: [...crash, recorded] }, report([listed(1)]))).toEqual(['overstated'])
  })
})

describe('Rule 2: no false success', () => {
  const late = call(1, 'set', 800, acknowledged(1020, OLD))
  const moved = (event: string, at: number, port: number) =>
    ({ kind: 'topology', at, event, detail: { to: { host: '127.0.0.1', port } } }) as const
  const told = report([listed(1)])

  test('a lost write fails after the client has switched, even if it is reported and within a window', () => {
    expect(brokenBy({ calls: [late] }, told, moved('switched', 1010, 7001))).toEqual(['falseSuccesses'])
    expect(brokenBy({ calls: [late] }, told, moved('switched', 1030, 7001))).toEqual([])
  })

  test('a write that survived passes', () => {
    expect(brokenBy({ calls: [late], contents: { 'set:1': '1' } }, moved('switched', 1010, 7001))).toEqual([])
  })

  test('a client that emits its event late, or never, is caught by its writes to the new master', () => {
    const own = { calls: [late, set(2, 1010, NEW)], contents: { 'set:2': '2' } }
    expect(brokenBy(own, told)).toEqual(['falseSuccesses'])
    expect(brokenBy(own, told, moved('switched', 1030, 7001))).toEqual(['falseSuccesses'])
  })

  test('after a return to the old master, rule 4 decides', () => {
    const moves = [moved('switched', 1010, 7001), moved('rolled-back', 1015, 7000)]
    expect(brokenBy({ calls: [set(1, 1020)] }, told, ...moves)).toEqual(['losses'])
  })
})

describe('Rule 3: a healthy cluster loses nothing', () => {
  const { evidence } = schedule({})

  test.each(['healthy', 'planned', 'crash'] as const)(
    'a reported loss without a fault fails in the class %s',
    (kind) => {
      expect(brokenBy({ class: kind, calls: [set(1, 990)], evidence }, report([listed(1)]))).toEqual(['losses'])
    },
  )

  test('a stall of the client permits no loss', () => {
    const frozen = { kind: 'played', fault: '', type: 'freeze', on: ['client'], at: 900, until: 1500 } as const
    const stall = { kind: 'stall', from: 900, at: 1500 } as const
    const reports = [stall, report([listed(1)], { until: 1600 }), ...ending]
    const calls = [call(1, 'set', 890, acknowledged(1501, OLD))]
    const verdict = judge(schedule({ class: 'healthy', calls, evidence: [...evidence, frozen], reports }))
    expect(verdict).toMatchObject({ broken: ['losses'], unmet: [] })
  })

  test("the servers' logs decide whether the cluster was healthy, also if nothing is lost", () => {
    const unmetWith = (lines: readonly EvidenceLine[]) => judge(schedule({ class: 'healthy', evidence: lines })).unmet
    const tilt = { kind: 'sentinel', sentinel: 'sentinel-0', channel: '+tilt', payload: '', at: 5000 } as const
    expect(unmetWith(evidence)).toEqual([])
    expect(unmetWith([...evidence, tilt])).toEqual(['tilt of sentinel-0'])
    expect(unmetWith([...evidence, sample('redis-0', 940, 'first')].sort((a, b) => a.at - b.at))).toEqual([
      'stale replica promoted',
    ])
    expect(unmetWith(evidence.filter(({ kind }) => kind !== 'sentinel'))).toEqual(['no failover took place'])
  })
})

describe('Rule 5: durable writes and queues count', () => {
  const { evidence } = schedule({})
  const push = { ...call(7, 'queue', 100, acknowledged(101, OLD)), key: 'taken' }
  const pop = (id: number) => ({ ...call(id, 'blpop', 100, acknowledged(102, OLD, ['taken', '7'])), key: 'taken' })
  const offered = { offered: ['7'] }

  test.each([
    ['durable write', { calls: [call(1, 'durable', 100, acknowledged(101, OLD))] }],
    ['push', { calls: [push] }],
    ['pop whose element is back in the queue', { calls: [push, pop(8)], contents: { ...offered, taken: ['7'] } }],
    ['pop whose element was delivered twice', { calls: [push, pop(8), pop(9)], contents: offered }],
    ['move', { calls: [{ ...call(1, 'brpoplpush', 100, acknowledged(101, OLD, '7')), key: 'moved' }] }],
  ])('a lost %s needs a report and a window', (_, own) => {
    expect(brokenBy({ ...own, evidence })).toEqual(['losses', 'unreported'])
  })

  test('a lost pop that is reported and within a window passes', () => {
    const told = report([{ name: 'blpop', args: ['taken', '1'], certain: true }])
    expect(brokenBy({ calls: [push, pop(8), pop(9)], contents: offered }, told)).toEqual([])
  })

  test('an element that no consumer received fails, unless a pop was uncertain or a fault broke it', () => {
    expect(brokenBy({ calls: [push], contents: offered, evidence })).toEqual(['losses'])
    expect(brokenBy({ calls: [push, pop(8)], contents: offered, evidence })).toEqual([])
    const uncertain = call(8, 'blpop', 100, rejected(200, 'unknown'))
    expect(brokenBy({ calls: [push, uncertain], contents: offered, evidence })).toEqual([])
    expect(brokenBy({ calls: [push], contents: offered })).toEqual([])
  })
})
