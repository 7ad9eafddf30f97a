import { type Address, sameAddress } from '../base/address.js'
import type { Clock } from '../base/clock.js'
import { sleep } from '../base/sleep.js'
import type { TopologyConnector } from '../connection/connector.js'
import type { Replica } from '../sentinels/answer.js'
import { mayBeUp } from '../sentinels/replica-health.js'
import { helloField } from '../server/description.js'
import { SideConnection } from '../server/side-connection.js'

const POLL_MS = 500

const CONNECT_MS = 1000

/** The server scripts disconnect a node's clients within this time after its demotion. */
const DISCONNECT_MS = 1000

/** A silent node that the sentinels do not list after this time has been removed. */
const LISTED_MS = 60_000

interface Parts {
  readonly connector: TopologyConnector
  readonly clock: Clock
}

/** `retired`: it is a replica, or its process has ended. */
type State = 'master' | 'silent' | 'retired'

export const isStaleMaster = ({ record }: Replica): boolean => record['role-reported'] === 'master'

/** Sentinel lists a replaced master as a replica before it has asked it, but not with a working link. */
const isDemoted = (replica: Replica): boolean =>
  !isStaleMaster(replica) && replica.record['master-link-status'] === 'ok'

const stateOf = async ({ connector, clock }: Parts, node: Address, signal: AbortSignal): Promise<State> => {
  const { watch, permissions } = connector
  const endpoint = connector.endpoint(node)
  // Unlike ROLE and INFO, HELLO needs no permission.
  const inspection = await watch.inspector.ask(endpoint, [['HELLO', '2']], 0, permissions)
  const role = helloField(inspection?.replies[0], 'role')
  if (role) return role === 'master' ? 'master' : 'retired'
  const limit = { clock, ms: watch.withLatency(CONNECT_MS), signal }
  return SideConnection.open(endpoint, limit, async ({ socket }) => socket.destroy()).then(
    () => 'silent',
    (error) => (error?.code === 'ECONNREFUSED' ? 'retired' : 'silent'),
  )
}

/**
 * Watches a replaced master, on which other libraries publish until it is demoted. Calls `onPublishersGone` then, and also if
 * the node falls silent, because it may never return. There is no call for a node that had retired already.
 */
export const watchStaleMaster = async (
  parts: Parts,
  node: Address,
  signal: AbortSignal,
  onPublishersGone: () => void,
): Promise<void> => {
  const { connector, clock } = parts
  const { watch } = connector
  const startedAt = clock.now()
  let state = await stateOf(parts, node, signal)
  if (state === 'retired') return
  while (state !== 'retired' && !sameAddress(node, watch.master)) {
    await sleep(clock, POLL_MS, signal)
    const listed = watch.replicas.find((replica) => sameAddress(replica, node))
    if (state === 'master') {
      state = await stateOf(parts, node, signal)
      if (state === 'silent') onPublishersGone()
    } else if (listed ? isDemoted(listed) : clock.now() - startedAt > LISTED_MS) state = 'retired'
    else if (listed && mayBeUp(listed)) state = await stateOf(parts, node, signal)
  }
  await sleep(clock, DISCONNECT_MS, signal)
  onPublishersGone()
}
