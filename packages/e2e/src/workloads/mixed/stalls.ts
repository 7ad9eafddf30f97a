import { monotonicNow } from '../../base/clock.js'
import type { SlowTurnReport, StallReport } from '../../recording/format.js'

const LOOK_MS = 20
/** A turn of the event loop that takes longer is told. */
const STALL_MS = 100
const SLOW_TURN_MS = 5

const cpuMsSoFar = (): number => {
  const { user, system } = process.threadCpuUsage()
  return (user + system) / 1000
}

/** Tells when this process stood still: stopped, blocked, or without a processor. The returned function ends that. */
export const watchForStalls = (
  tell: (report: StallReport) => void,
  tellSlowTurn?: (report: SlowTurnReport) => void,
): (() => void) => {
  let last = monotonicNow()
  let lastCpuMs = cpuMsSoFar()
  const look = (): void => {
    const [at, cpuMs] = [monotonicNow(), cpuMsSoFar()]
    if (at - last > LOOK_MS + STALL_MS) tell({ kind: 'stall', from: last, at, cpuMs: cpuMs - lastCpuMs })
    else if (at - last > LOOK_MS + SLOW_TURN_MS) tellSlowTurn?.({ kind: 'slow-turn', from: last + LOOK_MS, at })
    last = at
    lastCpuMs = cpuMs
  }
  const timer = setInterval(look, LOOK_MS).unref()
  return () => clearInterval(timer)
}
