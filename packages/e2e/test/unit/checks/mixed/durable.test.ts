import { expect, it } from 'vitest'
import { judge } from '../../../../src/checks/mixed/judge.js'
import type { FaultKind } from '../../../../src/faults/fault.js'
import type { Durability, EvidenceLine, Settlement } from '../../../../src/recording/format.js'
import { acknowledged, call, ending, NEW, OLD, sample, schedule } from './schedule.js'

const LIMIT_MS = 1500

/** The cluster of `schedule()` has recovered at 2000, and its client is closed at 3000. */
const verdictOf = (
  replicas: Durability['replicas'],
  own: Parameters<typeof schedule>[0],
  more: readonly EvidenceLine[] = [],
) => {
  const played = schedule(own)
  const client = { ...played.run.client, resend: 'once', durable: { replicas, timeoutMs: LIMIT_MS } } as const
  return judge({ ...played, run: { ...played.run, client }, evidence: [...played.evidence, ...more] })
}

const failed = (at: number, outcome: 'executed' | 'not-executed' | 'unknown', code = 'SOME_CODE'): Settlement => ({
  how: 'rejected',
  at,
  code,
  outcome,
  message: '',
})

const fault = (type: FaultKind, at: number, ...on: string[]): EvidenceLine => ({
  kind: 'played',
  at,
  until: at + 10,
  fault: type,
  type,
  on,
})

const CRASH = [fault('kill', 900, 'redis-0'), { kind: 'fault', at: 900, action: 'kill', node: 'redis-0' } as const]
const EARLIER = fault('freeze', 100, 'redis-1')
const REPORT = {
  kind: 'writes-lost',
  at: 1100,
  atLeast: 1,
  atMost: 1,
  from: OLD,
  to: NEW,
  since: 800,
  until: 900,
  commands: [{ name: 'incr', args: ['count:1'], certain: true }],
} as const

it.each([
  ['all', 'overlapping faults', [EARLIER], false],
  [1, 'one fault', [], false],
  [1, 'a stall of the client and one fault', [fault('freeze', 100, 'client')], false],
  [1, 'two faults with a settled cluster between them', [EARLIER, fault('settle', 200, 'redis-0')], false],
  [1, 'two faults with a cluster that failed to settle', [EARLIER, fault('settle', 200)], true],
  [1, 'overlapping faults', [EARLIER], true],
] as const)('a reported loss, with replicas: %s and %s', (replicas, _, before, passes) => {
  const own = { calls: [call(1, 'incr', 850, acknowledged(860, OLD, 1))], reports: [...ending, REPORT] }
  expect(verdictOf(replicas, own, [...before, ...CRASH]).broken).toEqual(passes ? [] : ['durableLosses'])
})

it.each([
  [{}, ['durableLosses']],
  [{ 'count:1': '1' }, []],
  [{ 'count:1': '2' }, ['repeated']],
])('a write that was rejected as executed has to be present once: %j', (contents, broken) => {
  const own = { calls: [call(1, 'incr', 850, failed(1100, 'executed'))], contents }
  expect(verdictOf('all', own).broken).toEqual(broken)
  expect(verdictOf(1, own, [EARLIER, ...CRASH]).broken).toEqual(broken)
})

it('a write that was rejected as executed keeps its place in the order', () => {
  const calls = [call(1, 'burst', 850, failed(1100, 'executed')), call(2, 'burst', 850, acknowledged(1100, NEW, 1))]
  expect(verdictOf('all', { calls, contents: { burst: ['2', '1'] } }).broken).toEqual(['executedOrder'])
})

it.each([
  ['uncertain at a limit before the recovery', 400, failed(1900, 'unknown'), true],
  ['uncertain at a limit after the recovery', 600, failed(2100, 'unknown'), false],
  ['uncertain before its limit', 400, failed(1000, 'unknown'), false],
  ['not executed before its limit', 600, failed(1000, 'not-executed'), true],
  ['not executed at a limit after the recovery', 600, failed(2100, 'not-executed'), false],
])('a call that is %s', (_, issuedAt, settled, passes) => {
  expect(verdictOf('all', { calls: [call(1, 'incr', issuedAt, settled)] }).broken).toEqual(passes ? [] : ['givenUp'])
})

it('a cluster whose replica has not rejoined has not recovered', () => {
  const unlinked = sample('redis-0', 1950, 'second', { role: 'slave', follows: NEW, linked: false })
  const verdict = verdictOf('all', { calls: [call(1, 'incr', 600, failed(2100, 'unknown'))] }, [unlinked])
  expect(verdict).toMatchObject({ broken: [], figures: { durable: { uncertain: 1 } } })
})

it('an uncertain message is counted separately', () => {
  const verdict = verdictOf('all', { calls: [call(1, 'publish', 850, failed(1100, 'unknown', 'UNCERTAIN_WRITE'))] })
  expect(verdict).toMatchObject({ broken: [], figures: { durable: { uncertain: 0, uncertainMessages: 1 } } })
})

it('a reply has to come from the execution that survived', () => {
  const brokenBy = (length: number) =>
    verdictOf('all', {
      calls: [call(2, 'burst', 850, acknowledged(1100, NEW, length))],
      contents: { burst: ['1', '2'] },
    }).broken
  expect([brokenBy(2), brokenBy(1)]).toEqual([[], ['wrongReplies']])
})

it('a read on the new master has to find what the old master confirmed', () => {
  const calls = [call(1, 'overwrite', 850, acknowledged(860, OLD)), call(2, 'read', 870, acknowledged(1100, NEW, null))]
  expect(verdictOf('all', { calls, contents: { 'own:0': '1' } }).broken).toEqual(['staleReads'])
})

it('a crash does not excuse a queue element that nobody received', () => {
  const calls = [{ ...call(1, 'queue', 850, acknowledged(860, OLD)), key: 'taken' }]
  expect(verdictOf('all', { calls, contents: { offered: ['1'] } }, CRASH).broken).toEqual(['droppedElements'])
})

it.each([
  [1000, []],
  [500, ['messages']],
])('a message arrives twice only if the master changed during its call: switched at %d', (at, broken) => {
  const message = { kind: 'message', at: 900, channel: 'news', value: '1' } as const
  const switched = {
    kind: 'topology',
    at,
    event: 'switched',
    detail: { to: { host: '127.0.0.1', port: 7001 } },
  } as const
  const own = {
    calls: [call(1, 'publish', 850, acknowledged(1100, NEW, 1))],
    reports: [...ending, message, message, switched],
  }
  expect(verdictOf('all', own)).toMatchObject({ broken, figures: { durable: { repeatedMessages: 1 } } })
})

const POP = { name: 'blpop', args: [], certain: false }

it.each([
  [{ reason: 'marker' }, []],
  [{ reason: 'replication-offset', atLeast: 0 }, ['inexact']],
  [{ reason: 'marker', commands: [{ ...REPORT.commands[0], certain: false }] }, ['inexact']],
  [{ reason: 'marker', unreplicated: 2 }, ['overstated']],
  [{ atLeast: 0 }, []],
  [{ reason: 'restart', atMost: 2, commands: [POP, ...REPORT.commands] }, []],
  [{ reason: 'restart', atMost: 2, commands: [...REPORT.commands, POP] }, ['inexact']],
  [{ reason: 'restart', atMost: 3, commands: [POP, POP, ...REPORT.commands] }, ['inexact']],
  [{ reason: 'restart', atLeast: 0, atMost: 2, commands: [POP, ...REPORT.commands] }, ['inexact']],
])('a client with a marker reports the exact number, unless an earlier version recorded it: %j', (more, broken) => {
  const own = { calls: [call(1, 'incr', 850, acknowledged(860, OLD, 1))], reports: [...ending, { ...REPORT, ...more }] }
  expect(verdictOf(1, own, [EARLIER, ...CRASH]).broken).toEqual(broken)
})

it.each([
  ['brpoplpush', CRASH, []],
  ['brpoplpush', [], ['givenUp']],
  ['blpop', CRASH, ['givenUp']],
] as const)('a waiting %s may be uncertain only as the guarantees say: %#', (traffic, faults, broken) => {
  const settled = { ...failed(1100, 'unknown'), message: 'whether it was served while it waited' }
  expect(verdictOf(1, { calls: [call(1, traffic, 850, settled)] }, faults).broken).toEqual(broken)
})

it.each([
  ['serve', 'client', [REPORT], true],
  ['serve', 'client', [], false],
  ['serve', 'redis-0', [REPORT], false],
  ['lease', 'client', [REPORT], false],
] as const)(
  'a durable loss with isolation %s and the %s cut off from the leader: %#',
  (isolation, end, reports, passed) => {
    const played = schedule({
      calls: [call(1, 'incr', 850, acknowledged(860, OLD, 1))],
      reports: [...ending, ...reports],
    })
    const client = { ...played.run.client, durable: true, failover: { ...played.run.client.failover, isolation } }
    const evidence = [...played.evidence, ...CRASH, fault('cut', 900, end, 'sentinel-0')]
    const verdict = judge({ ...played, run: { ...played.run, client, hasOneFaultPerRound: true }, evidence })
    expect(verdict).toMatchObject(passed ? { passed, unmet: [expect.stringContaining('serve')] } : { passed })
  },
)
