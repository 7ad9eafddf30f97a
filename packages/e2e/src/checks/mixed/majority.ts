import { isAcknowledged, type Rule } from '../../recording/read.js'
import { isWrite } from './loss-rules/lease.js'
import { describeWrite } from './loss-rules/missing.js'

/** With `isolation: 'fence'`, a client that has reported the loss of the sentinels' majority sends no write until it is back. */
export const withoutMajority: Rule = ({ run, calls, reports }) => {
  if (run.client.failover.isolation !== 'fence') return []
  const changes = reports.filter((report) => report.kind === 'topology').filter(({ event }) => /^quorum-/.test(event))
  const writes = calls.filter(isAcknowledged).filter(isWrite)
  return changes.flatMap(({ event, at }, index) => {
    if (event !== 'quorum-lost') return []
    const until = changes[index + 1]?.at ?? Infinity
    return writes
      .filter(({ issuedAt, settled }) => issuedAt > at && settled.at < until)
      .map((call) => `written without a majority of the sentinels: ${describeWrite(call)}`)
  })
}
