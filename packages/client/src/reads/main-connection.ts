import type { Redis as IORedis } from 'ioredis'
import { internals, type Sendable } from '../ioredis/internals.js'
import type { Session } from '../session/session.js'
import type { MasterNode } from './choose.js'
import type { Read } from './read.js'

/** In a planned failover the master is away for less than this, and `'masterPreferred'` waits for it. */
const GRACE_MS = 500

/** The same while the node still answers the probe: a client that waits for the sentinels' announcement takes longer. */
const ANSWERING_GRACE_MS = 3000

const MIN_COMPACTION = 64

/** The client's own connection as a target of reads. It keeps those that are unanswered, so that they can move. */
export class MainConnection implements MasterNode {
  readonly isLinked = true
  host = ''
  isSilent = false
  roundTripMs: number = Number.POSITIVE_INFINITY
  readonly #client: IORedis
  readonly #session: Session
  readonly #send: (command: Sendable) => unknown
  #reads: Read[] = []
  #compactAt = MIN_COMPACTION
  #awaySince: number | undefined

  constructor(client: IORedis, session: Session, send: (command: Sendable) => unknown) {
    this.#client = client
    this.#session = session
    this.#send = send
  }

  get inFlight(): number {
    return this.#client.commandQueue.length
  }

  get isReady(): boolean {
    return this.#client.status === 'ready'
  }

  /** Whether the master is disconnected or silent, as of the last {@link update}. */
  get isAway(): boolean {
    return this.#awaySince !== undefined
  }

  /** `roundTripMs` is `undefined` where the master does not answer the probe. */
  update(host: string, roundTripMs: number | undefined, now: number): void {
    this.host = host
    this.isSilent = roundTripMs === undefined
    this.roundTripMs = roundTripMs ?? Number.POSITIVE_INFINITY
    this.#awaySince = this.isReady && !this.isSilent ? undefined : (this.#awaySince ?? now)
  }

  isExpectedBack(now: number): boolean {
    return this.#awaySince !== undefined && now - this.#awaySince < (this.isSilent ? GRACE_MS : ANSWERING_GRACE_MS)
  }

  /** Whether the connection is still in the state in which a read was issued: the program may have gone on since. */
  accepts({ route }: Read): boolean {
    const session = this.#session
    if (route.database !== session.database || session.isInMulti || !session.isOpen) return false
    const { condition } = internals(this.#client)
    return !condition?.subscriber || condition.protocol === 3
  }

  send(read: Read): void {
    read.route.owner = this
    if (this.#reads.push(read) >= this.#compactAt) this.unanswered()
    // A script that returns from a replica still waits here. It may write although it is declared read-only.
    if (!(read.route.script && read.isRouted)) this.#send(read)
  }

  /** The reads that wait here. Forgets the others. */
  unanswered(): readonly Read[] {
    this.#reads = this.#reads.filter(({ isSettled, route }) => !isSettled && route.owner === this)
    this.#compactAt = this.#reads.length * 2 + MIN_COMPACTION
    return this.#reads
  }
}
