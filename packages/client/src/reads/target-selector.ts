import type { Redis as IORedis } from 'ioredis'
import type { MasterWatch } from '../topology/master-watch.js'
import { choose, type Demand, isFit, type Node } from './choose.js'
import type { MainConnection } from './main-connection.js'
import type { Read } from './read.js'
import type { ReadNodes } from './read-nodes.js'

/** A connection that takes reads. */
export interface Target extends Node {
  readonly inFlight: number
  send(read: Read): void
}

/** A choice is cached for this long: replicas grow too old as time passes. */
const CACHE_MS = 1

interface SelectorParts {
  readonly client: Pick<IORedis, 'options'>
  readonly watch: MasterWatch
  readonly main: MainConnection
  /** Opens the connections on first use. */
  readonly nodes: () => ReadNodes
}

/** Picks the connection for each read: the least busy of those that its policy allows. */
export class TargetSelector {
  readonly #parts: SelectorParts
  #cached: { readonly demand: Demand; readonly targets: readonly Target[]; readonly at: number } | undefined
  #turn = 0

  constructor(parts: SelectorParts) {
    this.#parts = parts
  }

  /** A node was measured, or lost. */
  invalidate(): void {
    this.#cached = undefined
  }

  /** `mayUseMain` is false for a read that has to reach the master, if at all, on the connection that probes it. */
  select(demand: Demand, mayUseMain: boolean, now: number): Target | undefined {
    if (demand.from === 'master' && mayUseMain) return this.#parts.main
    const cached = mayUseMain ? this.#cached : undefined
    const isCached = cached?.demand === demand && now - cached.at < CACHE_MS
    const targets = isCached ? cached.targets : this.#targets(demand, mayUseMain, now)
    if (mayUseMain && !isCached) this.#cached = { demand, targets, at: now }
    if (targets.length < 2) return targets[0]
    this.#turn++
    let best: Target | undefined
    for (let i = 0; i < targets.length; i++) {
      const target = targets[(this.#turn + i) % targets.length] as Target
      if (best === undefined || target.inFlight < best.inFlight) best = target
    }
    return best
  }

  /** Tells the main connection what the probe of the master has found. */
  updateMain(nodes: ReadNodes, now: number): void {
    const { main, watch } = this.#parts
    main.update(watch.master?.host ?? '', nodes.masterRoundTripMs, now)
  }

  #targets(demand: Demand, mayUseMain: boolean, now: number): readonly Target[] {
    const { client, main } = this.#parts
    const nodes = this.#parts.nodes()
    if (demand.maxLagMs !== undefined) nodes.schedule.tighten(demand.maxLagMs)
    this.updateMain(nodes, now)
    if (demand.from === 'masterPreferred' && mayUseMain && main.isExpectedBack(now)) {
      return main.isReady || client.options.enableOfflineQueue !== false ? [main] : []
    }
    const { heardAt } = nodes
    const replicas = nodes.replicas.filter((replica) => isFit(replica, heardAt, demand, now))
    if (mayUseMain) return choose<Target>(demand, main.isReady ? main : undefined, replicas)
    return choose<Target>(demand, nodes.answeringMaster, replicas)
  }
}
