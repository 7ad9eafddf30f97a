import type { Clock } from '../base/clock.js'
import { unlessAborted } from '../base/unless-aborted.js'
import { within } from '../base/within.js'
import { TopologyConnector } from '../connection/connector.js'
import type { Internals, Sendable } from '../ioredis/internals.js'
import { answered, CLEAN, type Handback, judgeReturn, type Session, sent, type Undoing } from './session.js'

/** How long a connection may take to be reset: the answer of a server that is in order takes one round trip. */
const RESET_MS = 250

/** What a pool knows of one of its connections: what the borrower has done to it, and whether the next one can have it. */
export class Handover {
  readonly #redis: Internals
  readonly #clock: Clock
  #session: Session = CLEAN

  constructor(redis: Internals, clock: Clock) {
    this.#redis = redis
    this.#clock = clock
  }

  /** Whether the connection stands, and leads to the right node. */
  get isFit(): boolean {
    const { status, connector } = this.#redis
    return status === 'ready' && (!(connector instanceof TopologyConnector) || connector.leadsTo === 'right')
  }

  /** The borrower sends a command. `whole`: as a part of a pipeline, which a connection sends at once. */
  sending({ name, args, promise }: Pick<Sendable, 'name' | 'args' | 'promise'>, whole: boolean): void {
    this.#session = sent(this.#session, name, args, whole)
    if (answered({ ...CLEAN, watching: true }, name).watching) return
    const done = () => {
      this.#session = answered(this.#session, name)
    }
    promise.then(done, done)
  }

  /** To be asked when it is given back. */
  verdict(abandoned: boolean): Handback {
    const { status, condition, commandQueue } = this.#redis
    return judgeReturn({
      session: this.#session,
      status,
      subscribed: (condition?.subscriber || false) !== false,
      unanswered: commandQueue.length,
      abandoned,
    })
  }

  /** Resolves with whether all of that was answered, in time. */
  undo(commands: readonly Undoing[], client: Readonly<Record<Undoing, () => Promise<unknown>>>): Promise<boolean> {
    const late = new Error(`no answer within ${RESET_MS} ms`)
    return within({ clock: this.#clock, ms: RESET_MS, late }, (signal) =>
      // By the client's own methods, which its transactions take notice of.
      unlessAborted(Promise.all(commands.map((command) => client[command]())), signal),
    ).then(
      () => true,
      () => false,
    )
  }

  /** Forgets the borrower. */
  wipe(): void {
    this.#session = CLEAN
  }
}
