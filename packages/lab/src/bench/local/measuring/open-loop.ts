import { setTimeout as sleep } from 'node:timers/promises'
import { monotonicNow } from '@switchmaster/e2e/internal'
import type { Alarm } from './alarm.js'
import { type LoadSample, sampleOf } from './closed-loop.js'

export interface OpenLoad {
  readonly perSecond: number
  readonly durationMs: number
  /** How long the backlog may take after the last arrival. */
  readonly drainMs: number
}

/** `opsPerSecond` counts only the requests that succeeded. */
export interface OpenSample extends LoadSample {
  /** The requests that were rejected or still pending at the end. Their latency is the time until the end. */
  readonly unserved: number
}

/** Starts requests at even intervals, whether or not earlier ones have finished. Latency counts from the scheduled time. */
export const callAtRate = async (
  request: (index: number) => Promise<unknown>,
  { perSecond, durationMs, drainMs }: OpenLoad,
  alarm: Alarm,
): Promise<OpenSample> => {
  const intervalMs = 1000 / perSecond
  const cpu = process.cpuUsage()
  const started = monotonicNow()
  const arrivals = Array.from({ length: Math.round(durationMs / intervalMs) }, (_, n) => started + n * intervalMs)
  const servedAt = new Map<number, number>()
  const requests: Promise<unknown>[] = []
  for (const [index, at] of arrivals.entries()) {
    await alarm.until(at)
    const onServed = (): unknown => servedAt.set(index, monotonicNow())
    requests.push(request(index).then(onServed, () => {}))
  }
  await Promise.race([Promise.all(requests), sleep(drainMs, undefined, { ref: false })])
  const ended = monotonicNow()
  const latencies = arrivals.map((at, index) => (servedAt.get(index) ?? ended) - at)
  // The time starts with the first reply, so that a constant latency does not lower the rate.
  const [firstServedAt = started] = servedAt.values()
  const elapsedMs = Math.max(durationMs, ended - firstServedAt + intervalMs)
  return {
    ...sampleOf(latencies, elapsedMs, process.cpuUsage(cpu)),
    opsPerSecond: (servedAt.size / elapsedMs) * 1000,
    unserved: arrivals.length - servedAt.size,
  }
}
