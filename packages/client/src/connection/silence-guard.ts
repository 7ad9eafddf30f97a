import type { Clock } from '../base/clock.js'
import { SwitchmasterError } from '../base/errors.js'
import { blockingMs } from '../commands/blocking.js'
import type { Adapter } from '../ioredis/adapter.js'
import type { Sendable } from '../ioredis/command.js'
import type { Stage, Status } from '../ioredis/stage.js'
import type { Timing } from '../options/types.js'
import { connectTo } from './connect-to.js'
import type { TopologyConnector } from './connector.js'
import { closedError } from './errors.js'

/**
 * What can be seen of a connection from outside, at one moment. Silent is not yet dead: the guard asks the node on
 * another connection first.
 */
export interface Sample {
  /** Bytes received so far on this connection. */
  readonly received: number
  /** Whether a command is in flight whose reply is due, because it does not block or its timeout has passed. */
  readonly owed: boolean
  readonly now: number
}

/** Since when nothing was received although an answer is owed; `undefined` while none is. */
export interface Silence {
  readonly received: number
  readonly since: number | undefined
}

export const NO_SILENCE: Silence = { received: -1, since: undefined }

/** An idle connection does not count as silent, because no reply is due. TCP keep-alive detects its failure. */
export const listen = (before: Silence, { received, owed, now }: Sample): Silence => {
  if (!owed) return { received, since: undefined }
  return before.since !== undefined && before.received === received ? before : { received, since: now }
}

export const isSilent = ({ since }: Silence, now: number, limitMs: number): boolean =>
  since !== undefined && now - since >= limitMs

/**
 * Notices a data connection on which nothing arrives any more although answers are owed, as behind a firewall that has
 * forgotten it. Before such a connection is given up, the node is asked over a second one: a master that is frozen or
 * busy is silent there as well, and replacing the connection would only send commands twice.
 */
export class SilenceGuard implements Stage {
  readonly #redis: Adapter
  readonly #connector: TopologyConnector
  readonly #timing: Timing
  readonly #clock: Clock
  #silence: Silence = NO_SILENCE
  #head: { readonly command: Sendable; readonly since: number } | undefined
  #cancel: (() => void) | undefined
  #probe: AbortController | undefined

  constructor(redis: Adapter, connector: TopologyConnector, timing: Timing, clock: Clock) {
    this.#redis = redis
    this.#connector = connector
    this.#timing = timing
    this.#clock = clock
  }

  status(status: Status): void {
    if (status !== 'connect' && status !== 'close' && status !== 'end') return
    this.#cancel?.()
    this.#cancel = undefined
    this.#probe?.abort(closedError())
    if (status !== 'connect') return
    this.#silence = NO_SILENCE
    this.#head = undefined
    this.#schedule()
  }

  /** For how long a command has certainly been the first in flight, give or take a heartbeat. */
  waitedMs(command: Sendable): number {
    return this.#head?.command === command ? this.#clock.now() - this.#head.since : 0
  }

  #schedule(): void {
    this.#cancel = this.#clock.after(this.#timing.heartbeatIntervalMs, () => {
      void this.#look()
    })
  }

  /** No command of the program has been sent yet: nothing is lost by trying again. */
  #giveUpHandshake(): void {
    const { roleTimeoutMs } = this.#timing
    const message = `the server replied to ROLE, then sent nothing for ${roleTimeoutMs} ms: reconnecting`
    this.#redis.emitError(new SwitchmasterError('MASTER_UNREACHABLE', message))
    this.#connector.drop()
  }

  /** Whether the node answers, as what it should be, on a connection of its own that is closed again. */
  async #answersElsewhere(): Promise<boolean> {
    const { target, access, watch } = this.#connector
    if (target === undefined) return false
    this.#probe = new AbortController()
    try {
      const socket = await connectTo(target, access, this.#probe)
      socket.destroy()
      return true
    } catch {
      watch.refresh()
      return false
    }
  }

  async #look(): Promise<void> {
    const scheduled = this.#cancel
    const now = this.#clock.now()
    const received = this.#redis.socket?.bytesRead ?? 0
    const head = this.#redis.queues.inFlight.peekFront()
    if (head?.command !== this.#head?.command) this.#head = head && { command: head.command, since: now }
    // A blocking command is owed a reply once its timeout has passed.
    const owed = head !== undefined && this.waitedMs(head.command) >= blockingMs(head.command)
    this.#silence = listen(this.#silence, { received, owed, now })
    if (this.#redis.status !== 'ready') {
      if (isSilent(this.#silence, now, this.#timing.roleTimeoutMs)) this.#giveUpHandshake()
    } else if (isSilent(this.#silence, now, this.#timing.silenceTimeoutMs) && (await this.#answersElsewhere())) {
      if (this.#cancel === scheduled) this.#connector.drop()
    }
    if (this.#cancel === scheduled) this.#schedule()
  }
}
