import { afterSteps, type Clock, queueMicrotask } from '../base/clock.js'
import type { SwitchmasterError } from '../base/errors.js'
import type { Random } from '../base/random.js'
import type { Reading } from '../base/reading.js'
import { RECONNECT_DELAYS, reconnectDelay } from '../base/reconnect-delay.js'
import { type Answer, questions, readAnswer, type Translate } from './answer.js'
import { type AsideReason, asideMs, PutAside } from './aside.js'
import type { Opened, SentinelClient } from './client.js'
import { sentinelError } from './errors.js'
import { CHANNELS, parseEvent, type SentinelEvent } from './events.js'
import type { Endpoint } from './members.js'

/** How often a PING goes out, and how long it may go unanswered. */
export interface Heartbeat {
  readonly intervalMs: number
  readonly timeoutMs: number
}

export interface LinkOptions {
  readonly endpoint: Endpoint
  readonly clock: Clock
  readonly random: Random
  readonly reading: Pick<Reading, 'whenRecent'>
  /** Opens nothing yet; called anew for each attempt, so that rotated secrets are picked up. */
  readonly createClient: (endpoint: Endpoint) => SentinelClient
  readonly translate: Translate
  /** The limit for connecting and subscribing. */
  readonly connectTimeoutMs: () => number
  /** As it is to be from the next beat on. */
  readonly heartbeat: () => Heartbeat
}

/** What a link tells the watcher. Nothing is told any more after `close()`. */
interface LinkListener {
  /** Connected and subscribed: what is asked from now on cannot have been overtaken by an event that was missed. */
  up(opened: Opened): void
  /** A second has passed on a connection that tells no events: something may have happened. */
  mayHaveMissed(): void
  /** The first attempt has made no progress for a while, and goes on. It may be called repeatedly. */
  slow(error: SwitchmasterError): void
  down(error: SwitchmasterError): void
  event(event: SentinelEvent): void
  answer(name: string, answer: Answer): void
}

/** `cancel` stops the timer of the state: the connection timeout, the heartbeat, or the delay before the next attempt. */
type State =
  | { readonly type: 'connecting'; readonly client: SentinelClient; readonly cancel: () => void }
  | { readonly type: 'up'; readonly client: SentinelClient; readonly isSubscribed: boolean; cancel: () => void }
  | { readonly type: 'waiting' | 'aside'; readonly cancel: () => void }
  | { readonly type: 'closed' }

/** A SYN that was lost is sent again after a second, and then after two and four more. */
const LOST_SYN_MS = 1000

/** A reconnection that makes no progress for this long starts over, so that the end of a partition is noticed soon. */
const STALLED_MS = 2000

/** The shortest of this many round trips is the network's share, because a busy process only makes them longer. */
const ROUND_TRIP_SAMPLES = 3

/** A reply that takes this much longer than usual may have waited out a partition. */
const LATE_MS = 500

/** A period in which a sentinel was heard without a break. All that it had to tell by its end has been read. */
export interface Contact {
  readonly since: number
  readonly until: number
}

/**
 * The connection to one sentinel: kept up, subscribed before it asks, and replaced as soon as it falls silent.
 *
 * Each attempt has an ioredis client of its own that never reconnects by itself: a client that has failed is not
 * revived but thrown away, so there is no state of its to be stuck in.
 */
export class Link {
  readonly #options: LinkOptions
  readonly #listener: LinkListener
  readonly #asking = new Map<string, 'asked' | 'ask-again'>()
  #state: State
  #failures = 0
  /** When the last attempt began, or completed a step of its handshake. */
  #progressAt = 0
  #roundTrips: readonly number[] = []
  #interruptedAt = -Infinity
  #heardAt = -Infinity
  #upSince = 0
  #asideMs = 0

  constructor(options: LinkOptions, listener: LinkListener) {
    this.#options = options
    this.#listener = listener
    this.#state = this.#connect()
  }

  /** The recent round-trip time; `undefined` until the first reply. A site is as far away while its sentinel is down. */
  get roundTripMs(): number | undefined {
    return this.#roundTrips.length > 0 ? Math.min(...this.#roundTrips) : undefined
  }

  get contact(): Contact {
    return { since: this.#interruptedAt, until: this.#heardAt }
  }

  /** Tries now instead of after the back-off, or a moment later where it has only just tried. */
  hurry(): void {
    const { type } = this.#state
    const triedFor = this.#options.clock.now() - this.#progressAt
    const isStalled = type === 'connecting' && this.#failures > 0 && triedFor >= LOST_SYN_MS
    if (type !== 'waiting' && !isStalled) return
    this.#leave()
    this.#state = this.#connectAfter(Math.max(0, RECONNECT_DELAYS.sentinel.firstMs - triedFor))
  }

  /** Asks about one master name; a question that is under way already is asked once more after its answer. */
  ask(name: string): void {
    if (this.#state.type !== 'up') return
    if (this.#asking.has(name)) {
      this.#asking.set(name, 'ask-again')
      return
    }
    this.#asking.set(name, 'asked')
    const { client } = this.#state
    this.#question(client, name).catch((error: unknown) => {
      if (this.#owns(client)) this.#fail(error)
    })
  }

  /** Commands for this sentinel alone, on the connection that stands; `undefined` where none does. */
  request(commands: ReadonlyArray<readonly string[]>): ReturnType<SentinelClient['ask']> | undefined {
    return this.#state.type === 'up' ? this.#state.client.ask(commands) : undefined
  }

  /** Listens to it no longer, for a minute at first. */
  putAside(reason: AsideReason): void {
    this.#fail(new PutAside(reason))
  }

  close(): void {
    this.#leave()
    this.#state = { type: 'closed' }
  }

  #connect(): State {
    const { createClient, endpoint, clock } = this.#options
    this.#progressAt = clock.now()
    let client: SentinelClient
    try {
      client = createClient(endpoint)
    } catch (error) {
      return this.#wait(error)
    }
    const failed = (error: unknown) => {
      if (this.#owns(client)) this.#fail(error)
    }
    client.onFailure(failed)
    client.onMessage((channel, payload) => {
      const event = this.#owns(client) ? parseEvent(channel, payload) : undefined
      if (event) this.#tell(event)
    })
    let stopWatching = (): void => {}
    const watch = (): void => {
      stopWatching()
      stopWatching = afterSteps(clock, STALLED_MS, () => {
        const error = new Error(`no reply within ${STALLED_MS} ms`)
        if (this.#failures > 0) return this.#fail(error)
        watch()
        this.#listener.slow(sentinelError(endpoint, error))
      })
    }
    const progressed = (): void => {
      if (!this.#owns(client) || this.#state.type !== 'connecting') return
      this.#progressAt = clock.now()
      watch()
    }
    client.open(CHANNELS, progressed).then((opened) => {
      if (this.#owns(client)) this.#opened(client, opened)
    }, failed)
    const limitMs = this.#options.connectTimeoutMs()
    const stopLimit = afterSteps(clock, limitMs, () => this.#fail(new Error(`no reply within ${limitMs} ms`)))
    watch()
    const cancel = (): void => {
      stopLimit()
      stopWatching()
    }
    return { type: 'connecting', client, cancel }
  }

  /** A `natMap` function may throw: that must not reach the socket that the event came from. */
  #tell(event: SentinelEvent): void {
    try {
      this.#listener.event(event)
    } catch (error) {
      this.#fail(error)
    }
  }

  #owns(client: SentinelClient): boolean {
    return 'client' in this.#state && this.#state.client === client
  }

  #opened(client: SentinelClient, opened: Opened): void {
    if (this.#state.type === 'connecting') this.#state.cancel()
    this.#failures = 0
    // Even a first connection may have waited out a partition.
    this.#upSince = this.#interruptedAt = this.#options.clock.now()
    this.#state = { type: 'up', client, isSubscribed: opened.isSubscribed, cancel: () => {} }
    this.#scheduleBeat(client)
    this.#listener.up(opened)
  }

  #scheduleBeat(client: SentinelClient): void {
    if (this.#state.type !== 'up') return
    this.#state.cancel = this.#options.clock.after(this.#options.heartbeat().intervalMs, () => this.#beat(client))
  }

  #beat(client: SentinelClient): void {
    if (this.#state.type !== 'up') return
    const { timeoutMs } = this.#options.heartbeat()
    // Where this process was stopped, the answer is there, and news with it: it is read before anybody is called silent.
    const silent = this.#options.clock.after(timeoutMs, () => {
      this.#options.reading.whenRecent(() => {
        if (this.#owns(client) && this.#isSilent(silent)) this.#fail(new Error(`no data received for ${timeoutMs} ms`))
      })
    })
    this.#state.cancel = silent
    const sentAt = this.#options.clock.now()
    client.ping().then(
      () => {
        silent()
        if (!this.#owns(client) || this.#state.type !== 'up') return
        this.#measure(sentAt)
        this.#scheduleBeat(client)
        if (this.#state.isSubscribed) this.#heardAt = sentAt
        else this.#listener.mayHaveMissed()
      },
      (error: unknown) => {
        silent()
        if (this.#owns(client)) this.#fail(error)
      },
    )
  }

  /** Whether the beat that gives up with this has not been answered. */
  #isSilent(giveUp: () => void): boolean {
    return this.#state.type === 'up' && this.#state.cancel === giveUp
  }

  async #question(client: SentinelClient, name: string): Promise<void> {
    const sentAt = this.#options.clock.now()
    const replies = await client.ask(questions(name))
    if (!this.#owns(client)) return
    this.#measure(sentAt)
    this.#heardAt = sentAt
    const again = this.#asking.get(name) === 'ask-again'
    this.#asking.delete(name)
    this.#listener.answer(name, readAnswer(replies, this.#options.translate))
    if (again) this.ask(name)
  }

  #measure(sentAt: number): void {
    const now = this.#options.clock.now()
    if (now - sentAt > (this.roundTripMs ?? Infinity) + LATE_MS) this.#interruptedAt = now
    this.#roundTrips = [...this.#roundTrips, now - sentAt].slice(-ROUND_TRIP_SAMPLES)
  }

  #fail(cause: unknown): void {
    if (this.#state.type !== 'connecting' && this.#state.type !== 'up') return
    this.#leave()
    this.#state = this.#wait(cause)
  }

  #wait(cause: unknown): State {
    const isAside = cause instanceof PutAside
    if (isAside) this.#asideMs = asideMs(this.#options.clock.now() - this.#upSince, this.#asideMs)
    const delay = isAside ? this.#asideMs : reconnectDelay('sentinel', this.#failures++, this.#options.random())
    const { cancel } = this.#connectAfter(delay)
    // Later, because the listener may look at this link, or not know it yet.
    queueMicrotask(() => {
      if (this.#state.type !== 'closed') this.#listener.down(sentinelError(this.#options.endpoint, cause))
    })
    return { type: isAside ? 'aside' : 'waiting', cancel }
  }

  #connectAfter(delay: number): Exclude<State, { readonly type: 'closed' }> {
    const cancel = this.#options.clock.after(delay, () => {
      this.#state = this.#connect()
    })
    return { type: 'waiting', cancel }
  }

  #leave(): void {
    const state = this.#state
    this.#asking.clear()
    if ('cancel' in state) state.cancel()
    if ('client' in state) state.client.destroy()
  }
}
