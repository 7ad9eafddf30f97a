import { describe, expect, test } from 'vitest'
import { order, ownWrites, repeated, whole, wrongClaims } from '../../../../src/checks/mixed/consistency.js'
import { judge } from '../../../../src/checks/mixed/judge.js'
import { messages, missedMessages } from '../../../../src/checks/mixed/messages.js'
import { healthy, unhealed } from '../../../../src/checks/mixed/recovery.js'
import { misled } from '../../../../src/checks/mixed/switchover.js'
import { ending, settled, unhandled } from '../../../../src/checks/mixed/termination.js'
import type { EvidenceLine } from '../../../../src/recording/format.js'
import { acknowledged, call, NEW, OLD, rejected, sample, schedule, selected } from './schedule.js'

test('A schedule in which all is well passes', () => {
  const calls = [call(1, 'set', 100, acknowledged(101, OLD)), call(2, 'burst', 1100, acknowledged(1101, NEW, 1))]
  const verdict = judge(schedule({ calls, contents: { 'set:1': '1', burst: ['2'] } }))
  expect(verdict).toEqual({
    passed: true,
    broken: [],
    failures: [],
    excused: [],
    unmet: [],
    windows: [],
    figures: {
      acknowledged: 2,
      lost: 0,
      reported: { atLeast: 0, atMost: 0 },
      explained: 0,
      reasons: {},
      faults: [],
      writesPerSecond: 1,
    },
  })
})

test('A schedule that breaks rules names them', () => {
  const calls = [call(1, 'set', 1500, acknowledged(1501, NEW)), call(2, 'incr', 100, { how: 'open' })]
  expect(judge(schedule({ calls }))).toMatchObject({ passed: false, broken: ['losses', 'unreported', 'settled'] })
})

test('A write that was called not executed, and was', () => {
  const calls = [call(1, 'burst', 100, rejected(101, 'not-executed')), call(2, 'burst', 100, rejected(101, 'unknown'))]
  expect(wrongClaims(schedule({ calls, contents: { burst: ['1', '2'] } }))).toEqual([
    'burst 1 was rejected as not-executed (SOME_CODE), but was executed',
  ])
  expect(wrongClaims(schedule({ calls, contents: { burst: ['2'] } }))).toEqual([])
})

test('A write that was executed twice, unless that was asked for', () => {
  const calls = [call(1, 'incr', 100, acknowledged(101, OLD, 2))]
  const contents = { 'count:1': '2' }
  expect(repeated(schedule({ calls, contents }))).toEqual(['incr 1 was executed 2 times'])
  expect(repeated(schedule({ calls, contents, resend: 'all' }))).toEqual([])
})

test('A message that was heard twice, or late', () => {
  const hearIn = (kind: 'planned' | 'crash', ...values: readonly string[]) =>
    messages(
      schedule({ class: kind, reports: values.map((value) => ({ kind: 'message', at: 1, channel: 'news', value })) }),
    )
  const hear = (...values: readonly string[]) => hearIn('crash', ...values)
  expect(hearIn('planned', '1', '3', '3')).toEqual(['message 3 was received after 3'])
  expect(hear('1', '3', '3')).toEqual([])
  expect(hear('1', '3', '2')).toEqual(['message 2 was received after 3'])
  expect(hear('1', '3', '4')).toEqual([])
})

test('Only one copy of a message that was retried during a partition may be late', () => {
  const cut = { kind: 'played', fault: 'cut', type: 'cut', on: ['redis-0', 'client'], at: 50, until: 900 } as const
  const switched = { kind: 'topology', event: 'switched', at: 300 }
  const hear = (values: string, more = {}, changes = [switched]) => {
    const reports = [...changes, ...[...values].map((value) => ({ kind: 'message', at: 1, channel: 'news', value }))]
    const calls = [call(1, 'publish', 100, acknowledged(800, NEW, 1))]
    return messages(schedule({ calls, reports, evidence: [cut], ...more })).length
  }
  expect(['1213', '213', '12131', '1312'].map((values) => hear(values))).toEqual([0, 1, 1, 1])
  expect([hear('121', { evidence: [] }), hear('121', { resend: 'once' }), hear('121', {}, [])]).toEqual([1, 1, 1])
})

test('A missing message must lie in a reported gap', () => {
  const calls = [100, 200, 300].map((at, index) => call(index + 1, 'publish', at, acknowledged(at + 2, OLD, 0)))
  const missedWith = (...periods: [number, number][]) =>
    missedMessages({
      ...schedule({ calls }),
      reports: [
        { kind: 'message', at: 101, channel: 'news', value: '1' },
        ...periods.map(([since, until]) => ({ kind: 'message-gap', at: until, reason: '', since, until }) as const),
      ],
    })
  expect(missedWith([0, 50], [150, 350])).toEqual([])
  expect(missedWith([0, 50], [150, 250])).toEqual([expect.stringMatching(/^message 3,/)])
  expect(missedWith([0, 50])).toHaveLength(2)
  expect(missedWith()).toEqual([])
})

test('Two writes of a key that have changed places, unless one of them was given up', () => {
  const first = call(1, 'burst', 100, acknowledged(102, OLD, 2))
  const second = call(2, 'burst', 100, acknowledged(102, OLD, 1))
  const contents = { burst: ['2', '1'] }
  expect(order(schedule({ calls: [first, second], contents }))).toEqual([
    'burst: 1 is stored after 2, which was issued later',
  ])
  const given = call(1, 'burst', 100, rejected(102, 'unknown'))
  expect(order(schedule({ calls: [given, second], contents }))).toEqual([])
})

describe('What belongs together', () => {
  const transaction = [1, 2, 3].map((id) => call(id, 'multi', 100, acknowledged(101, OLD, id), 1))
  const next = [4, 5].map((id) => call(id, 'multi', 102, acknowledged(103, OLD, id), 4))
  const calls = [...transaction, ...next]

  test('A transaction of which a part is missing', () => {
    const torn = schedule({ calls, contents: { multi: ['1', '3', '4', '5'] } })
    expect(whole(torn)).toEqual(['transaction 1 was executed in part'])
  })

  test('A transaction with something else in its middle', () => {
    const torn = schedule({ calls, contents: { multi: ['1', '2', '4', '5', '3'] } })
    expect(whole(torn)).toEqual(['transaction 1 was executed in part'])
  })

  test('Transactions that were executed once, twice, or not at all', () => {
    for (const multi of [['1', '2', '3', '4', '5'], ['1', '2', '3', '1', '2', '3', '4', '5'], ['4', '5'], []]) {
      expect(whole(schedule({ calls, contents: { multi } }))).toEqual([])
    }
  })

  test('A change that was overwritten although its key was watched', () => {
    expect(whole(schedule({ contents: { watched: '1', watchers: ['1', '2'] } }))).toEqual([
      '2 WATCH transactions succeeded, but their counter is 1',
    ])
  })
})

test('A read that is older than the write before it, while the master stays', () => {
  const write = call(5, 'overwrite', 100, acknowledged(101, OLD))
  const read = (server: string) => call(6, 'read', 102, acknowledged(103, server, '4'))
  expect(ownWrites(schedule({ calls: [write, read(OLD)] }))).toEqual(['read 6 found 4, after 5 was acknowledged'])
  expect(ownWrites(schedule({ calls: [write, read(NEW)] }))).toEqual([])
})

test('The same from a node that was demoted in between, unless it is master again', () => {
  const calls = [call(5, 'overwrite', 100, acknowledged(101, OLD)), call(6, 'read', 102, acknowledged(400, OLD, '4'))]
  const demoted = [sample('redis-0', 10, 'first'), sample('redis-0', 200, 'second', { role: 'slave' })]
  expect(ownWrites(schedule({ calls, evidence: demoted }))).toHaveLength(1)
  expect(ownWrites(schedule({ calls, evidence: [...demoted, sample('redis-0', 300, 'third')] }))).toEqual([])
})

test('A call that takes too long, or for ever', () => {
  const late = call(1, 'set', 0, acknowledged(90_000, OLD))
  expect(settled(schedule({ calls: [late, call(2, 'incr', 0, { how: 'open' })] }))).toEqual([
    'set 1 took 90000 ms',
    'incr 2 never settled',
  ])
  const stopped = schedule({ calls: [late], reports: [{ kind: 'stall', from: 10, at: 80_000 }] })
  expect(settled(stopped)).toEqual([])
})

test('A rejection that nobody could catch', () => {
  expect(unhandled(schedule({ reports: [{ kind: 'unhandled', at: 5, message: 'lost' }] }))).toEqual(['unhandled: lost'])
})

describe('The end of the client', () => {
  const closed = { kind: 'closed', issuedAt: 1, at: 2, resources: [], listeners: [] } as const

  test('A socket, a timer or a listener that is left', () => {
    const reports = [{ ...closed, resources: ['TCPSocketWrap'], listeners: ['topology: switched'] }]
    expect(ending(schedule({ reports }))).toEqual([
      'left open by close(): TCPSocketWrap',
      'listener not removed by close(): topology: switched',
    ])
  })

  test('A process that does not end by itself', () => {
    const evidence = [{ kind: 'client-exit', at: 9, code: null, by: 'player' } as const]
    expect(ending(schedule({ evidence }))).toEqual(['the process did not exit after close()'])
  })

  test('A client that was never closed', () => {
    expect(ending(schedule({ reports: [] }))).toEqual(['the client was never closed'])
  })
})

test('A cluster that does not heal', () => {
  const heals = (problems: readonly string[]) =>
    healthy(schedule({ evidence: [{ kind: 'health', since: 0, at: 9, problems }] }))
  expect(heals(['no data node is a master'])).toEqual(['the cluster did not recover: no data node is a master'])
  expect(heals([])).toEqual([])
})

describe('A sentinel whose failover was reversed before it had ended', () => {
  const tells = (at: number, sentinel: string, channel: string, payload: string) =>
    ({ kind: 'sentinel', at, sentinel, channel, payload }) as const
  const promotes = (at: number, sentinel: string, to: string, from: string) =>
    tells(at, sentinel, '+promoted-slave', `slave ${to} ${to.replace(':', ' ')} @ mymaster ${from.replace(':', ' ')}`)
  const switches = (at: number, sentinel: string, from: string, to: string) =>
    tells(at, sentinel, '+switch-master', `mymaster ${from} ${to}`.replaceAll(':', ' '))
  const there = promotes(100, 'sentinel-0', NEW, OLD)
  const back = promotes(200, 'sentinel-1', OLD, NEW)
  const ends = switches(300, 'sentinel-0', OLD, NEW)
  const problem = `sentinel-0: names ${NEW} as the master, not redis-0`
  const judged = (evidence: readonly EvidenceLine[], problems = [problem]) => {
    const played = schedule({ evidence: [...evidence, { kind: 'health', since: 0, at: 60_001, problems }] })
    return { failures: healthy(played), excused: unhealed(played) }
  }

  test("names its own master for good, which is Sentinel's doing", () => {
    expect(judged([there, back, ends])).toEqual({
      failures: [],
      excused: [
        'sentinel-0 permanently reports a different master: its failover was reversed, reset or tied with another',
      ],
    })
  })

  test('and so does one that was reset before it had ended its failover', () => {
    const reset = { ...there, at: 200, channel: '+reset-master' } as EvidenceLine
    expect(judged([there, reset]).failures).toEqual([])
    expect(judged([there, reset, ends]).failures).toHaveLength(1)
    expect(judged([there]).failures).toHaveLength(1)
  })

  test('and so does one that had promoted another node than a second one, under the same epoch', () => {
    const begins = (sentinel: string, epoch: string) => tells(50, sentinel, '+new-epoch', epoch)
    const second = promotes(150, 'sentinel-1', '10.0.0.3:6379', OLD)
    expect(judged([begins('sentinel-0', '1'), begins('sentinel-1', '1'), there, second, ends]).failures).toEqual([])
    expect(judged([begins('sentinel-0', '1'), begins('sentinel-1', '2'), there, second, ends]).failures).toHaveLength(1)
    const others = [1, 2, 3, 4].map((n) => switches(300, `sentinel-${n}`, OLD, n === 2 ? NEW : '10.0.0.3:6379'))
    const tie = [begins('sentinel-0', '1'), begins('sentinel-1', '1'), there, second, ends, ...others]
    expect([2, 3].map((n) => judged(tie, [`sentinel-${n}: names another master`]).failures.length)).toEqual([0, 1])
  })

  test('explains nothing that another sentinel says', () => {
    const other = 'sentinel-1: NOQUORUM'
    expect(judged([there, back, ends], [problem, other]).failures).toEqual([`the cluster did not recover: ${other}`])
  })

  test.each([
    ['nobody has reversed it', [there, ends]],
    ['it had ended before', [there, switches(150, 'sentinel-0', OLD, NEW), back]],
    ['it has heard of the next master since', [there, back, ends, switches(400, 'sentinel-0', NEW, OLD)]],
  ])('is no excuse where %s', (_, evidence) => {
    expect(judged(evidence)).toEqual({ failures: [`the cluster did not recover: ${problem}`], excused: [] })
  })
})

test('A node that every sentinel was made to forget while it followed nobody is not known to any of them again', () => {
  const tells = (at: number, channel: string, payload: string): EvidenceLine[] =>
    schedule({}).run.sentinels.map(({ name }) => ({ kind: 'sentinel', at, sentinel: name, channel, payload }))
  const master = `master mymaster ${OLD.replace(':', ' ')}`
  const forgets = [...tells(100, '-monitor', master), ...tells(150, '+monitor', `${master} quorum 2`)]
  const problems = ['redis-0 and redis-1 are both masters', 'sentinel-0: knows 1 of 2 replicas']
  const judged = (evidence: readonly EvidenceLine[]) => {
    const played = schedule({ evidence: [...evidence, { kind: 'health', since: 0, at: 60_001, problems }] })
    return { failures: healthy(played), excused: unhealed(played) }
  }
  const others = schedule({}).run.nodes.filter(({ address }) => address !== NEW && address !== OLD)
  const finds = others.flatMap(({ address }) => tells(200, '+slave', `slave ${address} @ mymaster`))
  expect(judged([...forgets, ...finds])).toEqual({
    failures: [],
    excused: ['no sentinel knows redis-1 any more: all of them were reset while it was not a replica'],
  })
  expect(judged([...forgets.slice(1), ...finds]).failures).toHaveLength(1)
  const [found = finds[0] as EvidenceLine] = tells(300, '+slave', `slave ${NEW} @ mymaster`)
  expect(judged([...forgets, ...finds, found]).failures).toHaveLength(1)
})

/** Judges evidence that follows a sample of redis-2 as a master, and a switchover from 3 s to 4 s. */
const misledDuringSwitchover = (...evidence: readonly EvidenceLine[]) =>
  misled(
    schedule({
      evidence: [
        sample('redis-2', 1100, 'first'),
        { kind: 'played', fault: 'switchover() by the operator', on: [], at: 3000, until: 4000 },
        ...evidence,
      ],
    }),
  )

test('A switchover() that made the master follow a node that no sentinel had chosen', () => {
  const told = (at: number, channel: string, payload: string): EvidenceLine => ({
    kind: 'sentinel',
    at,
    sentinel: 'sentinel-0',
    channel,
    payload,
  })
  const [from, to] = [OLD, NEW].map((address) => address.replace(':', ' '))
  const evidence: readonly EvidenceLine[] = [
    told(1000, '+switch-master', `mymaster ${from} ${to}`),
    sample('redis-1', 1100, 'second'),
    { kind: 'played', fault: 'switchover() by the operator', on: [], at: 3000, until: 4000 },
    sample('redis-1', 3500, 'second', { role: 'slave', follows: OLD }),
  ]
  const judged = (...more: readonly EvidenceLine[]) =>
    misled(schedule({ evidence: [...evidence, ...more].sort((one, other) => one.at - other.at) }))
  expect(judged()).toEqual([`a switchover() made redis-1 a replica of ${OLD}, which no sentinel had selected`])
  expect(judged(selected(3200, OLD))).toEqual([])
  const refused = { kind: 'played', fault: 'switchover() by the client', on: [], at: 3300, until: 3600 } as const
  expect(judged(selected(3200, OLD), refused)).toEqual([])
  expect(judged(told(3400, '+convert-to-slave', `slave ${NEW} ${to} @ mymaster ${from}`))).toEqual([])

  const withHook = (...more: readonly EvidenceLine[]) => {
    const recording = schedule({ evidence: [...evidence, ...more].sort((one, other) => one.at - other.at) })
    return misled({ ...recording, run: { ...recording.run, cluster: { ...recording.run.cluster, hooks: true } } })
  }
  expect(judged(selected(2800, OLD))).toHaveLength(1)
  expect(withHook(selected(2800, OLD))).toEqual([])
  expect(withHook(selected(2800, OLD), told(2900, '+switch-master', `mymaster ${from} ${to}`))).toHaveLength(1)

  const first = (follows: string, ...more: readonly EvidenceLine[]) =>
    misledDuringSwitchover(...more, sample('redis-2', 3500, 'first', { role: 'slave', follows }))
  expect(first(OLD)).toEqual([])
  const failure = [`a switchover() made redis-2 a replica of ${NEW}, which no sentinel had selected`]
  expect(first(NEW)).toEqual(failure)
  const viaPortZero = (...destinations: readonly string[]) =>
    misledDuringSwitchover(
      ...['127.0.0.1:0', ...destinations].map((follows, i) =>
        sample('redis-2', 3500 + i, 'first', { role: 'slave', follows }),
      ),
    )
  expect(viaPortZero(OLD)).toEqual([])
  expect(viaPortZero(NEW)).toEqual(failure)
  expect(viaPortZero()).toHaveLength(1)
  const raised = (at: number): EvidenceLine => ({
    kind: 'played',
    fault: 'REPLICAOF NO ONE on replica-0',
    on: ['redis-1'],
    at,
    until: at + 1,
  })
  expect(first(NEW, raised(3100))).toEqual([])
  expect(first(NEW, raised(2000))).toEqual(failure)
})

test('A switchover() is blamed for the demotion of a running master, and not for a restart as a replica', () => {
  const restarted = { runId: 'second process' }
  const judged = (...more: readonly EvidenceLine[]) =>
    misledDuringSwitchover(...more, sample('redis-2', 3500, 'first', { ...restarted, role: 'slave', follows: NEW }))
  expect(judged()).toEqual([])
  expect(judged(sample('redis-2', 3400, 'first', restarted))).toEqual([
    `a switchover() made redis-2 a replica of ${NEW}, which no sentinel had selected`,
  ])
})
