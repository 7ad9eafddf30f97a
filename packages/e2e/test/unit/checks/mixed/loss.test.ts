import { describe, expect, test } from 'vitest'
import { acknowledged, call, hear, NEW, OLD, PROMOTION, sample, schedule, selected, whyOf } from './schedule.js'

const before = call(1, 'set', PROMOTION - 100, acknowledged(PROMOTION - 99, OLD))

describe('A write that was acknowledged and is lost', () => {
  test('is explained where its master was replaced before it was replicated', () => {
    expect(whyOf({ calls: [before] })).toEqual([{ explained: true, reason: 'not replicated before the failover' }])
  })

  test('is a failure where the failover was planned', () => {
    expect(whyOf({ calls: [before], class: 'planned' })).toEqual([
      { explained: false, contradiction: 'a planned failover must not lose writes' },
    ])
  })

  test('is a failure where a switchover() has replaced its master, though replicas may fail', () => {
    const done = {
      kind: 'played',
      at: 900,
      until: 1900,
      fault: 'switchover()',
      on: ['redis-0'],
      promoted: NEW,
    } as const
    const evidence = [...schedule({}).evidence, done]
    expect(whyOf({ calls: [before], class: 'replicas', evidence })).toEqual([
      { explained: false, contradiction: 'a switchover() must not lose writes' },
    ])
    expect(whyOf({ calls: [before], class: 'replicas' })).toMatchObject([{ explained: true }])
  })

  test('is a failure where its master had been replaced before', () => {
    const stale = call(1, 'set', PROMOTION + 10, acknowledged(PROMOTION + 20, OLD))
    expect(whyOf({ calls: [stale] })).toEqual([
      { explained: false, contradiction: `${OLD} acknowledged it 20 ms after another node was master` },
    ])
  })

  test('is a failure where the promoted replica has a later write of the same master', () => {
    const later = call(2, 'set', PROMOTION - 50, acknowledged(PROMOTION - 49, OLD))
    expect(whyOf({ calls: [before, later], contents: { 'set:2': '2' } })).toEqual([
      { explained: false, contradiction: 'the promoted replica had received it: it has set 2, which came later' },
    ])
  })

  test('is a failure where the promoted replica has all that its master had by then', () => {
    const then = sample('redis-0', PROMOTION - 95, 'first', { offset: 899 })
    const evidence = [...schedule({}).evidence, then].sort((one, other) => one.at - other.at)
    expect(whyOf({ calls: [before], evidence })).toEqual([
      {
        explained: false,
        contradiction: 'the promoted replica had received it: all up to 900, and this is before 899',
      },
    ])
  })

  test('is explained where the promoted replica had just been given a full copy, and nothing since', () => {
    const replica = (at: number, offset: number) =>
      sample('redis-1', at, 'first', { role: 'slave', follows: OLD, linked: true, offset })
    const promoted = sample('redis-1', PROMOTION, 'second', { replid2: 'first', secondOffset: 501 })
    const evidence = (...replicas: ReturnType<typeof sample>[]) => [
      sample('redis-0', -300, 'first'),
      sample('redis-1', -300, 'before', { role: 'slave', follows: OLD, linked: true }),
      ...replicas,
      selected(PROMOTION - 50, NEW),
      promoted,
    ]
    const own = { calls: [before], class: 'planned' } as const
    expect(whyOf({ ...own, evidence: evidence(replica(500, 500), replica(990, 500)) })).toEqual([
      { explained: true, reason: 'Sentinel promoted a replica directly after a full resync' },
    ])
    expect(whyOf({ ...own, evidence: evidence(replica(500, 480), replica(990, 500)) })).toMatchObject([
      { explained: false },
    ])
    expect(whyOf({ ...own, evidence: evidence(replica(-200, 500), replica(990, 500)) })).toMatchObject([
      { explained: false },
    ])
  })

  describe('while its replica had been made master by hand', () => {
    const raised = {
      kind: 'played',
      at: 990,
      until: 992,
      fault: 'REPLICAOF NO ONE on replica-1',
      on: ['redis-1'],
    } as const
    const evidence = [...schedule({}).evidence.filter(({ kind }) => kind !== 'sentinel'), selected(PROMOTION + 80, NEW)]
    const own = { reports: hear(PROMOTION + 82), class: 'replicas' } as const
    const issuedAt = (at: number) => [call(1, 'set', at, acknowledged(at + 1, OLD))]

    test('is explained until the client heard that it was chosen', () => {
      expect(whyOf({ ...own, calls: issuedAt(PROMOTION + 60), evidence: [...evidence, raised] })).toEqual([
        { explained: true, reason: 'the replica was promoted manually' },
      ])
    })

    test('is explained where it was sent before that, though a sentinel had chosen the replica a moment ago', () => {
      const chosen = [...schedule({}).evidence.filter(({ kind }) => kind !== 'sentinel'), selected(980, NEW), raised]
      const calls = [call(1, 'set', 985, acknowledged(PROMOTION + 5, OLD))]
      expect(whyOf({ calls, evidence: chosen, class: 'replicas' })).toMatchObject([{ explained: true }])
    })

    test('is a failure after that, and where nobody had done so', () => {
      const late = { ...own, calls: issuedAt(PROMOTION + 90), evidence: [...evidence, raised] }
      expect(whyOf(late)).toMatchObject([{ explained: false }])
      expect(whyOf({ ...own, calls: issuedAt(PROMOTION + 60), evidence })).toMatchObject([{ explained: false }])
    })
  })

  test('is explained where a switchover had held it back in vain, but for a planned failover', () => {
    const result = { code: 'SWITCHOVER_TIMEOUT', message: 'no' } as const
    const ended = { kind: 'switchover', issuedAt: 500, at: PROMOTION + 600, timeoutMs: 1000, result } as const
    const calls = [call(1, 'set', 600, acknowledged(PROMOTION + 601, OLD))]
    const own = { calls, reports: [...hear(PROMOTION - 40), ended] }
    expect(whyOf({ ...own, class: 'replicas' })).toMatchObject([{ explained: true }])
    expect(whyOf({ ...own, class: 'planned' })).toMatchObject([{ explained: false }])
    expect(whyOf({ ...own, reports: hear(PROMOTION - 40), class: 'replicas' })).toMatchObject([{ explained: false }])
  })

  test.each([
    { event: 'rolled-back', detail: {} },
    { event: 'released', detail: { reason: 'timeout' } },
  ] as const)('is explained where the client had waited in vain for a promoted node: $event', (told) => {
    const gaveUp = { kind: 'topology', at: PROMOTION + 800, ...told } as const
    const calls = [call(1, 'set', PROMOTION + 810, acknowledged(PROMOTION + 811, OLD))]
    const own = { calls, reports: [...hear(PROMOTION - 40), gaveUp] }
    expect(whyOf({ ...own, class: 'replicas' })).toMatchObject([{ explained: true }])
    expect(whyOf({ ...own, class: 'planned' })).toMatchObject([{ explained: false }])
    expect(whyOf({ ...own, reports: hear(PROMOTION - 40), class: 'replicas' })).toMatchObject([{ explained: false }])
    const answers = sample('redis-1', PROMOTION + 790, 'second', { replid2: 'first', secondOffset: 900 })
    const evidence = [...schedule({}).evidence, answers]
    expect(whyOf({ ...own, evidence, class: 'replicas' })).toMatchObject([{ explained: false }])
    const anew = [...schedule({}).evidence, { ...answers, runId: 'another process' }]
    expect(whyOf({ ...own, evidence: anew, class: 'replicas' })).toMatchObject([{ explained: true }])
  })

  test('is explained where the chosen replica lost all it had with its process, and was promoted all the same', () => {
    const gone = { kind: 'topology', at: 900, event: 'released', detail: { reason: 'timeout' } } as const
    const calls = [call(1, 'set', 910, acknowledged(911, OLD))]
    const evidence = [
      sample('redis-0', 10, 'first'),
      sample('redis-1', 10, 'first', { role: 'slave', follows: OLD }),
      selected(100, NEW),
      sample('redis-1', PROMOTION, 'of its own', { runId: 'another process' }),
    ]
    const own = { calls, evidence, reports: [...hear(101), gone] }
    expect(whyOf({ ...own, class: 'replicas' })).toMatchObject([{ explained: true }])
    expect(whyOf({ ...own, class: 'planned' })).toMatchObject([{ explained: false }])
  })

  test('is explained where its master was frozen, and took it as it thawed, but for a planned failover', () => {
    const frozen = {
      kind: 'played',
      at: 700,
      until: PROMOTION + 300,
      fault: 'the master is frozen for 600 ms',
    } as const
    const calls = [call(1, 'set', PROMOTION - 100, acknowledged(PROMOTION + 301, OLD))]
    const own = { calls, reports: hear(PROMOTION - 40) }
    const evidence = [...schedule({}).evidence, { ...frozen, on: ['redis-0'] }]
    expect(whyOf({ ...own, evidence, class: 'crash' })).toEqual([
      { explained: true, reason: 'the master was frozen or partitioned during the failover' },
    ])
    expect(whyOf({ ...own, evidence, class: 'planned' })).toMatchObject([{ explained: false }])
    expect(whyOf({ ...own, class: 'crash' })).toMatchObject([{ explained: false }])
    const late = [call(1, 'set', PROMOTION + 100, acknowledged(PROMOTION + 301, OLD))]
    expect(whyOf({ ...own, calls: late, evidence, class: 'crash' })).toMatchObject([{ explained: false }])
    const cut = { ...frozen, fault: 'no link', on: ['redis-0', 'client'], link: 'cut' } as const
    const whileCut = { ...own, evidence: [...schedule({}).evidence, cut], class: 'network' } as const
    expect(whyOf(whileCut)).toMatchObject([{ explained: true }])
    expect(whyOf({ ...whileCut, calls: late })).toMatchObject([{ explained: false }])
  })

  test('is explained where the leader stood still after its choice, and the promotion came without another', () => {
    const begins = selected(PROMOTION - 2, NEW, '+failover-state-wait-promotion')
    const evidence = [...schedule({}).evidence.filter(({ kind }) => kind !== 'sentinel'), selected(20, NEW), begins]
    const underWay = { evidence, class: 'planned', reports: [...hear(21), ...hear(PROMOTION)] } as const
    const issuedAt = (at: number) => [call(1, 'set', at, acknowledged(PROMOTION + 5, OLD))]
    expect(whyOf({ ...underWay, calls: issuedAt(PROMOTION - 1) })).toMatchObject([{ explained: true }])
    expect(whyOf({ ...underWay, calls: issuedAt(PROMOTION + 1) })).toMatchObject([{ explained: false }])
  })

  describe('that was acknowledged in the moment of the promotion', () => {
    const issuedAt = (at: number) => [call(1, 'set', at, acknowledged(PROMOTION + 5, OLD))]

    test('or later, where it is answered only when replicas have it', () => {
      const late = (traffic: 'set' | 'durable') => [
        call(1, traffic, PROMOTION - 40, acknowledged(PROMOTION + 800, OLD)),
      ]
      const own = { reports: hear(PROMOTION - 30), class: 'crash' } as const
      expect(whyOf({ ...own, calls: late('durable') })).toMatchObject([{ explained: true }])
      expect(whyOf({ ...own, calls: late('set') })).toMatchObject([{ explained: false }])
    })

    test('is explained where it was under way when the client heard of the choice', () => {
      const underWay = { calls: issuedAt(PROMOTION - 40), reports: hear(PROMOTION - 30), class: 'planned' } as const
      expect(whyOf(underWay)).toEqual([
        { explained: true, reason: 'in flight when the client learned of the failover' },
      ])
    })

    test.each([10, 80])('is explained where the client stood still, and read the answer %i ms later', (ms) => {
      const calls = [call(1, 'set', PROMOTION - 40, acknowledged(PROMOTION + 700 + ms, OLD))]
      const stall = { kind: 'stall', from: PROMOTION - 20, at: PROMOTION + 700 } as const
      const own = { calls, class: 'planned' } as const
      expect(whyOf({ ...own, reports: [...hear(PROMOTION - 30), stall] })).toMatchObject([{ explained: true }])
      expect(whyOf({ ...own, reports: hear(PROMOTION - 30) })).toMatchObject([{ explained: false }])
    })

    test('is a failure where the client knew, or ought to have known', () => {
      const known = { calls: issuedAt(PROMOTION - 1), reports: hear(PROMOTION - 5), class: 'planned' } as const
      expect(whyOf(known)).toMatchObject([{ explained: false }])
      const deaf = { calls: issuedAt(PROMOTION - 40), reports: hear(PROMOTION - 20), class: 'planned' } as const
      expect(whyOf(deaf)).toMatchObject([{ explained: false }])
    })
  })

  test('is a failure where its master was never replaced', () => {
    expect(whyOf({ calls: [call(1, 'set', 1500, acknowledged(1501, NEW))] })).toEqual([
      { explained: false, contradiction: 'the master that acknowledged it was never replaced' },
    ])
  })

  test('is explained where its master had come back from a crash, and no replica had followed it yet', () => {
    const evidence = [
      sample('redis-0', 10, 'first'),
      sample('redis-1', 10, 'first', { role: 'slave', follows: OLD }),
      sample('redis-0', 800, 'after the crash', { runId: 'another process' }),
      selected(950, NEW),
      sample('redis-1', PROMOTION, 'second', { replid2: 'first', secondOffset: 700 }),
    ]
    expect(whyOf({ calls: [before], evidence })).toEqual([
      { explained: true, reason: 'not replicated before the failover' },
    ])
    expect(whyOf({ calls: [before], evidence, class: 'planned' })).toMatchObject([{ explained: false }])
  })
})
