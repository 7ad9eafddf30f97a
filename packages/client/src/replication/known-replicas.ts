import { type Address, formatAddress, sameAddress } from '../base/address.js'
import type { Replica } from '../sentinels/answer.js'
import { mayBeUp } from '../sentinels/replica-health.js'

/** After `SENTINEL RESET`, a sentinel lists no replicas until its next INFO, which comes within 10 seconds. */
const REDISCOVERY_MS = 15_000

/** A replica that the sentinels list, or have listed a moment ago. */
export interface KnownReplica {
  /** The address before `natMap`, which is how the master names it too. */
  readonly announced: Address
  /** `undefined` until a sentinel has spoken with it. */
  readonly runId: string | undefined
  /** `undefined` until a sentinel has spoken with it. */
  readonly priority: number | undefined
  /** Whether it has not answered the sentinels for `down-after-milliseconds`. */
  readonly isDown: boolean
  /**
   * Whether it is down for another reason than a partition: a majority of all sentinels has held it down, or one that is in
   * contact with its peers. The sentinels on the minority side hold down the very replica that the others promote.
   */
  readonly isGone: boolean
  /** Whether the sentinels list it, or are certain to do so before their next failover. */
  readonly isListed: boolean
  /** Since when it is missing from their lists; `undefined` while it is not. */
  readonly unlistedSince: number | undefined
}

type IsDown = (announced: Address) => boolean

/** Each failover makes the sentinels forget all but a replica's address. Until its next INFO they report priority 100. */
const fromListing = (replica: Replica, before: KnownReplica | undefined, isDownForMost: IsDown): KnownReplica => {
  const { ip = replica.host, port = replica.port, runid } = replica.record
  const announced = { host: ip, port: Number(port) }
  const isDown = !mayBeUp(replica)
  return {
    announced,
    runId: runid || before?.runId,
    priority: runid ? replica.priority : before?.priority,
    isDown,
    isGone: isDown && (before?.isGone === true || isDownForMost(announced)),
    isListed: true,
    unlistedSince: undefined,
  }
}

/** The replicas of the current master, remembered across the moments in which the sentinels' lists are incomplete. */
export class KnownReplicas {
  readonly #nodes = new Map<string, KnownReplica>()
  #master: Address | undefined
  #formerKey: string | undefined
  #replicas: readonly KnownReplica[] = []

  at(now: number): readonly KnownReplica[] {
    return this.#replicas.filter((replica) => !isForgotten(replica, now))
  }

  withoutFormerMaster(now: number): readonly KnownReplica[] {
    const former = this.#nodes.get(this.#formerKey ?? '')
    return this.at(now).filter((replica) => replica !== former)
  }

  update(master: Address | undefined, listed: readonly Replica[], now: number, isDownForMost: IsDown): void {
    const nodes = this.#nodes
    const former = this.#master
    if (former && !sameAddress(former, master)) {
      // The sentinels list the former master as a replica only when the failover has ended.
      const unknown = { announced: former, runId: undefined, priority: undefined }
      const key = formatAddress(former)
      this.#formerKey = key
      nodes.set(key, {
        ...(nodes.get(key) ?? unknown),
        isDown: false,
        isGone: false,
        isListed: true,
        unlistedSince: now,
      })
    }
    this.#master = master
    const current = new Map(listed.map((replica) => [formatAddress(replica), replica]))
    for (const [key, replica] of current) nodes.set(key, fromListing(replica, nodes.get(key), isDownForMost))
    for (const [key, node] of nodes) {
      if (isForgotten(node, now)) nodes.delete(key)
      else if (!current.has(key) && node.unlistedSince === undefined)
        nodes.set(key, { ...node, isListed: false, unlistedSince: now })
    }
    // While a failover spreads, the lists still name the new master.
    this.#replicas = [...nodes].flatMap(([key, node]) => (master && key === formatAddress(master) ? [] : [node]))
  }

  clear(): void {
    this.#nodes.clear()
    this.#master = undefined
    this.#formerKey = undefined
    this.#replicas = []
  }
}

const isForgotten = ({ unlistedSince }: KnownReplica, now: number): boolean =>
  unlistedSince !== undefined && now - unlistedSince >= REDISCOVERY_MS
