import { expect, it } from 'vitest'
import { boundsOf } from '../../../src/loss/bounds.js'
import { compare, type Past } from '../../../src/loss/evidence.js'
import { SampleLog } from '../../../src/replication/sample-log.js'
import { type Persistence, persistenceIn } from '../../../src/server/persistence.js'
import type { Sighting } from '../../../src/server/sightings.js'
import { spanAt } from '../../../src/writes/span.js'

const LOADED: Persistence = { aofBytes: 900, hasLoadedKeys: undefined }

const master = (port: number, history: string, persistence?: Persistence, parent = '', end = -1): Sighting => ({
  address: { host: 'node', port },
  runId: history,
  replication: { role: 'master', history, offset: 0, formerHistory: parent, formerEnd: end },
  persistence,
})

/** One write in each of ten seconds, 100 bytes apart. All replicas have stored the first three. */
const SPANS = Array.from({ length: 10 }, (_, index) => ({
  ...spanAt(index + 1, 100 * index, 1000 * index, 0),
  ...{ upTo: 100 * (index + 1), by: 1000 * (index + 1), writes: 1, single: 1, changes: 1 },
}))
const PAST: Past = {
  master: master(1, 'a'),
  seenAt: 10_000,
  aofBytes: 1000,
  everywhere: { offset: 300, aofBytes: 300 },
}

it.each([
  ['a restart from the file', [master(1, 'a2', LOADED)], 0, 'restart', 0, 2],
  ['a restart after a time as a replica', [master(1, 'a2', LOADED)], 20_000, 'unknown-history', 0, 7],
  [
    'a restart without a file',
    [master(1, 'a2', { aofBytes: undefined, hasLoadedKeys: false })],
    0,
    'empty-restart',
    10,
    10,
  ],
  [
    'a lost file that others have begun anew',
    [master(1, 'a2', { ...LOADED, aofBytes: 140 })],
    0,
    'unknown-history',
    0,
    10,
  ],
  ['a restart that tells nothing', [master(1, 'a2')], 0, 'unknown-history', 0, 10],
  ['a successor that has restarted unseen', [master(2, 'b2', LOADED)], 6000, 'unknown-history', 4, 7],
  [
    'a successor that was seen before its restart',
    [master(2, 'b', LOADED, 'a', 501), master(2, 'b2', LOADED)],
    Infinity,
    'unknown-history',
    5,
    7,
  ],
  ['two failovers', [master(3, 'c', undefined, 'b', 801)], Infinity, 'unknown-history', 0, 7],
  ['two failovers after an empty restart', [master(3, 'c', undefined, 'a2', 51)], Infinity, 'unknown-history', 0, 10],
  [
    'two failovers that were seen',
    [master(2, 'b', undefined, 'a', 501), master(3, 'c', undefined, 'b', 801)],
    0,
    'replication-offset',
    5,
    5,
  ],
] as const)('%s', (_, later, masterSince, reason, atLeast, atMost) => {
  const found = compare(PAST, { master: later.at(-1) as Sighting, masterSince, sightings: [PAST.master, ...later] })
  expect({ reason: found.reason, ...boundsOf(SPANS, found.evidence) }).toMatchObject({ reason, atLeast, atMost })
})

it('a server that is loading tells nothing about its data', () => {
  const info = { aof_enabled: '0', rdb_last_load_keys_loaded: '0' }
  expect(persistenceIn({ ...info, loading: '0' })).toMatchObject({ hasLoadedKeys: false })
  expect(persistenceIn({ ...info, loading: '1' })).toBeUndefined()
})

const replicasAt = (...offsets: number[]) =>
  offsets.map((offset, port) => ({ address: { host: 'replica', port }, isOnline: true, offset }))

it('replicas have stored an offset only if they have acknowledged more two seconds later', () => {
  const log = new SampleLog('a')
  const storedAfter = (second: number, replicated: number) => {
    const at = 1000 * second
    log.add({ offset: 100 * second, replicas: replicasAt(replicated, replicated), due: at, readAt: at }, undefined)
    return log.stored?.offset
  }
  // The replicas fall silent after the fourth second, and the master still lists them.
  const stored = [100, 200, 300, 400, 400, 400, 400].map((replicated, index) => storedAfter(index + 1, replicated))
  expect(stored).toEqual([undefined, undefined, undefined, 100, 100, 100, 100])
})

it.each([
  ['nothing has changed', { aofBytes: 1000, replicas: 1 }, { offset: 400, replicas: 1, due: 29_000 }, false],
  ['half a minute has passed', { replicas: 1 }, { offset: 400, replicas: 1, due: 30_000 }, true],
  ['the file may have grown by half', { aofBytes: 1000, replicas: 1 }, { offset: 600, replicas: 1, due: 1000 }, true],
  ['it has, within a second', { aofBytes: 1000, replicas: 1 }, { offset: 600, replicas: 1, due: 999 }, false],
  ['there is no file', { replicas: 1 }, { offset: 1e9, replicas: 1, due: 1000 }, false],
  ['the offset does not show the growth', { aofBytes: 1000, replicas: 0 }, { offset: 0, replicas: 0, due: 1000 }, true],
  ['the first replica has connected', { replicas: 0 }, { offset: 0, replicas: 1, due: 30 }, true],
])('whether INFO is needed beside ROLE if %s', (_, info, role, isNeeded) => {
  const log = new SampleLog('a')
  const replicas = (count: number) => replicasAt(...Array(count).fill(0))
  expect(log.needsInfo).toBe(true)
  const position = master(1, 'a').replication
  const persistence = { aofBytes: 'aofBytes' in info ? info.aofBytes : undefined, hasLoadedKeys: true }
  log.add({ position, offset: 0, replicas: replicas(info.replicas), due: 0, readAt: 0 }, persistence)
  log.add({ ...role, replicas: replicas(role.replicas), readAt: role.due }, undefined)
  expect(log.needsInfo).toBe(isNeeded)
})

it('the samples of another history cover no write', () => {
  const log = new SampleLog('a')
  log.add({ offset: 5, replicas: [], due: 10, readAt: 10 }, undefined)
  expect(log.firstAfter(0)?.offset).toBe(5)
  log.enter('b')
  expect([log.firstAfter(0), log.lastUpTo(5), log.latest]).toEqual([undefined, undefined, undefined])
})
