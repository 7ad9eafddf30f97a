import { type Address, sameAddress } from '../base/address.js'
import type { Access } from '../connection/access.js'
import type { Replica, Translate } from '../sentinels/answer.js'
import { parseInfo } from '../server/info.js'
import { connectedReplicas, parseReplication, type ReplicationInfo } from '../server/replication.js'
import { AdminConnection } from './admin.js'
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
export const inspectReplicas = (replicas: readonly Replica[], access: Access): Promise<ReplicaReport[]> =>
  Promise.all(
    replicas.map(async (replica): Promise<ReplicaReport> => {
      const { host, port, status, priority, record } = replica
      const info = await askOnce({ host, port }, access)
      return {
        address: { host, port },
        announced: { host: record.ip ?? host, port: Number(record.port ?? port) },
        sentinelSays: status,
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
  access: Access,
): Promise<ReplicaReport[]> => {
  const connected = connectedReplicas(parseInfo(await master.ask('INFO', 'replication')))
  const unlisted = connected
    .map(({ address }) => address)
    .filter((address) => !listed.some(({ announced }) => sameAddress(announced, address)))
  const reports = unlisted.map(async (announced): Promise<ReplicaReport[]> => {
    const address = translate(announced)
    const info = await askOnce(address, access)
    return info?.priority === undefined
      ? []
      : [{ address, announced, sentinelSays: 'up', priority: info.priority, info }]
  })
  return (await Promise.all(reports)).flat()
}

const askOnce = async (address: Address, access: Access): Promise<ReplicationInfo | undefined> => {
  try {
    using connection = await AdminConnection.open(address, access)
    return await askReplication(connection)
  } catch {
    return undefined
  }
}
