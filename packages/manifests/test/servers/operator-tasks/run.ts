import { setTimeout as sleep } from 'node:timers/promises'
import { messageOf } from '../../../../e2e/src/base/errors.js'
import { tail } from '../../../../e2e/src/base/text.js'
import type { ClusterNode } from '../../../../e2e/src/clusters/cluster.js'
import type { ServerProcess } from '../../../../e2e/src/clusters/local/server-process.js'
import { writeFiller } from '../../../../e2e/src/clusters/local/slow-data.js'
import { aclUsers } from '../../../../e2e/src/clusters/local/users.js'
import type { Expectation, NodeState, Outcome } from './compare.js'
import type { Deployment, Layout, Variant } from './deployment.js'
import { Hosts } from './hosts.js'
import { Pods } from './pods.js'
import type { Sources } from './sources.js'

/** The nodes are named for their roles at the beginning. A cluster of two has no `other`. */
type Steps<On, Node> = (cluster: On, master: Node, replica: Node, other: Node) => Promise<unknown>

/** A task or an accident. Its cluster begins with the batch "old" on every node. */
export type Row = Expectation & {
  readonly name: string
  /** Whether the row also runs without ROUNDS=all. */
  readonly isMain?: boolean
  readonly layout?: Layout
  readonly needs?: 'Redis 7' | 'the right to mount a tmpfs'
} & ({ readonly everywhere: Steps<Deployment, ClusterNode> } | { readonly onHosts: Steps<Hosts, ServerProcess> })

export interface Run extends Outcome {
  readonly variant: Variant
  readonly logs: string
}

/** Addresses, paths and roles differ between any two clusters. Only the pods' defaults ignore disk write errors. */
const NOT_COMPARED =
  /^(bind|port|dir|(replica|slave)(of|-announce-ip|-announce-port)|replica-ignore-disk-write-errors)$/

const SHIPPED_USERS = [...aclUsers('redis').keys()]

/** A pod declares every shipped user, and disables those that have no password. Nobody can log in as them. */
const isUnusedShippedUser = (line: string): boolean =>
  SHIPPED_USERS.some((name) => line.startsWith(`user ${name} off `))

const stateOf = async (cluster: Deployment, node: ClusterNode): Promise<NodeState> => {
  const data: Record<string, number> = {}
  for (const key of (await cluster.ask(node, 'KEYS', '*')) as string[]) {
    const batch = key.replace(/:\d+$/, '')
    data[batch] = (data[batch] ?? 0) + 1
  }
  const config = (await cluster.ask(node, 'CONFIG', 'GET', '*')) as string[]
  const pairs = config.flatMap((name, index) =>
    index % 2 || NOT_COMPARED.test(name) ? [] : [[name, config[index + 1]]],
  )
  const lines = ((await cluster.ask(node, 'ACL', 'LIST')) as string[]).filter((line) => !isUnusedShippedUser(line))
  const users = String(lines.map((line) => line.split(' ')[1]))
  // Redis adds this default flag when it loads a saved user.
  const acl = String(lines).replaceAll(' sanitize-payload', '')
  return { data, settings: { ...Object.fromEntries(pairs), users, acl } }
}

/**
 * Tries to write until `signal` is aborted, and returns the longest time without success, in seconds. The stop and the start
 * of a whole cluster count separately, because the operator chooses the time between them.
 */
const longestOutage = async (cluster: Deployment, signal: AbortSignal): Promise<number> => {
  let longest = 0
  let lastSuccess = performance.now()
  while (!signal.aborted) {
    const write = cluster.master().then((master) => cluster.tryWrite(master))
    const [{ status }] = await Promise.allSettled([write])
    longest = Math.max(longest, performance.now() - Math.max(lastSuccess, cluster.startedAt))
    if (status === 'fulfilled') lastSuccess = performance.now()
    await sleep(400)
  }
  return Math.round(longest / 1000)
}

/** A replica logs these lines every second while its master is down. */
const RECONNECTS = /^.*(Connecting to (MASTER|PRIMARY)|sync started|socket for SYNC).*\n/gm

const logOf = async (server: ClusterNode): Promise<string> =>
  `--- ${server.name} (port ${server.port}, ${server.state})\n${tail((await server.log()).replace(RECONNECTS, ''), server.kind === 'redis' ? 150 : 30)}`

/** Runs a row on a new cluster. A step that fails becomes part of the outcome. */
export const runRow = async (row: Row, variant: Variant, sources: Sources): Promise<Run> => {
  const { layout = {} } = row
  await using cluster: Deployment = await (variant === 'pods'
    ? Pods.open(layout, sources)
    : Hosts.open(variant, layout, sources))
  if (layout.slowData) await writeFiller({ command: cluster.ask.bind(cluster) }, await cluster.settle())
  await cluster.write('old')
  const master = await cluster.master()
  const replicas = cluster.nodes.filter((node) => node !== master) as [ClusterNode, ClusterNode]
  const steps = ('everywhere' in row ? row.everywhere : row.onHosts) as Steps<Deployment, ClusterNode>

  const finished = new AbortController()
  const outage = longestOutage(cluster, finished.signal)
  const error = await steps(cluster, master, ...replicas)
    .then(() => cluster.settle())
    .then(() => undefined, messageOf)
  finished.abort()

  const states = await Promise.allSettled(
    cluster.survivors.map(async (node) => [node.name, await stateOf(cluster, node)]),
  )
  const unread = states.find((state) => state.status === 'rejected')
  return {
    variant,
    error: error ?? (unread && messageOf(unread.reason)),
    nodes: Object.fromEntries(states.flatMap((state) => (state.status === 'fulfilled' ? [state.value] : []))),
    outageSeconds: await outage,
    logs: (await Promise.all(cluster.servers.map(logOf))).join('\n'),
  }
}
