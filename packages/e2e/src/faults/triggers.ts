import { sleepOrAbort } from '../base/wait.js'
import { type EventLog, type EventMatch, published } from '../clusters/events.js'
import { FAILOVER_STEPS } from './fault.js'

/** The events of a failover at which a fault can start or end, in their order. */
export const TRIGGER_EVENTS: readonly string[] = ['+odown', ...FAILOVER_STEPS, '+switch-master']

const WAITING = '+failover-state-wait-promotion'

/** A leader skips these steps if the hook or a switchover announces the promotion first. */
const SKIPPED_STEPS: readonly string[] = FAILOVER_STEPS.slice(FAILOVER_STEPS.indexOf(WAITING) + 1)

const isProgress: EventMatch = published(...FAILOVER_STEPS, '+switch-master', '-failover-abort-slave-timeout')

/** Matches the event of a step, or the `+switch-master` with which a leader skips that step. */
export const reachesStep =
  (events: EventLog, step: string): EventMatch =>
  (event) => {
    if (event.kind !== 'sentinel') return false
    if (event.channel !== '+switch-master' || !SKIPPED_STEPS.includes(step)) return event.channel === step
    const own = events.all.filter(
      (one) => one.kind === 'sentinel' && one.sentinel === event.sentinel && isProgress(one),
    )
    const previous = own[own.indexOf(event) - 1]
    return previous !== undefined && published(WAITING)(previous)
  }

/** The moment `afterMs` after any sentinel next reaches the step `event`. */
export interface Trigger {
  readonly event: string
  readonly afterMs: number
}

export const describeTrigger = ({ event, afterMs }: Trigger): string => `${afterMs} ms after ${event}`

/** Resolves with whether the moment has come before `over`. */
export const awaitTrigger = async (
  events: EventLog,
  { event, afterMs }: Trigger,
  over: AbortSignal,
): Promise<boolean> => {
  const wait = { since: performance.now(), timeoutMs: 240_000, signal: over }
  const seen = await events.waitFor(reachesStep(events, event), wait).catch(() => undefined)
  if (afterMs > 0) await sleepOrAbort(afterMs, over)
  return seen !== undefined && !over.aborted
}

/** Returns a signal that aborts at that moment, or with `over`. */
export const abortAt = (events: EventLog, trigger: Trigger, over: AbortSignal): AbortSignal => {
  const controller = new AbortController()
  void awaitTrigger(events, trigger, over).then(() => controller.abort())
  return controller.signal
}
