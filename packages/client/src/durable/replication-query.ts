import { parseInfo } from '../server/info.js'
import type { UserPermissions } from '../server/permissions.js'
import { followingReplicas, hasMinimumOfReplicas } from '../server/replication.js'
import { encode, isError } from './marker.js'
import type { Wire } from './wire.js'

export const REPLICAS: string = encode('info', 'replication')

interface ReplicationAnswer {
  readonly following: ReturnType<typeof followingReplicas>
  /** Whether the master has `min-replicas-to-write`. */
  readonly hasMinimum: boolean
}

/** An error must not let a read or a write go on. */
const NO_EVIDENCE: ReplicationAnswer = { following: [], hasMinimum: true }

/** Asks the master about its replicas. The connection must be free. */
export const queryReplication = (
  wire: Wire,
  permissions: UserPermissions,
  done: (answer: ReplicationAnswer) => void,
): void => {
  wire.request(REPLICAS, 1, ([reply]) => {
    permissions.note('info', reply)
    const info = isError(reply) ? undefined : parseInfo(String(reply))
    done(info ? { following: followingReplicas(info), hasMinimum: hasMinimumOfReplicas(info) } : NO_EVIDENCE)
  })
}
