import { type Meter, metrics } from '@opentelemetry/api'
import { groupOf, type Subject } from '../base/client-name.js'
import type { ProtectionChangedEvent } from '../delivery/protection.js'
import type { CacheMessage, CacheStats, CommandMessage, Fate } from '../delivery/tally.js'
import type { OutageMessage, WritesBlockedMessage } from '../delivery/write-outage.js'
import { listen } from '../listen.js'
import { LOSS_REASONS } from '../loss/report.js'
import { attributesOf } from './attributes.js'
import { LeaseCounter } from './lease-counter.js'

const LEASE_STATES = ['expired', 'waived'] as const

/**
 * Records OpenTelemetry metrics for all clients in this process. Call it once, after starting the SDK. Returns a
 * function that stops recording.
 *
 * | metric | kind | unit |
 * |---|---|---|
 * | `switchmaster.writes.blocked` | up-down counter, with `switchmaster.reason` | `{outage}` |
 * | `switchmaster.protection.reduced` | up-down counter, with `switchmaster.reason` | `{client}` |
 * | `switchmaster.outage.duration` | histogram, with `switchmaster.reason` | `s` |
 * | `switchmaster.failovers` | counter, with `switchmaster.standing` | `{failover}` |
 * | `switchmaster.fence.duration` | histogram, with `switchmaster.reason` | `s` |
 * | `switchmaster.lease.state` | up-down counter, with `switchmaster.state` | `{lease}` |
 * | `switchmaster.lease.hold.duration` | histogram, with `switchmaster.reason` | `s` |
 * | `switchmaster.sentinels.heard` | gauge | `{sentinel}` |
 * | `switchmaster.commands` | counter, with `switchmaster.fate` | `{command}` |
 * | `switchmaster.reconnects` | counter | `{connection}` |
 * | `switchmaster.writes.lost` | counter, with `switchmaster.bound` | `{write}` |
 * | `switchmaster.writes.unreplicated` | counter | `{command}` |
 * | `switchmaster.loss.reports` | counter, with `switchmaster.reason` | `{report}` |
 * | `switchmaster.cache.reads` | counter, with `switchmaster.result` | `{command}` |
 * | `switchmaster.cache.invalidations` | counter | `{key}` |
 * | `switchmaster.cache.evictions` | counter | `{key}` |
 * | `switchmaster.cache.entries` | gauge | `{key}` |
 * | `switchmaster.cache.bytes` | gauge | `By` |
 *
 * @param meter Default: the global provider's meter `@switchmaster/client`.
 *
 * @example
 * ```ts
 * import { recordMetrics } from '@switchmaster/client/otel'
 * const stop = recordMetrics()
 * ```
 */
export const recordMetrics = (meter: Meter = metrics.getMeter('@switchmaster/client')): (() => void) => {
  const blocked = meter.createUpDownCounter('switchmaster.writes.blocked', {
    unit: '{outage}',
    description: 'Above 0 while the writes of a client wait or fail, and none succeeds.',
  })
  const reduced = meter.createUpDownCounter('switchmaster.protection.reduced', {
    unit: '{client}',
    description: 'Clients that protect their writes less than their options ask for.',
  })
  const outages = meter.createHistogram('switchmaster.outage.duration', {
    unit: 's',
    description: 'Time for which no write succeeded.',
    advice: { explicitBucketBoundaries: [0.25, 0.5, 1, 2, 3, 5, 10, 20, 30, 60, 120, 300, 900, 3600] },
  })
  const failovers = meter.createCounter('switchmaster.failovers', {
    unit: '{failover}',
    description: 'Master changes that clients followed.',
  })
  const fences = meter.createHistogram('switchmaster.fence.duration', {
    unit: 's',
    description: 'Time for which writes were paused during a failover.',
    // Without this an SDK takes steps that are made for milliseconds.
    advice: { explicitBucketBoundaries: [0.05, 0.1, 0.15, 0.2, 0.3, 0.5, 1, 2, 5] },
  })
  const leaseStates = meter.createUpDownCounter('switchmaster.lease.state', {
    unit: '{lease}',
    description: 'Write leases that are holding writes (expired), or that no longer protect them (waived).',
  })
  const leaseHolds = meter.createHistogram('switchmaster.lease.hold.duration', {
    unit: 's',
    description: 'Time for which writes were held because the write lease had expired.',
    advice: { explicitBucketBoundaries: [0.01, 0.05, 0.1, 0.25, 0.5, 1, 2, 5, 10, 16, 30, 60] },
  })
  const sentinels = meter.createGauge('switchmaster.sentinels.heard', {
    unit: '{sentinel}',
    description: 'Reachable sentinels.',
  })
  const commands = meter.createCounter('switchmaster.commands', {
    unit: '{command}',
    description: 'Commands that were held, retried, rejected by the server, or had an uncertain outcome.',
  })
  const reconnects = meter.createCounter('switchmaster.reconnects', {
    unit: '{connection}',
    description: 'Client reconnections.',
  })
  const lost = meter.createCounter('switchmaster.writes.lost', {
    unit: '{write}',
    description: 'Lower and upper bounds on the acknowledged writes lost in failovers.',
  })
  const unreplicated = meter.createCounter('switchmaster.writes.unreplicated', {
    unit: '{command}',
    description: 'Acknowledged commands that certainly did not reach a new master, including scripts.',
  })
  const lossReports = meter.createCounter('switchmaster.loss.reports', {
    unit: '{report}',
    description: 'Reports of certain or possible loss.',
  })
  const cacheReads = meter.createCounter('switchmaster.cache.reads', {
    unit: '{command}',
    description: 'Cacheable reads, answered by the client-side cache or by the server.',
  })
  const invalidations = meter.createCounter('switchmaster.cache.invalidations', {
    unit: '{key}',
    description: 'Keys dropped from the client-side cache because they changed.',
  })
  const evictions = meter.createCounter('switchmaster.cache.evictions', {
    unit: '{key}',
    description: 'Keys dropped from the client-side cache to stay within its limits.',
  })
  const cacheSizes = {
    entries: meter.createGauge('switchmaster.cache.entries', {
      unit: '{key}',
      description: 'Keys in the client-side caches.',
    }),
    bytes: meter.createGauge('switchmaster.cache.bytes', {
      unit: 'By',
      description: 'Estimated memory of the client-side caches.',
    }),
  }
  /** The last message of each cache that is not empty. */
  const caches = new Map<number, CacheMessage>()
  /** The last message of each topology whose writes are blocked. */
  const blockedTopologies = new Map<number, WritesBlockedMessage>()

  /** One event for each client that is counted in `reduced`. */
  const reductions: ProtectionChangedEvent[] = []

  const countReduced = (change: number, event: Subject & Pick<ProtectionChangedEvent, 'reason'>): void => {
    if (event.reason) reduced.add(change, { ...attributesOf(event), 'switchmaster.reason': event.reason })
  }
  const countBlocked = (change: number, event: Omit<WritesBlockedMessage, 'topologyId'> | undefined): void => {
    if (event?.reason) blocked.add(change, { ...attributesOf(event), 'switchmaster.reason': event.reason })
  }
  const measureOutage = (event: OutageMessage): void => {
    if (event.reason)
      outages.record(event.outageMs / 1000, { ...attributesOf(event), 'switchmaster.reason': event.reason })
  }
  const countLost = (event: Subject, atLeast: number, atMost: number): void => {
    lost.add(atLeast, { ...attributesOf(event), 'switchmaster.bound': 'at_least' })
    lost.add(atMost, { ...attributesOf(event), 'switchmaster.bound': 'at_most' })
  }
  const countCache = (event: Subject & Omit<CacheStats, 'entries' | 'bytes'>): void => {
    cacheReads.add(event.hits, { ...attributesOf(event), 'switchmaster.result': 'hit' })
    cacheReads.add(event.misses, { ...attributesOf(event), 'switchmaster.result': 'miss' })
    invalidations.add(event.invalidations, attributesOf(event))
    evictions.add(event.evictions, attributesOf(event))
  }
  const measureCaches = (event: CacheMessage): void => {
    if (event.entries > 0) caches.set(event.cacheId, event)
    else caches.delete(event.cacheId)
    const ofSeries = [...caches.values()].filter((cache) => groupOf(cache) === groupOf(event))
    for (const size of ['entries', 'bytes'] as const) {
      const total = ofSeries.reduce((sum, cache) => sum + cache[size], 0)
      cacheSizes[size].record(total, attributesOf(event))
    }
  }
  const countAs = (fate: Fate) => (event: CommandMessage) =>
    commands.add(1, { ...attributesOf(event), 'switchmaster.fate': fate })
  const leases = new LeaseCounter((transition) => {
    const { before, after, hold } = transition
    for (const state of LEASE_STATES)
      leaseStates.add(after[state] - before[state], { ...attributesOf(transition), 'switchmaster.state': state })
    if (hold) leaseHolds.record(hold.tookMs / 1000, { ...attributesOf(transition), 'switchmaster.reason': hold.reason })
  })
  /** Prometheus sees no increase in a counter that begins with 1. */
  const startAtZero = (event: Subject): void => {
    for (const fate of ['held', 'resent', 'uncertain', 'refused'])
      commands.add(0, { ...attributesOf(event), 'switchmaster.fate': fate })
    countReduced(0, { ...event, reason: 'no-replica' })
    reconnects.add(0, attributesOf(event))
    countLost(event, 0, 0)
    unreplicated.add(0, attributesOf(event))
    for (const reason of LOSS_REASONS) lossReports.add(0, { ...attributesOf(event), 'switchmaster.reason': reason })
    countCache({ ...event, hits: 0, misses: 0, invalidations: 0, evictions: 0 })
  }
  const stop = listen({
    ...leases.listeners,
    discovered(event) {
      for (const standing of ['confirmed', 'provisional'])
        failovers.add(0, { ...attributesOf(event), 'switchmaster.standing': standing })
      for (const state of LEASE_STATES) leaseStates.add(0, { ...attributesOf(event), 'switchmaster.state': state })
      countBlocked(0, { ...event, reason: 'connection' })
      startAtZero(event)
    },
    connected: startAtZero,
    switched: (event) => failovers.add(1, { ...attributesOf(event), 'switchmaster.standing': event.standing }),
    released: (event) =>
      fences.record(event.tookMs / 1000, { ...attributesOf(event), 'switchmaster.reason': event.reason }),
    'sentinels-changed': (event) =>
      sentinels.record(event.sentinels.filter(({ status }) => status === 'up').length, attributesOf(event)),
    'command-held': countAs('held'),
    'command-resent': countAs('resent'),
    'command-uncertain': countAs('uncertain'),
    'command-refused': countAs('refused'),
    'writes-blocked'(event) {
      countBlocked(-1, blockedTopologies.get(event.topologyId))
      countBlocked(1, event)
      if (event.reason) blockedTopologies.set(event.topologyId, event)
      else blockedTopologies.delete(event.topologyId)
    },
    'protection-changed'(event) {
      // A reduction from before the recording began has not been counted.
      const at = reductions.findIndex(
        (each) => groupOf(each) === groupOf(event) && each.reason === event.previous.reason,
      )
      if (at >= 0) for (const ended of reductions.splice(at, 1)) countReduced(-1, ended)
      countReduced(1, event)
      if (event.reason) reductions.push(event)
    },
    'writes-resumed': measureOutage,
    'writes-abandoned': measureOutage,
    'writes-lost'(event) {
      countLost(event, event.atLeast, event.atMost)
      unreplicated.add(event.unreplicated, attributesOf(event))
      lossReports.add(1, { ...attributesOf(event), 'switchmaster.reason': event.reason })
    },
    cache(event) {
      countCache(event)
      measureCaches(event)
    },
    reconnected: (event) => reconnects.add(1, attributesOf(event)),
  })
  return () => {
    stop()
    leases.reset()
    for (const event of blockedTopologies.values()) countBlocked(-1, event)
    blockedTopologies.clear()
    for (const event of reductions.splice(0)) countReduced(-1, event)
  }
}
