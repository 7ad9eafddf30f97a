import { type Clock, systemClock } from '../cluster/clock.js'
import { type Check, poll, type Work } from '../cluster/poll.js'
import { ManifestsError } from '../errors.js'
import { TIMEOUTS } from '../options/timeouts.js'

/** How an operation tells what it does, and whether it does it at all. */
export interface Steps {
  readonly say: (line: string) => void
  /** Does something that changes the cluster. `what` says it as an order: `scale redis to 0`. */
  readonly change: (what: string, act: () => Promise<unknown>) => Promise<void>
  /** Looks until nothing is missing any more. `missing` says what is, or undefined. */
  readonly until: (what: string, missing: () => Promise<string | undefined>, work?: Work) => Promise<void>
}

const EVERY_MS = 1_000

/** Does everything, and tells it. */
export const doing = (
  say: (line: string) => void,
  chosenTimeoutMs: number | undefined,
  signal: AbortSignal,
  clock: Clock = systemClock,
): Steps => ({
  say,
  change: async (what, act) => {
    signal.throwIfAborted()
    say(what)
    await act()
  },
  until: async (what, missing, work) => {
    const timeoutMs = chosenTimeoutMs ?? TIMEOUTS.operate
    const isExtensible = chosenTimeoutMs === undefined
    const check = async (): Promise<Check<undefined>> => {
      const lacking = await missing()
      return lacking === undefined ? { result: undefined } : { missing: [lacking] }
    }
    const onWaiting = (lacking: readonly string[]) => say(`waiting until ${what}: ${lacking.join('; ')}`)
    const outcome = await poll(check, { clock, timeoutMs, isExtensible, work, everyMs: EVERY_MS, signal, onWaiting })
    if ('missing' in outcome)
      throw new ManifestsError(
        'NOT_READY',
        `Timed out after ${timeoutMs / 1000} s waiting until ${what}: ${outcome.missing.join('; ')}.`,
      )
  },
})

/** Changes nothing, and tells what it would do. */
export const rehearsing = (say: (line: string) => void): Steps => ({
  say,
  change: async (what) => say(`would ${what}`),
  until: async (what) => say(`would wait until ${what}`),
})
