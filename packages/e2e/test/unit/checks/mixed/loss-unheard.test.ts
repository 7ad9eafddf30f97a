import { describe, expect, test } from 'vitest'
import { acknowledged, call, hear, OLD, PROMOTION, schedule, whyOf } from './schedule.js'

describe('A write that is lost where the client may not have heard the leader', () => {
  /** An ordinary failover, and no link between the client and its leader from `at` until then. */
  const cutOff = (until: number, at = 0) => {
    const cut = { kind: 'played', at, until, fault: 'no link', on: ['sentinel-0', 'client'], link: 'cut' } as const
    return [...schedule({}).evidence, cut]
  }

  /** What the client says of its connection to the leader. */
  const connected = (status: 'up' | 'down') => {
    const detail = { sentinels: [{ host: '127.0.0.1', port: 8000, status }] }
    return [{ kind: 'topology', at: 700, event: 'sentinels-changed', detail } as const]
  }

  test('is explained for a moment where the client could not hear the leader', () => {
    const evidence = cutOff(1500)
    const acknowledgedAt = (at: number) => [call(1, 'set', at - 1, acknowledged(at, OLD))]
    expect(whyOf({ calls: acknowledgedAt(PROMOTION + 60), evidence, class: 'planned' })).toEqual([
      { explained: true, reason: 'the client could not reach the leading sentinel' },
    ])
    const known = { reports: connected('down'), evidence, class: 'planned' } as const
    expect(whyOf({ ...known, calls: acknowledgedAt(PROMOTION + 300) })).toEqual([
      { explained: false, contradiction: `${OLD} acknowledged it 300 ms after another node was master` },
    ])
  })

  test('is explained where the link to the leader was cut before the news was through', () => {
    const evidence = cutOff(1500, PROMOTION - 49)
    const calls = [call(1, 'set', PROMOTION + 59, acknowledged(PROMOTION + 60, OLD))]
    const own = { calls, evidence, class: 'planned' } as const
    expect(whyOf(own)).toMatchObject([{ explained: true }])
    expect(whyOf({ ...own, reports: hear(PROMOTION - 50) })).toMatchObject([{ explained: false }])
  })

  test('is explained for as long where the client had stood still before: it could not look either', () => {
    const evidence = cutOff(1500)
    const woken = (at: number) => ({ kind: 'stall', from: PROMOTION - 100, at }) as const
    const calls = [call(1, 'set', PROMOTION + 540, acknowledged(PROMOTION + 541, OLD))]
    const own = { calls, evidence, class: 'network' } as const
    const reports = (at: number) => [...connected('down'), woken(at)]
    expect(whyOf({ ...own, reports: reports(PROMOTION + 500) })).toMatchObject([{ explained: true }])
    expect(whyOf({ ...own, reports: reports(PROMOTION + 200) })).toMatchObject([{ explained: false }])
    const heard = [...connected('up'), woken(PROMOTION + 500)]
    expect(whyOf({ ...own, evidence: schedule({}).evidence, reports: heard })).toMatchObject([{ explained: false }])
  })

  test('is explained for longer where the leader lied, until the others tell', () => {
    const lie = {
      kind: 'played',
      at: 0,
      until: 1500,
      fault: 'sentinel-0 lies to the client',
      on: ['sentinel-0'],
    } as const
    const calls = [call(1, 'set', PROMOTION + 799, acknowledged(PROMOTION + 800, OLD))]
    const own = { calls, class: 'hostile' } as const
    expect(whyOf({ ...own, evidence: [...schedule({}).evidence, lie] })).toMatchObject([{ explained: true }])
    expect(whyOf(own)).toMatchObject([{ explained: false }])
  })

  test('is explained for a moment where the client had not found the leader again', () => {
    const evidence = cutOff(800)
    const calls = [call(1, 'set', PROMOTION + 59, acknowledged(PROMOTION + 60, OLD))]
    const own = { calls, class: 'planned' } as const
    expect(whyOf({ ...own, evidence, reports: connected('down') })).toMatchObject([{ explained: true }])
    expect(whyOf({ ...own, evidence, reports: connected('up') })).toMatchObject([{ explained: false }])
    expect(whyOf({ ...own, reports: connected('down') })).toMatchObject([{ explained: false }])
  })
})
