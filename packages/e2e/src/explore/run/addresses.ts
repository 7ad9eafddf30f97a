import type { ClusterNode } from '../../cluster/cluster.js'
import type { NamedAddress } from '../../cluster/sample.js'

/** Servers as they are written down. */
export const addressesOf = (servers: readonly ClusterNode[]): readonly NamedAddress[] =>
  servers.map(({ name, host, port }) => ({ name, address: `${host}:${port}` }))
