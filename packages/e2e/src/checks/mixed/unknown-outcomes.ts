import type { Call } from '../../recording/format.js'
import type { Rule } from '../../recording/read.js'
import { awakeMs } from './notifications.js'

/** The client sends no unsafe write once a reply is overdue. */
const MAX_UNKNOWN_MS = 300

const isUnknown = ({ key, settled }: Call): boolean =>
  key === 'arrivals' && settled.how === 'rejected' && settled.outcome === 'unknown'

/** One fault on a local network leaves at most 300 ms of open-loop writes with an unknown outcome. */
export const unknownOutcomes: Rule = (recording) => {
  // With `all`, no write counts as unsafe.
  if (recording.run.class !== 'single' || recording.run.client.resend === 'all') return []
  const unknown = recording.calls.filter(isUnknown)
  const spanMs = awakeMs(recording, unknown[0]?.issuedAt ?? 0, unknown.at(-1)?.issuedAt ?? 0)
  return spanMs > MAX_UNKNOWN_MS
    ? [`the ${unknown.length} writes of ${Math.round(spanMs)} ms have an unknown outcome`]
    : []
}
