import type { Address } from '../../base/address.js'
import { reasonOf } from '../../base/excerpt.js'
import { asRecord, asRecords } from '../../sentinels/answer.js'
import { authCommand } from '../../server/side-connection.js'
import { replicationLogin } from '../../switchover/preflight.js'
import { answering, type NodeSeen, type Observation, type SentinelSeen } from '../cluster/observation.js'
import { isForbidden } from '../cluster/refused.js'
import { type Entry, visit } from '../cluster/visit.js'
import { deniedTo } from './permissions.js'
import { ELECTION, sentinelUsersIn } from './rights.js'

const ask = async (address: Address, entry: Entry, ...command: string[]): Promise<unknown> => {
  const answer = await visit(address, entry, [command])
  return answer.type === 'answered' ? answer.replies[0] : undefined
}

/** A peer that may not name its connection cannot be found in CLIENT LIST. It is assumed to be configured like this one. */
const peerUsersAt = async (sentinel: Address, entry: Entry): Promise<string[]> => {
  const clients = await ask(sentinel, entry, 'CLIENT', 'LIST')
  if (typeof clients !== 'string') return []
  const named = sentinelUsersIn(clients)
  if (named.length > 0) return named
  const settings = await ask(sentinel, entry, 'SENTINEL', 'CONFIG', 'GET', 'sentinel-*')
  if (!Array.isArray(settings)) return []
  const { 'sentinel-user': user, 'sentinel-pass': password } = asRecord(settings)
  return [user && password ? user : 'default']
}

const examineSentinel = async (sentinel: SentinelSeen, entry: Entry): Promise<SentinelSeen> => {
  const { seen } = sentinel
  if (seen.type === 'unreached') return sentinel
  if (seen.watches === undefined && seen.masters === undefined) {
    const records = await ask(sentinel, entry, 'SENTINEL', 'MASTERS')
    const masters = Array.isArray(records) ? asRecords(records).flatMap(({ name }) => name ?? []) : undefined
    return { ...sentinel, seen: { ...seen, masters } }
  }
  if (!seen.watches?.sentinels.length) return sentinel
  const users = await peerUsersAt(sentinel, entry)
  const peerUsers = await Promise.all(
    users.map(async (user) => ({ user, denied: await deniedTo(user, ELECTION, sentinel, entry) })),
  )
  return { ...sentinel, seen: { ...seen, peerUsers } }
}

/** Why a node would reject a replica that has these credentials. */
const rejectionBy = async (peer: Address, asReplica: Entry): Promise<string | undefined> => {
  // AUTH is sent by itself, because `visit` tolerates the error of a server without a password and a replica does not.
  const auth = authCommand(asReplica)
  const verdict = auth && (await ask(peer, { ...asReplica, username: undefined, password: undefined }, ...auth))
  if (verdict instanceof Error) return reasonOf(verdict)
  // Without arguments REPLCONF changes nothing, and it needs a permission that every replica must have.
  const answer = await visit(peer, asReplica, [['REPLCONF']])
  if (answer.type === 'unreached') return answer.layer === 'password' ? answer.reason : undefined
  return answer.replies.filter(isForbidden).map(reasonOf)[0]
}

/** Any node can become the master, so a node's replication credentials are tried on the others; on this many at most. */
const MOST_PEERS = 8

const examineReplication = async (node: NodeSeen, observation: Observation, entry: Entry): Promise<NodeSeen> => {
  const { seen } = node
  if (seen.type === 'unreached' || seen.examined?.config.masterauth === undefined) return node
  const login = replicationLogin(seen.examined.config)
  const asReplica = { ...entry, username: login?.username, password: login?.password }
  const peers = answering(observation).filter(({ word }) => word.info.run_id !== seen.info.run_id)
  const rejections = peers.slice(0, MOST_PEERS).map(async ({ host, port }) => {
    const reason = await rejectionBy({ host, port }, asReplica)
    return reason === undefined ? [] : [{ host, port, reason }]
  })
  const rejectedBy = (await Promise.all(rejections)).flat()
  return { ...node, seen: { ...seen, examined: { ...seen.examined, rejectedBy } } }
}

/** Adds to an observation whether the servers would accept each other in a failover. */
export const examinePeers = async (
  observation: Observation,
  entry: { readonly sentinel: Entry; readonly node: Entry },
): Promise<Observation> => {
  const [sentinels, nodes] = await Promise.all([
    Promise.all(observation.sentinels.map((sentinel) => examineSentinel(sentinel, entry.sentinel))),
    Promise.all(observation.nodes.map((node) => examineReplication(node, observation, entry.node))),
  ])
  return { ...observation, sentinels, nodes }
}
