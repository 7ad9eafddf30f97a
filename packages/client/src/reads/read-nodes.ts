import { type Address, formatAddress, sameAddress } from '../base/address.js'
import type { Clock } from '../base/clock.js'
import { SwitchmasterError } from '../base/errors.js'
import type { Access } from '../connection/access.js'
import type { Adapter } from '../ioredis/adapter.js'
import { mayBeUp } from '../sentinels/replica-health.js'
import type { ReplicationInfo } from '../server/replication.js'
import { isBehind, MasterMarks } from './lag.js'
import { NodeConnection, type NodeEvents } from './node-connection.js'
import type { Read } from './read.js'
import { ReadNode } from './read-node.js'

interface ReadNodesParts extends Pick<NodeEvents, 'unable'> {
  /** The client whose reads they are. */
  readonly parent: Adapter
  readonly access: Access
  readonly clock: Clock
  /** How often the nodes are asked how far they are. */
  readonly intervalMs: number
  /** Something was measured, or lost. */
  readonly changed: () => void
  /** A connection is gone, with its unanswered reads. */
  readonly lost: (connection: NodeConnection) => void
  /** A connection takes no more reads. It stays open for those that it has, in case the node answers after all. */
  readonly abandoned: (connection: NodeConnection) => void
  /** A node that seemed fit has refused a read. */
  readonly refused: (connection: NodeConnection, read: Read) => void
}

/**
 * So many connections to one node within this time: sentinels end those of a replica when it gets another master, more than
 * once, and a server that is not in order may accept, and close, again and again.
 */
const MOST_OPENED = 3
const WITHIN_MS = 1000

/** The usual interval of the probes returns this long after the last read with a tighter limit. */
const TIGHTENED_MS = 10_000

/** Without a master, the first replica that answers waits this long for the others, which may have more data. */
const COMPARISON_MS = 500

/**
 * One connection to each node that the sentinels name, and each replica's lag, measured against the master's offset. The
 * connection to the master carries the probes, and the few reads that the main connection can no longer take.
 */
export class ReadNodes {
  readonly #parts: ReadNodesParts
  readonly #nodes = new Map<string, ReadNode>()
  readonly #abandoned = new Set<NodeConnection>()
  readonly #release: () => void
  readonly #marks = new MasterMarks()
  readonly #unfollow: () => void
  #intervalMs: number
  #tightenedAt = 0
  #firstMeasuredAt: number | undefined
  #cancelProbe: () => void = () => {}
  #isClosed = false
  /** Why a connection was lost last. */
  problem: unknown

  constructor(parts: ReadNodesParts) {
    this.#parts = parts
    this.#intervalMs = parts.intervalMs
    // After quit() the reads outlive the main connection, and its claim on the sentinels.
    this.#release = parts.access.watcher.retain(parts.access.watch)
    let master = parts.access.watch.master
    this.#unfollow = parts.access.watch.onChange(() => {
      const isSame = sameAddress(master, parts.access.watch.master)
      master = parts.access.watch.master
      if (isSame) return this.#reconcile(false)
      for (const { connection } of this.#nodes.values()) void connection?.dropIfHeldOpen()
      this.#probe(true)
    })
    this.#probe(true)
  }

  /**
   * The replicas that answer; none before it is known whether the master does. If it never has, their lag is unknown, so only
   * those with the most data count.
   */
  get replicas(): readonly ReadNode[] {
    const master = this.#master
    const all = [...this.#nodes.values()].filter((node) => node !== master)
    const measured = all.filter(({ isMeasured }) => isMeasured)
    if (this.heardAt !== undefined) return measured
    const isComparing = this.#parts.clock.now() - (this.#firstMeasuredAt ?? 0) < COMPARISON_MS
    const isAwaited = ({ info, isSilent }: ReadNode): boolean => isComparing && !info && !isSilent
    if (master?.isSilent === false || all.some(isAwaited)) return []
    const rivals = measured.flatMap(({ isLinked, answersAlone, info }) => ((isLinked || answersAlone) && info) || [])
    return measured.filter(({ info }) => info && !rivals.some((rival) => isBehind(info, rival)))
  }

  /** The master, where its connection here can take a read. */
  get answeringMaster(): ReadNode | undefined {
    const master = this.#master
    return master?.connection?.isReady && !master.isSilent ? master : undefined
  }

  get hasUnanswered(): boolean {
    return this.#connections.some(({ hasUnanswered }) => hasUnanswered)
  }

  /** Whether the sentinels name this node and do not hold it to be down. */
  has(address: Address): boolean {
    return this.#nodes.has(formatAddress(address))
  }

  /** When the master was asked last and has answered. */
  get heardAt(): number | undefined {
    return this.#marks.latest?.at
  }

  /** How long the master takes; `undefined` where it does not answer. */
  get masterRoundTripMs(): number | undefined {
    const master = this.#master
    return master?.isSilent ? undefined : (master?.roundTripMs ?? Number.POSITIVE_INFINITY)
  }

  /** Finds out who has what was acknowledged before this, unless the master has been asked since. */
  catchUp(acknowledgedAt: number): void {
    if (Number.isFinite(acknowledgedAt) && acknowledgedAt > (this.heardAt ?? 0)) this.ask()
  }

  /** Probes often enough to keep reads within this limit, for as long as there are such reads. */
  tighten(maxLagMs: number): void {
    const intervalMs = maxLagMs / 4
    if (intervalMs > this.#intervalMs) return
    this.#tightenedAt = this.#parts.clock.now()
    if (intervalMs === this.#intervalMs) return
    this.#intervalMs = intervalMs
    this.#scheduleProbe()
  }

  /** Asks all nodes how far they are, except those that owe that answer already. */
  ask(): void {
    // The replicas are asked as soon as the master has answered: what they are held against is as new as can be then.
    if (!this.#master?.connection?.ask()) this.#askReplicas()
  }

  /** Frees the connections at once. */
  async close(): Promise<void> {
    this.#isClosed = true
    this.#unfollow()
    this.#cancelProbe()
    this.#release()
    await Promise.all(this.#connections.map((connection) => connection.close()))
  }

  get #connections(): NodeConnection[] {
    return [...this.#abandoned, ...[...this.#nodes.values()].flatMap(({ connection }) => connection ?? [])]
  }

  get #master(): ReadNode | undefined {
    const { master } = this.#parts.access.watch
    return master && this.#nodes.get(formatAddress(master))
  }

  #scheduleProbe(): void {
    const { clock, intervalMs } = this.#parts
    if (clock.now() - this.#tightenedAt > TIGHTENED_MS) this.#intervalMs = intervalMs
    this.#cancelProbe()
    this.#cancelProbe = clock.after(this.#intervalMs, () => this.#probe(false))
  }

  #probe(isNewMaster: boolean): void {
    if (this.#isClosed) return
    this.#scheduleProbe()
    for (const connection of this.#abandoned) if (!connection.hasUnanswered) connection.drop()
    this.#reconcile(isNewMaster)
    this.ask()
    this.#parts.changed()
  }

  #askReplicas(): void {
    const master = this.#master
    for (const node of this.#nodes.values()) if (node !== master) node.connection?.ask()
  }

  /** Opens and closes connections as the sentinels have it. Whoever did not let this in may do so under a new master. */
  #reconcile(isNewMaster: boolean): void {
    const { master, replicas } = this.#parts.access.watch
    const up = replicas.filter(mayBeUp)
    const wanted = new Map([...(master ? [master] : []), ...up].map((address) => [formatAddress(address), address]))
    // Nothing is known: that is no reason to leave anybody.
    if (wanted.size === 0 || this.#isClosed) return
    for (const [key, node] of this.#nodes) {
      if (wanted.has(key)) continue
      this.#nodes.delete(key)
      if (node.connection) this.#abandon(node.connection)
    }
    for (const [key, address] of wanted) {
      const node = this.#nodes.get(key) ?? new ReadNode(address)
      this.#nodes.set(key, node)
      const now = this.#parts.clock.now()
      const isTooOften = node.openedSince(now - WITHIN_MS) >= MOST_OPENED || now < node.retryAt
      if (node.connection || (isTooOften && !isNewMaster)) continue
      node.opened(this.#open(address), now)
    }
  }

  #open({ host, port }: Address): NodeConnection {
    const { parent, access, clock } = this.#parts
    const address = { host, port }
    const role = sameAddress(address, access.watch.master) ? 'master' : 'slave'
    const settings = { ...access.settings, role } as const
    return new NodeConnection(address, {
      parent,
      access: { ...access, settings },
      clock,
      events: {
        measured: (connection, info, askedAt) => this.#measured(connection, info, askedAt),
        refused: (connection, read) => this.#refused(connection, read),
        unable: this.#parts.unable,
        stalled: (connection) => this.#stalled(connection),
        lost: (connection) => this.#lost(connection),
      },
    })
  }

  /** `undefined` for a connection that has been replaced or abandoned. */
  #nodeOf(connection: NodeConnection): ReadNode | undefined {
    const node = this.#nodes.get(formatAddress(connection.address))
    return node?.connection === connection ? node : undefined
  }

  #measured(connection: NodeConnection, info: ReplicationInfo, askedAt: number): void {
    const node = this.#nodeOf(connection)
    if (!node) return
    node.isSilent = false
    node.authFailures = 0
    this.#firstMeasuredAt ??= askedAt
    if (node !== this.#master) node.measured(info, this.#marks)
    else if (info.role === 'master') {
      this.#marks.add(info, askedAt)
      this.#askReplicas()
    }
    this.#parts.changed()
  }

  #refused(connection: NodeConnection, read: Read): void {
    this.#nodeOf(connection)?.refused()
    this.#parts.changed()
    this.#parts.refused(connection, read)
  }

  #stalled(connection: NodeConnection): void {
    const node = this.#nodeOf(connection)
    if (!node) return
    node.lost()
    this.#abandon(connection)
    this.#reconcile(false)
  }

  #abandon(connection: NodeConnection): void {
    this.#abandoned.add(connection)
    this.#parts.changed()
    if (connection.hasUnanswered) this.#parts.abandoned(connection)
    else connection.drop()
  }

  #lost(connection: NodeConnection): void {
    const { problem } = connection
    const node = this.#nodeOf(connection)
    this.problem = problem ?? this.problem
    this.#abandoned.delete(connection)
    if (node && problem instanceof SwitchmasterError && problem.code === 'MASTER_AUTH_FAILED') {
      node.authFailed(this.#parts.clock.now())
      // The first refusal may only mean that a token has expired. The second is reported, and later ones are not.
      if (node.authFailures === 2) this.#parts.parent.emitError(problem)
    }
    node?.lost()
    if (node) this.#reconcile(false)
    this.#parts.changed()
    this.#parts.lost(connection)
  }
}
