import { channel } from 'node:diagnostics_channel'
import type { Attributes, Meter } from '@opentelemetry/api'
import { expect, it } from 'vitest'
import { recordMetrics } from '../../../src/otel/index.js'

it('a failover is counted, and how long writes were held, until nobody wants to know', () => {
  const recorded: [name: string, value: number, attributes: Attributes | undefined][] = []
  const instrument = (name: string) => {
    const record = (value: number, attributes?: Attributes) => void recorded.push([name, value, attributes])
    return { add: record, record }
  }
  const meter = {
    createCounter: instrument,
    createHistogram: instrument,
    createGauge: instrument,
    createUpDownCounter: instrument,
  }
  const tell = () => {
    const base = { masterName: 'mymaster', epoch: 2, at: 0, cause: '+switch-master' }
    channel('switchmaster:switched').publish({ ...base, standing: 'provisional' })
    channel('switchmaster:released').publish({ ...base, reason: 'switched', tookMs: 120 })
    channel('switchmaster:sentinels-changed').publish({ ...base, sentinels: [{ status: 'up' }, { status: 'down' }] })
    channel('switchmaster:command-uncertain').publish({ masterName: 'mymaster', command: 'incr' })
    channel('switchmaster:reconnected').publish({ masterName: 'mymaster' })
    channel('switchmaster:writes-lost').publish({ ...base, atLeast: 3, atMost: 5, unreplicated: 4, reason: 'restart' })
    const counts = { masterName: 'mymaster', hits: 9, misses: 2, invalidations: 1, evictions: 3 }
    channel('switchmaster:cache').publish({ ...counts, cacheId: 1, entries: 5, bytes: 900 })
  }

  const stop = recordMetrics(meter as unknown as Meter)
  tell()
  stop()
  tell()

  const common = { 'db.system.name': 'redis', 'switchmaster.master_name': 'mymaster' }
  expect(recorded).toEqual([
    ['switchmaster.failovers', 1, { ...common, 'switchmaster.standing': 'provisional' }],
    ['switchmaster.fence.duration', 0.12, { ...common, 'switchmaster.reason': 'switched' }],
    ['switchmaster.sentinels.heard', 1, common],
    ['switchmaster.commands', 1, { ...common, 'switchmaster.fate': 'uncertain' }],
    ['switchmaster.reconnects', 1, common],
    ['switchmaster.writes.lost', 3, { ...common, 'switchmaster.bound': 'at_least' }],
    ['switchmaster.writes.lost', 5, { ...common, 'switchmaster.bound': 'at_most' }],
    ['switchmaster.writes.unreplicated', 4, common],
    ['switchmaster.loss.reports', 1, { ...common, 'switchmaster.reason': 'restart' }],
    ['switchmaster.cache.reads', 9, { ...common, 'switchmaster.result': 'hit' }],
    ['switchmaster.cache.reads', 2, { ...common, 'switchmaster.result': 'miss' }],
    ['switchmaster.cache.invalidations', 1, common],
    ['switchmaster.cache.evictions', 3, common],
    ['switchmaster.cache.entries', 5, common],
    ['switchmaster.cache.bytes', 900, common],
  ])
})

it('every counter is there from the beginning, with each of its attributes', () => {
  const counted: string[] = []
  const createCounter = (name: string) => ({
    add: (value: number, { 'switchmaster.master_name': _, 'db.system.name': __, ...rest }: Attributes) =>
      counted.push([name, ...Object.values(rest), value].join(' ')),
  })
  const createHistogram = () => ({})
  const stop = recordMetrics({
    createCounter,
    createUpDownCounter: createCounter,
    createHistogram,
    createGauge: createHistogram,
  } as unknown as Meter)
  channel('switchmaster:discovered').publish({ masterName: 'mymaster' })
  stop()
  expect(counted).toEqual([
    'switchmaster.failovers confirmed 0',
    'switchmaster.failovers provisional 0',
    'switchmaster.lease.state expired 0',
    'switchmaster.lease.state waived 0',
    'switchmaster.writes.blocked connection 0',
    'switchmaster.commands held 0',
    'switchmaster.commands resent 0',
    'switchmaster.commands uncertain 0',
    'switchmaster.commands refused 0',
    'switchmaster.protection.reduced no-replica 0',
    'switchmaster.reconnects 0',
    'switchmaster.writes.lost at_least 0',
    'switchmaster.writes.lost at_most 0',
    'switchmaster.writes.unreplicated 0',
    'switchmaster.loss.reports marker 0',
    'switchmaster.loss.reports replication-offset 0',
    'switchmaster.loss.reports restart 0',
    'switchmaster.loss.reports empty-restart 0',
    'switchmaster.loss.reports unknown-history 0',
    'switchmaster.loss.reports unconfirmed-master 0',
    'switchmaster.cache.reads hit 0',
    'switchmaster.cache.reads miss 0',
    'switchmaster.cache.invalidations 0',
    'switchmaster.cache.evictions 0',
  ])
})

it("the size of a master's caches is the sum of their last messages", () => {
  const sizes: number[] = []
  const ignoring = () => ({ add: () => {}, record: () => {} })
  const createGauge = (name: string) =>
    name.endsWith('entries') ? { record: (size: number) => sizes.push(size) } : ignoring()
  const stop = recordMetrics({
    createCounter: ignoring,
    createUpDownCounter: ignoring,
    createHistogram: ignoring,
    createGauge,
  } as unknown as Meter)
  for (const [masterName, cacheId, entries] of [
    ['a', 1, 5],
    ['a', 2, 7],
    ['b', 3, 1],
    ['a', 1, 6],
    ['a', 2, 0],
  ])
    channel('switchmaster:cache').publish({ masterName, cacheId, entries, bytes: 0 })
  stop()
  expect(sizes).toEqual([5, 12, 1, 13, 6])
})

/** Records the lease's metrics. `publish` returns the state after an event, as `expired/waived`. */
const recordLease = () => {
  const states: Record<string, number> = { expired: 0, waived: 0 }
  const holds: string[] = []
  const add = (change: number, { 'switchmaster.state': state }: Attributes) => {
    states[String(state)] = (states[String(state)] ?? 0) + change
  }
  const record = (seconds: number, attributes: Attributes) =>
    holds.push(`${attributes['switchmaster.reason']} ${seconds}`)
  const ignoring = () => ({})
  const meter = {
    createCounter: ignoring,
    createGauge: ignoring,
    createUpDownCounter: () => ({ add }),
    createHistogram: () => ({ record }),
  }
  const stop = recordMetrics(meter as unknown as Meter)
  const publish = (event: string): string => {
    const [name, tookMs] = event.split(' ')
    const details = { tookMs: Number(tookMs ?? 0), wasWaived: tookMs === undefined }
    channel(`switchmaster:lease-${name}`).publish({ masterName: 'mymaster', ...details })
    return `${states.expired}/${states.waived}`
  }
  return { states, holds, publish, stop }
}

// An event is its name and `tookMs`. A renewal without that ends a waiver.
it.each([
  ['a hold', ['expired', 'renewed 400'], '1/0 0/0', ['renewed 0.4']],
  ['a waiver', ['expired', 'waived 500', 'renewed'], '1/0 0/1 0/0', ['waived 0.5']],
  [
    'two holds that overlap',
    ['expired', 'expired', 'renewed 300', 'renewed 800'],
    '1/0 2/0 1/0 0/0',
    ['renewed 0.3', 'renewed 0.8'],
  ],
  [
    'holds during the waiver of another lease',
    ['expired', 'waived 500', 'expired', 'renewed 0', 'expired', 'renewed', 'renewed 800'],
    '1/0 0/1 1/1 0/1 1/1 1/0 0/0',
    ['waived 0.5', 'renewed 0', 'renewed 0.8'],
  ],
  ['a hold that began before the recording', ['renewed 400'], '0/0', ['renewed 0.4']],
  ['a waiver that began before the recording', ['renewed'], '0/0', []],
])('the state of the lease and the held time follow %s', (_, events, states, holds) => {
  const lease = recordLease()
  const seen = events.map(lease.publish)
  lease.stop()
  expect(seen.join(' ')).toBe(states)
  expect(lease.holds).toEqual(holds)
})

it('the state of the lease does not outlast the recording', () => {
  const lease = recordLease()
  expect(['waived 500', 'expired'].map(lease.publish)).toEqual(['0/1', '1/1'])
  lease.stop()
  expect(lease.states).toEqual({ expired: 0, waived: 0 })
})

it('blocked writes are counted by reason, and the count returns to 0 whenever the recording starts or stops', () => {
  const sums: Record<string, number> = {}
  const instrument = (name: string) => {
    const add = (value: number, attributes: Attributes) => {
      const key = `${name.split('.').at(-1)} ${attributes['switchmaster.reason']}`
      sums[key] = (sums[key] ?? 0) + value
    }
    return { add, record: add }
  }
  const publish = (name: string, event: object) => channel(`switchmaster:writes-${name}`).publish(event)
  const stop = recordMetrics(new Proxy({} as Meter, { get: () => instrument }))
  for (const reason of [undefined, 'reply', 'connection']) publish('blocked', { topologyId: 1, reason })
  publish('blocked', { topologyId: 2, reason: 'connection' })
  publish('resumed', { outageMs: 1500, reason: 'reply' })
  publish('abandoned', { outageMs: 2000, reason: 'reply' })
  publish('resumed', { outageMs: 1000, reason: undefined })
  expect(sums).toEqual({ 'blocked reply': 0, 'blocked connection': 2, 'duration reply': 3.5 })
  stop()
  stop()
  expect(sums['blocked connection']).toBe(0)
})

it('counts the clients with reduced protection, and only those that it has seen begin', () => {
  const totals = new Map<unknown, number>()
  const createUpDownCounter = (name: string) => ({
    add: (value: number, { 'switchmaster.reason': reason }: Attributes) =>
      name === 'switchmaster.protection.reduced' && totals.set(reason, (totals.get(reason) ?? 0) + value),
  })
  const other = () => ({})
  const meter = { createUpDownCounter, createCounter: other, createHistogram: other, createGauge: other }
  const stop = recordMetrics(meter as unknown as Meter)
  const change = (from: string | null, reason: string | null) =>
    channel('switchmaster:protection-changed').publish({ masterName: 'mymaster', previous: { reason: from }, reason })
  change('no-replica', null)
  change(null, 'marker-refused')
  change(null, 'marker-refused')
  change('marker-refused', 'replicas-silent')
  expect(Object.fromEntries(totals)).toEqual({ 'marker-refused': 1, 'replicas-silent': 1 })
  stop()
  expect([...totals.values()]).toEqual([0, 0])
})
