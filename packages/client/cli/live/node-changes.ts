import { formatAddress, sameAddress } from '#library/base/address.js'
import { isGettingData, progressAsText } from '../cluster/progress.js'
import type { NodeReport } from '../status/node-report.js'
import type { Report } from '../status/report.js'

const nodesOf = ({ master, replicas }: Report): NodeReport[] => [master, ...replicas]

const roleOf = ({ role }: NodeReport): string => (role === 'slave' ? 'replica' : String(role))

const changeOf = (before: NodeReport, now: NodeReport): string | undefined => {
  const at = formatAddress(now)
  if (before.role === now.role) return undefined
  if (now.role === null) return `${roleOf(before)} ${at} is unreachable (${now.problem})`
  return before.role === null ? `${at} is reachable again, as a ${roleOf(now)}` : `${at} is now a ${roleOf(now)}`
}

const newPhaseOf = (before: NodeReport, now: NodeReport): string | undefined =>
  isGettingData(now.progress) && now.progress.phase !== before.progress?.phase
    ? `${formatAddress(now)} is ${progressAsText(now.progress)}`
    : undefined

/** What has changed between two reports, by the nodes' own replies. The sentinels report a crash only after `down-after`. */
export const nodeChanges = (before: Report, now: Report): string[] =>
  nodesOf(now).flatMap((node) => {
    const earlier = nodesOf(before).find((one) => sameAddress(one, node))
    return earlier ? [changeOf(earlier, node), newPhaseOf(earlier, node)].filter((text) => text !== undefined) : []
  })
