import { existsSync } from 'node:fs'
import { join } from 'node:path'
import type { Cluster, ClusterNode } from '../cluster.js'
import { fields, parseInfo } from '../observe.js'

/** A supervisor gives a replica priority 0 until just after its sync, and the sentinels see the change at their next poll. */
export const withheldReplicas = async (cluster: Cluster, folder: string): Promise<readonly string[]> => {
  const hasState = ({ name }: ClusterNode, file: string): boolean =>
    existsSync(join(folder, name, '.switchmaster', file))
  const supervised = cluster.nodes.filter((node) => hasState(node, 'started'))
  const problems = supervised.flatMap((node) => (hasState(node, 'unsynced') ? `${node.name} still has priority 0` : []))
  if (supervised.length === 0 || problems.length > 0) return problems
  for (const sentinel of cluster.sentinels) {
    const records = (await cluster.command(sentinel, 'SENTINEL', 'REPLICAS', cluster.masterName)) as unknown[]
    for (const { ip, port, 'slave-priority': priority } of records.map(fields)) {
      const node = supervised.find((one) => one.host === ip && String(one.port) === port)
      if (!node || priority !== '0') continue
      const info = parseInfo(String(await cluster.command(node, 'INFO', 'replication')))
      if (info.get('slave_priority') !== '0')
        problems.push(`${sentinel.name}: has not yet seen the priority of ${node.name}`)
    }
  }
  return problems
}
