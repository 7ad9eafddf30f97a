import { setTimeout as sleep } from 'node:timers/promises'

/** A schedule of faults of some kind. Times are milliseconds from its beginning. */
export interface Schedule<Fault> {
  readonly steps: readonly { readonly atMs: number; readonly fault: Fault }[]
  readonly lastsMs: number
}

/** Plays every step at its time, whatever has become of those before it, and aborts `over` once the schedule is over. */
export const runSchedule = async <Fault extends { readonly kind: string }>(
  { steps, lastsMs }: Schedule<Fault>,
  inject: (fault: Fault, index: number) => Promise<void>,
  over: AbortController,
  signal: AbortSignal,
): Promise<void> => {
  const begun = performance.now()
  const active: Promise<void>[] = []
  const waitUntil = (atMs: number): Promise<void> =>
    sleep(Math.max(0, begun + atMs - performance.now()), undefined, { signal })
  try {
    for (const [index, { atMs, fault }] of steps.entries()) {
      // The cuts of one partition are made in one turn of the event loop, so that no traffic passes between them.
      if (fault.kind !== 'cut' || atMs !== steps[index - 1]?.atMs) await waitUntil(atMs)
      active.push(inject(fault, index))
    }
    await waitUntil(lastsMs)
  } finally {
    over.abort()
    await Promise.all(active)
  }
}
