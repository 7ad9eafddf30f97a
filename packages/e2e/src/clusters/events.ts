import { HarnessError } from '../base/errors.js'
import { warnOfUnknownOptions } from '../base/option-checks.js'
import type { WaitOptions } from '../base/wait.js'

/** An event published by a sentinel. `channel` is its name, such as `+switch-master`. */
export interface SentinelEvent {
  readonly kind: 'sentinel'
  /** The arrival time in milliseconds, from `performance.now()`. */
  readonly at: number
  readonly sentinel: string
  readonly channel: string
  readonly payload: string
}

/** A fault injected into a server or the network. `at` is recorded just before the injection. */
export interface FaultEvent {
  readonly kind: 'fault'
  readonly at: number
  readonly action:
    | 'kill'
    | 'pause'
    | 'resume'
    | 'stop'
    | 'start'
    | 'failover'
    | 'isolate'
    | 'delay'
    | 'reset'
    | 'heal'
    | 'delete'
    | 'evict'
    | 'drain'
    | 'uncordon'
    | 'restart'
    | 'scale'
  /** The targets, separated by commas. */
  readonly node: string
  readonly signal?: string
  /** A description of the fault's parameters. */
  readonly detail?: string
}

/** The exit of a server process, for any reason. */
export interface ExitEvent {
  readonly kind: 'exit'
  readonly at: number
  readonly node: string
  readonly code: number | null
  readonly signal: string | null
}

export type ClusterEvent = SentinelEvent | FaultEvent | ExitEvent

/** A predicate that selects events. */
export type EventMatch = (event: ClusterEvent) => boolean

/**
 * All events of a cluster, timed by one clock.
 *
 * @example
 * ```ts
 * const since = performance.now()
 * await cluster.failover()
 * const promotion = await cluster.events.waitFor(isPromotion, { since, timeoutMs: 5_000 })
 * console.log(`promoted after ${promotion.at - since} ms`)
 * ```
 */
export class EventLog {
  readonly #events: ClusterEvent[] = []
  readonly #listeners = new Set<(event: ClusterEvent) => void>()

  /** All events so far, oldest first. */
  get all(): readonly ClusterEvent[] {
    return this.#events
  }

  record(event: ClusterEvent): void {
    this.#events.push(event)
    for (const listener of [...this.#listeners]) listener(event)
  }

  /** Calls `listener` for each new event. Returns a function that unsubscribes. */
  listen(listener: (event: ClusterEvent) => void): () => void {
    this.#listeners.add(listener)
    return () => this.#listeners.delete(listener)
  }

  /** Returns the first matching event at or after `since` (default: the start). */
  first(match: EventMatch, since: number = 0): ClusterEvent | undefined {
    return this.#events.find((event) => event.at >= since && match(event))
  }

  /** Waits for the first matching event. Default timeout: 30 seconds. */
  waitFor(match: EventMatch, options: WaitOptions & { readonly since?: number } = {}): Promise<ClusterEvent> {
    warnOfUnknownOptions('waitFor()', options, { since: true, timeoutMs: true, signal: true })
    const { since = 0, timeoutMs = 30_000, signal } = options
    const seen = this.first(match, since)
    if (seen) return Promise.resolve(seen)
    return new Promise((resolve, reject) => {
      const finish = (settle: () => void) => {
        unlisten()
        clearTimeout(timer)
        signal?.removeEventListener('abort', aborted)
        settle()
      }
      const aborted = () => finish(() => reject(signal?.reason))
      const unlisten = this.listen((event) => {
        if (event.at >= since && match(event)) finish(() => resolve(event))
      })
      const timer = setTimeout(
        () =>
          finish(() => reject(new HarnessError('TIMED_OUT', `Timed out after ${timeoutMs} ms waiting for an event.`))),
        timeoutMs,
      )
      signal?.addEventListener('abort', aborted, { once: true })
      if (signal?.aborted) aborted()
    })
  }
}

/** Matches sentinel events on any of these channels. */
export const published =
  (...channels: string[]): EventMatch =>
  (event) =>
    event.kind === 'sentinel' && channels.includes(event.channel)

/**
 * Matches `+promoted-slave` and `+switch-master`. Both count, because the leading sentinel publishes the first
 * immediately but may publish its `+switch-master` seconds after the other sentinels. If the failover hook or a switchover
 * announces the promotion, there is no `+promoted-slave`.
 */
export const isPromotion: EventMatch = published('+promoted-slave', '+switch-master')
