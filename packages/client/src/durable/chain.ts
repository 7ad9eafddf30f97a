import { specOf } from '../commands/spec.js'
import { serverOf } from '../server/description.js'
import { parseInfo } from '../server/info.js'
import { connectedReplicas, replicationIn } from '../server/replication.js'
import { DONE, type MarkerProgress, progressOf } from '../writes/marker-evidence.js'
import { warnOfUnkeptReplies } from './errors.js'
import { type Creation, encode, isError, isTemporary, obstacleOf, type Progress, readProgress } from './marker.js'
import type { ConnectionParts } from './parts.js'
import { isStoredAs, type Receipt } from './receipts.js'
import { REPLICAS } from './replication-query.js'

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

/** Takes the reply to an INFO behind the reset. Without a replica, nothing shows that a write could be confirmed. */
const creationIn = (reply: unknown, position: number): Creation | undefined => {
  const info = parseInfo(isError(reply) ? '' : String(reply))
  const { history, offset } = replicationIn(info)
  return connectedReplicas(info).some(({ isOnline }) => isOnline) ? { history, offset, position } : undefined
}

/** Follows whether the marker on one connection's server has the link that the next batch expects, and resets it if not. */
export class Chain {
  /** A position that the marker on this server is known to have reached. */
  marked = 0
  /** The error with which this server has refused the marker for good. It holds until the user changes. */
  refusal: Error | undefined
  readonly #parts: ConnectionParts
  readonly #onRefused: (error: Error) => void
  readonly #found = Promise.withResolvers<MarkerProgress | undefined>()
  #state: State
  /** Whether a reset has succeeded on this connection. */
  #hasLinked = false
  /** Where this connection has last created the marker. */
  #creation: Creation | undefined
  /** Whether an earlier connection has used the marker. */
  readonly #isInherited: boolean
  /** The ticket that covers the existence of the marker; `undefined` until this connection has reset that marker. */
  #ticket: number | undefined
  #isPermitted = false
  #hasLooked = false
  #hasReset = false
  #isChecking = false

  constructor(parts: ConnectionParts, onRefused: (error: Error) => void) {
    this.#parts = parts
    this.#onRefused = onRefused
    this.#isInherited = parts.marker.isInUse
    this.#state = { type: 'broken', isDue: this.#isInherited }
  }

  /** What the marker showed when this connection was opened. */
  get found(): Promise<MarkerProgress | undefined> {
    return this.#found.promise
  }

  get isResetting(): boolean {
    return this.#state.type === 'resetting'
  }

  /** Whether the server has yet to show that the user may keep a marker. */
  get isChecking(): boolean {
    return this.#isChecking || this.isResetting
  }

  get link(): Link | undefined {
    return this.#state.type === 'linked' ? this.#state : undefined
  }

  /** Whether writes go without the marker. A strict client tries it again for each of them instead. */
  get isGivenUp(): boolean {
    return this.refusal !== undefined && this.#parts.isPreferred
  }

  /** Resets the marker if that is needed and allowed, and returns whether a batch may follow. */
  ensureLinked(): boolean {
    if (this.#state.type === 'broken' && this.#parts.obstacles.mayWrite && !this.isGivenUp) this.#reset()
    return this.#state.type === 'linked'
  }

  /** The server has refused the marker for good. */
  refused(error: Error): void {
    this.refusal = error
    this.break()
    if (this.isGivenUp) this.#parts.marker.isInUse = false
  }

  /** Another user has other permissions. */
  authenticated(): void {
    this.refusal = undefined
    this.break()
  }

  /** Sends what is due without a write. The connection must be free. */
  maintain(): void {
    if (!this.#hasLooked) this.#look()
    if (!this.#parts.marker.isOwn && this.#isMarkerUnused) this.#renameMarker(false)
    if (this.#state.type === 'broken' && this.#state.isDue) this.ensureLinked()
  }

  /** A write is being sent. Until then, what the last master has shown holds for the marker in each database of this one. */
  beforeWrite(history: string | undefined): void {
    const { marker } = this.#parts
    marker.creation = this.#creation ?? (marker.creation?.history === history ? marker.creation : undefined)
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
    const { marker, wire, session } = this.#parts
    if (marker.isContested || !marker.isInUse) return
    this.break()
    const commands = marker.deletion(session.database.expected)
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
    const { backlog, session, hasDoubts, marker } = this.#parts
    if (!marker.isInUse) return true
    if (this.#ticket === undefined || this.isResetting || session.isWatchedOnServer || hasDoubts()) return false
    for (const entry of backlog) if (!entry.isWaiting || entry.position) return false
    const { first } = backlog
    return first?.kind !== 'member' || specOf(first.command).name === 'multi'
  }

  /** The client has become another user, whose replies the previous one must not read. One that only reads needs no marker. */
  #renameMarker(isDue: boolean, hasKeyPrefix = false): void {
    this.#parts.marker.rename(hasKeyPrefix)
    this.#isPermitted = false
    this.markerReplaced(isDue)
  }

  /** This is a read, so that a master which refuses writes shows the marker too. */
  #look(): void {
    const { marker, wire } = this.#parts
    const { exactFrom } = marker
    this.#hasLooked = true
    if (!marker.isInUse) {
      this.#found.resolve(undefined)
      if (!this.#parts.isPreferred) this.#checkPermissions()
    } else
      wire.request(encode('zscore', marker.key, DONE), 1, ([score]) =>
        this.#found.resolve(progressOf(score, exactFrom)),
      )
  }

  /** Reports a missing permission when the client connects, without creating the marker. */
  #checkPermissions(): void {
    const { marker, wire, durable, session, onReset } = this.#parts
    const { key } = marker
    if (session.isWatchedOnServer) {
      onReset(undefined)
      return
    }
    const checks = [...marker.permissionChecks(durable !== undefined), encode('zscore', key, DONE)]
    this.#isChecking = true
    wire.request(checks.join(''), checks.length, (replies) => {
      const error = replies.find(isError)
      this.#isChecking = false
      // A reset has begun meanwhile, and makes the same checks.
      if (marker.isInUse) return
      this.#isPermitted = !error && key === marker.key
      if (this.#triesKeyPrefix(error, false)) this.#hasLooked = false
      else onReset(error)
    })
  }

  /** Returns whether a name that the user may not use has moved among the application's keys. It moves back if that fails too. */
  #triesKeyPrefix(error: Error | undefined, isDue: boolean): boolean {
    const { marker } = this.#parts
    const { mayTakeKeyPrefix, hasKeyPrefix, isAccepted } = marker
    if (!error || obstacleOf(error) !== 'forbidden') return false
    if (mayTakeKeyPrefix) this.#renameMarker(isDue, true)
    else if (hasKeyPrefix && !isAccepted) this.#renameMarker(false)
    return mayTakeKeyPrefix
  }

  #reset(): void {
    const { redis, session, marker, durable, isPreferred, protection, oldConnections, onReset, hasDoubts } = this.#parts
    const { wire, rounds, recorder, obstacles } = this.#parts
    const { permissions } = this.#parts.connector
    let busy: Error | undefined
    const { replication: server, runId } = serverOf(redis.socket) ?? {}
    const history = server?.history
    if (!this.#hasReset)
      oldConnections.opened(
        { wire, marker, permissions, history, runId, isWatching: session.isWatchedOnServer },
        (error) => {
          busy = error
          this.#hasReset = false
        },
      )
    // A user without WAIT has to pass `ReadCheck` with its first write too.
    if (!this.#hasReset && isPreferred && permissions.allows('wait'))
      wire.request(encode('wait', 0, 1), 1, ([reply]) => permissions.note('wait', reply))
    this.#hasReset = true
    // The check of permissions would end the application's WATCH.
    const checks =
      this.#isPermitted || session.isWatchedOnServer
        ? []
        : marker.permissionChecks(durable !== undefined && !isPreferred)
    const position = marker.lastUncertain(server)
    const commands = [...checks, ...marker.reset(position)]
    const removal = marker.removal()
    const resetting: State = { type: 'resetting' }
    // What the marker shows of an earlier connection holds only once the replicas have it.
    const isRecovering = hasDoubts() || (this.#isInherited && !this.#hasLinked)
    const isCovered = this.#ticket === undefined && isRecovering
    let ticket = this.#ticket ?? (isCovered ? rounds.issueBarrier() : 0)
    this.#state = resetting
    let replies: readonly unknown[] = []
    wire.request(commands.join(''), commands.length, (all) => {
      replies = all
    })
    let creation: Creation | undefined
    if (server && this.#ticket === undefined)
      wire.request(REPLICAS, 1, ([reply]) => {
        creation = creationIn(reply, position)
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
      if (wasMissing && error && !isTemporary(error)) wire.request(removal, 1)
      this.#ticket = undefined
      if (this.#state !== resetting) return
      // The commands in doubt are then uncertain, as with any marker that is missing.
      if (error && !marker.isOwn && obstacleOf(error) === 'forbidden') return this.#renameMarker(true)
      if (this.#triesKeyPrefix(error, true)) return
      if (!error) oldConnections.fenced()
      else if (!isTemporary(error) || obstacleOf(error) === 'full')
        oldConnections.endUnfenced({ wire, permissions, runId })
      if (error) this.break()
      else {
        // A marker that the next master lacks would leave the first batch in doubt, unless the offsets can tell.
        if (wasMissing && !isCovered && !creation) ticket = rounds.issueBarrier()
        if (wasMissing && creation) this.#creation = creation
        marker.isAccepted = true
        this.refusal = undefined
        protection.setMarkerRefusal(undefined)
        this.#hasLinked = true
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
