import { setTimeout as sleep } from 'node:timers/promises'
import type { Cluster, ClusterNode } from '../../clusters/cluster.js'
import { readList } from '../../workloads/writers/final-state.js'

const EVERY_MS = 100

/** Elements that are asked for at once: a long list takes more than the harness waits for an answer. */
const PAGE = 10_000

/**
 * Looks at the list of ids on every data node all the time, so that it can be told later who held what is lost: a
 * master that has been replaced throws it away.
 */
export class ListSampler {
  readonly #cluster: Cluster
  readonly #key: string
  readonly #held = new Map<string, Set<string>>()
  readonly #over = new AbortController()
  readonly #watching: Promise<unknown>

  constructor(cluster: Cluster, key: string) {
    this.#cluster = cluster
    this.#key = key
    this.#watching = Promise.all(cluster.nodes.map((node) => this.#watch(node)))
  }

  /** Takes in all that is there now: what follows may throw it away before it is looked at in its turn. */
  async takeIn(): Promise<void> {
    const running = this.#cluster.nodes.filter(({ state }) => state === 'running')
    await Promise.all(
      running.map(async (node) => {
        const ids = await readList(this.#cluster, node, this.#key).catch(() => [])
        for (const id of ids) this.#held.get(node.name)?.add(id)
      }),
    )
  }

  /** Ends, and says what each node has held that is not among the survivors. */
  async close(survivors: readonly string[]): Promise<Readonly<Record<string, readonly string[]>>> {
    this.#over.abort()
    await this.#watching
    const there = new Set(survivors)
    return Object.fromEntries([...this.#held].map(([name, ids]) => [name, [...ids].filter((id) => !there.has(id))]))
  }

  async #watch(node: ClusterNode): Promise<void> {
    const held = new Set<string>()
    this.#held.set(node.name, held)
    let last: string | undefined
    let count = 0
    while (!this.#over.signal.aborted) {
      // From the last one that is known: where another one stands there, the list has been replaced.
      const from = Math.max(0, count - 1)
      const command = ['LRANGE', this.#key, from, from + PAGE] as const
      const isUp = node.state === 'running'
      const page = isUp ? await this.#cluster.command(node, ...command).catch(() => undefined) : undefined
      if (page !== undefined) {
        const ids = page as readonly string[]
        const isReplaced = last !== undefined && ids[0] !== last
        for (const id of isReplaced ? [] : ids) held.add(id)
        count = isReplaced ? 0 : from + ids.length
        last = isReplaced ? undefined : (ids.at(-1) ?? last)
        if (isReplaced || ids.length > PAGE) continue
      }
      await sleep(EVERY_MS, undefined, { signal: this.#over.signal }).catch(() => {})
    }
  }
}
