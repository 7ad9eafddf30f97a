import { describe, expect, it } from 'vitest'
import type { ReplicaCount } from '../../../src/options/once.js'
import { countReplicas, replicasFor } from '../../../src/replication/count.js'
import type { KnownReplica } from '../../../src/replication/known-replicas.js'
import type { Standing } from '../../../src/replication/promotable.js'
import { offsetOfWrites } from '../../../src/replication/replica-counter.js'
import { type SelfReport, standingsOf } from '../../../src/replication/replicas.js'
import { parseMasterRole } from '../../../src/server/replication.js'

const at = (host: string, port = 6379) => ({ host, port })

describe('the count', () => {
  const HAS = { offset: 10 }
  const BEHIND = { offset: 9 }
  const GONE = { offset: undefined }
  const DOWN = { ...GONE, isDown: true }
  const BACKUP = { ...HAS, priority: 0 }
  const NEW = { ...HAS, isListed: false }
  const HIDDEN = { ...NEW, priority: undefined }
  const count = (asked: ReplicaCount, replicas: Partial<Standing>[], isSuspected = false) =>
    countReplicas(
      asked,
      replicas.map((more, i) => ({
        address: at(`r${i}`),
        priority: 100,
        isListed: true,
        isDown: false,
        ...HAS,
        ...more,
      })),
      ({ offset }) => offset === HAS.offset,
      isSuspected,
    )

  it('requires at least one replica', () => {
    const of = (word: ReplicaCount) => [0, 1, 2, 3, 4].map((n) => replicasFor(word, Array(n).fill({ priority: 1 })))
    expect(of('majority')).toEqual([1, 1, 1, 2, 2])
    expect(of('all')).toEqual([1, 1, 2, 3, 4])
  })

  it.each<[string, ReplicaCount, Partial<Standing>[], reached: number, required: number]>([
    ['one of two replicas is enough', 1, [HAS, DOWN], 1, 1],
    ['a backup does not stand in for a slow replica', 1, [BEHIND, BACKUP], 0, 1],
    ['a backup does not stand in for a replica that is down', 1, [DOWN, BACKUP], 0, 1],
    ['a preferred replica is required', 1, [{ ...BEHIND, priority: 1 }, HAS], 1, 2],
    ['one of the preferred replicas is enough', 1, [{ ...BEHIND, priority: 1 }, { priority: 1 }, BEHIND], 1, 1],
    ['a preferred replica that is down is not required', 1, [{ ...BEHIND, priority: 1, isDown: true }, HAS], 1, 1],
    ['nor is one that has disconnected', 1, [{ ...GONE, priority: 1 }, HAS], 1, 1],
    ['a backup counts in addition', 2, [HAS, BACKUP], 2, 2],
    ['a backup is not required', 'all', [HAS, { ...BACKUP, ...GONE }], 1, 1],
    ['an undiscovered replica does not stand in', 1, [BEHIND, NEW], 0, 1],
    ['a replica that the sentinels cannot reach does not stand in', 1, [BEHIND, { isDown: true }], 0, 1],
    ['a replica at a new address replaces one that is down', 1, [DOWN, NEW], 1, 1],
    ['an unknown replica does not', 1, [DOWN, HIDDEN], 0, 1],
    ['an unknown replica does not stand in for another', 1, [HIDDEN, { ...HIDDEN, ...BEHIND }], 0, 1],
    ['unknown replicas count together', 1, [HIDDEN, HIDDEN, { ...HIDDEN, ...GONE }], 2, 1],
    ['an empty list does not lower the count', 'all', [NEW, { ...NEW, ...BEHIND }], 1, 2],
    ['a replica that is down is required', 'all', [HAS, DOWN], 1, 2],
  ])('%s', (_, asked, replicas, reached, required) => {
    expect(count(asked, replicas)).toMatchObject({ reached, required })
  })

  it('requires every replica that could be promoted while the master is suspected', () => {
    const reason = expect.stringContaining('could promote r1:6379')
    expect(count(1, [HAS, GONE], true)).toEqual({ reached: 1, required: 2, reason })
    expect(count(1, [HAS, DOWN, { ...BACKUP, ...BEHIND }, { ...NEW, ...GONE }], true)).toEqual({
      reached: 1,
      required: 1,
    })
  })

  it('says why a replica does not count', () => {
    expect(count(1, [BEHIND, BACKUP]).reason).toBe('r1:6379 has replica-priority 0 and cannot stand in for r0:6379')
  })
})

describe('the pairing of listed and connected replicas', () => {
  const UNREACHABLE: SelfReport = { runId: undefined, priority: undefined }
  const listed = (host: string, runId?: string, more: Partial<KnownReplica> = {}): KnownReplica => ({
    announced: at(host),
    runId,
    priority: runId ? 100 : undefined,
    isDown: false,
    isListed: true,
    unlistedSince: undefined,
    ...more,
  })
  const pair = (known: KnownReplica[], report: SelfReport | undefined, hosts = ['10.0.0.1']) =>
    standingsOf(
      known,
      hosts.map((host, offset) => ({ address: at(host), offset })),
      () => report,
    ).map(({ address, priority, isListed, offset }) => [address.host, priority, isListed, offset])

  it('takes the newer of two links from one address', () => {
    expect(pair([listed('r', 'a')], undefined, ['r', 'r'])).toEqual([['r', 100, true, 1]])
  })

  it('finds a replica under another name by its run ID, and counts it once', () => {
    const known = [listed('r', 'a'), listed('alias', 'a')]
    expect(pair(known, { runId: 'a', priority: 100 })).toEqual([['10.0.0.1', 100, true, 0]])
  })

  it.each([[{ runId: 'b', priority: 0 }], [undefined]])('keeps it apart from one that has answered %j', (report) => {
    expect(pair([listed('r', 'a')], report)).toEqual([
      ['10.0.0.1', report?.priority, false, 0],
      ['r', 100, true, undefined],
    ])
  })

  it('pairs a name with an IP address if their run IDs cannot be compared, unless that replica is down', () => {
    expect(pair([listed('r', 'a')], UNREACHABLE)).toEqual([['10.0.0.1', undefined, true, 0]])
    expect(pair([listed('r')], { runId: 'a', priority: 5 })).toEqual([['10.0.0.1', 5, true, 0]])
    expect(pair([listed('r', 'a', { isDown: true })], UNREACHABLE)).toHaveLength(2)
    expect(pair([listed('10.0.0.2', 'a')], UNREACHABLE)).toHaveLength(2)
  })
})

it('the offset of the writes is that of the last replica that WAIT has counted, unless a link was lost', () => {
  const role = (...offsets: number[]) => {
    const replicas = offsets.map((offset, i) => [`r${i}`, '6379', `${offset}`].map((word) => Buffer.from(word)))
    return parseMasterRole([Buffer.from('master'), '100', replicas]) ?? expect.unreachable()
  }
  expect([0, 1, 2].map((waited) => offsetOfWrites(role(5, 5), waited, role(80, 90)))).toEqual([100, 90, 80])
  expect(offsetOfWrites(role(5, 5), 1, role(5, 120))).toBe(100)
  expect(offsetOfWrites(role(5, 5), 1, role(5))).toBe(100)
  expect(offsetOfWrites(role(5, 5), 1, role(5, 0))).toBe(100)
})

it('a tool on port 0 is no replica, and its acknowledgement confirms nothing', () => {
  const role = parseMasterRole([
    'master',
    100,
    [
      ['a', '6379', '5'],
      ['tool', '0', '100'],
    ],
  ])
  expect(role?.replicas).toEqual([{ address: at('a'), isOnline: true, offset: 5 }])
  expect(role && offsetOfWrites(role, 1, role)).toBe(100)
})
