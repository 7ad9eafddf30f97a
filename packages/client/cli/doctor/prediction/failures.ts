import { type Address, formatAddress, isLoopback, sameAddress } from '#library/base/address.js'
import { addressOf, downServers, type Observation, watching } from '../../cluster/observation.js'

/** Servers that can be lost together. */
export interface Failure {
  readonly kind: 'node' | 'sentinel' | 'host'
  readonly name: string
  readonly servers: readonly Address[]
  /** The addresses do not prove that these servers share a machine. */
  readonly isAssumed?: true
}

/** The sentinels that belong to the cluster, without a seed that leads nowhere. */
const membersOf = (observation: Observation): Address[] => {
  const asked = watching(observation)
  const known = [...asked, ...asked.flatMap(({ says }) => says.sentinels.map(addressOf))]
  return observation.sentinels.filter((sentinel) => known.some((one) => sameAddress(one, sentinel)))
}

/** The one address of all servers, unless it is a loopback address. It can be a machine, or a load balancer. */
export const onlyHostOf = (observation: Observation): string | undefined => {
  const [host, ...others] = new Set([...observation.nodes, ...membersOf(observation)].map((server) => server.host))
  return host !== undefined && others.length === 0 && !isLoopback(host) ? host : undefined
}

const machineOf = ({ host }: Address): string => (host === 'localhost' || host === '::1' ? '127.0.0.1' : host)

const hostsOf = (observation: Observation, master: Address): Failure[] => {
  const sentinels = membersOf(observation)
  const all = [...Map.groupBy([...observation.nodes, ...sentinels], machineOf)]
  const hosts = all
    .filter(([, servers]) => servers.length > 1 && all.length > 1)
    .map(([host, servers]): Failure => ({ kind: 'host', name: `host ${host}`, servers }))
  const isShared = (sentinel: Address): boolean =>
    observation.nodes.some((node) => machineOf(node) === machineOf(sentinel))
  if (all.length > 1 && sentinels.some(isShared)) return hosts
  // Each pod or container has an address of its own, and a machine usually runs one node and one sentinel.
  const assumed = sentinels.map(
    (sentinel): Failure => ({
      kind: 'host',
      name: `master and sentinel ${formatAddress(sentinel)}`,
      servers: [master, sentinel],
      isAssumed: true,
    }),
  )
  return [...hosts, ...assumed]
}

/** The loss of each node, each sentinel and each host that is not down already. */
export const failuresOf = (observation: Observation, master: Address): Failure[] => {
  const single = (kind: Failure['kind'], role: string, server: Address): Failure => ({
    kind,
    name: `${role} ${formatAddress(server)}`,
    servers: [server],
  })
  const isDown = (server: Address): boolean => downServers(observation).some((one) => sameAddress(one, server))
  return [
    single('node', 'master', master),
    ...observation.nodes.filter((node) => !sameAddress(node, master)).map((node) => single('node', 'replica', node)),
    ...membersOf(observation).map((sentinel) => single('sentinel', 'sentinel', sentinel)),
    ...hostsOf(observation, master),
  ].filter(({ servers, isAssumed }) => !(isAssumed ? servers.some(isDown) : servers.every(isDown)))
}
