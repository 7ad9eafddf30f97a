import { setTimeout as sleep } from 'node:timers/promises'
import { until } from '../../../../e2e/src/base/wait.js'

export interface Load {
  /** Waits until this many more commands have been answered. */
  readonly more: (commands?: number) => Promise<void>
  /** Ends it, and gives what went wrong. */
  readonly stop: () => Promise<readonly unknown[]>
}

/** Each of these again and again, all at once, up to its first failure. */
export const underLoad = (work: ReadonlyArray<() => Promise<unknown>>): Load => {
  const errors: unknown[] = []
  let isOver = false
  let done = 0
  const workers = work.map(async (step) => {
    try {
      for (; !isOver; done++) {
        await step()
        // Leaves the servers some of a busy machine.
        await sleep(1)
      }
    } catch (error) {
      errors.push(error)
    }
  })
  return {
    more: async (commands = 200) => {
      const enough = done + commands
      await until(() => done > enough || undefined, {
        timeoutMs: 10_000,
        what: 'more commands',
        explain: () => errors.join(),
      })
    },
    stop: async () => {
      isOver = true
      await Promise.all(workers)
      return errors
    },
  }
}
