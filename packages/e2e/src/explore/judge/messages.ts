import type { Rule } from './played.js'

/**
 * A subscriber hears messages in the order in which they were published one after the other, and each of them once: twice only
 * where a connection was lost with the answer to PUBLISH, which is sent again unless `resend` is `'none'`.
 */
export const messages: Rule = ({ run, reports }) => {
  const heard = reports.flatMap((report) => (report.kind === 'message' ? [Number(report.value)] : []))
  return heard.flatMap((value, index) => {
    const before = heard[index - 1] ?? 0
    const mayRepeat = value === before && run.client.resend === 'safe' && !['planned', 'healthy'].includes(run.class)
    if (value > before || mayRepeat || run.client.resend === 'all') return []
    return [`message ${value} was received after ${before}`]
  })
}
