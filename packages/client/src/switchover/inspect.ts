import { type Address, sameAddress } from '../base/address.js'
import type { Replica, Translate } from '../sentinels/answer.js'
import { parseInfo } from '../server/info.js'
import { connectedReplicas, parseReplication, type ReplicationInfo } from '../server/replication.js'
import type { AdminConnection, NodeAt } from './admin.js'
import { commandRefused } from './errors.js'

/** A replica, as the sentinels and it itself describe it. */
export interface ReplicaReport {
  /** Where it can be reached from here. */
  readonly address: Address
  /** Where the other servers reach it, as Sentinel has it. */
  readonly announced: Address
  /** What the sentinel that is to lead holds of it. */
  readonly sentinelSays: 'up' | 'down'
  /** As it says itself, or else as the sentinel had it last. */
  readonly priority: number
  /** `undefined` where it does not answer. */
  readonly info: ReplicationInfo | undefined
}

/** What a node says of itself. */
export const askReplication = async (connection: AdminConnection): Promise<ReplicationInfo> => {
  const [reply] = await connection.tell([['INFO', 'replication']])
  if (reply instanceof Error) throw commandRefused('INFO', reply)
  return parseReplication(String(reply))
}

/** Asks every replica that a sentinel lists, all at once. One that does not answer is reported, not thrown. */
export const inspectReplicas = (replicas: readonly Replica[], nodeAt: NodeAt): Promise<ReplicaReport[]> =>
  Promise.all(
    replicas.map(async (replica): Promise<ReplicaReport> => {
      const { host, port, status, priority, record } = replica
      const info = await askReplication(nodeAt({ host, port })).catch(() => undefined)
      return {
        address: { host, port },
        announced: { host: record.ip ?? host, port: Number(record.port ?? port) },
        // A sentinel promotes no replica before its first INFO, which gives the run ID.
        sentinelSays: record.runid === '' ? 'down' : status,
        priority: info?.priority ?? priority,
        info,
      }
    }),
  )

/** The replicas that are connected to the master, are not among `listed`, and answer. */
export const inspectHidden = async (
  master: AdminConnection,
  listed: readonly ReplicaReport[],
  translate: Translate,
  nodeAt: NodeAt,
): Promise<ReplicaReport[]> => {
  const [reply] = await master.tell([['INFO', 'replication']])
  const unlisted = connectedReplicas(parseInfo(reply))
    .map(({ address }) => address)
    .filter((address) => !listed.some(({ announced }) => sameAddress(announced, address)))
  const reports = unlisted.map(async (announced): Promise<ReplicaReport[]> => {
    const address = translate(announced)
    const info = await askReplication(nodeAt(address)).catch(() => undefined)
    return info?.priority === undefined
      ? []
      : [{ address, announced, sentinelSays: 'up', priority: info.priority, info }]
  })
  return (await Promise.all(reports)).flat()
}
