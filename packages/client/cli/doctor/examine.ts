import type { Address } from '#library/base/address.js'
import { systemClock as clock } from '#library/base/clock.js'
import { reasonOf } from '#library/base/excerpt.js'
import { sleep } from '#library/base/sleep.js'
import { prefixOfUser } from '#library/durable/names.js'
import type { ResolvedOnce } from '#library/options/once.js'
import { asRecord, asRecords } from '#library/sentinels/answer.js'
import { type Fields, numberIn, parseInfo } from '#library/server/info.js'
import { authCommand } from '#library/server/side-connection.js'
import { replicationLogin } from '#library/switchover/preflight.js'
import { askNode, clockAhead, isForbidden, nameOf, refusedOf } from '../cluster/ask.js'
import type { MarkerAccess } from '../cluster/observation.js'
import {
  answering,
  type Examined,
  type MissingRules,
  type NodeSeen,
  type Observation,
  type SentinelSeen,
  watching,
} from '../cluster/observation.js'
import { type Keyspace, NO_ACCESS, probe, probeMarker } from '../cluster/probe.js'
import { type Entry, visit } from '../cluster/visit.js'
import { LIMITS } from './checks/successors.js'
import { hasFailoverHook, hasHookLine, listsListener, usesListener } from './hook.js'
import {
  aclRules,
  CLIENT,
  deniedTo,
  ELECTION,
  hookCommands,
  SENTINEL,
  SWITCHOVER,
  sentinelUsersIn,
} from './permissions.js'
import { lacksDataAccess, parseUsers } from './users.js'

/** The settings that the checks need. No finding may quote `masterauth`. */
const SETTINGS = [
  'bind',
  'save',
  'appendonly',
  'appendfsync',
  'replica-priority',
  'client-output-buffer-limit',
  'repl-backlog-size',
  'repl-diskless-sync',
  'repl-diskless-sync-delay',
  'repl-diskless-sync-max-replicas',
  'repl-rdb-channel',
  'dual-channel-replication-enabled',
  'replica-full-sync-buffer-limit',
  'rdbcompression',
  'min-replicas-to-write',
  'min-replicas-max-lag',
  'notify-keyspace-events',
  'masteruser',
  'masterauth',
  'replica-read-only',
  'stop-writes-on-bgsave-error',
  ...LIMITS,
] as const

/** A sentinel changes a node's role with these commands. */
const RENAMEABLE = ['SLAVEOF', 'CONFIG', 'CLIENT', 'EXEC']

/** Between two looks at how far the replication stream has come. */
const BETWEEN_MS = 500

const offsetIn = (info: Fields): number => numberIn(info, 'master_repl_offset') ?? 0

const hasOnlyFailedRewrites = (commandStats: unknown): boolean =>
  /^cmdstat_config\|rewrite:calls=([1-9]\d*),.*failed_calls=\1\b/m.test(String(commandStats))

/** Asks a data node for all that a check wants to know. Takes half a second more than {@link askNode}. */
export const examineNode = async (
  address: Address,
  entry: Entry,
  keyspace: Keyspace,
  once?: ResolvedOnce,
): Promise<NodeSeen> => {
  const node = await askNode(address, entry)
  if (node.seen.type === 'unreached') return node
  const { info, roundTripMs } = node.seen
  const clockAheadMs = clockAhead(info, roundTripMs)
  const seenAt = clock.now()
  const settings = SETTINGS.map((name) => ['CONFIG', 'GET', name])
  const questions = [
    ['ACL', 'WHOAMI'],
    ['CLIENT', 'LIST'],
    ['ACL', 'LIST'],
    ['COMMAND', 'INFO', ...RENAMEABLE],
  ]
  const first = await visit(address, entry, [...questions, ...CLIENT, ...settings])
  if (first.type === 'unreached') return node
  const [user, clients, userList, commands, ...more] = first.replies
  const values = more.slice(CLIENT.length)
  const [sentinelUser] = sentinelUsersIn(String(clients))

  const users = parseUsers(userList)
  // A probe that is certain to be denied would only fill the ACL LOG.
  const probing = lacksDataAccess(users?.get(String(user)))
    ? Promise.resolve(NO_ACCESS)
    : probe(address, entry, keyspace)
  /** As the client does, this tries a name among the application's keys only if the user may use no other. */
  const probeMarkers = async ({ marker, durable }: ResolvedOnce): Promise<MarkerAccess | undefined> => {
    const probeUnder = (keyPrefix: string): Promise<MarkerAccess | undefined> =>
      probeMarker(address, entry, prefixOfUser(keyPrefix + marker.prefix, entry.username), durable !== undefined)
    const outside = await probeUnder('')
    const inside = outside?.isKeyDenied && keyspace.keyPrefix ? await probeUnder(keyspace.keyPrefix) : undefined
    return inside && !inside.isKeyDenied ? inside : outside
  }
  const probingMarker = probing.then((access) =>
    once && access && (access.mayRead || access.write.type !== 'denied') ? probeMarkers(once) : undefined,
  )
  await sleep(clock, Math.max(0, BETWEEN_MS - (clock.now() - seenAt)))
  const [second, switchover = [], sentinel] = await Promise.all([
    visit(address, entry, [
      ['INFO', 'replication'],
      ['INFO', 'commandstats'],
    ]),
    values.some(isForbidden) ? ['CONFIG GET'] : deniedTo(String(user), SWITCHOVER, address, entry),
    sentinelUser === undefined ? [] : deniedTo(sentinelUser, SENTINEL, address, entry),
  ])
  const isSeenTwice = second.type === 'answered'
  // The offset jumps at the end of a load.
  const grown = isSeenTwice && info.loading !== '1' ? offsetIn(parseInfo(second.replies[0])) - offsetIn(info) : 0
  const client = refusedOf(CLIENT, more)
  const examined: Omit<Examined, 'probe'> = {
    config: Object.assign({}, ...values.filter(Array.isArray).map(asRecord)),
    sentinelUser,
    clockAheadMs,
    bytesPerSecond: isSeenTwice ? Math.max(0, Math.round((grown * 1000) / (clock.now() - seenAt))) : undefined,
    forbidden: isSeenTwice
      ? { client, switchover, sentinel: sentinel ?? [] }
      : { client, switchover: [], sentinel: [] },
    hidesPermissions: !isSeenTwice || sentinel === undefined,
    cannotRewrite: isSeenTwice && hasOnlyFailedRewrites(second.replies[1]),
    users,
    renamed: Array.isArray(commands) ? RENAMEABLE.filter((_, index) => commands[index] === null) : undefined,
  }
  return {
    ...node,
    seen: { ...node.seen, examined: { ...examined, probe: await probing, marker: await probingMarker } },
  }
}

const ask = async (address: Address, entry: Entry, ...command: string[]): Promise<unknown> => {
  const answer = await visit(address, entry, [command])
  return answer.type === 'answered' ? answer.replies[0] : undefined
}

/** A peer that may not name its connection cannot be found in CLIENT LIST. It is assumed to be configured like this one. */
const peerUsersAt = async (sentinel: Address, entry: Entry, clients: string): Promise<string[]> => {
  const named = sentinelUsersIn(clients)
  if (named.length > 0) return named
  const settings = await ask(sentinel, entry, 'SENTINEL', 'CONFIG', 'GET', 'sentinel-*')
  if (!Array.isArray(settings)) return []
  const { 'sentinel-user': user, 'sentinel-pass': password } = asRecord(settings)
  return [user && password ? user : 'default']
}

/** The documented user for `doctor` may not call SENTINEL MASTERS. */
const countHookLines = async (sentinel: Address, entry: Entry, masters: readonly string[]): Promise<number> => {
  const questions = masters.map((name) => ['SENTINEL', 'MASTER', name])
  const answer = await visit(sentinel, entry, questions)
  return answer.type === 'answered' ? asRecords(answer.replies).filter(hasHookLine).length : 0
}

const examineSentinel = async (sentinel: SentinelSeen, entry: Entry): Promise<SentinelSeen> => {
  const { seen } = sentinel
  if (seen.type === 'unreached') return sentinel
  if (seen.watches === undefined && seen.masters === undefined) {
    const records = await ask(sentinel, entry, 'SENTINEL', 'MASTERS')
    const masters = Array.isArray(records) ? asRecords(records).flatMap(({ name }) => name ?? []) : undefined
    return { ...sentinel, seen: { ...seen, masters } }
  }
  if (seen.watches === undefined) return sentinel
  const { masters = [] } = seen
  const [clients, hookLines] = await Promise.all([
    ask(sentinel, entry, 'CLIENT', 'LIST'),
    masters.length > 1 ? countHookLines(sentinel, entry, masters) : Number(hasHookLine(seen.watches.record)),
  ])
  const isListed = typeof clients === 'string'
  const watches = { ...seen.watches, hasListener: isListed ? listsListener(clients) : undefined, hookLines }
  const users = isListed && watches.sentinels.length > 0 ? await peerUsersAt(sentinel, entry, clients) : []
  const verdicts = await Promise.all(
    users.map(async (user) => ({ user, denied: await deniedTo(user, ELECTION, sentinel, entry) })),
  )
  const peerUsers = verdicts.flatMap(({ user, denied }) => (denied ? [{ user, denied }] : []))
  return { ...sentinel, seen: { ...seen, watches, peerUsers } }
}

/** Why a node would reject a replica that has these credentials. */
const rejectionBy = async (peer: Address, asReplica: Entry, entry: Entry): Promise<string | undefined> => {
  // AUTH is sent by itself, because `visit` tolerates the error of a server without a password and a replica does not.
  const auth = authCommand(asReplica)
  const verdict = auth && (await ask(peer, { ...asReplica, username: undefined, password: undefined }, ...auth))
  if (verdict instanceof Error) return reasonOf(verdict)
  // Without arguments REPLCONF changes nothing, and it needs a permission that every replica must have.
  const answer = await visit(peer, asReplica, [['REPLCONF']])
  if (answer.type === 'unreached') return answer.layer === 'password' ? answer.reason : undefined
  const [refusal] = answer.replies.filter(isForbidden)
  if (refusal) return reasonOf(refusal)
  // A real PSYNC would start a full copy. The present links outlast the loss of this permission.
  const denied = await deniedTo(asReplica.username ?? 'default', [['PSYNC', '?', '-1']], peer, entry)
  return denied?.length ? 'NOPERM this user may not call PSYNC' : undefined
}

/** Any node can become the master, so a node's replication credentials are tried on the others; on this many at most. */
export const MOST_PEERS = 8

const examineReplication = async (node: NodeSeen, observation: Observation, entry: Entry): Promise<NodeSeen> => {
  const { seen } = node
  if (seen.type === 'unreached' || seen.examined?.config.masterauth === undefined) return node
  const login = replicationLogin(seen.examined.config)
  const asReplica = { ...entry, username: login?.username, password: login?.password }
  const peers = answering(observation).filter(({ word }) => word.info.run_id !== seen.info.run_id)
  const rejections = peers.slice(0, MOST_PEERS).map(async ({ host, port }) => {
    const reason = await rejectionBy({ host, port }, asReplica, entry)
    return reason === undefined ? [] : [{ host, port, reason }]
  })
  const rejectedBy = (await Promise.all(rejections)).flat()
  return { ...node, seen: { ...seen, examined: { ...seen.examined, rejectedBy } } }
}

type Entries = Readonly<Record<'sentinel' | 'node', Entry>>

/** The hook authenticates as its sentinel does. */
const examineHook = async (observation: Observation, entries: Entries): Promise<MissingRules[]> => {
  if (!watching(observation).some(({ says }) => hasFailoverHook(says))) return []
  const has = { tls: entries.sentinel.tls !== undefined, listener: usesListener(observation) }
  const missing = async (kind: keyof Entries, { host, port }: Address, user: string): Promise<MissingRules[]> => {
    const commands = hookCommands(`${kind}s`, has)
    const denied = await deniedTo(user, commands, { host, port }, entries[kind])
    const rules = aclRules(commands.filter((command) => denied?.includes(nameOf(command))))
    if (rules.length === 0) return []
    // A server rejects a channel's rule for a user who has all channels.
    const { channels } = asRecord(await ask({ host, port }, entries[kind], 'ACL', 'GETUSER', user))
    const hasAllChannels = channels === '&*' || channels === '*'
    return [{ host, port, user, rules: rules.filter((rule) => !(hasAllChannels && rule.startsWith('&'))) }]
  }
  const onNodes = answering(observation).map(({ word: { examined }, ...node }) =>
    examined?.sentinelUser === undefined ? [] : missing('node', node, examined.sentinelUser),
  )
  const onSentinels = observation.sentinels.flatMap(({ seen, ...sentinel }) =>
    seen.type === 'answered' ? (seen.peerUsers ?? []).map(({ user }) => missing('sentinel', sentinel, user)) : [],
  )
  return (await Promise.all([...onNodes, ...onSentinels])).flat()
}

/** Adds to an observation whether the servers would accept each other in a failover. */
export const examinePeers = async (observation: Observation, entry: Entries): Promise<Observation> => {
  const [sentinels, nodes] = await Promise.all([
    Promise.all(observation.sentinels.map((sentinel) => examineSentinel(sentinel, entry.sentinel))),
    Promise.all(observation.nodes.map((node) => examineReplication(node, observation, entry.node))),
  ])
  const examined = { ...observation, sentinels, nodes }
  return { ...examined, deniedToHook: await examineHook(examined, entry) }
}
