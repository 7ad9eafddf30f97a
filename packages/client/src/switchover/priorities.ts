import { type Address, formatAddress, sameAddress } from '../base/address.js'
import type { AdminConnection, NodeAt } from './admin.js'
import { commandRefused } from './errors.js'
import type { ReplicaReport } from './inspect.js'

/** One `replica-priority` that is changed for the time of a switchover. */
export interface PriorityChange {
  readonly replica: ReplicaReport
  readonly from: number
  readonly to: number
}

/**
 * The fewest changes that make the sentinels prefer `target`: it goes below all the others. Nobody is set to 0, so that
 * nothing worse than a preference is left behind where this process dies before it has put them back.
 */
export const steer = (target: ReplicaReport, replicas: readonly ReplicaReport[]): readonly PriorityChange[] => {
  const others = replicas.filter((replica) => replica !== target && replica.priority > 0)
  const lowest = Math.min(...others.map(({ priority }) => priority))
  if (target.priority < lowest) return []
  const wanted = Math.max(1, lowest - 1)
  const lowered: PriorityChange[] =
    target.priority === wanted ? [] : [{ replica: target, from: target.priority, to: wanted }]
  const raised = others
    .filter(({ priority }) => priority === wanted)
    .map((replica) => ({ replica, from: wanted, to: wanted + 1 }))
  return [...lowered, ...raised]
}

/** The same where `target` is a master by now: its own priority is not heard of any more, so all the others go above. */
export const raiseOthers = (target: ReplicaReport, replicas: readonly ReplicaReport[]): readonly PriorityChange[] =>
  replicas
    .filter((replica) => replica !== target && replica.info !== undefined)
    .filter(({ priority }) => priority > 0 && priority <= target.priority)
    .map((replica) => ({ replica, from: replica.priority, to: target.priority + 1 }))

/** Whether a sentinel has heard of all the changes, from the priorities in its own SENTINEL REPLICAS. */
export const isSteered = (
  changes: readonly PriorityChange[],
  seen: ReadonlyArray<Address & { readonly priority: number }>,
): boolean =>
  changes.every(({ replica, to }) => seen.some((one) => sameAddress(one, replica.address) && one.priority === to))

const setPriority = (value: number): readonly string[] => ['CONFIG', 'SET', 'replica-priority', String(value)]

/** The priorities that one switchover has changed and must restore. */
export class ChangedPriorities {
  /** A node that was changed twice keeps its first `from`. */
  readonly changed: Map<AdminConnection, Omit<PriorityChange, 'replica'>> = new Map()

  async apply(changes: readonly PriorityChange[], nodeAt: NodeAt): Promise<void> {
    for (const { replica, from, to } of changes) {
      const node = nodeAt(replica.address)
      // The change is recorded first, because it may take effect even if its reply is lost.
      this.changed.set(node, { from: this.changed.get(node)?.from ?? from, to })
      const [reply] = await node.tell([setPriority(to)])
      if (reply instanceof Error) throw commandRefused('CONFIG SET replica-priority', reply)
    }
  }

  /** Never rejects: it resolves with a description of each priority that could not be restored. */
  async restore(): Promise<readonly string[]> {
    const left = [...this.changed].map(async ([node, { from, to }]) => {
      const [reply] = await node.insist([setPriority(from)]).catch((error: unknown) => [error])
      if (!(reply instanceof Error)) return []
      return [`replica-priority of ${formatAddress(node.address)} is ${to} (was ${from}) (${reply.message})`]
    })
    return (await Promise.all(left)).flat()
  }
}
