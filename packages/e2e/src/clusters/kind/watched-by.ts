import type { KindCluster } from './cluster.js'
import type { KindNode } from './node.js'

/** What a sentinel says of the master that it watches, by Redis' own names for it. */
export const watchedBy = async (
  cluster: KindCluster,
  sentinel: KindNode,
): Promise<Readonly<Record<string, string>>> => {
  const fields = (await cluster.command(sentinel, 'SENTINEL', 'MASTER', cluster.masterName)) as string[]
  return Object.fromEntries(fields.flatMap((field, at) => (at % 2 === 0 ? [[field, fields[at + 1] ?? '']] : [])))
}
