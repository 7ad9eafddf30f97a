import type { Call, StallReport } from '../../recording/format.js'
import type { Recording, Rule } from '../../recording/read.js'

/** The longest that a command may take while masters come and go, apart from the time in which its program stood still. */
const BOUND_MS = 60_000

const stoodStill = (stalls: readonly StallReport[], from: number, until: number): number =>
  stalls.reduce((sum, stall) => sum + Math.max(0, Math.min(stall.at, until) - Math.max(stall.from, from)), 0)

const tookMs = ({ issuedAt, settled }: Call, stalls: readonly StallReport[]): number =>
  'at' in settled ? settled.at - issuedAt - stoodStill(stalls, issuedAt, settled.at) : 0

/** Every call settles, and within its time. */
export const settled: Rule = ({ calls, reports }: Recording) => {
  const stalls = reports.filter((report) => report.kind === 'stall')
  return calls.flatMap((call) => {
    if (call.settled.how === 'open') return [`${call.traffic} ${call.id} never settled`]
    const took = tookMs(call, stalls)
    return took > BOUND_MS ? [`${call.traffic} ${call.id} took ${Math.round(took)} ms`] : []
  })
}

/** The client causes no unhandled rejection and no uncaught exception. */
export const unhandled: Rule = ({ reports }) =>
  reports.flatMap((report) => (report.kind === 'unhandled' ? [`unhandled: ${report.message}`] : []))

/** The process ends by itself once its clients have stopped. */
export const exits: Rule = ({ reports, evidence }) => {
  const closed = reports.find((report) => report.kind === 'closed')
  const exit = evidence.find((line) => line.kind === 'client-exit')
  if (closed === undefined || exit === undefined) return ['the client was never closed']
  return [
    ...(exit.by === 'player' ? ['the process did not exit after close()'] : []),
    ...(exit.by === 'itself' && exit.code !== 0 ? [`the process exited with code ${exit.code}`] : []),
  ]
}

/** After `close()` nothing is left open, and the process ends by itself. */
export const ending: Rule = (recording) => {
  const { resources = [], listeners = [] } = recording.reports.find((report) => report.kind === 'closed') ?? {}
  return [
    ...resources.map((name) => `left open by close(): ${name}`),
    ...listeners.map((name) => `listener not removed by close(): ${name}`),
    ...exits(recording),
  ]
}
