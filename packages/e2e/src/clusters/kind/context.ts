import type { EventLog, FaultEvent } from '../events.js'
import type { KindNamespace } from './namespace.js'
import type { PodWatch } from './pod-watch.js'
import type { Progress } from './progress.js'

/** What has to be put right before others use the cluster, by what it is about. The last done is undone first. */
export class Undo {
  readonly #steps = new Map<string, () => Promise<void>>()

  /** Remembers how to put something right, unless that is known already. */
  add(what: string, step: () => Promise<void>): void {
    if (!this.#steps.has(what)) this.#steps.set(what, step)
  }

  /** Reverts one fault, if it is active. A step that fails stays registered, so that the final cleanup retries it. */
  async undo(what: string): Promise<void> {
    await this.#steps.get(what)?.()
    this.#steps.delete(what)
  }

  /** Puts right whatever begins with this, even when something of it fails; then it fails with the first failure. */
  async undoAll(prefix = ''): Promise<void> {
    const failures: unknown[] = []
    const names = [...this.#steps.keys()].filter((what) => what.startsWith(prefix)).reverse()
    for (const what of names) await this.undo(what).catch((error) => failures.push(error))
    if (failures.length > 0) throw failures[0]
  }
}

/** A pod that a fault can target. */
export interface Pod {
  readonly name: string
  /** The pod's name, if it differs from `name`. */
  readonly podName?: string
  readonly podIp: string | undefined
  readonly kubernetesNode: string | undefined
}

/** The namespace that faults are injected into, its events, and the steps that undo the faults. */
export interface KindContext {
  readonly namespace: KindNamespace
  /** The name of the kind cluster. */
  readonly kindCluster: string
  readonly events: EventLog
  readonly pods: PodWatch
  readonly undo: Undo
  readonly progress: Progress
  /** The pod that the harness looks at the servers from. */
  readonly probe: Pod
}

/** Records a fault just before it is injected. */
export const recordFaultEvent = (
  { events }: KindContext,
  action: FaultEvent['action'],
  node: string,
  detail?: string,
): void => {
  const event: FaultEvent = { kind: 'fault', at: performance.now(), action, node }
  events.record(detail === undefined ? event : { ...event, detail })
}
