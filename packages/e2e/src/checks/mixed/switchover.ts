import { parseSwitch } from '../../clusters/master.js'
import type { NodeSample } from '../../clusters/sample.js'
import type { EvidenceLine } from '../../recording/format.js'
import type { Recording, Rule } from '../../recording/read.js'
import { raisedAt, switchoversIn } from './choices.js'
import { failoversIn } from './loss-rules/failovers.js'
import { nodeAt } from './notifications.js'

/** What a sentinel says before it makes a node follow another one. */
const ORDERS = ['+convert-to-slave', '+slave-reconf-sent', '+fix-slave-config']

/** How long before a node follows such an order may have been given, and how long a look at a node is late. */
const ORDER_MS = 2000
const LOOK_MS = 200

/**
 * A `switchover()` that makes the master follow a node which no sentinel has chosen: the former master, say, which
 * calls itself master for ten seconds more. What that one lacks is gone, or the cluster is in pieces until Sentinel notices.
 */
export const misled: Rule = (recording) => {
  const switchovers = switchoversIn(recording)
  const latest = new Map<string, NodeSample>()
  return recording.evidence.flatMap((line) => {
    if (line.kind !== 'sample') return []
    const before = latest.get(line.node)
    latest.set(line.node, line)
    const { node, at } = line
    // A restarted server takes its role from its start-up, so only samples of one process show a demotion.
    if (before?.runId !== line.runId || before.role !== 'master' || line.follows === undefined) return []
    const follows = destinationOf(recording, line) ?? line.follows
    // One may be under way when a second one is refused.
    const during = switchovers.filter(({ from, until }) => from <= at && at <= until + LOOK_MS)
    const since = Math.min(...during.map(({ from }) => from))
    if (during.length === 0 || isNamed(recording, follows, since, at) || isOrdered(recording, node, at)) return []
    // Made master by hand while it was to be promoted: that looks like what the switchover waits for.
    const followed = nodeAt(recording, follows)
    if (raisedAt(recording, followed, since, at) !== undefined) return []
    return [`a switchover() made ${node} a replica of ${follows}, which no sentinel had selected`]
  })
}

/**
 * The first real address that a node follows from this sample on. In the folders of earlier versions, `switchover()`
 * points a master at port 0 for a moment. A node that is never pointed anywhere else has no destination.
 */
const destinationOf = ({ evidence }: Recording, { node, at }: { node: string; at: number }): string | undefined =>
  evidence
    .flatMap((line) => (line.kind === 'sample' && line.node === node && line.at >= at ? [line.follows] : []))
    .find((follows) => !follows?.endsWith(':0'))

/** Whether the sentinels called a node master, or had chosen it to be the next. */
const isNamed = (recording: Recording, address: string, since: number, at: number): boolean => {
  const last = recording.evidence
    .flatMap((line) => (line.at <= at && line.kind === 'sentinel' ? [parseSwitch(line)] : []))
    .findLast((change) => change?.from === address || change?.to === address)
  // The hook of a failover that is still running can repoint the master while a switchover is refused.
  const isChosen = failoversIn(recording).some(
    ({ candidate, selectedAt, endedAt }) =>
      candidate === nodeAt(recording, address) &&
      selectedAt <= at &&
      since <= (recording.run.cluster?.hooks ? endedAt : selectedAt),
  )
  // Nobody has to name the master of the start, as long as it is that.
  return isChosen || (last?.to ?? recording.run.nodes[0]?.address) === address
}

const isOrdered = ({ run, evidence }: Recording, node: string, at: number): boolean => {
  const address = run.nodes.find(({ name }) => name === node)?.address ?? node
  const isOrder = (line: EvidenceLine): boolean =>
    line.kind === 'sentinel' && ORDERS.includes(line.channel) && line.payload.split(' ')[1] === address
  return evidence.some((line) => line.at > at - ORDER_MS && line.at <= at + LOOK_MS && isOrder(line))
}
