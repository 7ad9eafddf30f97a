import { channel } from 'node:diagnostics_channel'
import { sameAddress } from '../base/address.js'
import { afterSteps, nextTick } from '../base/clock.js'
import { warnOnce } from '../base/warn.js'
import type { Stats } from '../delivery/tally.js'
import type { JournalLimits } from '../options/loss.js'
import { isExact, lineageOf, sharedBy } from '../replication/lineage.js'
import { ANSWER_MS } from '../replication/survey.js'
import type { Sighting } from '../server/sightings.js'
import { SILENCE_MS } from '../topology/phase.js'
import { type MarkerProgress, readMarker } from '../writes/marker-evidence.js'
import type { WriteRecord } from '../writes/record.js'
import { divide, type Span } from '../writes/span.js'
import type { Move, TrackerParts, WriteObserver, WriteTracker } from '../writes/tracker.js'
import { boundsOf, type Fate, fateOf } from './bounds.js'
import { type Comparison, compare, type Past } from './evidence.js'
import type { LossGroup, Orphan } from './group.js'
import { Journal } from './journal.js'
import type { WritesLostEvent } from './report.js'

/**
 * How long the writes of a closed pool connection are tracked after the replicas have acknowledged them. When a
 * partition ends, a replica can still acknowledge writes of a master that has been replaced.
 */
const ORPHAN_MS = 60_000

const writesLost = channel('switchmaster:writes-lost')

/** The surviving writes of an earlier master, placed in the history of the next one. */
const inherited = (
  spans: readonly Span[],
  from: Past,
  to: Sighting,
  { evidence, reason }: Comparison,
  now: number,
): Span[] => {
  const by = reason === 'restart' ? -Infinity : now
  const { offset } = to.replication
  return spans.map((span) => {
    // Up to the shared offset the histories are equal, so the offsets of these writes stay valid.
    const isShared = span.upTo <= evidence.shared.least
    return {
      ...span,
      after: isShared ? span.after : -1,
      upTo: isShared ? Math.min(span.upTo, offset) : offset,
      notBefore: -Infinity,
      by,
      isEverywhere: span.isEverywhere || span.upTo <= (from.everywhere?.offset ?? -1),
    }
  })
}

/** Compares a client's acknowledged writes with each new master, and reports those that it lacks. */
export class LossReporter implements WriteObserver, Orphan {
  /** The sums of all reports so far. */
  lost: Stats['lost'] = { atLeast: 0, atMost: 0 }
  /** The other connections of its pool. */
  group: LossGroup | undefined
  readonly journal: Journal | undefined
  readonly #parts: TrackerParts
  readonly #tracker: WriteTracker
  /** For a closed pool connection: since when all its writes are known to be replicated. */
  #replicatedSince: number | undefined
  /** The records of earlier masters that have not been compared with the current one, oldest first. */
  #unsettled: WriteRecord[] = []
  /** What the marker showed on the current master, before this client wrote there. */
  #progress: MarkerProgress | undefined
  /** Defined from the start of a connection until its marker has been read, if there are writes to settle. */
  #onProgress: ((progress: MarkerProgress | undefined) => void) | undefined
  /** Whether a connection was lost before it had read the marker. It may have created a missing one, but has sent no batch. */
  #hasMissedMarker = false
  /** Each function stops the wait for one piece of evidence. */
  readonly #waits = new Set<() => void>()
  /** How many of those waits are for a failover that may still replace the current master. */
  #awaitedOutcomes = 0
  /** Defined while a report waits for the sentinels to confirm the current master. */
  #stopWatching: (() => void) | undefined

  constructor(parts: TrackerParts, tracker: WriteTracker, journal: JournalLimits | undefined) {
    this.#parts = parts
    this.#tracker = tracker
    this.journal = journal && new Journal(journal)
    tracker.observer = this
  }

  /** Emits a report of a side connection, which has published it already, as a report of this client. */
  forward(event: WritesLostEvent): void {
    this.#count(event)
    this.#parts.redis.emit('writes-lost', event)
  }

  connected(master: Sighting): void {
    this.group?.connected(master)
  }

  restored(): void {
    void this.#parts.marker?.progress.then(this.#onProgress)
  }

  untracked(): void {
    warnOnce(
      'SWITCHMASTER_LOSS_NOT_REPORTED',
      'Lost writes are not reported, because this Redis user may not call INFO. Grant +info, or set failover.reportLoss to false.',
    )
  }

  outlivesClient(): boolean {
    const hasWrites = this.#unsettled.length > 0 || Boolean(this.#tracker.active?.spans.length)
    return hasWrites && this.group?.adopt(this) === true
  }

  isFinished(record: WriteRecord): boolean {
    const now = this.#parts.settings.clock.now()
    this.#replicatedSince =
      record.isReplicated && this.#unsettled.length === 0 ? (this.#replicatedSince ?? now) : undefined
    return now - (this.#replicatedSince ?? now) > ORPHAN_MS
  }

  follow(master: Sighting): void {
    if (master.runId !== this.#tracker.record?.master.runId) this.#tracker.moveTo(master, false)
  }

  stop(): void {
    this.#tracker.stop()
  }

  stopping(): void {
    this.group?.release(this)
    const isFinal = this.#isFinal && this.#awaitedOutcomes === 0
    this.#stopWaiting()
    this.#settle(isFinal)
  }

  moved({ previous, master, isContinued, isNewConnection, lacksLastSample }: Move): void {
    const { watch, connector } = this.#parts
    this.#stopWaiting()
    if (!isContinued) this.#progress = undefined
    if (previous.spans.length > 0) this.#unsettled.push(previous)
    if (lacksLastSample) this.#takeLastSample(previous)
    else previous.leave()
    if (this.#unsettled.length === 0) return
    if (this.#progress === undefined && this.#parts.marker) this.#awaitMarker(master, isNewConnection)
    const lineage = lineageOf(watch.facts.sightings.all)
    const { history } = master.replication
    if (!this.#unsettled.every((old) => isExact(sharedBy(lineage, old.master.replication.history, history))))
      this.#await((done) => watch.replication.surveys.join(connector, history, done))
    // A master that returns during its own failover is usually replaced, and only its successor shows what is lost.
    if (watch.isMasterSuspected && this.#unsettled.some((old) => sameAddress(old.address, master.address)))
      this.#awaitOutcome(() => watch.isMasterSuspected)
    const isContested = (): boolean => watch.isContested(previous.address, master.address)
    if (isContested()) this.#awaitOutcome(isContested)
    this.#settleIfFinal()
  }

  /** A restarted master changes its ID when its first replica connects. Moving on would end the wait for its marker. */
  whenMovable(move: () => void): void {
    const { marker, redis } = this.#parts
    if (marker && this.#onProgress && redis.status === 'ready') void marker.progress.then(() => nextTick(move))
    else move()
  }

  /** Delays the reports until `done` is called. `start` returns the function that ends the wait. */
  #await(start: (done: () => void) => () => void): void {
    const stop = start(() => {
      stop()
      this.#waits.delete(stop)
      this.#settleIfFinal()
    })
    this.#waits.add(stop)
  }

  #stopWaiting(): void {
    for (const stop of this.#waits) stop()
    this.#waits.clear()
  }

  #takeLastSample(previous: WriteRecord): void {
    this.#await((done) => {
      const { settings, watch } = this.#parts
      const cancel = afterSteps(settings.clock, watch.withLatency(ANSWER_MS), done)
      previous.onSample = () => {
        if (previous.isCovered) done()
      }
      previous.sampler.request(previous, previous.spans.at(-1)?.by)
      return () => {
        cancel()
        previous.leave()
      }
    })
  }

  #awaitOutcome(isUndecided: () => boolean): void {
    const { watch, settings } = this.#parts
    this.#await((done) => {
      const cancel = settings.clock.after(SILENCE_MS, done)
      const stopWatching = watch.onChange(() => isUndecided() || done())
      this.#awaitedOutcomes++
      return () => {
        this.#awaitedOutcomes--
        cancel()
        stopWatching()
      }
    })
  }

  /** A new connection reads the marker itself. That of a closed pool connection is read on a side connection. */
  #awaitMarker({ address }: Sighting, isNewConnection: boolean): void {
    const { redis, marker } = this.#parts
    const location = redis.status === 'end' ? marker?.location : undefined
    if (!isNewConnection && !location) {
      this.#divideAt(undefined)
      return
    }
    this.#await((done) => {
      const stopped = new AbortController()
      const onProgress = (progress: MarkerProgress | undefined): void => {
        if (this.#onProgress !== onProgress) return
        this.#progress = this.#hasMissedMarker && progress?.wasMissing ? undefined : progress
        this.#hasMissedMarker = false
        this.#onProgress = undefined
        this.#divideAt(this.#progress)
        done()
      }
      this.#onProgress = onProgress
      if (location) void readMarker(location, address, this.#parts, stopped.signal).then(onProgress)
      return () => {
        stopped.abort()
        this.#hasMissedMarker ||= this.#onProgress === onProgress
        this.#onProgress = undefined
      }
    })
  }

  #divideAt(progress: MarkerProgress | undefined): void {
    for (const record of this.#unsettled) record.spans = divide(record.spans, progress?.done ?? -Infinity)
  }

  /** A report cannot be withdrawn, and a switch that is rolled back brings back the writes that its master lacked. */
  readonly #settleIfFinal = (): void => {
    if (this.#waits.size > 0 || this.#unsettled.length === 0) return
    if (this.#isFinal) this.#settle(true)
    else this.#stopWatching ??= this.#parts.watch.onChange(this.#settleIfFinal)
  }

  get #isFinal(): boolean {
    const { master, facts, isFenced } = this.#parts.watch
    // While writes are held, a promotion that was rolled back can still take effect.
    return (
      !facts.isProvisional && !isFenced && (master === undefined || sameAddress(master, this.#tracker.record?.address))
    )
  }

  /** A client that is closed in the middle of a switch cannot know which master will remain, so its report is not final. */
  #settle(isFinal: boolean): void {
    this.#stopWatching?.()
    this.#stopWatching = undefined
    const current = this.#tracker.record
    if (!current) return
    const kept = this.#unsettled.splice(0).flatMap((previous) => this.#compare(previous, current, isFinal))
    current.spans = [...kept, ...current.spans]
    // Later samples show that this master and its replicas have stored the surviving writes too.
    if (kept.length > 0 && current === this.#tracker.active) current.sampler.request(current)
  }

  /** Reports the writes of `previous` that `next` may lack, and returns the others. */
  #compare(previous: WriteRecord, next: WriteRecord, isFinal: boolean): Span[] {
    const { watch, settings } = this.#parts
    const { master, address } = next
    const masterSince = watch.facts.masterSince({ address, epoch: watch.topology.epoch })
    const comparison = compare(previous, { master, masterSince, sightings: watch.facts.sightings.all })
    const evidence = { ...comparison.evidence, progress: this.#progress }
    const { atLeast, unreplicated, atMost, kept, doubtful } = boundsOf(previous.spans, evidence)
    const [first, last] = [doubtful[0], doubtful.at(-1)]
    if (first && last) {
      const finalFateOf = (span: Span): Fate => (isFinal ? fateOf(span, evidence) : 'unknown')
      const isByMarker = doubtful.every((span) => finalFateOf(span) === 'missing')
      this.#report({
        masterName: settings.masterName,
        clientName: this.#parts.redis.name,
        atLeast: isFinal ? atLeast : 0,
        atMost,
        unreplicated: isFinal ? unreplicated : 0,
        reason: isByMarker ? 'marker' : isFinal ? comparison.reason : 'unconfirmed-master',
        from: previous.address,
        to: address,
        since: first.since,
        until: last.until,
        commands: this.journal?.take(doubtful, finalFateOf),
      })
    }
    return inherited(kept, previous, master, comparison, settings.clock.now())
  }

  #count({ atLeast, atMost }: WritesLostEvent): void {
    this.lost = { atLeast: this.lost.atLeast + atLeast, atMost: this.lost.atMost + atMost }
  }

  #report(event: WritesLostEvent): void {
    this.#count(event)
    nextTick(() => {
      writesLost.publish(event)
      this.#parts.redis.emit('writes-lost', event)
    })
  }
}
