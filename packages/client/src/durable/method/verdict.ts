import { sameAddress } from '../../base/address.js'
import type { Count } from '../../replication/count.js'
import { hasInherited } from '../../replication/lineage.js'
import type { ServerDescription } from '../../server/description.js'
import type { HistoryPoint } from '../../server/replication.js'

/** What is known of a write that has been answered. */
export interface ExecutedWrite {
  /** The server that executed it; `undefined` for a client without sentinels. */
  readonly server: ServerDescription | undefined
  /** Whether the connection that answered it is still open, or was closed only by the program. */
  readonly isConnectionIntact: boolean
  /** A replication offset at or after the write, where one was measured. */
  readonly point: () => HistoryPoint | undefined
}

/** The result of a WAIT, which was sent after the write was answered and covers everything that its server had. */
export type WaitResult =
  | { readonly type: 'counted'; readonly count: Count; readonly server: ServerDescription | undefined }
  /** A replaced master answered: the replicas that it counts are about to take its successor's data. */
  | { readonly type: 'replaced' }
  | { readonly type: 'failed'; readonly cause: unknown; readonly isConnectionLost: boolean }

export type Verdict =
  | { readonly type: 'reached' }
  | { readonly type: 'missed'; readonly count: Count }
  | { readonly type: 'retry'; readonly cause: unknown }
  | { readonly type: 'unknown'; readonly cause: unknown }

/** An address may lead to a restarted server, and a server may have been a replica in between. */
const isSameMaster = (write: ExecutedWrite, server: ServerDescription | undefined): boolean => {
  if (write.server?.runId !== server?.runId) return false
  const history = server?.replication?.history
  if (history && history === write.server?.replication?.history) return true
  return write.isConnectionIntact && (server === undefined || sameAddress(server.address, write.server?.address))
}

const replaced = (): Error => new Error('the master has been replaced')

/**
 * Decides whether a WAIT speaks for a write. It does on the master that executed the write, and on a successor that had
 * the write when it was promoted. Any other master may have all its replicas and never have seen the write.
 */
export const judge = (write: ExecutedWrite, result: WaitResult, isFailingOver: boolean): Verdict => {
  if (result.type === 'replaced') return { type: 'retry', cause: replaced() }
  if (result.type === 'failed') {
    return { type: result.isConnectionLost && !isFailingOver ? 'unknown' : 'retry', cause: result.cause }
  }
  const isSame = isSameMaster(write, result.server)
  if (!isSame && !hasInherited(result.server?.replication, write.point())) return { type: 'unknown', cause: replaced() }
  if (result.count.reached >= result.count.required) return { type: 'reached' }
  // The replicas of a master that is being replaced leave it without acknowledging what they have.
  return isSame && isFailingOver ? { type: 'retry', cause: replaced() } : { type: 'missed', count: result.count }
}
