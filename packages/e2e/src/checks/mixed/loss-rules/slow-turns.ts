import type { Acknowledged, Recording } from '../../../recording/read.js'
import { lossWindows } from './windows.js'
import { outsideWindows } from './within-windows.js'

/**
 * The client's time limits assume a responsive event loop. Returns whether its recorded delays, each too short for a stall,
 * account for every write that was lost beyond such a limit.
 */
export const isDueToSlowTurns = (recording: Recording, missing: readonly Acknowledged[]): boolean => {
  const { cluster } = recording.run
  const reports = recording.reports.map((report) =>
    report.kind === 'slow-turn' ? ({ ...report, kind: 'stall' } as const) : report,
  )
  return (
    cluster !== undefined &&
    outsideWindows(recording, missing, lossWindows({ ...recording, reports }, cluster)).length === 0
  )
}
