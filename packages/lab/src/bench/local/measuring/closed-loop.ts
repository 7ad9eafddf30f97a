/** One measurement. */
export interface LoadSample {
  readonly operations: number
  readonly opsPerSecond: number
  /** User and system time of the whole process, in microseconds. */
  readonly cpuPerOpUs: number
  readonly p50Ms: number
  readonly p99Ms: number
}

const quantile = (sorted: Float64Array, part: number): number => sorted[Math.floor(sorted.length * part)] ?? 0

/** Runs `inFlight` callers for a while. Each has its own key, and awaits one call before it makes the next. */
export const callInLoop = async (
  call: (key: string) => Promise<unknown>,
  inFlight: number,
  durationMs: number,
): Promise<LoadSample> => {
  const latencies: number[] = []
  const started = performance.now()
  const end = started + durationMs
  const cpu = process.cpuUsage()
  const caller = async (n: number): Promise<void> => {
    const key = `throughput:${n}`
    for (let issued = performance.now(); issued < end;) {
      await call(key)
      const answered = performance.now()
      latencies.push(answered - issued)
      issued = answered
    }
  }
  await Promise.all(Array.from({ length: inFlight }, (_, n) => caller(n)))
  return sampleOf(latencies, performance.now() - started, process.cpuUsage(cpu))
}

/** What a measurement comes to: the time that each command took, and what all of them cost. */
export const sampleOf = (
  latencies: readonly number[],
  elapsedMs: number,
  { user, system }: NodeJS.CpuUsage,
): LoadSample => {
  const sorted = Float64Array.from(latencies).sort()
  return {
    operations: sorted.length,
    opsPerSecond: (sorted.length / elapsedMs) * 1000,
    cpuPerOpUs: (user + system) / sorted.length,
    p50Ms: quantile(sorted, 0.5),
    p99Ms: quantile(sorted, 0.99),
  }
}
