import { sleepOrAbort } from '../base/wait.js'
import { type EventLog, published } from '../clusters/events.js'
import { FAILOVER_STEPS } from './fault.js'

/** The events of a failover at which a fault can start or end, in their order. */
export const TRIGGER_EVENTS: readonly string[] = ['+odown', ...FAILOVER_STEPS, '+switch-master']

/** The moment `afterMs` after any sentinel next publishes `event`. */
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
  const seen = await events.waitFor(published(event), wait).catch(() => undefined)
  if (afterMs > 0) await sleepOrAbort(afterMs, over)
  return seen !== undefined && !over.aborted
}

/** Returns a signal that aborts at that moment, or with `over`. */
export const abortAt = (events: EventLog, trigger: Trigger, over: AbortSignal): AbortSignal => {
  const controller = new AbortController()
  void awaitTrigger(events, trigger, over).then(() => controller.abort())
  return controller.signal
}
