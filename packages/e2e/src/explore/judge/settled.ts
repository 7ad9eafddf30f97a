import type { Call, StallReport } from '../record.js'
import type { Played, Rule } from './played.js'

/** The longest that a command may take while masters come and go, apart from the time in which its program stood still. */
const BOUND_MS = 60_000

const stoodStill = (stalls: readonly StallReport[], from: number, until: number): number =>
  stalls.reduce((sum, stall) => sum + Math.max(0, Math.min(stall.at, until) - Math.max(stall.from, from)), 0)

const tookMs = ({ issuedAt, settled }: Call, stalls: readonly StallReport[]): number =>
  'at' in settled ? settled.at - issuedAt - stoodStill(stalls, issuedAt, settled.at) : 0

/** Every call settles, and within its time. */
export const settled: Rule = ({ calls, reports }: Played) => {
  const stalls = reports.filter((report) => report.kind === 'stall')
  return calls.flatMap((call) => {
    if (call.settled.how === 'open') return [`${call.traffic} ${call.id} never settled`]
    const took = tookMs(call, stalls)
    return took > BOUND_MS ? [`${call.traffic} ${call.id} took ${Math.round(took)} ms`] : []
  })
}
