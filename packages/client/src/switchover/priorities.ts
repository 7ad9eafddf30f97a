import { formatAddress } from '../base/address.js'
import type { Access } from '../connection/access.js'
import { AdminConnection } from './admin.js'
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

/** What has to be put back after all of these, one after the other: to each replica what it had first. */
export const firstOf = (changes: readonly PriorityChange[]): readonly PriorityChange[] => {
  const first = new Map<string, PriorityChange>()
  for (const change of changes) {
    const key = formatAddress(change.replica.address)
    first.set(key, { ...change, from: first.get(key)?.from ?? change.from })
  }
  return [...first.values()]
}

/** Whether a sentinel has heard of all the changes, from the priorities in its own SENTINEL REPLICAS. */
export const isSteered = (
  changes: readonly PriorityChange[],
  seen: ReadonlyArray<{ readonly host: string; readonly port: number; readonly priority: number }>,
): boolean =>
  changes.every(({ replica: { address }, to }) =>
    seen.some(({ host, port, priority }) => host === address.host && port === address.port && priority === to),
  )

const setPriority = (value: number): readonly string[] => ['CONFIG', 'SET', 'replica-priority', String(value)]

/** The priorities that one switchover has changed and must restore. */
export class ChangedPriorities {
  readonly #access: Access
  readonly #changes: PriorityChange[] = []

  constructor(access: Access) {
    this.#access = access
  }

  async apply(changes: readonly PriorityChange[]): Promise<void> {
    for (const change of changes) {
      using connection = await AdminConnection.open(change.replica.address, this.#access)
      // The change is recorded first, because it may take effect even if its reply is lost.
      this.#changes.push(change)
      const [reply] = await connection.tell([setPriority(change.to)])
      if (reply instanceof Error) throw commandRefused('CONFIG SET replica-priority', reply)
    }
  }

  /**
   * Never rejects: it resolves with a description of each priority that could not be restored. Set `rewrite` after a
   * promotion: the sentinel has made the nodes save the changed values, which a restart would bring back.
   */
  async restore({ rewrite }: { readonly rewrite: boolean }): Promise<readonly string[]> {
    const left = firstOf(this.#changes).map(async ({ replica: { address }, from, to }) => {
      try {
        using connection = await AdminConnection.open(address, this.#access)
        // CONFIG REWRITE fails on a node without a file, which is harmless: nothing can bring the changed value back.
        const [reply] = await connection.tell([setPriority(from), ...(rewrite ? [['CONFIG', 'REWRITE']] : [])])
        if (reply instanceof Error) throw reply
        return []
      } catch (error) {
        const reason = error instanceof Error ? error.message : error
        return [`replica-priority of ${formatAddress(address)} is ${to} (was ${from}) (${reason})`]
      }
    })
    return (await Promise.all(left)).flat()
  }
}
