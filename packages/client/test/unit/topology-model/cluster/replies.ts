import type { Reply } from '../../../../src/sentinels/answer.js'
import type { Sentinel } from './sentinel.js'
import type { NodeView } from './sentinel-state.js'

const UNKNOWN: readonly Reply[] = [
  [null, null],
  [new Error('ERR No such master with that name'), undefined],
]

/** What a sentinel replies to `questions`: GET-MASTER-ADDR-BY-NAME, MASTER, SENTINELS and REPLICAS. */
export const repliesOf = (s: Sentinel): readonly Reply[] => {
  const { claim } = s
  if (claim === 'unknown-name') return UNKNOWN
  const { host, port } = claim.address
  const replicas = [...s.views.values()].filter(({ node }) => node !== s.master)
  return [
    [null, [host, `${port}`]],
    [null, master(s, claim.epoch)],
    [null, [...s.known.keys()].map(peer)],
    [null, replicas.map((view) => replica(view, view.node === s.failover?.promoted))],
  ]
}

const master = (
  { master: { address }, views, master: node, failover, settings }: Sentinel,
  epoch: number,
): string[] => [
  ...['ip', address.host, 'port', `${address.port}`],
  ...['runid', views.get(node)?.runId ?? ''],
  ...['flags', failover ? 'master,failover_in_progress' : 'master'],
  ...['config-epoch', `${epoch}`],
  ...['quorum', `${settings.quorum}`],
  ...['down-after-milliseconds', `${settings.downAfterMs}`],
]

const peer = ({ address, runId }: Sentinel): string[] => ['ip', address.host, 'port', `${address.port}`, 'runid', runId]

const replica = ({ node: { address }, isDown, role, runId, offset }: NodeView, isPromoted: boolean): string[] => [
  ...['ip', address.host, 'port', `${address.port}`],
  ...['runid', runId ?? ''],
  ...['flags', `slave${isDown ? ',s_down' : ''}${isPromoted ? ',promoted' : ''}`],
  ...['role-reported', role === 'replica' ? 'slave' : 'master'],
  ...['slave-repl-offset', `${offset}`],
  ...['slave-priority', '100'],
]
