import { type Address, formatAddress } from '../../base/address.js'
import { bytes } from '../bytes.js'
import { duration } from '../duration.js'
import { table } from '../table.js'
import type { NodeReport, Report, SentinelReport } from './report.js'

const SHORT_ID = 8

const idOf = (runId: string | null): string => runId?.slice(0, SHORT_ID) ?? '-'

const problemOf = ({ problem, downMs }: NodeReport): string =>
  [downMs === null ? '' : `down for ${duration(downMs)}`, problem ?? ''].filter(Boolean).join(': ')

const nodeRow = (role: 'master' | 'replica', node: NodeReport): string[] => [
  role,
  formatAddress(node),
  node.state,
  node.lag === null ? '-' : bytes(node.lag),
  node.priority === null ? '-' : String(node.priority),
  node.version ?? '-',
  idOf(node.runId),
  problemOf(node),
]

const sentinelRow = (sentinel: SentinelReport): string[] => {
  const named = (master: Address | null): string => (master ? formatAddress(master) : '-')
  const { state, version, runId, master, epoch, quorum, problem } = sentinel
  const objection = quorum === null || quorum.startsWith('OK') ? '' : quorum
  return [
    'sentinel',
    formatAddress(sentinel),
    state,
    named(master),
    String(epoch ?? '-'),
    version ?? '-',
    idOf(runId),
    problem ?? objection,
  ]
}

export const reportAsText = (report: Report): string => {
  const { name, epoch, master, replicas, sentinels, quorum, missing } = report
  const nodes = [nodeRow('master', master), ...replicas.map((replica) => nodeRow('replica', replica))]
  const facts = [
    ['name', name],
    ['epoch', String(epoch)],
    ['quorum', `${quorum.status}, ${quorum.reachable} of ${quorum.known} sentinels reachable`],
    ...missing.map((what) => ['missing', what]),
  ]
  return [
    table([['', 'ADDRESS', 'STATE', 'LAG', 'PRIORITY', 'VERSION', 'RUN ID', ''], ...nodes]),
    table([['', 'ADDRESS', 'STATE', 'MASTER', 'EPOCH', 'VERSION', 'RUN ID', ''], ...sentinels.map(sentinelRow)]),
    table(facts),
  ].join('\n')
}

export const reportAsJson = (report: Report): string => `${JSON.stringify(report, null, 2)}\n`
