import { blocks, shorten } from '../commands/blocking.js'
import { effectOf, hasData } from '../commands/effects.js'
import { namedKeys } from '../commands/keys.js'
import { isNoScript, mayHideRefusal, needsWrites, startsUnchecked } from '../commands/scripts.js'
import { specOf } from '../commands/spec.js'
import { ranWhileRefusing, withOutcome } from '../delivery/errors.js'
import { mayHaveTakenEffect, record } from '../delivery/history.js'
import { scriptMayHavePublished } from '../delivery/published.js'
import { isRefusal } from '../delivery/refusal.js'
import { isSuspect } from '../delivery/suspects.js'
import { ownCommand, type Sendable, stopBlockingTimeout, wantsText } from '../ioredis/command.js'
import { serverOf } from '../server/description.js'
import { isDenied } from '../server/exchange.js'
import { parseInfo } from '../server/info.js'
import type { ReplicationInfo } from '../server/replication.js'
import { membersOf, type Transaction, transactionOf } from '../session/transactions.js'
import { Chain } from './chain.js'
import { hasOwnRule, judge, mayBeUnserved, type Verdict } from './doubt.js'
import {
  type Doubt,
  Entry,
  GONE,
  isExec,
  isWrite,
  REJECTED,
  type Route,
  sendsMessage,
  type Unbatched,
} from './entry.js'
import { readOverwritten, undecided } from './errors.js'
import { listsKeys } from './hidden-keys.js'
import { type HoldingList, holdingListFor, popsOneList } from './holding-list.js'
import { awaitFreeing } from './lazy-flush.js'
import {
  EXEC,
  encode,
  isError,
  isTemporary,
  MULTI,
  OPENING_REPLIES,
  type Outcome,
  obstacleOf,
  PING,
  readOutcome,
} from './marker.js'
import type { ConnectionParts } from './parts.js'
import { flushesLazily } from './plan.js'
import { PopEvidence } from './pop-evidence.js'
import { isMalformedInScript, isNotRunByScript, type Recording } from './recorder.js'
import { namesWrite, publishes } from './scripts.js'
import { reportPop } from './uncertain-pop.js'
import type { Receiver } from './wire.js'
import { WriteProbe } from './write-probe.js'

/** This limits what has to be sent again behind a batch that has failed, and the records in the marker. */
const MAX_BATCHES = 4096

const ROLE = encode('role')
const DISCARD = encode('discard')
const STATS = encode('info', 'stats')

const errorsIn = (stats: unknown): number => Number(parseInfo(String(stats)).total_error_replies)

/** The entries of the transaction that `first` belongs to, from `first` on. */
export const membersFrom = (first: Entry): Entry[] => {
  const members: Entry[] = []
  const transaction = transactionOf(first.command)
  for (let entry: Entry | undefined = first; entry && transactionOf(entry.command) === transaction; entry = entry.next)
    members.push(entry)
  return members
}

/** Members that a rejection left out would be sent without their transaction. Any other entry stands for itself. */
const firstWaitingMember = (entry: Entry): Entry => {
  const transaction = transactionOf(entry.command)
  let first = entry
  while (transaction && first.previous?.isWaiting && transactionOf(first.previous.command) === transaction)
    first = first.previous
  return first
}

/** Receives the reply to a command that was sent as it is. A closure for each would slow reads down. */
class PlainReply implements Receiver {
  readonly #entry: Entry
  readonly #epoch: number
  readonly #take: (entry: Entry, epoch: number, reply: unknown) => void
  #reply: unknown

  constructor(entry: Entry, epoch: number, take: (entry: Entry, epoch: number, reply: unknown) => void) {
    this.#entry = entry
    this.#epoch = epoch
    this.#take = take
  }

  wantsText(): boolean {
    return wantsText(this.#entry.command)
  }

  add(reply: unknown): boolean {
    this.#reply = reply
    return true
  }

  end(): void {
    this.#take(this.#entry, this.#epoch, this.#reply)
  }
}

/** The entries of a batch that has run, without those before which it has stopped. */
const executedOf = (sent: readonly Entry[], { entries, position }: Recording, outcome: Outcome): readonly Entry[] => {
  if (outcome.type !== 'stopped') return sent
  const last = position - entries.length + outcome.results.length
  return sent.slice(0, sent.findLastIndex((entry) => entry.position > 0 && entry.position <= last) + 1)
}

/** Each database has a marker of its own, so these commands remove the marker or put another in its place. */
export const changesMarker = ({ command }: Entry): boolean =>
  specOf(command).replacesDatabase || specOf(command).name === 'select'

/**
 * Moves the entries of one connection through their life cycle. It sends them on the route that its caller has chosen, and
 * gives them their results: from the server, from the marker, or by a rejection. Entries must be sent from the cursor on.
 */
export class Sender {
  readonly chain: Chain
  /** What the server said of its history when this connection was opened. */
  readonly server: ReplicationInfo | undefined
  readonly #parts: ConnectionParts
  readonly #onRejected: (transaction: Transaction) => void
  readonly #probe: WriteProbe
  /** The command behind which nothing may be sent, until it has its reply. */
  #exclusive: Entry | undefined
  /** The checks of commands that have no reply yet. Each opens a MULTI, which may take another command to end. */
  #checks = 0
  /** The epoch of each batch without a reply, and how many there may be. A failure lowers that, so that little is sent in vain. */
  readonly #batches: number[] = []
  #window = MAX_BATCHES
  #isFinishing = false
  /** The epoch of the last batch on the route `multi`. */
  #multiEpoch = -1
  /** The sequence number of the last entry that was counted as refused. */
  #lastRefused = 0
  /** Whether the user may use a holding list. No element enters one before the server has shown that it can be put back. */
  #mayHold: boolean | undefined

  /** `onRejected` is called for a transaction that will not be sent. */
  constructor(parts: ConnectionParts, onRejected: (transaction: Transaction) => void) {
    this.#parts = parts
    this.#onRejected = onRejected
    this.server = serverOf(parts.redis.socket)?.replication
    this.chain = new Chain(parts, (error) => this.refused(error))
    this.#probe = new WriteProbe(parts, (error) => this.refused(error))
  }

  /** Whether a command is outstanding behind which nothing may be sent. */
  get isOccupied(): boolean {
    if (this.#exclusive?.state !== 'sent') this.#exclusive = undefined
    return this.#exclusive !== undefined || this.#checks > 0
  }

  /** Whether that command waits for data, which may take any time. */
  get isBlocked(): boolean {
    return this.#exclusive?.state === 'sent' && blocks(this.#exclusive.call)
  }

  /**
   * Whether entries that are queued again may have run all the same. A transaction runs behind a failed batch if the server
   * refuses only its check of the link, and so do the batches behind it. Only their replies show that, and
   * no write is sent without the marker until then.
   */
  get mayBeOvertaken(): boolean {
    const [oldest] = this.#batches
    return oldest !== undefined && oldest < this.#parts.backlog.epoch && oldest <= this.#multiEpoch
  }

  /** Whether an entry has been sent and queued again, and only the outstanding replies can show whether it has run. */
  isRewound({ state, position }: Entry): boolean {
    return state === 'queued' && position > 0 && this.mayBeOvertaken
  }

  mayHaveBeenExecuted(entry: Entry): boolean {
    return entry.hasReply || mayHaveTakenEffect(entry.command) || this.isRewound(entry)
  }

  get hasRoomForBatch(): boolean {
    return this.#batches.length < this.#window
  }

  /** The EXEC of a batch would end the application's WATCH, and an old server would put a message inside its reply. */
  get allowsMulti(): boolean {
    const { redis, session, connector } = this.#parts
    return !session.isWatchedOnServer && !(redis.isSubscriber && connector.watch.facts.splitsReplies)
  }

  /** Whether a write may be sent without the marker, once it is the first entry. */
  get allowsUnmarkedWrite(): boolean {
    return this.#parts.obstacles.mayWrite && !this.#parts.rounds.shortage && !this.mayBeOvertaken
  }

  /**
   * Whether a write or a message goes without the marker. Nothing is retried after a connection has been ended, so that one
   * only waits for its last batches, which may have to be repeated before the later writes.
   */
  goesUnmarked(writes: boolean): boolean {
    const { chain } = this
    if (chain.refusal) return chain.isGivenUp || !writes
    return this.#isFinishing && this.#batches.length === 0
  }

  /** Whether such a command may be sent now. It probes the master first if that is due. */
  isOpenUnmarked(writes: boolean): boolean {
    const { obstacles, rounds } = this.#parts
    if (!obstacles.mayWrite || this.mayBeOvertaken || (writes && !rounds.allowsWrites)) return false
    const probe = writes && !this.#isFinishing && !this.#probe.isAccepted && this.#probe.next()
    if (probe) this.requestExclusively(probe.data, 1, ([reply]) => probe.read(reply))
    return !probe
  }

  /** Whether a batch may be sent. One that `writes` also waits until the replicas have the earlier ones. */
  isOpen(writes: boolean): boolean {
    const { obstacles, rounds } = this.#parts
    if (this.#isFinishing) return false
    return obstacles.mayWrite && this.chain.ensureLinked() && (!writes || rounds.allowsWrites)
  }

  /** The connection is about to end, so it gets no further batch, and does not wait for a flush. */
  finish(): void {
    this.#isFinishing = true
  }

  // Sending

  /** Sends a read or a message as it is. */
  sendPlain(entry: Entry): void {
    const { wire, backlog, recorder } = this.#parts
    this.begin([entry], 'plain')
    if (blocks(entry.call)) this.#exclusive = entry
    recorder.addUnscripted(entry)
    wire.expect(new PlainReply(entry, backlog.epoch, this.#takePlain), 1)
  }

  readonly #takePlain = (entry: Entry, epoch: number, reply: unknown): void => {
    const { backlog, recorder } = this.#parts
    if (entry.restriction === 'no-script') recorder.guards.noteReply(entry, reply)
    // A read behind a failed batch has not seen its writes.
    if (backlog.epoch === epoch || entry.kind === 'message') this.#setResult(entry, reply, 0)
  }

  /** Sends a write or a message as it is. Delivery retries it if the server refuses it, as for a client without a marker. */
  sendUnmarked(entry: Entry): void {
    const { rounds, recorder } = this.#parts
    const { kind, command } = entry
    this.begin([entry], 'unmarked')
    if (kind === 'blocking') this.#exclusive = entry
    const ticket = kind === 'write' ? rounds.issue() : 0
    recorder.addUnscripted(entry)
    const take = ([reply]: readonly unknown[]): void => {
      if (reply === null && kind === 'blocking') entry.setReply(null)
      // A script can fail after a write, whereas any other command that the server refuses has changed nothing.
      else if (isTemporary(reply) && !specOf(command).runsScript) entry.setReply(reply)
      else entry.setReply(reply, kind === 'blocking' ? this.#ticketForServedPop() : ticket)
    }
    this.requestProbed(entry, 1, take, () => wantsText(command))
  }

  /** Before Redis 7.2, WAIT covers a pop that had to wait only once the connection has run another command. */
  #ticketForServedPop(): number {
    const { wire, rounds, connector } = this.#parts
    wire.request(connector.permissions.allows('role') ? ROLE : PING, 1)
    return rounds.issue()
  }

  /** Awaits the replies to a command or a transaction. That of an unmarked script which can hide a refusal needs a probe behind it. */
  requestProbed(
    entry: Entry,
    count: number,
    done: (replies: readonly unknown[]) => void,
    asText?: () => boolean,
  ): void {
    const { command, route } = entry
    const mayHide = (each: Sendable): boolean => specOf(each).runsScript && this.#mayHideRefusal(each)
    const probe = route === 'unmarked' && (mayHide(command) || membersOf(command).some(mayHide)) && this.#probe.next()
    if (!probe) this.#parts.wire.request('', count, done, asText)
    else {
      const take = (replies: readonly unknown[]): void => {
        done(replies.slice(0, count))
        if (probe.read(replies[count]) && entry.ticket > 0 && !isError(entry.reply))
          this.reject(entry, ranWhileRefusing(command.name))
      }
      this.#parts.wire.request(probe.data, count + 1, take, asText)
    }
  }

  /** Sends writes, and the reads between them, as one unit. */
  sendBatch(entries: readonly Entry[], route: 'script' | 'multi'): void {
    const { rounds, recorder, hazards } = this.#parts
    const first = entries[0] as Entry
    const last = entries.at(-1) as Entry
    this.begin(entries, route)
    const ticket = entries.some(({ kind }) => kind === 'write') ? rounds.issue() : 0
    const awaitsFreeing = route === 'script' && flushesLazily(first, recorder.abilities)
    const isAtRisk = (): boolean => entries.some((entry) => hazards.of(entry) === 'overwritten')
    this.sendMarked(
      entries,
      { entries, position: last.position, allowsMulti: this.allowsMulti, isAtRisk },
      route,
      (outcome) => {
        const count = outcome.type === 'stopped' ? outcome.results.length : entries.length
        for (let index = 0; index < count; index++) {
          const entry = entries[index] as Entry
          if ('results' in outcome) this.#setBatchResult(entry, outcome.results[index], ticket)
          else if (outcome.type === 'invalid') this.#applyQueueError(entry, outcome.queued[index])
          else if (outcome.type === 'unscripted' && !outcome.isMissing) entry.restriction = 'no-script'
        }
        const next = outcome.type === 'stopped' ? entries[count] : undefined
        if (next && recorder.guards.appliesTo(next)) next.restriction = 'no-script'
        if (outcome.type === 'executed' && awaitsFreeing && !this.#isFinishing) this.#awaitFreeing(first)
        if (first.kind !== 'blocking') return
        if (first.restriction === 'no-script') recorder.mayStandIn = false
        else if (outcome.type === 'stopped') first.restriction = 'must-block'
      },
    )
    if (changesMarker(first)) this.chain.markerReplaced(true)
    if (awaitsFreeing) this.#exclusive = first
  }

  /** As on the server itself, neither the reply to a flush nor a later command comes before its memory is free. */
  #awaitFreeing(flush: Entry): void {
    const { reply } = flush
    if (isError(reply)) return
    const complete = flush.awaitRest()
    this.#checks++
    awaitFreeing(this.#parts, () => {
      this.#checks--
      complete(reply)
    })
  }

  /** Sends commands that run only if the marker has the expected link. `sent` are the entries that get the replies. */
  sendMarked(
    sent: readonly Entry[],
    recording: Recording,
    route: 'script' | 'multi',
    setReplies: (outcome: Outcome) => void,
  ): void {
    const { wire, backlog, recorder, marker, obstacles } = this.#parts
    const { epoch } = backlog
    const { entries, position } = recording
    const done = (outcome: Outcome, replies: readonly unknown[] = []): void => {
      const isObsolete = backlog.epoch !== epoch
      this.#batches.shift()
      if (isObsolete && !('results' in outcome)) return
      // The batch has run after all, which the next connection must know if this one is lost.
      if (isObsolete)
        for (const entry of executedOf(sent, recording, outcome)) if (entry.isWaiting) entry.markSent(route)
      setReplies(outcome)
      if (isObsolete) this.#rejectOvertaken(position, replies)
      if (outcome.type === 'unscripted' && outcome.isMissing) recorder.forgetScripts()
      if (outcome.type === 'stopped' && this.chain.link && marker.reuseLink(outcome.link)) backlog.rewind()
      else if (outcome.type !== 'executed' || !outcome.isMarked) this.#startOver()
      else {
        this.chain.marked = position
        this.#window = Math.min(this.#window + 1, MAX_BATCHES)
        obstacles.setRefusal(undefined)
      }
      if (outcome.type === 'refused') this.refused(outcome.error)
    }
    this.#batches.push(epoch)
    if (route === 'script') recorder.send(recording, done)
    else {
      wire.add(marker.opening(sent[0]?.position || position, position))
      for (const entry of entries) recorder.addUnscripted(entry)
      this.#multiEpoch = epoch
      wire.request(EXEC, OPENING_REPLIES + entries.length + 1, (replies) => done(readOutcome(replies), replies))
    }
  }

  /** Sends a pop that has found nothing in its batch, through a holding list if it can. Nothing else may be outstanding. */
  sendWaitingPop(entry: Entry): void {
    const { marker, wire, connector } = this.#parts
    const list = popsOneList(entry.call) && this.#mayHold !== false ? holdingListFor(entry.call, marker) : undefined
    if (!list || !connector.watch.facts.commands.fitsArity(list.move)) this.sendAlone(entry)
    else if (this.#mayHold) this.#sendThrough(list, entry)
    else {
      wire.addCommand(list.putBack)
      this.requestExclusively('', 1, ([reply]) => {
        if (isTemporary(reply)) this.retryLater(reply)
        else this.#mayHold = !isError(reply)
      })
    }
  }

  #sendThrough(list: HoldingList, entry: Entry): void {
    const { marker, wire, recorder, clock } = this.#parts
    const { command, call } = entry
    const { name, args } = list.pop
    const pop = new Entry(ownCommand(name, args), encode(name, String(args[0])), 'blocking', clock.now())
    let moved: unknown
    marker.holdingList = list
    this.#exclusive = entry
    this.begin([entry], 'script')
    wire.addCommand(list.move)
    wire.request('', 1, ([reply]) => {
      moved = reply
      if (hasData(moved)) entry.served = recorder.replies.decode(call, moved)
    })
    this.sendMarked([entry], { entries: [pop], position: entry.position }, 'script', (outcome) => {
      if (entry.served !== undefined) entry.served = undefined
      if (outcome.type === 'executed') this.#setResult(entry, recorder.replies.decode(call, outcome.results[0]), 0)
      else if (hasData(moved)) {
        // The pop is sent again, but the element may stay in the holding list for as long as the master refuses writes.
        record(command, { mayHaveRun: true })
        shorten(call, clock.now() - pop.since)
        entry.restriction = undefined
      } else if (isError(moved) && isDenied(moved)) this.#mayHold = false
      else if (!isTemporary(moved)) entry.setReply(moved)
    })
    this.chain.emptyHoldingList()
  }

  /** Sends a write without a batch. Nothing else may be outstanding, or be sent before its reply. */
  sendAlone(entry: Entry): void {
    const { command, kind } = entry
    const { marker, wire, recorder, rounds } = this.#parts
    const { runsScript } = specOf(command)
    this.begin([entry], 'alone')
    if (kind === 'blocking') {
      this.#sendBlocking(entry)
      return
    }
    // A script can hide a refusal, or return the text of one, so only the writes around it show what the server has done.
    const probe = runsScript ? marker.renewal() : ''
    const source = recorder.scriptOf(command)?.source
    wire.add(probe)
    recorder.addUnscripted(entry)
    wire.request(probe, runsScript ? 3 : 1, (replies) => {
      const [before, reply = before, after = before] = replies
      const mayHide = this.#mayHideRefusal(command) && !isNoScript(reply)
      const hidden = mayHide ? [before, after].filter(isRefusal).filter((each) => recorder.refusesScripts(each)) : []
      const isShown = isRefusal(reply) && (isError(before) || isError(after))
      const refusal = isShown ? reply : hidden[0]
      const isUnclear = !isShown && hidden.length === 1
      // A full master has not run the command, so the replicas have nothing to confirm.
      if (!runsScript && isError(reply) && obstacleOf(reply) === 'full') entry.setReply(reply)
      else if (refusal === undefined) {
        entry.setReply(reply, kind === 'message' ? 0 : rounds.issue())
        recorder.evaluating(command)
        this.addTrailer(entry)
        if (changesMarker(entry)) this.chain.markerReplaced()
      } else if (isUnclear || (runsScript && scriptMayHavePublished(command, refusal, source)))
        this.reject(entry, withOutcome(refusal, true))
      else {
        if (entry.restriction !== 'no-marker') entry.restriction = 'marker-only'
        this.retryLater(refusal)
      }
    })
  }

  #mayHideRefusal(command: Sendable): boolean {
    const { recorder, connector } = this.#parts
    return mayHideRefusal(command, recorder.scriptOf(command)?.source, connector.watch.facts.commands)
  }

  /**
   * Tries a script on a master that refuses the marker, in case it does not write. One that publishes and then writes would
   * be refused after its message, and could not be retried.
   */
  tryUnmarked(entry: Entry): void {
    if (this.mayBeOvertaken) return
    const { command } = entry
    const { connector, recorder } = this.#parts
    const { commands } = connector.watch.facts
    const script = recorder.scriptOf(command)
    const writes = script !== undefined && namesWrite(script, commands)
    if (writes && publishes(command, script)) return
    const mayCountErrors = connector.permissions.allows('info')
    // An attempt that can write would be uncertain if its reply were lost.
    const prefersReadOnly =
      writes && mayCountErrors && connector.permissions.allows('eval_ro') && startsUnchecked(command, script.source)
    const isReadOnly = prefersReadOnly || this.#mayHideRefusal(command)
    if (!isReadOnly || commands.kindOf('evalsha_ro') !== 'read') this.sendAlone(entry)
    else if (mayCountErrors) this.#tryReadOnly(entry, script?.source)
  }

  /** The read-only variant of a script can have no effect, and the server counts the errors that the script catches. */
  #tryReadOnly(entry: Entry, source: string | undefined): void {
    const { wire, backlog } = this.#parts
    const [sha, ...rest] = entry.call.args
    this.#exclusive = entry
    entry.restriction = 'marker-only'
    this.begin([entry], 'plain')
    wire.add(STATS)
    wire.addCommand({ name: source === undefined ? 'evalsha_ro' : 'eval_ro', args: [source ?? sha, ...rest] })
    wire.request(STATS, 3, ([before, reply, after]) => {
      if (isError(reply) && isDenied(reply) && !this.#mayHideRefusal(entry.command)) {
        this.#parts.connector.permissions.note('eval_ro', reply)
        entry.restriction = undefined
      }
      const isRefused = isError(reply) && (needsWrites(reply) || obstacleOf(reply) !== 'broken')
      const hasCaughtNothing = errorsIn(after) - errorsIn(before) <= Number(isError(reply))
      if (isRefused || !hasCaughtNothing) backlog.rewind()
      else entry.setReply(reply)
    })
  }

  /** Marks entries as sent, and moves the cursor past them. */
  begin(entries: readonly Entry[], route: Route): void {
    const { marker, backlog, recorder, wire, hiddenKeys } = this.#parts
    for (const entry of entries) {
      // The commands of a transaction have the position of their EXEC.
      if (entry.kind !== 'member') entry.position ||= marker.nextPosition()
      entry.markSent(route)
      if (entry.kind !== 'read' && specOf(entry.command).mayBlock) stopBlockingTimeout(entry.command)
      if (entry.command.followUp) wire.followUps.push(entry.command.followUp)
      if (listsKeys(entry.command)) hiddenKeys.beforeSending(entry.command, wire)
      backlog.cursor = entry.next
    }
    const last = entries.at(-1) as Entry
    if (route === 'unmarked' && last.kind !== 'message') this.#reportUnmarked()
    if (route !== 'plain' || sendsMessage(last)) this.chain.beforeWrite(this.server?.history)
    if (route === 'alone' || isSuspect(last.command)) this.#exclusive = last
    if (route === 'alone') last.unbatched = { markedBefore: this.chain.marked, offset: undefined, isMarked: false }
    recorder.evaluating((entries[0] as Entry).command)
  }

  #reportUnmarked(): void {
    if (this.chain.isGivenUp) this.#parts.onUnmarked(this.chain.refusal as Error)
  }

  /** Updates the marker behind a write on the route `alone`. ROLE comes first, because a pause would hold it up otherwise. */
  addTrailer({ unbatched, position }: Entry, isWatching = false): void {
    const { wire, marker } = this.#parts
    wire.request(ROLE, 1, ([role]) => {
      if (unbatched && Array.isArray(role) && String(role[0]) === 'master') unbatched.offset = Number(role[1])
    })
    if (isWatching) wire.request(marker.unlessServed(position), 3)
    wire.request(marker.trailer(position), 2, ([update]) => {
      if (isError(update)) return
      if (unbatched) unbatched.isMarked = true
      this.chain.marked = position
    })
  }

  /** Asks the server whether it accepts these commands, without executing them. `done` gets MULTI's reply and theirs. */
  check(entries: readonly Entry[], done: (replies: readonly unknown[]) => void): void {
    const { wire, recorder } = this.#parts
    wire.add(MULTI)
    for (const entry of entries) recorder.addUnscripted(entry)
    this.requestExclusively(DISCARD, entries.length + 2, (replies) => {
      // A refused DISCARD makes EXEC fail, which ends the transaction as well.
      if (!isError(replies[0]) && isError(replies.at(-1))) wire.request(EXEC, 1)
      done(replies.slice(0, -1))
    })
  }

  /** Sends commands behind which nothing is sent until they have their replies. */
  requestExclusively(data: string, count: number, done: (replies: readonly unknown[]) => void): void {
    this.#checks++
    this.#parts.wire.request(data, count, (replies) => {
      this.#checks--
      done(replies)
    })
  }

  /** The marker's update is sent with a pop that waits, so that the server records it even if the reply is lost. */
  #sendBlocking(entry: Entry): void {
    const { wire, session, rounds, redis, connector } = this.#parts
    const { command } = entry
    const unbatched = entry.unbatched as Unbatched
    unbatched.pop = new PopEvidence(entry, serverOf(redis.socket), connector.permissions)
    unbatched.pop.begin(wire)
    // XREADGROUP can take entries without changing its key.
    const watches = specOf(command).name !== 'xreadgroup' && !session.isWatchedOnServer
    if (watches) {
      wire.addCommand({ name: 'watch', args: namedKeys(command) })
      wire.request('', 1)
    }
    wire.addCommand(entry.call)
    wire.request('', 1, ([reply]) => {
      if (reply === null) entry.setReply(null)
      else if (isRefusal(reply)) {
        // The server may still accept the trailer, which must not speak for the retry.
        this.#renumber(entry)
        this.retryLater(reply)
      } else entry.setReply(reply, rounds.issue())
    })
    this.addTrailer(entry, watches)
  }

  // Results

  /** Whether a read waits for the replicas. A consumer must not get a stream entry that a failover can remove. */
  isDurableRead(command: Sendable): boolean {
    const { durable, recorder } = this.#parts
    if (!durable || command.isOwn) return false
    return specOf(command).readsStream || recorder.scriptOf(command)?.readsStream === true
  }

  ticketForRead(command: Sendable, reply: unknown): number {
    if (!this.isDurableRead(command) || !hasData(reply)) return 0
    // Only a write makes WAIT cover what other clients have written.
    this.#reportUnmarked()
    return this.chain.isGivenUp ? 0 : this.#parts.rounds.issueForRead()
  }

  /** `ticket` is that of the entry's batch. */
  #setResult(entry: Entry, result: unknown, ticket: number): void {
    const { kind, command } = entry
    const own =
      kind === 'write' ? 0 : kind === 'blocking' ? this.#parts.rounds.issue() : this.ticketForRead(command, result)
    if (own > 0) stopBlockingTimeout(command)
    entry.setReply(result, kind === 'write' ? ticket : own)
  }

  #setBatchResult(entry: Entry, result: unknown, ticket: number): void {
    const { command } = entry
    this.#setResult(entry, result, ticket)
    if (specOf(command).runsScript) this.#parts.recorder.evaluating(command)
    else if (isNotRunByScript(result)) this.#askForWording(entry)
  }

  /** The server has aborted a batch on the route `multi`, and `reply` is what it has said when it was to queue this entry. */
  #applyQueueError(entry: Entry, reply: unknown): void {
    if (!isError(reply)) return
    if (reply.message.includes('inside a transaction')) entry.restriction = 'no-marker'
    else entry.setReply(reply)
  }

  /** Replaces a script's text for a command that the server has rejected by the server's own. */
  #askForWording(entry: Entry): void {
    const { session, wire } = this.#parts
    // No server can execute such a command, so it is safe to send as it is.
    const isMalformed = isMalformedInScript(entry.reply)
    if (!isMalformed && session.isWatchedOnServer) return
    const [{ reply: scripts }, complete] = [entry, entry.awaitRest()]
    const answer = (reply: unknown): void => complete(isError(reply) ? reply : scripts)
    if (isMalformed) wire.request(entry.data, 1, ([reply]) => answer(reply))
    else this.check([entry], ([, reply]) => answer(reply))
  }

  /** The server has refused a write on the route `alone`. */
  retryLater(refusal: Error): void {
    this.#startOver()
    this.refused(refusal)
  }

  #startOver(): void {
    this.#parts.backlog.rewind()
    this.#window = 1
    this.chain.break()
  }

  // Entries in doubt

  /** Settles an entry in doubt by the marker, which it resets if need be. Returns `false` if the entry has to wait. */
  consult(entry: Entry): boolean {
    if (this.chain.ensureLinked()) this.resolve(entry)
    else if (!this.chain.isGivenUp) return false
    else if (entry.kind === 'read') this.resolveWithoutMarker(entry)
    else this.reject(entry, undecided(entry.command.name, 'marker-refused'))
    return true
  }

  /** Consults the marker, if it is linked, about an entry in doubt. */
  resolve(entry: Entry): void {
    if (this.#applyVerdict(entry) === 'repeat') this.#renumber(entry)
  }

  #applyVerdict(entry: Entry): Verdict['type'] | undefined {
    const { delivery, recorder, wire, marker } = this.#parts
    const { link } = this.chain
    if (link === undefined) return undefined
    const { command, kind } = entry
    const doubt = entry.earlier as Doubt
    // A marker that has a new name is not missing because it has expired.
    const mayOutliveMarker = doubt.mayOutliveMarker === true && doubt.position > marker.renamedAt
    const runId = serverOf(this.#parts.redis.socket)?.runId
    let verdict = judge(entry, { ...doubt, mayOutliveMarker }, link.progress, this.server, runId)
    if (this.#parts.retriesPops && !command.isSettled && mayBeUnserved(entry, doubt, verdict)) {
      reportPop(this.#parts, command)
      verdict = { type: 'repeat' }
    }
    // The call's own rule has allowed a retry, or the command would have been rejected with its connection.
    if (hasOwnRule(command, this.#parts.isPreferred) && (verdict.type === 'unknown' || verdict.type === 'executed'))
      verdict = { type: 'repeat' }
    const ticket = kind === 'message' || (kind === 'read' && !this.isDurableRead(command)) ? 0 : link.ticket
    entry.requeue()
    switch (verdict.type) {
      case 'send':
      case 'repeat':
        delivery.tally.count('resent', command)
        break
      case 'unknown':
        this.reject(entry, undecided(command.name, verdict.because))
        break
      case 'overwritten':
        this.reject(entry, readOverwritten(command.name))
        break
      case 'executed':
        if (kind === 'member') this.#setStoredResults(entry, [], ticket)
        else entry.setReply(GONE, ticket)
        break
      case 'read-again': {
        entry.setReply(GONE, ticket)
        const complete = entry.awaitRest()
        wire.addCommand(verdict.call)
        // A short TTL may have removed the value that the command has returned.
        const hasExpired = (reply: unknown): boolean => effectOf(command) !== 'none' && [reply].flat().includes(null)
        wire.request('', 1, ([reply]) => complete(hasExpired(reply) ? GONE : reply))
        break
      }
      case 'reply':
        entry.setReply(verdict.value, ticket)
        if (!specOf(command).runsScript && isNotRunByScript(verdict.value)) this.#askForWording(entry)
        break
      case 'stored':
        if (kind === 'member') this.#setStoredResults(entry, verdict.value as unknown[], ticket)
        else this.#setBatchResult(entry, recorder.replies.decode(command, verdict.value), ticket)
        entry.keepRecoveredReply()
    }
    if (entry.hasReply) recorder.evaluating(command)
    // An EVALSHA behind a recovered transaction may need a script of that transaction.
    if (verdict.type === 'stored' || verdict.type === 'executed')
      for (const member of membersOf(command)) recorder.evaluating(member)
    return verdict.type
  }

  /** Gives EXEC the replies that the marker has. A command that has nothing to do with the data is asked again. */
  #setStoredResults(exec: Entry, stored: readonly unknown[], ticket: number): void {
    const { recorder, wire } = this.#parts
    const members = membersOf(exec.command)
    const missing = [...members.entries()].filter(([at]) => stored[at] === undefined)
    const isComplete = missing.every(([, member]) => recorder.isStateless(member))
    const results = members.map((member, at) => recorder.replies.decode(member, stored[at]))
    exec.setReply(isComplete ? results : GONE, ticket)
    if (!isComplete || missing.length === 0) return
    const complete = exec.awaitRest()
    for (const [, member] of missing) wire.addCommand(member)
    wire.request('', missing.length, (replies) => {
      for (const [index, [at]] of missing.entries()) results[at] = replies[index]
      complete(results)
    })
  }

  /**
   * An entry that has had no effect is sent again, although the marker has passed its position, so it needs another. So do
   * the commands behind it that this master has not executed.
   */
  #renumber(first: Entry): void {
    for (let entry: Entry | undefined = first; entry; entry = entry.next) {
      if (entry.state === 'in-doubt') this.#applyVerdict(entry)
      if (!entry.hasReply) Object.assign(entry, { position: 0, earlier: undefined })
      // Nothing is sent behind a pop that has not been sent itself.
      if (entry.next?.kind === 'blocking' && entry.next.position === 0) return
    }
  }

  // Giving up

  /** The server has refused the marker or a write. The waiting writes are rejected unless that can pass. */
  refused(error: Error): void {
    const { delivery, forbidden, isPreferred, backlog, obstacles } = this.#parts
    const obstacle = obstacleOf(error)
    const isPassing = obstacle === 'moved' || obstacle === 'not-now'
    const { cursor } = backlog
    if (isPassing && cursor && isWrite(cursor) && cursor.sequence > this.#lastRefused) {
      this.#lastRefused = cursor.sequence
      delivery.tally.count('refused', cursor.command)
    }
    obstacles.hasMoved ||= obstacle === 'moved'
    obstacles.setRefusal(isPassing ? error : undefined)
    // An old server finds a syntax error in the marker's commands.
    if (obstacle === 'forbidden' || (obstacle === 'broken' && isPreferred)) this.chain.refused(error)
    const failure = obstacle === 'forbidden' ? forbidden(error) : error
    for (const entry of isPassing || this.chain.isGivenUp ? [] : backlog) {
      if (!entry.isWaiting || (entry.state === 'queued' && entry.kind === 'message' && this.chain.refusal)) continue
      if (!isWrite(entry)) this.resolveWithoutMarker(entry)
      else if (obstacle === 'full' && entry.state === 'queued') entry.restriction = 'no-marker'
      else this.reject(entry, withOutcome(failure, this.mayHaveBeenExecuted(entry)))
    }
    if (obstacles.hasMoved) delivery.changeover.refused()
  }

  /** The marker cannot be consulted about a read, which is sent again unless it could miss data. */
  resolveWithoutMarker(read: Entry): void {
    const { overwrittenAt, reply } = (read.state === 'in-doubt' && read.earlier) || {}
    if (overwrittenAt === undefined) read.requeue()
    else if (reply && !this.isDurableRead(read.command)) read.setReply(reply.value)
    else this.reject(read, readOverwritten(read.command.name))
  }

  /** Rejects an entry at once. A transaction that was not sent is rejected as a whole. */
  reject(entry: Entry, error: Error): void {
    const { session, delivery } = this.#parts
    const transaction = entry.isWaiting ? transactionOf(entry.command) : undefined
    if (transaction) {
      session.break(transaction)
      this.#onRejected(transaction)
    }
    for (const member of transaction ? membersFrom(entry) : [entry]) {
      if (!member.command.isSettled) delivery.reject(member.command, error)
      // The server would go on watching the keys of a transaction that it never gets.
      if (transaction?.watch && isExec(member.command)) member.becomeDirect(encode('unwatch'))
      else {
        // The entry may keep its place in the backlog for as long as that is stalled.
        if (member.isWaiting) member.release()
        member.setReply(REJECTED)
      }
    }
  }

  /** A batch has run behind a failed one, because the server refused only its check. A retry would change the order. */
  #rejectOvertaken(position: number, replies: readonly unknown[]): void {
    const error = withOutcome(replies.find(isError) ?? new Error('the server has refused the command'), false)
    for (const entry of this.#parts.backlog) {
      if (entry.hasReply || (entry.kind === 'member' && !isExec(entry.command))) continue
      if (entry.position === 0 || entry.position > position) return
      if (entry.kind !== 'read') this.reject(firstWaitingMember(entry), error)
      else if (this.#parts.hazards.of(entry) === 'overwritten') this.reject(entry, readOverwritten(entry.command.name))
    }
  }
}
