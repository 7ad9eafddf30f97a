import type { Socket } from 'node:net'
import { discardInput } from '../connection/tcp-handle.js'
import { endWait, unblocking } from './end-wait.js'
import { isWrite } from './entry.js'
import { PING } from './marker.js'
import type { ConnectionParts } from './parts.js'
import type { Sender } from './sender.js'
import { CLOSING_MS } from './waiver.js'

/** A server that takes longer to end a connection was busy. */
const PROMPT_END_MS = 100

/** A server rounds the timeout of WAIT up to its next millisecond. */
const TIMEOUT_SLACK_MS = 2

/** Puts off the end of the socket after `disconnect()`, until the writes before it have their results or cannot get them here. */
export class Closing {
  /** When the application called `quit()` or `disconnect()`. */
  since: number | undefined
  readonly #parts: ConnectionParts
  readonly #sender: Sender
  #endSocket: (() => void) | undefined
  #drainingSince = Number.POSITIVE_INFINITY
  #hasOutlasted = false
  #endedAt = Number.NEGATIVE_INFINITY

  constructor(parts: ConnectionParts, sender: Sender) {
    this.#parts = parts
    this.#sender = sender
  }

  get isDraining(): boolean {
    return this.#endSocket !== undefined
  }

  /** Whether half of the time has passed after which the socket is destroyed. */
  get isOutOfTime(): boolean {
    const { clock, redis } = this.#parts
    return this.isDraining && clock.now() - this.#drainingSince >= Number(redis.options.disconnectTimeout) / 2
  }

  /** Whether there is nothing more to wait for. */
  get isDrained(): boolean {
    const { backlog, obstacles, rounds, clock, isPreferred } = this.#parts
    // CLIENT UNBLOCK would end a WAIT that is ahead of the pop.
    if (this.#sender.isBlocked) return rounds.owed === 0
    if (backlog.first?.restriction === 'must-block') return true
    // Only a lack of replicas is waited out. The default then ends it with a waiver.
    if (obstacles.since !== undefined && obstacles.since !== rounds.shortage?.since) return true
    const since = Math.max(rounds.shortage?.since ?? Number.POSITIVE_INFINITY, Number(this.since))
    if (!isPreferred && clock.now() - since >= CLOSING_MS) return true
    for (const entry of backlog) if (entry.isWaiting || isWrite(entry) || entry.ticket > 0) return false
    return true
  }

  /** Whether the server has followed the end at once. A busy one can serve a pop in the same turn, and drop its reply. */
  get hasEndedPromptly(): boolean {
    const { clock, connector, wire } = this.#parts
    return wire.isEndedByServer && clock.now() - this.#endedAt < connector.watch.withLatency(PROMPT_END_MS)
  }

  /** `quit()` has no `endSocket`, because the server ends the connection. */
  begin(endSocket?: () => void): void {
    this.since ??= this.#parts.clock.now()
    if (endSocket && !this.#endSocket) this.#drainingSince = this.#parts.clock.now()
    this.#endSocket ??= endSocket
  }

  /**
   * Redis discards the commands behind a WAIT that is still running when their connection ends. This yields the times for which
   * an exiting process has to stay: until a busy server has reached the first WAIT, and then until each has timed out.
   */
  *outlastWaits(): Generator<number> {
    const { backlog, rounds, wire, redis, clock } = this.#parts
    const { blockingMs } = rounds
    const isAtRisk = blockingMs.length > 0 && [...backlog].some((entry) => isWrite(entry) && !entry.hasReply)
    if (this.#hasOutlasted || !isAtRisk || this.#sender.isBlocked) return
    this.#hasOutlasted = true
    const deadline = clock.now() + Number(redis.options.disconnectTimeout)
    for (const ms of [0, ...blockingMs]) {
      if (ms > 0) yield ms + TIMEOUT_SLACK_MS
      discardInput(redis.socket)
      // An idle server notices a timeout only at an event.
      wire.add(PING)
      wire.flush()
      while (!discardInput(redis.socket) && clock.now() < deadline) yield 1
    }
  }

  /** Ends the socket, and before that the wait of a pop. */
  end(): void {
    const { redis, connector, clock, marker, oldConnections, backlog, wire } = this.#parts
    const [endSocket, { currentId }, { first }] = [this.#endSocket, oldConnections, backlog]
    this.#endSocket = undefined
    this.#endedAt = clock.now()
    const isWaiting = this.#sender.isBlocked && first?.kind === 'blocking'
    if (!isWaiting || !currentId || wire.isEndedByServer) endSocket?.()
    else
      void endWait(
        connector,
        redis.socket as Socket,
        unblocking(currentId, first.route === 'unmarked' ? undefined : marker),
      ).then(endSocket)
  }
}
