import { specOf } from '../commands/spec.js'
import { serverOf } from '../server/description.js'
import { type MarkerProgress, progressOf } from '../writes/marker-evidence.js'
import { warnOfUnkeptReplies } from './errors.js'
import { encode, isError, obstacleOf, type Progress, readProgress } from './marker.js'
import type { ConnectionParts } from './parts.js'
import { isStoredAs, type Receipt } from './receipts.js'

/** What the marker showed at its last reset. `ticket` covers all of that. */
export interface Link {
  readonly progress: Progress
  readonly ticket: number
}

type State =
  /** No batch may be sent. If `isDue`, the marker is reset even though no write waits. */
  | { readonly type: 'broken'; readonly isDue: boolean }
  /** No batch may follow yet: if the network delayed both, the reset would let that batch run after its retry. */
  | { readonly type: 'resetting' }
  | ({ readonly type: 'linked' } & Link)

/** Follows whether the marker on one connection's server has the link that the next batch expects, and resets it if not. */
export class Chain {
  /** A position that the marker on this server is known to have reached. */
  marked = 0
  readonly #parts: ConnectionParts
  readonly #onRefused: (error: Error) => void
  readonly #found = Promise.withResolvers<MarkerProgress | undefined>()
  #state: State = { type: 'broken', isDue: true }
  /** The ticket that covers the existence of the marker; `undefined` until this connection has reset that marker. */
  #ticket: number | undefined
  #isPermitted = false
  #hasLooked = false
  #hasReset = false

  constructor(parts: ConnectionParts, onRefused: (error: Error) => void) {
    this.#parts = parts
    this.#onRefused = onRefused
  }

  /** What the marker showed when this connection was opened. */
  get found(): Promise<MarkerProgress | undefined> {
    return this.#found.promise
  }

  get isResetting(): boolean {
    return this.#state.type === 'resetting'
  }

  get link(): Link | undefined {
    return this.#state.type === 'linked' ? this.#state : undefined
  }

  /** Resets the marker if that is needed and allowed, and returns whether a batch may follow. */
  ensureLinked(): boolean {
    if (this.#state.type === 'broken' && this.#parts.obstacles.mayWrite) this.#reset()
    return this.#state.type === 'linked'
  }

  /** Sends what is due without a write. The connection must be free. */
  maintain(): void {
    if (!this.#hasLooked) this.#look()
    if (!this.#parts.marker.isOwn && this.#isMarkerUnused) this.#renameMarker(false)
    if (this.#state.type === 'broken' && this.#state.isDue) this.ensureLinked()
  }

  break(isDue = false): void {
    this.#state = { type: 'broken', isDue }
  }

  /** A command has removed the marker or put another in its place, whose position says nothing about the writes so far. */
  markerReplaced(isDue = false): void {
    this.#parts.marker.markGap()
    this.#ticket = undefined
    this.break(isDue)
  }

  /** The connection must be free. */
  deleteMarker(): void {
    const { marker, wire } = this.#parts
    if (marker.isContested) return
    this.break()
    const commands = marker.deletion()
    wire.request(commands.join(''), commands.length)
  }

  /** Puts back an element that no batch has taken out of the holding list. */
  emptyHoldingList(): void {
    const { marker, wire } = this.#parts
    if (!marker.holdingList) return
    wire.addCommand(marker.holdingList.putBack)
    wire.request('', 1)
  }

  /** Whether this connection has fenced the lost ones, and no command depends on what the marker shows. */
  get #isMarkerUnused(): boolean {
    const { backlog, session, hasDoubts } = this.#parts
    if (this.#ticket === undefined || this.isResetting || session.isWatchedOnServer || hasDoubts()) return false
    for (const entry of backlog) if (!entry.isWaiting || entry.position) return false
    const { first } = backlog
    return first?.kind !== 'member' || specOf(first.command).name === 'multi'
  }

  /** The client has become another user, whose replies the previous one must not read. One that only reads needs no marker. */
  #renameMarker(isDue: boolean): void {
    this.#parts.marker.rename()
    this.#isPermitted = false
    this.markerReplaced(isDue)
  }

  /** This is a read, so that a master which refuses writes shows the marker too. */
  #look(): void {
    const { marker, wire } = this.#parts
    const { exactFrom } = marker
    this.#hasLooked = true
    wire.request(encode('zscore', marker.key, 'done'), 1, ([score]) =>
      this.#found.resolve(progressOf(score, exactFrom)),
    )
  }

  #reset(): void {
    const { session, marker, durable, oldConnections, onReset, wire, rounds, recorder, obstacles } = this.#parts
    const { permissions } = this.#parts.connector
    let busy: Error | undefined
    const history = serverOf(this.#parts.redis.socket)?.replication?.history
    if (!this.#hasReset)
      oldConnections.opened({ wire, marker, permissions, history, isWatching: session.isWatchedOnServer }, (error) => {
        busy = error
        this.#hasReset = false
      })
    this.#hasReset = true
    // The check of permissions would end the application's WATCH.
    const checks = this.#isPermitted || session.isWatchedOnServer ? [] : marker.permissionChecks(durable !== undefined)
    const commands = [...checks, ...marker.reset()]
    const resetting: State = { type: 'resetting' }
    // A marker that the next master lacks would leave the first batch in doubt, so writes wait until the replicas have it.
    const isFirst = this.#ticket === undefined
    let ticket = this.#ticket ?? rounds.issueBarrier()
    this.#state = resetting
    let replies: readonly unknown[] = []
    wire.request(commands.join(''), commands.length, (all) => {
      replies = all
    })
    this.emptyHoldingList()
    const receipts: Receipt[] = []
    for (const receipt of marker.receipts.inDoubt(marker.delivered))
      wire.request(encode('zscore', marker.key, receipt.member), 1, ([score]) => {
        if (isStoredAs(receipt, score)) receipts.push(receipt)
      })
    recorder.recall(permissions, (stored, scriptError) => {
      const error = busy ?? replies.find(isError)
      this.#isPermitted ||= checks.length > 0 && !error
      if (scriptError && !error) warnOfUnkeptReplies(scriptError)
      const wasMissing = Number(replies[checks.length + 1]) === 1
      this.#ticket = undefined
      if (this.#state !== resetting) return
      // The commands in doubt are then uncertain, as with any marker that is missing.
      if (error && !marker.isOwn && obstacleOf(error) === 'forbidden') return this.#renameMarker(true)
      if (error) this.break()
      else {
        if (wasMissing && !isFirst) ticket = rounds.issueBarrier()
        const progress = readProgress(replies.at(-1), stored, receipts)
        this.#ticket = ticket
        this.#state = { type: 'linked', progress, ticket }
        this.marked = progress.type === 'known' ? progress.done : 0
      }
      onReset(error)
      if (error) this.#onRefused(error)
      else obstacles.setRefusal(undefined)
    })
  }
}
