import { describe, expect, test } from 'vitest'
import { lossesOf } from '../../../../src/checks/mixed/diagnosis/diagnose.js'
import type { EvidenceLine } from '../../../../src/recording/format.js'
import type { Recording } from '../../../../src/recording/read.js'
import { switched } from '../../evidence.js'
import { acknowledged, call, NEW, OLD, PROMOTION, sample, schedule, selected, whyOf } from './schedule.js'

describe('A write that is lost because a promotion was undone', () => {
  test('is explained where the leader forgot its failover, and another one chose the same node while that still was master', () => {
    const calls = [call(1, 'set', PROMOTION + 200, acknowledged(PROMOTION + 201, OLD))]
    const again = { ...selected(PROMOTION + 500, NEW), sentinel: 'sentinel-1' } as EvidenceLine
    const forgot = selected(PROMOTION + 100, NEW, '-monitor')
    const own = { calls, class: 'planned' } as const
    expect(whyOf({ ...own, evidence: [...schedule({}).evidence, forgot, again] })).toEqual([
      { explained: true, reason: 'Sentinel promoted a former master that had not been demoted' },
    ])
    expect(whyOf({ ...own, evidence: [...schedule({}).evidence, again] })).toMatchObject([{ explained: false }])
  })

  test('is explained where Sentinel promoted the former master, which nobody had demoted, and then a replica of the one in between', () => {
    const taken = (at: number, issuedAt = at) => [call(1, 'set', issuedAt, acknowledged(at + 1, OLD))]
    const choices = [selected(PROMOTION + 400, OLD), selected(PROMOTION + 800, NEW)]
    const lost = (at: number, ...again: readonly EvidenceLine[]) =>
      whyOf({ calls: taken(at), class: 'planned', evidence: [...schedule({}).evidence, ...again] })
    expect(lost(PROMOTION + 500, ...choices)).toEqual([
      { explained: true, reason: 'Sentinel promoted a former master that had not been demoted' },
    ])
    // It had waited for the first of the two.
    const waited = taken(PROMOTION + 500, PROMOTION + 390)
    const evidence = [...schedule({}).evidence, ...choices]
    expect(whyOf({ calls: waited, class: 'planned', evidence })).toMatchObject([{ explained: true }])
    expect(lost(PROMOTION + 500)).toMatchObject([{ explained: false }])
    expect(lost(PROMOTION + 850, ...choices)).toMatchObject([{ explained: false }])
  })

  test('is explained where its answer lay unread while another sentinel turned the node back', () => {
    const calls = [call(1, 'set', PROMOTION + 100, acknowledged(PROMOTION + 600, NEW))]
    const reversal = { ...selected(PROMOTION + 200, NEW, '+slave-reconf-sent'), sentinel: 'sentinel-1' } as EvidenceLine
    const demoted = [300, 700].map((ms) => sample('redis-1', PROMOTION + ms, 'first', { role: 'slave', follows: OLD }))
    const evidence = [...schedule({}).evidence.slice(0, 4), reversal, ...demoted]
    const reports = [{ kind: 'stall', from: PROMOTION + 100, at: PROMOTION + 595 }] as const
    expect(whyOf({ calls, evidence, reports })).toEqual([
      { explained: true, reason: 'the leader of the previous failover reversed this one' },
    ])
    expect(whyOf({ calls, evidence })).toMatchObject([{ explained: false }])
  })

  describe('with a promotion that did not last', () => {
    const own = [PROMOTION + 400, PROMOTION + 900].map((at, id) => call(id, 'set', at, acknowledged(at + 1, NEW)))
    const whyUndone = (undoing: readonly EvidenceLine[], reports: Recording['reports'] = []) => {
      const demoted = sample('redis-1', 1950, 'first', { role: 'slave', follows: OLD })
      const evidence = [...schedule({}).evidence.slice(0, 4), demoted, ...undoing]
      evidence.sort((one, other) => one.at - other.at)
      const played = schedule({ calls: own, class: 'planned', evidence, reports })
      return lossesOf({ ...played, final: { ...played.final, master: 'redis-0' } }).map(({ why }) => why.explained)
    }
    const told = (at: number, sentinel: string, channel: string) =>
      ({ ...selected(at, NEW, channel), sentinel }) as EvidenceLine

    test('is explained until its leader was lost or forgot it, unless that had recorded it', () => {
      const ended = { kind: 'exit', at: 1500, node: 'sentinel-0', code: null, signal: 'SIGKILL' } as const
      expect(whyUndone([ended])).toEqual([true, false])
      expect(whyUndone([told(1500, 'sentinel-0', '+reset-master')])).toEqual([true, false])
      expect(whyUndone([told(1500, 'sentinel-1', '+reset-master')])).toEqual([false, false])
      expect(whyUndone([told(1300, 'sentinel-0', '+promoted-slave'), ended])).toEqual([false, false])
      expect(whyUndone([switched(1300, OLD, NEW), ended])).toEqual([false, false])
    })

    test('is explained until the client gave up waiting for a leader that stood still, unless that had recorded it', () => {
      const frozen = { kind: 'played', fault: 'the leader is frozen for 4000 ms', on: ['sentinel-0'] } as const
      const stands = { ...frozen, at: PROMOTION + 50, until: PROMOTION + 4050 }
      const givesUp = (at: number) => ({ kind: 'topology', at, event: 'rolled-back', detail: {} }) as const
      expect(whyUndone([stands], [givesUp(1500)])).toEqual([true, false])
      expect(whyUndone([stands])).toEqual([false, false])
      const cut = {
        ...stands,
        fault: 'no link between sentinel-0 and redis-1',
        on: ['sentinel-0', 'redis-1'],
        link: 'cut',
      } as const
      expect(whyUndone([cut], [givesUp(1500)])).toEqual([true, false])
      expect(whyUndone([], [givesUp(1500)])).toEqual([false, false])
      expect(whyUndone([{ ...stands, on: ['sentinel-1'] }], [givesUp(1500)])).toEqual([false, false])
      expect(whyUndone([told(PROMOTION + 20, 'sentinel-0', '+promoted-slave'), stands], [givesUp(1500)])).toEqual([
        false,
        false,
      ])
    })

    test('is explained until the promoted node itself was ended, unless a sentinel had recorded it by then', () => {
      const ended = { kind: 'exit', at: 1500, node: 'redis-1', code: 0, signal: null } as const
      expect(whyUndone([ended])).toEqual([true, false])
      const frozen = {
        kind: 'played',
        fault: 'replica-0 is frozen for 4000 ms',
        on: ['redis-1'],
        at: 1500,
        until: 5500,
      } as const
      expect(whyUndone([frozen])).toEqual([true, false])
      expect(whyUndone([told(1300, 'sentinel-0', '+promoted-slave'), ended])).toEqual([false, false])
    })

    test('is explained until another sentinel sent the promoted one to the master of the failover before', () => {
      expect(whyUndone([told(1500, 'sentinel-1', '+slave-reconf-sent')])).toEqual([true, false])
      expect(whyUndone([told(1500, 'sentinel-0', '+slave-reconf-sent')])).toEqual([false, false])
    })
  })

  describe('with the whole history of its master', () => {
    const own = { calls: [call(1, 'set', 1500, acknowledged(1501, NEW))], class: 'planned' } as const
    const until = [
      sample('redis-0', 10, 'first'),
      sample('redis-1', PROMOTION, 'second', { replid2: 'first', secondOffset: 900 }),
    ]
    const back = { ...schedule({}).final, master: 'redis-0' }
    const whyBack = (evidence: Parameters<typeof schedule>[0]['evidence'] = []) =>
      lossesOf({ ...schedule({ ...own, evidence }), final: back }).map(({ why }) => why)

    test('is explained where Sentinel chose the former master, which still said that it was one', () => {
      expect(whyBack([...until, sample('redis-0', 1600, 'first'), selected(1700, OLD)])).toEqual([
        { explained: true, reason: 'Sentinel promoted a former master that had not been demoted' },
      ])
    })

    test('is explained where a sentinel that lies had named a node that was master by hand, until the client left that', () => {
      const [host, port] = NEW.split(':')
      const told = (at: number, event: string, detail = {}) => ({ kind: 'topology', at, event, detail }) as const
      const reportsOf = (leftAt: number) => [
        ...schedule({}).reports,
        told(1100, 'candidate-selected', { candidate: { host, port: Number(port) } }),
        told(leftAt, 'rolled-back'),
      ]
      const played = (fault: string, on: string, at: number, until: number): EvidenceLine =>
        ({ kind: 'played', fault, on: [on], at, until }) as const
      const raised = played('REPLICAOF NO ONE on redis-1', 'redis-1', 900, 901)
      const lie = played('sentinel-0 lies to the client for 600 ms (another-master)', 'sentinel-0', 1050, 1650)
      const whyLeft = (leftAt: number, issuedAt: number, ...evidence: readonly EvidenceLine[]) => {
        const reports = reportsOf(leftAt)
        const calls = [call(1, 'set', issuedAt, acknowledged(issuedAt + 1, NEW))]
        const misled = schedule({ class: 'hostile', calls, reports, evidence: [...until, ...evidence] })
        return lossesOf({ ...misled, final: back }).map(({ why }) => why.explained)
      }
      const whyTold = whyLeft.bind(undefined, 1600)
      expect(whyTold(1500, raised, lie)).toEqual([true])
      // Its flood was read later, by a program that had too much to read.
      const flood = played('sentinel-0 lies to the client for 20 ms (flood)', 'sentinel-0', 1050, 1070)
      expect(whyTold(1500, raised, flood)).toEqual([false])
      const reports = [...reportsOf(1600), { kind: 'stall', from: 1060, at: 1110 } as const]
      const calls = [call(1, 'set', 1500, acknowledged(1501, NEW))]
      const flooded = schedule({ class: 'hostile', calls, reports, evidence: [...until, raised, flood] })
      expect(lossesOf({ ...flooded, final: back }).map(({ why }) => why.explained)).toEqual([true])
      // Far later than it may wait for a confirmation.
      expect(whyLeft(15_000, 1500, raised, lie)).toEqual([false])
      expect(whyTold(1700, raised, lie)).toEqual([false])
      expect(whyTold(1500, raised)).toEqual([false])
      expect(whyTold(1500, lie)).toEqual([false])
    })

    test('is a failure where no sentinel did but to make the new master what it was', () => {
      const own = [...until, sample('redis-0', 1600, 'first'), selected(1495, NEW)]
      expect(whyBack(own.sort((one, other) => one.at - other.at))).toEqual([
        {
          explained: false,
          contradiction: 'its replication history was discarded, but no sentinel had selected a node that lacked it',
        },
      ])
    })
  })
})
