import type { Cluster, ClusterNode } from './cluster.js'

/** Replicas and masters, and the sentinels' own connections by the names that these give them. */
const NOT_A_CLIENT = /\bflags=\w*[SM]|\bname=sentinel-/

/** Whether a line of what CLIENT LIST answers is a client's connection. */
export const isClient = (line: string): boolean => line !== '' && !NOT_A_CLIENT.test(line)

/** The connections of clients, out of what CLIENT LIST answers. */
export const clientsIn = (list: string): number => list.split('\n').filter(isClient).length

/**
 * Connections to all servers that run, the harness' own among them: there are as many of these at any time. A server that
 * does not answer has none that count.
 */
export const countConnections = async (cluster: Cluster): Promise<number> => {
  const countOn = async (node: ClusterNode): Promise<number> =>
    node.state === 'running' ? clientsIn(String(await cluster.command(node, 'CLIENT', 'LIST'))) : 0
  const counts = [...cluster.nodes, ...cluster.sentinels].map((node) => countOn(node).catch(() => 0))
  return (await Promise.all(counts)).reduce((sum, one) => sum + one, 0)
}
