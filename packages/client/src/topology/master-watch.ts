import type { Address } from '../base/address.js'
import type { SwitchmasterError } from '../base/errors.js'
import type { Failover, Timing } from '../options/types.js'
import type { Answer, Replica, Translate } from '../sentinels/answer.js'
import type { AsideReason } from '../sentinels/aside.js'
import type { SentinelEvent } from '../sentinels/events.js'
import type { Members, UnheardSentinel } from '../sentinels/members.js'
import { Announcer } from './announcer.js'
import { witnessOf } from './believe.js'
import { Followers } from './followers.js'
import { MasterFacts } from './master-facts.js'
import { noMasterError } from './no-master.js'
import { causeOf, NodeWatches } from './node-watches.js'
import type { Observation } from './observation.js'
import { observationOf } from './observe.js'
import { candidatesToAsk } from './pending.js'
import { mayComeUnannounced } from './phase.js'
import { pollAfterMs } from './polling.js'
import { ReplicaLists } from './replica-lists.js'
import { settled } from './settled.js'
import { pictureOf, type TopologySnapshot } from './snapshot.js'
import { initialState, type TopologyState } from './state.js'
import type { Sentinels, World } from './surroundings.js'
import { Topology } from './topology.js'

/**
 * One master name, watched: feeds what is heard to the pure {@link observe}, carries out what follows, and keeps the
 * time. The clients of this process subscribe to it.
 */
export class MasterWatch {
  readonly topology: Topology
  readonly facts: MasterFacts
  readonly name: string
  readonly followers: Followers = new Followers()
  /** Whether a master that is being replaced is expected to reply: the failover was requested, and it is not down. */
  oldMasterAnswers = true
  /** Whether the last news of a candidate was its choice, which precedes the promotion, and not a later step. */
  isChoiceFresh = false
  readonly #timing: Timing
  readonly #world: World
  readonly #sentinels: Sentinels
  readonly #announcer: Announcer
  readonly #policy: Failover
  readonly #listeners = new Set<() => void>()
  readonly #nodes: NodeWatches
  #state: TopologyState
  readonly #replicas = new ReplicaLists()
  #unheard: readonly UnheardSentinel[] = []
  #stopPolling: () => void = () => {}
  #stopLooking: () => void = () => {}

  constructor(name: string, timing: Timing, policy: Failover, world: World, sentinels: Sentinels) {
    this.name = name
    this.#timing = timing
    this.#policy = policy
    this.facts = new MasterFacts(policy)
    this.#world = world
    this.#sentinels = sentinels
    this.#state = initialState(world.clock.now(), timing.askBudgetMs)
    this.topology = new Topology(name, () => this.#snapshot())
    this.#announcer = new Announcer(this.topology, world.clock)
    const prober = () => this.followers.first
    this.#nodes = new NodeWatches(prober, world, (observation, cause) => {
      this.#observe(observation, cause)
      if (observation.type !== 'replica-promoted') return
      // Whoever may not subscribe will not be told.
      this.#poll()
      this.refresh()
    })
  }

  get past(): Announcer['past'] {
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

  /** Whether writes have to wait for the end of a failover. */
  get isFenced(): boolean {
    return this.#state.fence.type === 'closed'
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

  /** A node that was believed to be master has said that it is not. */
  denied(address: Address): void {
    this.#observe({ type: 'master-denied', address }, causeOf(address))
    this.refresh()
  }

  /** Calls `listener` after everything that was heard. The returned function ends that. */
  onChange(listener: () => void): () => void {
    this.#listeners.add(listener)
    return () => this.#listeners.delete(listener)
  }

  start(): void {
    this.#observe({ type: 'asking', until: this.#world.clock.now() + this.#timing.askBudgetMs }, 'start')
    this.#poll()
  }

  stop(): void {
    this.#stopPolling()
    this.#stopLooking()
    this.#nodes.stop()
    // Whoever starts again finds out anew: what was right then may have been replaced twice since.
    this.#state = initialState(this.#world.clock.now(), this.#timing.askBudgetMs)
    this.#replicas.clear()
  }

  /** Asks every sentinel now: a connection has told something that does not fit what is believed. */
  refresh(): void {
    this.#sentinels.ask(this.name)
  }

  /** Whether an answer can still come that would make a master known. */
  get mayLearn(): boolean {
    return this.#state.views.size === 0 || [...this.#state.views.values()].some(({ status }) => status === 'pending')
  }

  /**
   * Whether no sentinel is heard. Whoever was cut off from everybody may have missed a failover, and the master before may
   * be the first that can be reached again.
   */
  get isDeaf(): boolean {
    return [...this.#state.views.values()].every(({ status }) => status === 'lost')
  }

  /** Resolves once the sentinels have said who is master, as it is certain that none will, or after the budget. */
  settled(signal: AbortSignal): Promise<void> {
    if (this.isDeaf) this.#sentinels.hurry()
    return settled(this, this.#timing.askBudgetMs, this.#world.clock, signal)
  }

  /** Why there is no master. */
  problem(): SwitchmasterError {
    return noMasterError(this.name, [...this.#state.views], this.#sentinels.errors())
  }

  members({ voters, unheard }: Members): void {
    this.#unheard = unheard
    this.#observe({ type: 'members', sentinels: voters }, 'sentinels-changed')
    this.#askReplicas()
    this.#announcer.sentinels(this.#snapshot())
    this.#announcer.unheard(this.#snapshot())
  }

  putAside(sentinel: Address, reason: AsideReason): void {
    this.#announcer.putAside(sentinel, reason, this.#snapshot())
  }

  lost(sentinel: string): void {
    this.#replicas.lost(sentinel)
    this.#observe({ type: 'lost', sentinel }, `lost ${sentinel}`)
  }

  answer(sentinel: string, answer: Answer): void {
    const cause = `answer of ${sentinel}`
    if (answer.type === 'unknown-name') {
      this.#observe({ type: 'answered', sentinel, answer: 'unknown-name' }, cause)
      return
    }
    const { claim, candidate } = answer
    this.#observe({ type: 'answered', sentinel, answer: claim, candidate }, cause)
    if (this.#state.belief?.claim.epoch !== claim.epoch) return
    this.#replicas.heard(sentinel, claim.epoch, answer.replicas)
    if (candidate)
      this.#observe({ type: 'candidate-seen', candidate, master: claim.address, sentinel, by: 'answer' }, cause)
    this.#askReplicas()
    this.facts.heard(answer)
    this.#announcer.replicas(this.#snapshot(), cause)
    this.#changed()
  }

  event(sentinel: string, event: SentinelEvent, translate: Translate): void {
    const observation = observationOf(sentinel, event, translate)
    if (observation) this.#observe(observation, `${event.channel} from ${sentinel}`)
    else this.#sentinels.ask(this.name, sentinel)
  }

  #observe(observation: Observation, cause: string): void {
    const { clock, observe } = this.#world
    const { state, consequences, lookAgainAt } = observe(this.#state, observation, clock.now(), this.#policy)
    const { phase } = this.#state
    this.#state = state
    if (observation.type === 'candidate-seen') this.isChoiceFresh = observation.by === undefined
    this.facts.isProvisional = state.belief?.type === 'provisional'
    if (phase.type === 'failing-over') this.oldMasterAnswers = phase.reason === 'requested'
    this.#stopLooking()
    if (lookAgainAt !== undefined) {
      const wait = Math.max(0, lookAgainAt - clock.now())
      this.#stopLooking = clock.after(wait, () => this.#observe({ type: 'time-passed' }, 'time passed'))
    }
    // Clients are sent on their way before anybody is told: a slow listener must not delay them.
    for (const consequence of consequences) {
      if (consequence.type === 'ask') this.#sentinels.ask(this.name, consequence.sentinel)
      if (consequence.type === 'put-aside') this.#sentinels.putAside(consequence.sentinel, consequence.reason)
    }
    this.#nodes.candidate.ask(witnessOf(this.#state, this.#policy), this.replicas, this.facts.historyOf(this.master))
    this.#nodes.roles.watch(candidatesToAsk(this.#state))
    if (state.phase !== phase) this.#askReplicas()
    this.#changed()
    for (const consequence of consequences) this.#announcer.tell(consequence, this.#snapshot(), cause)
  }

  #askReplicas(): void {
    const isWanted = this.#policy.fence !== 'off' && mayComeUnannounced(this.#state.phase, this.#unheard)
    this.#nodes.promotions.watch(isWanted ? this.replicas.filter(({ priority }) => priority > 0) : [])
  }

  #changed(): void {
    for (const listener of [...this.#listeners]) listener()
    this.followers.tell(this)
  }

  #poll(): void {
    this.#stopPolling()
    const every = pollAfterMs(this.#state, this.#timing.pollIntervalMs)
    this.#stopPolling = this.#world.clock.after(every * (0.75 + this.#world.random() / 2), () => {
      this.followers.tellAgain()
      this.refresh()
      this.#poll()
    })
  }

  #snapshot(): TopologySnapshot {
    const sentinels = this.#sentinels.sentinels()
    return { ...pictureOf(this.#state), replicas: this.replicas, sentinels, unheard: this.#unheard }
  }
}
