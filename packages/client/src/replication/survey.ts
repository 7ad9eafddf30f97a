import { formatAddress } from '../base/address.js'
import { afterSteps } from '../base/clock.js'
import { askOnce } from '../server/role.js'
import type { MonitorParts, NodeClient } from './parts.js'

/** How long a report waits for a node's answer. */
export const ANSWER_MS = 250

interface Survey {
  readonly history: string
  readonly waiting: Set<() => void>
  readonly stop: () => void
}

/** Asks all data nodes for their replication histories. The answers become sightings. */
export class Surveys {
  readonly #parts: MonitorParts
  #running: Survey | undefined

  constructor(parts: MonitorParts) {
    this.#parts = parts
  }

  /**
   * Calls `done` when the nodes have answered. Clients that have reached the master with this `history` share the
   * questions. The returned function stops waiting.
   */
  join(client: NodeClient, history: string, done: () => void): () => void {
    const survey = this.#running?.history === history ? this.#running : this.#begin(client, history)
    this.#running = survey
    survey.waiting.add(done)
    return () => {
      if (survey.waiting.delete(done) && survey.waiting.size === 0) survey.stop()
    }
  }

  #begin(client: NodeClient, history: string): Survey {
    const { clock, withLatency, state } = this.#parts
    const stopped = new AbortController()
    const waiting = new Set<() => void>()
    const stop = (): void => {
      if (this.#running?.waiting === waiting) this.#running = undefined
      cancel()
      stopped.abort()
      const listeners = [...waiting]
      waiting.clear()
      for (const done of listeners) done()
    }
    const cancel = afterSteps(clock, withLatency(ANSWER_MS), stop)
    const nodes = [...state.replicas, ...(state.master ? [state.master] : [])]
    const distinct = new Map(nodes.map((node) => [formatAddress(node), node]))
    void Promise.allSettled(Array.from(distinct.values(), (node) => askOnce(client, node, stopped.signal))).then(stop)
    return { history, waiting, stop }
  }
}
