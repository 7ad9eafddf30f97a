import { isAcknowledged, type Recording, type Rule } from '../../recording/read.js'
import { overlaps } from './loss-rules/missing.js'
import { isDuring, outagesIn } from './loss-rules/outages.js'

/** The messages that the subscriber received, in order. */
export const heardIn = ({ reports }: Recording): readonly number[] =>
  reports.flatMap((report) => (report.kind === 'message' ? [Number(report.value)] : []))

/** With `resend: 'once'`, a message is sent again only to a master that lacks it, so a broken connection is not enough. */
const metAnotherMaster = ({ calls, reports, evidence, run }: Recording, message: number): boolean => {
  const call = calls.find(({ id }) => id === message)
  if (call === undefined || !('at' in call.settled)) return false
  const { issuedAt, settled } = call
  const changes = [
    ...reports.filter((line) => line.kind === 'topology' && ['switched', 'rolled-back'].includes(line.event)),
    ...evidence.filter((line) => line.kind === 'exit' && run.nodes.some(({ name }) => name === line.node)),
  ]
  return changes.some(({ at }) => issuedAt <= at && at <= settled.at)
}

/**
 * The indexes in {@link heardIn} of second copies that came behind later messages, because a partition held the first attempt
 * while the client retried it on the next master. The guarantee of order excludes a retried message.
 */
export const lateCopiesIn = (recording: Recording): readonly number[] => {
  if (recording.run.client.resend !== 'safe') return []
  const heard = heardIn(recording)
  const cuts = outagesIn(recording).filter(({ type, on }) => type === 'cut' && on.includes('client'))
  const wasHeld = (message: number): boolean =>
    recording.calls
      .filter(isAcknowledged)
      .some(({ id, issuedAt, settled }) => id === message && cuts.some((cut) => isDuring(cut, issuedAt, settled.at)))
  return heard.flatMap((value, index) => {
    const isLateCopy = value < (heard[index - 1] ?? 0) && heard.indexOf(value, heard.indexOf(value) + 1) === index
    return isLateCopy && wasHeld(value) && metAnotherMaster(recording, value) ? [index] : []
  })
}

/**
 * A subscriber hears messages in the order in which they were published one after the other, and each of them once: twice only
 * where a connection was lost with the answer to PUBLISH, which is sent again unless `resend` is `'none'`.
 */
export const messages: Rule = (recording) => {
  const { run } = recording
  const late = lateCopiesIn(recording)
  const heard = heardIn(recording).filter((_, index) => !late.includes(index))
  const mayResend = (message: number): boolean =>
    run.client.resend === 'once' ? metAnotherMaster(recording, message) : run.client.resend === 'safe'
  return heard.flatMap((value, index) => {
    const before = heard[index - 1] ?? 0
    const mayRepeat = value === before && mayResend(value) && !['planned', 'healthy'].includes(run.class)
    if (value > before || mayRepeat || run.client.resend === 'all') return []
    return [`message ${value} was received after ${before}`]
  })
}

/** Every acknowledged message arrives, or lies in a reported gap. A run that has recorded no gap, not even its start, is exempt. */
export const missedMessages: Rule = (recording) => {
  const gaps = recording.reports.filter((report) => report.kind === 'message-gap')
  const heard = new Set(heardIn(recording))
  if (gaps.length === 0) return []
  return recording.calls
    .filter(isAcknowledged)
    .filter((call) => call.traffic === 'publish' && !heard.has(call.id))
    .filter((call) => !gaps.some(({ since, until }) => overlaps(call, since, until)))
    .map(({ id, settled }) => `message ${id}, published on ${settled.server}, is missing outside every reported gap`)
}
