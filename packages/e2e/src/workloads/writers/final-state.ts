import { HarnessError } from '../../base/errors.js'
import { until } from '../../base/wait.js'
import type { Cluster, ClusterNode } from '../../clusters/cluster.js'
import { isDisconnect, isReplyTimeout } from '../../clusters/link.js'
import { parseInfo } from '../../clusters/observe.js'

/** The ids present after the cluster recovered. An id appears once for each time its write was executed. */
export interface FinalState {
  /** The name of the master, whose data defines which writes survived. */
  readonly master: string
  readonly survivors: readonly string[]
  /** The ids on each data node, including the master, by node name. */
  readonly byNode: Readonly<Record<string, readonly string[]>>
  /** Replicas that have not caught up with the master within a second. */
  readonly behind?: readonly string[]
  /** Each node's `DEBUG DIGEST`, if the servers permit it. */
  readonly digests?: Readonly<Record<string, string>>
  /** The ids that each data node held earlier and later lost, if recorded. */
  readonly gone?: Readonly<Record<string, readonly string[]>>
}

/** Ids per reply: few enough for a reply to be small, many enough for the round trips not to count. */
const PAGE = 10_000

/** A busy machine can delay a reply beyond the second that the harness allows while it polls. */
const READ_TIMEOUT_MS = 10_000

/**
 * A former master's clients can be disconnected when the cluster is already healthy: by the switchover, and by the failover
 * hook of each sentinel.
 */
const MAX_DISCONNECTS = 4

type Servers = Pick<Cluster, 'command'>

/** Repeats a read whose reply is late or whose connection was closed. Any other error is passed on at once. */
const withRetries = (cluster: Cluster): Servers => ({
  async command(node, name, ...args) {
    const deadline = performance.now() + READ_TIMEOUT_MS
    let disconnects = 0
    while (performance.now() < deadline) {
      try {
        return await cluster.command(node, name, ...args)
      } catch (error) {
        const mayRetry = isReplyTimeout(error) || (isDisconnect(error) && ++disconnects <= MAX_DISCONNECTS)
        if (!mayRetry) throw error
      }
    }
    throw new HarnessError('TIMED_OUT', `${node.name} did not reply to ${name} within ${READ_TIMEOUT_MS} ms.`)
  },
})

/** Reads a whole list from one server. */
export const readList = async (cluster: Servers, node: ClusterNode, key: string): Promise<readonly string[]> => {
  const ids: string[] = []
  while (true) {
    const page = (await cluster.command(node, 'LRANGE', key, ids.length, ids.length + PAGE - 1)) as string[]
    ids.push(...page)
    if (page.length < PAGE) return ids
  }
}

/** Waits until no replica is behind, or for a second: a difference that stays is for the checks to find. */
const letReplicasCatchUp = async (
  cluster: Servers,
  master: ClusterNode,
  nodes: readonly ClusterNode[],
): Promise<readonly string[]> => {
  const [, target] = (await cluster.command(master, 'ROLE')) as [string, number]
  const behind = async (node: ClusterNode): Promise<boolean> => {
    if (node === master) return false
    const [role, , , , offset] = (await cluster.command(node, 'ROLE')) as [string, string, number, string, number]
    return role !== 'slave' || offset < target
  }
  let still: readonly string[] = []
  const look = async () => {
    const looks = await Promise.all(nodes.map(behind))
    still = nodes.filter((_, index) => looks[index]).map(({ name }) => name)
    return still.length === 0 || undefined
  }
  await until(look, { timeoutMs: 1_000, what: 'the replicas to catch up' }).catch(() => {})
  return still
}

const runIdsOf = (cluster: Servers, nodes: readonly ClusterNode[]): Promise<readonly (string | undefined)[]> =>
  Promise.all(nodes.map(async (node) => parseInfo(String(await cluster.command(node, 'INFO', 'server'))).get('run_id')))

const digestsOf = async (cluster: Servers, nodes: readonly ClusterNode[]): Promise<FinalState['digests']> => {
  const digest = async (node: ClusterNode) => [node.name, String(await cluster.command(node, 'DEBUG', 'DIGEST'))]
  return Promise.all(nodes.map(digest)).then(Object.fromEntries, () => undefined)
}

/**
 * Reads the ids stored under `key`. The cluster must be healthy, because an old master that has not rejoined still
 * holds lost writes. Close the clients first, so that no retry changes the data.
 */
export const readFinalState = async (cluster: Cluster, key: string): Promise<FinalState> => {
  const master = await cluster.findMaster()
  const running = cluster.nodes.filter((node) => node.state === 'running')
  const servers = withRetries(cluster)
  const runIdsBefore = await runIdsOf(servers, running)
  const behind = await letReplicasCatchUp(servers, master, running)
  const lists = await Promise.all(running.map((node) => readList(servers, node, key)))
  // A retry must not hide a crash that was followed by a quick restart.
  const runIdsAfter = await runIdsOf(servers, running)
  const restarted = running.find((_, index) => runIdsAfter[index] !== runIdsBefore[index])
  if (restarted) throw new HarnessError('NODE_STATE', `${restarted.name} restarted while its data was being read.`)
  const byNode = Object.fromEntries(running.map((node, index) => [node.name, lists[index] as readonly string[]]))
  const survivors = byNode[master.name]
  if (survivors === undefined) throw new HarnessError('NO_MASTER', `The master ${master.name} is not running.`)
  const digests = await digestsOf(servers, running)
  return { master: master.name, survivors, byNode, behind, ...(digests && { digests }) }
}
