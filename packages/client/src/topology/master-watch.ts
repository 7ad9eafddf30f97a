import { type Address, formatAddress, sameAddress } from '../base/address.js'
import { afterSteps } from '../base/clock.js'
import { type ErrorCode, SwitchmasterError } from '../base/errors.js'
import { unlessAborted } from '../base/unless-aborted.js'
import { SentinelVotes } from '../lease/sentinel-votes.js'
import { warnLeaseOff } from '../lease/warnings.js'
import { WriteLease } from '../lease/write-lease.js'
import { type Advice, GENERAL_ADVICE } from '../options/advice.js'
import type { Failover, Timing } from '../options/types.js'
import { Probe } from '../promotion/probe.js'
import { type NodeTasks, watchPromotions, watchRoles } from '../promotion/role-watch.js'
import { ReplicationMonitor } from '../replication/monitor.js'
import { priorityAllowsPromotion } from '../replication/promotable.js'
import type { Answer, MasterAnswer, Replica, Translate } from '../sentinels/answer.js'
import type { AsideReason } from '../sentinels/aside.js'
import { withAdvice } from '../sentinels/errors.js'
import type { SentinelEvent } from '../sentinels/events.js'
import type { Members, UnheardSentinel } from '../sentinels/members.js'
import { Inspector } from '../server/inspector.js'
import { Announcer, TIME_PASSED } from './announcer.js'
import { isDeciding, witnessOf } from './believe.js'
import { Followers } from './followers.js'
import { MasterFacts } from './master-facts.js'
import { MasterPings } from './master-pings.js'
import { observationOf } from './observe.js'
import { PeerContacts } from './peer-contacts.js'
import { candidatesToAsk } from './pending.js'
import { mayComeUnannounced } from './phase.js'
import { ReplicaLists } from './replica-lists.js'
import type { TopologySnapshot } from './snapshot.js'
import { initialState, type Observation, type TopologyState, type View } from './state.js'
import type { Sentinels, World } from './surroundings.js'
import { Suspicions } from './suspicions.js'
import { Topology } from './topology.js'
import { type FailoverEvidence, rulesOutFailover, trustMs } from './unseen-failover.js'
import { agreedIn, isMajority } from './views.js'

/** The polling interval while there is no master or no quorum, no majority names the master, or a failover is under way. */
const UNSETTLED_POLL_MS = 500

/** The polling interval while writes are paused. A sentinel that refuses SUBSCRIBE reveals the new master only if asked. */
const FENCED_POLL_MS = 100

/** The end of the discovery budget may itself decide on a master, so `settled()` waits this much longer. */
const GRACE_MS = 50

/** After a slow first answer, the other sentinels get as long again and a little more, up to this limit. */
const SLOW_ANSWERS = { factor: 1.25, mostMs: 2000 }

/** A new connection takes this many round trips to its first reply: TCP, up to two for TLS, and the command. */
const ROUND_TRIPS = 4

/** The share of its time that a sentinel's word has left when it is renewed. It also spaces the questions. */
const RENEWAL_SHARE = 0.125

/** If sentinels fail for several reasons, the error that needs an operator is reported first. */
const BY_URGENCY: readonly ErrorCode[] = [
  'CONFIG_INVALID',
  'SENTINEL_AUTH_FAILED',
  'SENTINEL_NOT_PERMITTED',
  'TLS_FAILED',
  'NOT_A_SENTINEL',
  'SENTINEL_PUT_ASIDE',
  'SENTINEL_UNREACHABLE',
]

/** The cause that events carry for a data node's own reply. */
const causeOf = (node: Address): string => `ROLE of ${formatAddress(node)}`

/**
 * Watches one master name. It passes each observation to the pure {@link observe}, applies the consequences and runs the
 * timers. The clients of this process subscribe to it.
 */
export class MasterWatch {
  readonly topology: Topology
  readonly facts: MasterFacts
  readonly name: string
  readonly inspector: Inspector
  readonly lease: WriteLease
  readonly followers: Followers = new Followers()
  readonly replication: ReplicationMonitor
  /** Whether a master that is being replaced is expected to reply: the failover was requested, and it is not down. */
  oldMasterAnswers = true
  /** When the master last changed. */
  switchedAt: number = Number.NEGATIVE_INFINITY
  /** Whether the last news of a candidate was its choice, which precedes the promotion, and not a later step. */
  isChoiceFresh = false
  readonly #timing: Timing
  readonly #world: World
  readonly #sentinels: Sentinels
  readonly #announcer: Announcer
  readonly #policy: Failover
  readonly #listeners = new Set<() => void>()
  /** Polls the announced candidate until it is promoted. */
  readonly #probe: Probe
  /** Notices a promotion that no sentinel has announced. */
  readonly #promotions: NodeTasks
  /** Polls the candidates of a stalled failover. */
  readonly #roles: NodeTasks
  #state: TopologyState
  readonly #replicas = new ReplicaLists()
  readonly #suspicions = new Suspicions()
  readonly #votes: SentinelVotes
  readonly #pings: MasterPings
  readonly #peerContacts = new PeerContacts()
  /** Whether a majority of the sentinels has named the master since it last changed. */
  #wasAgreed = false
  /** Whether a demoted master has cut the sentinels' backoff short since the last of them was lost. */
  #hasHurried = false
  /** Answers that arrived before the first master was found. Their details apply once it is. */
  readonly #earlyAnswers = new Map<string, MasterAnswer>()
  /** The sentinels whose last answer showed TILT mode, and those whose last answer showed a coordinated failover. */
  readonly #tilted = new Set<string>()
  readonly #coordinating = new Set<string>()
  #unheard: readonly UnheardSentinel[] = []
  #startedAt = 0
  #suspectedAt = -Infinity
  #nextRenewalAt = -Infinity
  #stopPolling: () => void = () => {}
  #stopLooking: () => void = () => {}

  constructor(name: string, timing: Timing, policy: Failover, world: World, sentinels: Sentinels) {
    this.name = name
    this.#timing = timing
    this.#policy = policy
    this.facts = new MasterFacts(policy, world.clock)
    this.#world = world
    this.#sentinels = sentinels
    this.#state = initialState(world.clock.now(), timing.askBudgetMs)
    this.topology = new Topology(name, () => this.#snapshot())
    this.#announcer = new Announcer(this.topology, world.clock, world.published)
    this.#votes = new SentinelVotes({
      name,
      clock: world.clock,
      sentinels,
      views: () => this.#state.views,
      master: () => this.master,
      suspects: (sentinel, master) => this.#suspicions.isHeldBy(sentinel, master, world.clock.now()),
      answered: () => this.lease.answered(),
    })
    this.#pings = new MasterPings({ name, clock: world.clock, sentinels })
    this.lease = new WriteLease({
      clock: world.clock,
      policy,
      eagerness: world.random(),
      sentinels: this.#votes,
      master: () => this.master,
      hasSuccessor: () => this.replication.hasSuccessor,
      isMasterNew: () => this.#isMasterNew,
      changed: () => this.followers.tell(this),
      announce: (change) => this.#announcer.lease(change, this.#snapshot()),
      warn: (obstacle) => warnLeaseOff(name, obstacle),
    })
    const prober = () => this.followers.first
    const pace = { clock: world.clock, random: world.random, withLatency: this.withLatency }
    this.inspector = new Inspector(pace)
    this.replication = new ReplicationMonitor({
      ...pace,
      state: this,
      inspector: this.inspector,
      translate: sentinels.translate,
      resyncTimeoutMs: policy.resyncTimeoutMs,
      isPartitioned: () => this.lease.status !== 'valid',
    })
    this.#probe = new Probe(prober, pace, (candidate) =>
      this.#observe({ type: 'candidate-promoted', candidate }, causeOf(candidate)),
    )
    this.#promotions = watchPromotions(prober, pace, (replica) => {
      this.#observe({ type: 'replica-promoted', replica }, causeOf(replica))
      // A user that may not subscribe gets no event, so the sentinels must be asked.
      this.#poll()
      this.refresh()
    })
    this.#roles = watchRoles(prober, pace, (candidate, role) =>
      this.#observe({ type: 'candidate-role', candidate, role }, causeOf(candidate)),
    )
  }

  get past(): Readonly<Announcer['past']> {
    return this.#announcer.past
  }

  get master(): Address | undefined {
    return this.#state.belief?.claim.address
  }

  /** The replica that a failover under way is going to promote, or has promoted. */
  get candidate(): Address | undefined {
    return this.#state.pending.at(-1)?.candidate
  }

  get replicas(): readonly Replica[] {
    return this.#replicas.agreed
  }

  /** After a switch, the other sentinels and the replicas take a few seconds to follow. */
  get #isMasterNew(): boolean {
    const isRecent = this.#world.clock.now() < this.switchedAt + this.#policy.confirmTimeoutMs
    return this.facts.isProvisional || (isRecent && !this.#wasAgreed)
  }

  /** Whether writes have to wait for the end of a failover. */
  get isFenced(): boolean {
    return this.#state.fence.type === 'closed'
  }

  /** Whether any sentinel holds the master down, or did so when it began a failover that has no outcome yet. */
  get isMasterSuspected(): boolean {
    const { phase } = this.#state
    const isDown = phase.type === 'failing-over' && phase.reason === 'master-down'
    return isDown || this.#suspicions.concern(this.master, this.#world.clock.now())
  }

  /** Whether the sentinels may still undo a move: most of them have not followed it, or one has a rival failover. */
  isContested(from: Address, to: Address): boolean {
    if (sameAddress(from, to)) return false
    const { views, belief } = this.#state
    const isAhead = ({ status, statement }: View): boolean =>
      status === 'live' &&
      statement.type === 'master' &&
      sameAddress(statement.claim.address, from) &&
      statement.claim.epoch > (belief?.claim.epoch ?? Infinity)
    return (
      sameAddress(agreedIn(views)?.claim.address, from) ||
      [...views.values()].some(isAhead) ||
      this.#suspicions.concernOtherThan([from, to], this.#world.clock.now())
    )
  }

  /** Whether the sentinels may have been replacing the master at this time, with or without this process's knowledge. */
  mayHaveFailedOver(at: number): boolean {
    if (at < this.switchedAt) return true
    if (this.#policy.isolation === 'serve' || this.#isMasterNew) return false
    const { master, facts } = this
    const evidence = {
      master,
      views: this.#state.views,
      downAfterMs: facts.downAfterMs,
      suspectedAt: this.#suspectedAt,
    }
    const rulesOut = (enough: number, contactWith: FailoverEvidence['contactWith']): boolean =>
      rulesOutFailover({ ...evidence, enough, contactWith }, at)
    if (this.isMasterSuspected) return true
    const { enough, unreached } = this.#votes
    if (rulesOut(enough + unreached, (sentinel) => this.#sentinels.contactWith(sentinel))) return false
    // A sentinel that this process has never reached may be beyond a partition. One that reaches its peers can tell.
    return !(unreached > 0 && rulesOut(1, (sentinel) => this.#peerContacts.of(sentinel)))
  }

  /**
   * Whether enough sentinels have heard from the master since this time, and nothing points to a failover. It must be
   * called repeatedly, because the calls ask the sentinels.
   */
  keepsMaster(since: number): boolean {
    const { master } = this
    if (!master || this.#isMasterNew || this.isFailingOver || this.isFenced || this.lease.status !== 'valid')
      return false
    const isHeard = this.#pings.isHeardSince(master, Math.max(since, this.switchedAt), [...this.#state.views.keys()])
    return isHeard && !this.mayHaveFailedOver(this.#world.clock.now())
  }

  /** Asks the sentinels if {@link mayHaveFailedOver} is about to need that. Their heartbeats usually suffice. */
  renewContact(): void {
    const now = this.#world.clock.now()
    if (now < this.#nextRenewalAt) return
    this.#nextRenewalAt = now + RENEWAL_SHARE * trustMs(this.facts.downAfterMs)
    const answeredBy = this.#nextRenewalAt + this.#sentinels.longestRoundTripMs
    const isInVain = this.isMasterSuspected || (this.isIsolated && this.#votes.unreached === 0)
    if (isInVain || !this.mayHaveFailedOver(answeredBy)) return
    this.#nextRenewalAt = answeredBy
    this.refresh()
  }

  /** Whether a failover is known to be under way, for whatever reason. */
  get isFailingOver(): boolean {
    return this.#state.phase.type === 'failing-over'
  }

  /** Whether writes have waited for as long as they may, and a pending promotion still keeps the fence closed. */
  get isOverdue(): boolean {
    const { fence } = this.#state
    return fence.type === 'closed' && fence.stage === 'overdue'
  }

  /** Whether less than a majority of the sentinels is heard, and what they may have decided is unknown. */
  get isIsolated(): boolean {
    return this.#state.quorum === 'lost'
  }

  /** The sentinels that would mark the master as down if they were not in TILT mode. */
  get tilted(): readonly Address[] {
    const sentinels = this.#sentinels.sentinels().map(({ host, port }) => ({ host, port }))
    return sentinels.filter((sentinel) => this.#tilted.has(formatAddress(sentinel)))
  }

  /**
   * Whether a sentinel is about to close all connections to this node. In a coordinated failover it does so when it
   * confirms the promotion, and not with the promotion itself, which would make the writes in flight uncertain.
   */
  willDisconnect(node: Address): boolean {
    return this.#coordinating.size > 0 && this.facts.isProvisional && sameAddress(node, this.master)
  }

  /** Resolves when {@link willDisconnect} no longer holds, which `failover.confirmTimeoutMs` bounds. */
  disconnected(node: Address, signal: AbortSignal): Promise<void> {
    const { promise, resolve } = Promise.withResolvers<void>()
    const stop = this.onChange(() => this.willDisconnect(node) || resolve())
    return unlessAborted(promise, signal).finally(stop)
  }

  /** Extends a time limit that suits a nearby server by the latency of the farthest site. */
  readonly withLatency = (ms: number): number => ms + Math.floor(ROUND_TRIPS * this.#sentinels.longestRoundTripMs)

  /** A node that was believed to be master has said that it is not. */
  denied(address: Address): void {
    this.#observe({ type: 'master-denied', address }, causeOf(address))
    // A partition has probably ended, and only the sentinels can name the next master. Doing this at every reconnect
    // would defeat their backoff, and interrupt a slow handshake again and again.
    if (this.isDeaf && !this.#hasHurried) this.#sentinels.hurry()
    this.#hasHurried = this.isDeaf
    this.refresh()
  }

  /** Calls `listener` after every observation, until the returned function is called. */
  onChange(listener: () => void): () => void {
    this.#listeners.add(listener)
    return () => this.#listeners.delete(listener)
  }

  start(): void {
    this.#startedAt = this.#world.clock.now()
    this.#observe({ type: 'asking', until: this.#startedAt + this.#timing.askBudgetMs }, 'start')
    this.#poll()
  }

  stop(): void {
    this.#stopPolling()
    this.#stopLooking()
    this.#probe.stop()
    this.inspector.close()
    this.#tilted.clear()
    this.#coordinating.clear()
    this.#promotions.watch([])
    this.#roles.watch([])
    // The next start discovers the master again, because it may have changed in the meantime.
    this.#state = initialState(this.#world.clock.now(), this.#timing.askBudgetMs)
    this.#earlyAnswers.clear()
    this.#replicas.clear()
    this.replication.knownReplicas.clear()
    this.lease.reset('closed')
  }

  /** Asks every sentinel now, for example because a data node has contradicted the known topology. */
  refresh(): void {
    this.#sentinels.ask(this.name)
  }

  /** Whether a sentinel may still reply and name a master. */
  get #mayLearn(): boolean {
    return this.#state.views.size === 0 || this.#isConnecting || isDeciding(this.#state)
  }

  /** Whether the first look-up of a seed or the first connection to a sentinel is still under way. */
  get #isConnecting(): boolean {
    const views = [...this.#state.views.values()]
    return this.#sentinels.unresolvedSeeds.length > 0 || views.some(({ status }) => status === 'pending')
  }

  /**
   * Whether no sentinel is reachable. A partitioned process may have missed a failover, and the old master may be the
   * first node that it reaches again.
   */
  get isDeaf(): boolean {
    return [...this.#state.views.values()].every(({ status }) => status === 'lost')
  }

  /**
   * Resolves when the sentinels have named a master, when it is certain that none will, or after the discovery budget.
   * Sentinels that are still connecting are waited for up to `connectTimeoutMs`. It rejects only with the reason of `signal`.
   */
  settled(signal: AbortSignal, connectTimeoutMs = 0): Promise<void> {
    if (this.isDeaf) this.#sentinels.hurry()
    return new Promise((resolve, reject) => {
      signal.throwIfAborted()
      const end = (settle: () => void) => () => {
        stopWaiting()
        stopListening()
        signal.removeEventListener('abort', aborted)
        settle()
      }
      const done = end(resolve)
      const aborted = end(() => reject(signal.reason))
      // A late first answer extends the budget, and a master is then certain to be found by its end.
      const budgetMs = this.#timing.askBudgetMs + GRACE_MS
      const wait = (ms: number, leftMs: number): (() => void) =>
        afterSteps(this.#world.clock, ms, () => {
          // A wrong password or address is reported at once, because waiting would not correct it.
          const isSlow = leftMs > 0 && this.master === undefined && this.#isConnecting && this.problem().retryable
          if (isDeciding(this.#state)) stopWaiting = wait(budgetMs, leftMs - budgetMs)
          else if (isSlow) stopWaiting = wait(Math.min(budgetMs, leftMs), leftMs - budgetMs)
          else done()
        })
      let stopWaiting = wait(budgetMs, connectTimeoutMs - budgetMs)
      const stopListening = this.onChange(() => {
        if (this.master === undefined ? !this.#mayLearn : !this.isDeaf) done()
      })
      signal.addEventListener('abort', aborted)
    })
  }

  /** Explains why no master is known, and distinguishes an unknown master name from sentinels that do not reply. */
  problem(advice: Advice = GENERAL_ADVICE): SwitchmasterError {
    const views = [...this.#state.views]
    const errors = this.#sentinels.errors()
    const unaware = views.filter(([, { statement }]) => statement.type === 'unknown-name').map(([sentinel]) => sentinel)
    if (unaware.length > 0) {
      return new SwitchmasterError(
        'MASTER_NAME_UNKNOWN',
        `no master named '${this.name}' is monitored by ${unaware.join(', ')}: SENTINEL MASTERS lists the names; ${advice('name')}`,
      )
    }
    const code = BY_URGENCY.find((candidate) => errors.some((error) => error.code === candidate))
    const first = errors.find((error) => error.code === code)
    if (first === undefined) {
      const lookups = this.#sentinels.unresolvedSeeds.map((host) => `the look-up of ${host} has not finished`)
      const awaited = [...views.map(([sentinel]) => sentinel), ...lookups].join(', ') || 'no address known'
      return new SwitchmasterError(
        'SENTINEL_UNREACHABLE',
        `no sentinel has replied yet (${awaited}): check that the sentinels are running and reachable`,
      )
    }
    const others = errors.length - 1
    const more = others > 0 ? `; ${others} more ${others === 1 ? 'sentinel is' : 'sentinels are'} also unavailable` : ''
    return new SwitchmasterError(first.code, `${withAdvice(first, advice)}${more}`, { cause: first })
  }

  members({ voters, unheard }: Members): void {
    this.#unheard = unheard
    this.#observe({ type: 'members', sentinels: voters }, 'sentinels-changed')
    this.#askReplicas()
    this.#announcer.sentinels(this.#snapshot())
    this.#announceUnheard()
  }

  #announceUnheard(): void {
    this.#announcer.unheard(this.#snapshot(), !this.isDeaf && !this.#isConnecting)
  }

  putAside(sentinel: Address, reason: AsideReason): void {
    this.#announcer.putAside(sentinel, reason, this.#snapshot())
  }

  lost(sentinel: string): void {
    this.#replicas.lost(sentinel)
    this.#votes.lost(sentinel)
    this.#tilted.delete(sentinel)
    this.#coordinating.delete(sentinel)
    this.#observe({ type: 'lost', sentinel }, `lost ${sentinel}`)
  }

  answer(sentinel: string, answer: Answer): void {
    const cause = `answer of ${sentinel}`
    const suspected =
      answer.type === 'master' && answer.doubt ? { master: answer.claim.address, doubt: answer.doubt } : undefined
    if (this.isMasterSuspected) this.#suspectedAt = this.#world.clock.now()
    this.#suspicions.heard(sentinel, suspected)
    if (answer.type === 'unknown-name') {
      this.#observe({ type: 'answered', sentinel, answer: 'unknown-name' }, cause)
      return
    }
    this.#noteMode(sentinel, answer)
    this.#peerContacts.keepOnly((each) => this.#state.views.has(each))
    this.#peerContacts.heard(sentinel, answer, this.#world.clock.now())
    const isEarly = this.master === undefined
    if (isEarly) {
      // A process that was still loading may have used up the budget before its first answer, so half of it always remains.
      const now = this.#world.clock.now()
      const slowMs = Math.min(SLOW_ANSWERS.factor * (now - this.#startedAt), SLOW_ANSWERS.mostMs)
      const until = now + Math.max(this.#timing.askBudgetMs / 2, slowMs)
      if (!isDeciding(this.#state) && until > this.#state.askingUntil) this.#observe({ type: 'asking', until }, cause)
      this.#earlyAnswers.set(sentinel, answer)
    }
    this.#observe({ type: 'answered', sentinel, answer: answer.claim, candidate: answer.candidate }, cause)
    this.#votes.heard(sentinel, answer)
    if (!isEarly) this.#applyDetails(sentinel, answer)
    this.#announceUnheard()
  }

  #noteMode(sentinel: string, { isTilted, isCoordinating }: MasterAnswer): void {
    if (isCoordinating) this.#coordinating.add(sentinel)
    else this.#coordinating.delete(sentinel)
    if (!isTilted) this.#tilted.delete(sentinel)
    if (!isTilted || this.#tilted.has(sentinel)) return
    this.#tilted.add(sentinel)
    const address = this.tilted.find((each) => formatAddress(each) === sentinel)
    if (address) this.#announcer.tilt(address, this.#snapshot())
  }

  /** Takes the replicas, the candidate and the settings from an answer, if it is about the believed master. */
  #applyDetails(sentinel: string, answer: MasterAnswer): void {
    const { claim, candidate } = answer
    const cause = `answer of ${sentinel}`
    if (this.#state.belief?.claim.epoch !== claim.epoch) return
    this.#replicas.heard(sentinel, claim.epoch, answer.replicas)
    this.#updateKnownReplicas()
    if (candidate)
      this.#observe({ type: 'candidate-seen', candidate, master: claim.address, sentinel, by: 'answer' }, cause)
    this.#askReplicas()
    this.facts.heard(answer, this.#world.clock.now())
    this.#announcer.replicas(this.#snapshot(), cause)
    this.#changed()
  }

  event(sentinel: string, event: SentinelEvent, translate: Translate): void {
    const observation = observationOf(sentinel, event, translate)
    if (event.type === 'master-suspected')
      this.#suspicions.heard(sentinel, { master: translate(event.master), doubt: 'down' })
    if (observation?.type === 'failover-started' && !this.isMasterSuspected)
      this.#suspicions.requested(sentinel, observation.master)
    const cause = `${event.channel} from ${sentinel}`
    // A leader goes on after -odown, and its failover must not pass for a requested one, whose old master still answers.
    if (observation?.type === 'candidate-seen' && this.#suspicions.isDownFor(sentinel, observation.master))
      this.#observe({ type: 'master-down', master: observation.master }, cause)
    if (observation) this.#observe(observation, cause)
    // Only an answer shows whether a failover is coordinated.
    if (!observation || observation.type === 'failover-started') this.#sentinels.ask(this.name, sentinel)
  }

  #observe(observation: Observation, cause: string): void {
    const { clock, observe } = this.#world
    const { state, consequences, lookAgainAt } = observe(this.#state, observation, clock.now(), this.#policy)
    const [{ phase }, master] = [this.#state, this.master]
    this.#state = state
    if (master && !sameAddress(master, this.master)) this.switchedAt = clock.now()
    if (!sameAddress(master, this.master)) this.#updateKnownReplicas()
    this.#suspicions.keepOnly((sentinel) => state.views.get(sentinel)?.status === 'live', clock.now())
    this.#hasHurried &&= this.isDeaf
    if (observation.type === 'candidate-seen') this.isChoiceFresh = observation.by === undefined
    this.facts.isProvisional = state.belief?.type === 'provisional'
    const hasMoved = !sameAddress(master, this.master)
    this.#wasAgreed = (this.#wasAgreed && !hasMoved) || sameAddress(agreedIn(state.views)?.claim.address, this.master)
    if (phase.type === 'failing-over') this.oldMasterAnswers = phase.reason === 'requested'
    this.#stopLooking()
    if (lookAgainAt !== undefined) {
      const wait = Math.max(0, lookAgainAt - clock.now())
      this.#stopLooking = clock.after(wait, () => this.#observe({ type: 'time-passed' }, TIME_PASSED))
    }
    // Public events are emitted last, so that a slow listener cannot delay the clients.
    for (const consequence of consequences) {
      if (consequence.type === 'ask') this.#sentinels.ask(this.name, consequence.sentinel)
      if (consequence.type === 'put-aside') this.#sentinels.putAside(consequence.sentinel, consequence.reason)
    }
    this.#probe.ask(witnessOf(this.#state, this.#policy), this.replicas, this.facts.historyOf(this.master))
    this.#roles.watch(candidatesToAsk(this.#state))
    if (state.phase !== phase) this.#askReplicas()
    if (hasMoved) {
      this.#suspectedAt = -Infinity
      this.lease.reset()
    }
    this.#changed()
    for (const consequence of consequences) this.#announcer.tell(consequence, this.#snapshot(), cause)
    if (master === undefined && this.master !== undefined) this.#applyEarlyAnswers()
  }

  #updateKnownReplicas(): void {
    const { views } = this.#state
    const isDownForMost = (replica: Address): boolean =>
      isMajority(this.#replicas.countDown(replica, views.keys()), views) ||
      [...views].some(([sentinel, { status }]) => status === 'live' && this.#peerContacts.holdsDown(sentinel, replica))
    this.replication.knownReplicas.update(this.master, this.replicas, this.#world.clock.now(), isDownForMost)
  }

  #applyEarlyAnswers(): void {
    const answers = [...this.#earlyAnswers]
    this.#earlyAnswers.clear()
    for (const [sentinel, answer] of answers) if (this.#state.views.has(sentinel)) this.#applyDetails(sentinel, answer)
  }

  #askReplicas(): void {
    // Without any sentinel, nothing could confirm a promotion. The write lease covers that case.
    const unheard = this.#sentinels.sentinels().some(({ status }) => status === 'up') ? this.#unheard : []
    const isWanted = this.#policy.fence !== 'off' && mayComeUnannounced(this.#state.phase, unheard)
    this.#promotions.watch(isWanted ? this.replicas.filter(({ priority }) => priorityAllowsPromotion(priority)) : [])
  }

  #changed(): void {
    for (const listener of [...this.#listeners]) listener()
    this.followers.tell(this)
  }

  #poll(): void {
    this.#stopPolling()
    const every = this.#pollIntervalMs()
    this.#stopPolling = this.#world.clock.after(every * (0.75 + this.#world.random() / 2), () => {
      this.followers.tellAgain()
      this.refresh()
      this.#poll()
    })
  }

  #pollIntervalMs(): number {
    const { belief, phase, fence, quorum, views } = this.#state
    const { pollIntervalMs } = this.#timing
    if (fence.type === 'closed') return Math.min(FENCED_POLL_MS, pollIntervalMs)
    const isAgreed = sameAddress(agreedIn(views)?.claim.address, belief?.claim.address)
    const isSettled = belief?.type === 'confirmed' && isAgreed && phase.type === 'steady' && quorum === 'held'
    return isSettled ? pollIntervalMs : Math.min(UNSETTLED_POLL_MS, pollIntervalMs)
  }

  #snapshot(): TopologySnapshot {
    const { belief, views, quorum } = this.#state
    const reachable = [...views.values()].filter(({ status }) => status === 'live').length
    return {
      master: this.master,
      epoch: belief?.claim.epoch ?? -1,
      quorum: { status: quorum, reachable, known: views.size },
      replicas: this.replicas,
      sentinels: this.#sentinels.sentinels(),
      unheard: this.#unheard,
    }
  }
}
