import { type Address, formatAddress } from '../base/address.js'
import { afterSteps, type Clock } from '../base/clock.js'
import type { MasterWatch } from '../topology/master-watch.js'

/** How long a report waits for a node's answer. */
export const ANSWER_MS = 250

interface Survey {
  readonly history: string
  readonly waiting: Set<() => void>
  readonly stop: () => void
}

const surveys = new WeakMap<MasterWatch, Survey>()

const begin = (watch: MasterWatch, clock: Clock, history: string, nodes: readonly Address[]): Survey => {
  const stopped = new AbortController()
  const { signal } = stopped
  const waiting = new Set<() => void>()
  const stop = (): void => {
    if (surveys.get(watch)?.waiting === waiting) surveys.delete(watch)
    cancel()
    stopped.abort()
    const listeners = [...waiting]
    waiting.clear()
    for (const done of listeners) done()
  }
  const cancel = afterSteps(clock, watch.withLatency(ANSWER_MS), stop)
  const ask = async (node: Address): Promise<void> => {
    const interview = await watch.followers.first?.interview(node, signal)
    await interview?.askRoleAndIdentity(signal).finally(interview.end)
  }
  const distinct = new Map(nodes.map((node) => [formatAddress(node), node]))
  void Promise.allSettled(Array.from(distinct.values(), ask)).then(stop)
  return { history, waiting, stop }
}

/**
 * Asks all data nodes for their histories, which become sightings of the watch, and then calls `done`. Clients that have
 * reached the master with this `history` share the questions. The returned function stops waiting.
 */
export const survey = (watch: MasterWatch, clock: Clock, history: string, done: () => void): (() => void) => {
  const running = surveys.get(watch)
  const nodes = [...watch.replicas, ...(watch.master ? [watch.master] : [])]
  const current = running?.history === history ? running : begin(watch, clock, history, nodes)
  surveys.set(watch, current)
  current.waiting.add(done)
  return () => {
    if (current.waiting.delete(done) && current.waiting.size === 0) current.stop()
  }
}
