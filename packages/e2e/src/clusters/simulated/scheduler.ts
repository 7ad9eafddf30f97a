/** A task that is due at a virtual time. Clearing `task` cancels it. */
export interface ScheduledTask {
  readonly at: number
  readonly order: number
  task: (() => void) | undefined
}

/** The time of day at the virtual time 0, in milliseconds since 1970. It is a midnight, so the servers' logs show virtual time. */
export const EPOCH_MS: number = Date.UTC(2030, 0, 1)

const isBefore = (one: ScheduledTask, other: ScheduledTask): boolean =>
  one.at < other.at || (one.at === other.at && one.order < other.order)

/** The virtual clock, and a binary heap of the tasks that wait for it. Tasks of the same time run in the order of their creation. */
export class Scheduler {
  /**
   * The time of the running task, in milliseconds. A task that computes advances it. The next task sets it back, because
   * other processes run during that computation.
   */
  now = 0
  readonly #heap: ScheduledTask[] = []
  #count = 0

  at(at: number, task: () => void): ScheduledTask {
    const heap = this.#heap
    const added = { at, order: this.#count++, task }
    let index = heap.length
    while (index > 0) {
      const parent = heap[(index - 1) >> 1] as ScheduledTask
      if (!isBefore(added, parent)) break
      heap[index] = parent
      index = (index - 1) >> 1
    }
    heap[index] = added
    return added
  }

  /** Returns `false` if no task is left. */
  runNext(): boolean {
    const next = this.#takeFirst()
    if (next === undefined) return false
    this.now = next.at
    next.task?.()
    return true
  }

  #takeFirst(): ScheduledTask | undefined {
    const heap = this.#heap
    const first = heap[0]
    const last = heap.pop() as ScheduledTask
    if (first === last) return first
    let index = 0
    for (let child = 1; child < heap.length; child = 2 * index + 1) {
      if (child + 1 < heap.length && isBefore(heap[child + 1] as ScheduledTask, heap[child] as ScheduledTask)) child++
      if (!isBefore(heap[child] as ScheduledTask, last)) break
      heap[index] = heap[child] as ScheduledTask
      index = child
    }
    heap[index] = last
    return first
  }
}
