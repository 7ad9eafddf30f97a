import type { NodeSample } from '../../../clusters/sample.js'
import type { Acknowledged, Recording } from '../../../recording/read.js'
import {
  type Choice,
  choicesIn,
  gaveUpWaiting,
  heardAt,
  ordersIn,
  raisedAt,
  type Switchover,
  switchoversIn,
} from '../choices.js'
import { Histories } from '../histories.js'
import {
  ANSWER_MS,
  answeredBy,
  arrivedBy,
  awakeMs,
  faultsIn,
  isBetween,
  isFrozen,
  latenessOf,
  NEWS_MS,
  nodeAt,
  SENT_AGAIN_MS,
} from '../notifications.js'
import { wasLiedTo } from './lied-to.js'
import { undoneBecause } from './undone.js'

/** What the traffic `durable` gives a WAIT. A write may have to wait for the one before its own. */
const WAIT_MS = 500

/** Each server is asked twenty times a second. */
const SILENT_MS = 500

/** Why a write may be lost, or why it may not. */
export type Explanation =
  | { readonly explained: true; readonly reason: string }
  /** What contradicts every explanation. */
  | { readonly explained: false; readonly contradiction: string }

const explained = (reason: string): Explanation => ({ explained: true, reason })
const unexplained = (contradiction: string): Explanation => ({ explained: false, contradiction })

/**
 * Explains what is lost, by Redis' own asynchronous replication alone: the write was acknowledged before the promotion,
 * by the node that was master, and the promoted one had not received it. Each of the three is held against the evidence;
 * the class of the schedule says whether it may happen at all.
 */
export class Explainer {
  readonly #recording: Recording
  readonly #histories: Histories
  readonly #choices: readonly Choice[]
  readonly #orders: readonly Choice[]
  readonly #switchovers: readonly Switchover[]
  /** When the client gave up waiting for a promotion. */
  readonly #gaveUp: readonly number[]
  /** The last surviving write of each history, by when it was issued: whatever was acknowledged before that was received. */
  readonly #lastKept = new Map<string, Acknowledged>()

  constructor(recording: Recording, kept: readonly Acknowledged[]) {
    this.#recording = recording
    this.#histories = new Histories(recording)
    this.#choices = choicesIn(recording)
    this.#orders = ordersIn(recording)
    this.#switchovers = switchoversIn(recording)
    this.#gaveUp = gaveUpWaiting(recording)
    for (const call of kept) {
      const history = this.#histories.writtenBy(call.settled.server, call.issuedAt, call.settled.at)
      if (history !== undefined) this.#lastKept.set(history, call)
    }
  }

  explain(call: Acknowledged): Explanation {
    const { server, at } = call.settled
    const history = this.#histories.writtenBy(server, call.issuedAt, at)
    if (history === undefined) return unexplained(`${server} acknowledged it but was never a master`)
    const keptUpTo = this.#histories.keptUpTo(history)
    if (keptUpTo === 0) return this.#abandoned(call, history)
    const next = this.#histories.successor(history)
    if (next === undefined) return unexplained('the master that acknowledged it was never replaced')
    return this.#received(call, history, keptUpTo) ?? this.#replaced(call, next)
  }

  /** Whether the promoted replica had it, which is proved by what came later: replication keeps the order. */
  #received({ settled: { server, at } }: Acknowledged, history: string, keptUpTo: number): Explanation | undefined {
    const later = this.#lastKept.get(history)
    if (later !== undefined && later.issuedAt > at) {
      return unexplained(`the promoted replica had received it: it has ${later.traffic} ${later.id}, which came later`)
    }
    const then = this.#histories.after(server, at)
    return then?.replid === history && then.role === 'master' && then.offset < keptUpTo
      ? unexplained(`the promoted replica had received it: all up to ${keptUpTo}, and this is before ${then.offset}`)
      : undefined
  }

  /** Whether its master was still the master, or its client could not know better. */
  #replaced(call: Acknowledged, next: NodeSample): Explanation {
    const isOfIt = (one: Choice) => one.at <= next.at && this.#histories.isAt(next.node, one.candidate)
    const choice = this.#choices.findLast(isOfIt)
    if ([choice, this.#orders.findLast(isOfIt)].some((news) => news && this.#wasUnderWay(call, news, next))) {
      return explained('in flight when the client learned of the failover')
    }
    const { server, at } = call.settled
    const lateMs = choice === undefined ? 0 : latenessOf(this.#recording, choice)
    const stale = at - next.at
    if (this.#wasChosenAgain(call, next) || this.#wasNeverDemoted(call))
      return explained('Sentinel promoted a former master that had not been demoted')
    if (this.#wasUnfed(next)) return explained('Sentinel promoted a replica directly after a full resync')
    if (this.#wasRaised(call, next)) return explained('the replica was promoted manually')
    if (this.#recording.run.class !== 'planned') {
      if (this.#wasPaused(call, next)) return explained('a failed switchover() had paused the write')
      if (this.#hadWaited(call, next, choice))
        return explained('the new master froze or restarted before a sentinel confirmed it')
      if (this.#wasOutOfReach(call, next, choice))
        return explained('the master was frozen or partitioned during the failover')
    }
    // While it stands still it cannot ask the nodes either.
    if (stale > lateMs && (lateMs === 0 || awakeMs(this.#recording, next.at, at) > lateMs)) {
      return unexplained(`${server} acknowledged it ${Math.ceil(stale)} ms after another node was master`)
    }
    if (lateMs > 0) return explained('the client could not reach the leading sentinel')
    const kind = this.#recording.run.class
    if (kind === 'planned') return unexplained('a planned failover must not lose writes')
    return kind === 'replicas' && this.#isSwitchover(next)
      ? unexplained('a switchover() must not lose writes')
      : explained('not replicated before the failover')
  }

  /**
   * Sentinel promotes 20 to 100 ms after it has chosen. What the client has sent before it could hear of the choice may
   * reach a busy master later than that. The answer may be held up, too, and that of a durable write until replicas have it.
   */
  #wasUnderWay(call: Acknowledged, choice: Choice, next: NodeSample): boolean {
    const { issuedAt, traffic, settled } = call
    const { at, server } = settled
    const heard = this.#heardInTime(choice, server)
    const replica = this.#histories.before(next.node, next.askedAt)
    if (heard === undefined || replica === undefined) return false
    const answerMs = traffic === 'durable' ? ANSWER_MS + 2 * WAIT_MS : ANSWER_MS
    return issuedAt <= heard && at >= replica.askedAt && answeredBy(this.#recording, call) <= next.at + answerMs
  }

  /** When the client heard of a choice, unless it ought to have heard sooner: while it stands still the news lies in its socket. */
  #heardInTime(choice: Choice, server: string): number | undefined {
    const heard = heardAt(this.#recording, choice)
    return heard !== undefined && arrivedBy(this.#recording, server, heard) - choice.at <= NEWS_MS ? heard : undefined
  }

  /** Whether the promoted node was not to blame, nor the client: it was linked, and had just been given a full copy. */
  #wasUnfed({ node, askedAt }: NodeSample): boolean {
    const replica = this.#histories.before(node, askedAt)
    return replica !== undefined && this.#histories.isUnfed(replica)
  }

  /** Whether its master took it only as a switchover ended, though it had been sent before the promotion. */
  #wasPaused({ issuedAt, settled: { at } }: Acknowledged, next: NodeSample): boolean {
    const isHeldBy = ({ to, from, until }: Switchover): boolean =>
      to === undefined && from <= issuedAt && at <= until + ANSWER_MS
    return issuedAt <= next.at && this.#switchovers.some(isHeldBy)
  }

  /** Whether its master took it only as it thawed, or was reached, though it had been sent before the client could hear of the choice. */
  #wasOutOfReach(call: Acknowledged, next: NodeSample, choice?: Choice): boolean {
    const { issuedAt, settled } = call
    const { at, server } = settled
    const answeredAt = answeredBy(this.#recording, call)
    const heard = (choice && this.#heardInTime(choice, server)) ?? next.at
    const node = nodeAt(this.#recording, server)
    return faultsIn(this.#recording).some((fault) => {
      const { at: from, until } = fault
      const isCut = isBetween(fault, 'client', node)
      if (!isCut && !(isFrozen(fault) && fault.on.includes(node))) return false
      const over = until + (isCut ? SENT_AGAIN_MS : ANSWER_MS)
      return from <= next.at && next.at <= over && issuedAt <= heard && from <= at && answeredAt <= over
    })
  }

  /** Whether the client had waited for the chosen node for as long as it may, and that had not lived through it. */
  #hadWaited({ settled: { at } }: Acknowledged, { node, at: since }: NodeSample, choice?: Choice): boolean {
    const over = this.#gaveUp.findLast((one) => one <= at) ?? 0
    const last = this.#histories.before(node, over)
    if (last === undefined || over < (choice?.at ?? since)) return false
    const isNew = choice !== undefined && this.#histories.before(node, choice.at)?.runId !== last.runId
    return isNew || over - last.at > SILENT_MS
  }

  /**
   * A replica that somebody makes master receives nothing any more. Sentinel may choose it all the same, for as long as
   * it has not asked again, and no client can know before.
   */
  #wasRaised({ issuedAt, settled: { at, server } }: Acknowledged, next: NodeSample): boolean {
    const replica = this.#histories.before(next.node, next.askedAt)
    const raised = replica && raisedAt(this.#recording, next.node, replica.askedAt, next.at)
    if (replica === undefined || raised === undefined || at < replica.askedAt) return false
    if (issuedAt <= raised) return true
    const choice = this.#chosenAfter(next)
    return (
      choice !== undefined &&
      !this.#isSwitchover({ node: next.node, at: choice.at }) &&
      issuedAt <= this.#knownSince(choice, server)
    )
  }

  /** Whether the node that took it had been chosen, and was made master by somebody else than the sentinel. */
  #wasMadeByHand({ settled: { at, server } }: Acknowledged): boolean {
    const choice = this.#choices.findLast((one) => one.candidate === server && one.at <= at)
    const node = this.#histories.before(server, at)?.node
    return choice !== undefined && node !== undefined && raisedAt(this.#recording, node, choice.at, at) !== undefined
  }

  /** Whether the promotion was undone by Sentinel's own doing, and the node chosen again while it still was master. */
  #wasChosenAgain({ issuedAt, settled: { server } }: Acknowledged, next: NodeSample): boolean {
    const again = this.#chosenAfter(next)
    return (
      again !== undefined &&
      this.#histories.before(again.candidate, again.at)?.role === 'master' &&
      undoneBecause(this.#recording, again.candidate, next.at) !== undefined &&
      issuedAt <= this.#knownSince(again, server)
    )
  }

  /**
   * Whether a sentinel had chosen the node that took it while that still was the master before: the replicas go on following
   * the one in between, and the next failover promotes one of them.
   */
  #wasNeverDemoted({ issuedAt, settled: { at, server } }: Acknowledged): boolean {
    // It may have been issued before, and have waited for the promotion.
    const chosen = this.#choices.findLast((one) => one.candidate === server && one.at <= at)
    if (chosen === undefined || this.#histories.before(server, chosen.at)?.role !== 'master') return false
    const later = this.#choices.find((one) => one.at > chosen.at && one.candidate !== server)
    return later === undefined || issuedAt <= this.#knownSince(later, server)
  }

  /** The next time that a sentinel chose a node which was master by then. */
  #chosenAfter({ node, at }: NodeSample): Choice | undefined {
    return this.#choices.find((one) => one.at > at && this.#histories.isAt(node, one.candidate))
  }

  /** From when on the client knew of a choice, or ought to have known. */
  #knownSince(choice: Choice, server: string): number {
    return this.#heardInTime(choice, server) ?? choice.at
  }

  #isSwitchover({ node, at }: Pick<NodeSample, 'node' | 'at'>): boolean {
    return this.#switchovers.some(
      ({ to, from, until }) => to !== undefined && from <= at && at <= until && this.#histories.isAt(node, to),
    )
  }

  /** When a chosen node was master: where it had died before this was acknowledged, as it came back. */
  #promotionOf(candidate: string, at: number, { settled }: Acknowledged): NodeSample | undefined {
    const last = this.#histories.before(candidate, settled.at)
    const isGone = last !== undefined && last.at > at && settled.at - last.at > SILENT_MS
    return this.#histories.promotion(candidate, isGone ? settled.at : at)
  }

  /** A replica takes no write: where the server was one when its answer was read, that had lain in the client's socket. */
  #takenAt(call: Acknowledged): number {
    const { server, at } = call.settled
    const around = [this.#histories.before(server, at), this.#histories.after(server, at)]
    return around.every((sample) => sample?.role === 'slave') ? answeredBy(this.#recording, call) : at
  }

  /** Nothing of that history is left: a node took over that had never had it. */
  #abandoned(call: Acknowledged, history: string): Explanation {
    const undone = undoneBecause(this.#recording, call.settled.server, this.#takenAt(call))
    if (undone !== undefined) return explained(undone)
    if (this.#wasMadeByHand(call)) return explained('the selected replica was promoted manually and then demoted')
    const node = this.#histories.before(call.settled.server, call.settled.at)?.node
    if (wasLiedTo(this.#recording, node, this.#gaveUp, call))
      return explained('a faulty sentinel announced a manually promoted node')
    const others = [...this.#choices, ...this.#orders].filter(({ candidate }) => candidate !== call.settled.server)
    for (const { at, candidate } of others) {
      const then = this.#histories.before(candidate, at)
      const next = this.#promotionOf(candidate, at, call)
      // It may have lost it since, with its process.
      const hadIt = (sample: NodeSample | undefined) => this.#histories.goesOn(sample?.replid, history)
      if (hadIt(then) && (next === undefined || hadIt(next))) continue
      // Written to a master that had been replaced by then: only a client that could not know does so.
      const isOld = at + ANSWER_MS < call.issuedAt
      if (!isOld && then?.role === 'master') {
        return explained('Sentinel promoted a former master that had not been demoted')
      }
      const why = next && this.#replaced(call, next)
      if (why?.explained || (why && !isOld)) return why
    }
    return unexplained('its replication history was discarded, but no sentinel had selected a node that lacked it')
  }
}
