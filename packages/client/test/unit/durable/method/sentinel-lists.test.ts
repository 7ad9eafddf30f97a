import { expect, it } from 'vitest'
import { KnownReplicas } from '../../../../src/replication/known-replicas.js'
import type { Doubt, Replica } from '../../../../src/sentinels/answer.js'
import { Suspicions } from '../../../../src/topology/suspicions.js'

const node = (port: number) => ({ host: 'redis', port })
const replica = (port: number, priority = 100, runid = `id${port}`): Replica => ({
  ...node(port),
  status: 'up',
  offset: 0,
  priority,
  record: { ip: '10.0.0.1', port: `${port}`, runid },
})

it('a replica is known at once, and forgotten only when the sentinels have had time to find it again', () => {
  const known = new KnownReplicas()
  const at = (now: number, ...ports: number[]) => {
    known.update(
      node(1),
      ports.map((port) => replica(port)),
      now,
    )
    return known.at(now).length
  }
  expect([at(0, 2), at(1, 2, 3), at(2), at(9000, 2, 3), at(9001, 2), at(24_000, 2)]).toEqual([1, 2, 2, 2, 2, 2])
  expect(known.at(24_000).map(({ isListed }) => isListed)).toEqual([true, false])
  expect(known.at(24_001)).toMatchObject([{ announced: { host: '10.0.0.1', port: 2 } }])
})

it('a failover swaps the two masters at once, and keeps the priorities that the sentinels have forgotten', () => {
  const known = new KnownReplicas()
  const priorities = () => Object.fromEntries(known.at(0).map(({ announced, priority }) => [announced.port, priority]))
  known.update(node(1), [replica(2), replica(3, 0)], 0)
  known.update(node(2), [replica(2), replica(3, 0)], 0)
  expect(priorities()).toStrictEqual({ 1: undefined, 3: 0 })
  expect(known.at(0).map(({ isListed }) => isListed)).toEqual([true, true])
  known.update(node(2), [replica(1, 100, ''), replica(3, 100, '')], 0)
  expect(priorities()).toStrictEqual({ 1: undefined, 3: 0 })
})

it("a suspicion ends with that sentinel's own word, with its master, or 30 s after the sentinel was lost", () => {
  const suspicions = new Suspicions()
  suspicions.heard('leader', { master: node(1), doubt: 'down' })
  suspicions.heard('other', undefined)
  expect([suspicions.concern(node(1), 60_000), suspicions.concern(node(2), 60_000)]).toEqual([true, false])
  suspicions.keepOnly(() => false, 60_000)
  suspicions.keepOnly(() => false, 70_000)
  expect([suspicions.concern(node(1), 89_999), suspicions.concern(node(1), 90_000)]).toEqual([true, false])
  suspicions.heard('leader', undefined)
  expect(suspicions.concern(node(1), 70_000)).toBe(false)
})

it('a failover is a suspicion unless it was seen to begin on request', () => {
  const after = (...steps: Array<'requested' | Doubt>) => {
    const suspicions = new Suspicions()
    for (const step of steps) {
      if (step === 'requested') suspicions.requested('leader', node(1))
      else suspicions.heard('leader', { master: node(1), doubt: step })
    }
    return suspicions.concern(node(1), 0)
  }
  expect(after('requested', 'failing-over')).toBe(false)
  expect(after('failing-over')).toBe(true)
  expect(after('down', 'requested', 'failing-over')).toBe(true)
  expect(after('requested', 'down', 'failing-over')).toBe(true)
})

it.each([
  [['down'], false],
  [['down for most'], true],
  [['up', 'down'], false],
  [['up', 'down for most'], true],
  [['up', 'down for most', 'down'], true],
  [['down for most', 'up', 'down'], false],
])('a replica that was listed as %j is gone: %s', (listings, isGone) => {
  const known = new KnownReplicas()
  for (const listing of listings)
    known.update(
      node(1),
      [{ ...replica(2), status: listing === 'up' ? 'up' : 'down' }],
      0,
      () => listing === 'down for most',
    )
  expect(known.at(0)).toMatchObject([{ isGone }])
})
