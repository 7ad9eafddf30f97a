import type { Address } from '../../base/address.js'
import { sleep } from '../../base/sleep.js'
import { asRecord } from '../../sentinels/answer.js'
import { type Fields, numberIn, parseInfo } from '../../server/info.js'
import { clockAhead } from '../cluster/clock-ahead.js'
import { askNode } from '../cluster/node.js'
import type { Examined, Forbidden, NodeSeen } from '../cluster/observation.js'
import { isForbidden, refusedOf } from '../cluster/refused.js'
import { type Entry, visit } from '../cluster/visit.js'
import { deniedTo } from './permissions.js'
import { CLIENT, SENTINEL, SWITCHOVER, sentinelUsersIn } from './rights.js'

/** The settings that the checks need. No finding may quote `masterauth`. */
const SETTINGS = [
  'bind',
  'save',
  'appendonly',
  'client-output-buffer-limit',
  'repl-backlog-size',
  'min-replicas-to-write',
  'min-replicas-max-lag',
  'notify-keyspace-events',
  'masteruser',
  'masterauth',
] as const

/** Between two looks at how far the replication stream has come. */
const BETWEEN_MS = 500

const offsetIn = (info: Fields): number => numberIn(info, 'master_repl_offset') ?? 0

interface FirstLook {
  readonly config: Fields
  readonly forbidden: Pick<Forbidden, 'client'>
  readonly isAdministrator: boolean
  readonly user: string
  readonly sentinelUser: string | undefined
}

const lookAtSettings = async (address: Address, entry: Entry): Promise<FirstLook | undefined> => {
  const settings = SETTINGS.map((name) => ['CONFIG', 'GET', name])
  const answer = await visit(address, entry, [['ACL', 'WHOAMI'], ['CLIENT', 'LIST'], ...CLIENT, ...settings])
  if (answer.type === 'unreached') return undefined
  const [user, clients, ...more] = answer.replies
  const values = more.slice(CLIENT.length)
  return {
    config: Object.assign({}, ...values.filter(Array.isArray).map(asRecord)),
    forbidden: { client: refusedOf(CLIENT, more) },
    isAdministrator: !values.some(isForbidden),
    user: String(user),
    sentinelUser: sentinelUsersIn(String(clients))[0],
  }
}

const lookAgain = async (address: Address, entry: Entry, { user, sentinelUser, isAdministrator }: FirstLook) => {
  const [answer, switchover, sentinel] = await Promise.all([
    visit(address, entry, [['INFO', 'replication']]),
    isAdministrator ? deniedTo(user, SWITCHOVER, address, entry) : ['CONFIG GET'],
    sentinelUser === undefined ? [] : deniedTo(sentinelUser, SENTINEL, address, entry),
  ])
  if (answer.type === 'unreached') return undefined
  return { offset: offsetIn(parseInfo(answer.replies[0])), switchover, sentinel }
}

/** Asks a data node for all that a check wants to know. Takes half a second more than {@link askNode}. */
export const examineNode = async (address: Address, entry: Entry): Promise<NodeSeen> => {
  const { clock } = entry
  const node = await askNode(address, entry)
  if (node.seen.type === 'unreached') return node
  const { info, roundTripMs } = node.seen
  const clockAheadMs = clockAhead(info, roundTripMs)
  const seenAt = clock.now()
  const first = await lookAtSettings(address, entry)
  if (first === undefined) return node
  await sleep(clock, Math.max(0, BETWEEN_MS - (clock.now() - seenAt)))
  const second = await lookAgain(address, entry, first)
  const grown = second && ((second.offset - offsetIn(info)) * 1000) / (clock.now() - seenAt)
  const examined: Examined = {
    config: first.config,
    sentinelUser: first.sentinelUser,
    clockAheadMs,
    bytesPerSecond: grown === undefined ? undefined : Math.max(0, Math.round(grown)),
    forbidden: { ...first.forbidden, switchover: second?.switchover ?? [], sentinel: second?.sentinel ?? [] },
  }
  return { ...node, seen: { ...node.seen, examined } }
}
