import { randomUUID } from 'node:crypto'
import type { Address } from '#library/base/address.js'
import { reasonOf } from '#library/base/excerpt.js'
import { prefixOfUser } from '#library/durable/names.js'
import { MARKER_PREFIX } from '#library/options/once.js'
import type { ResolvedSentinel } from '#library/options/resolved.js'
import { isForbidden } from './ask.js'
import type { MarkerAccess, Probe } from './observation.js'
import { type Entry, visit } from './visit.js'

/** Where the application keeps its keys. */
export interface Keyspace {
  readonly db: number
  readonly keyPrefix: string
}

export const keyspaceOf = ({ ioredis }: Pick<ResolvedSentinel, 'ioredis'>): Keyspace => ({
  db: Number(ioredis.db ?? 0),
  keyPrefix: String(ioredis.keyPrefix ?? ''),
})

export const NO_ACCESS: Probe = { mayRead: false, mayWait: false, write: { type: 'denied' } }

const isAboutKey = ({ message }: Error): boolean => /access .*\bkeys?\b/.test(message)

const writeOf = (reply: unknown): Probe['write'] => {
  if (!(reply instanceof Error)) return { type: 'accepted' }
  if (!isForbidden(reply)) return { type: 'refused', reason: reasonOf(reply as Error) }
  return { type: isAboutKey(reply) ? 'key-denied' : 'denied' }
}

/**
 * Finds out whether a node would accept a write from this user. A server checks a command when it queues it, and DISCARD
 * then drops it. For a user who may not call MULTI, XX keeps SET from creating the key.
 */
const probeKey = async (address: Address, entry: Entry, db: number, prefix: string): Promise<Probe | undefined> => {
  const key = `${prefix}${randomUUID()}`
  const commands = [['MULTI'], ['GET', key], ['SET', key, '', 'XX'], ['WAIT', '0', '1'], ['DISCARD']]
  const answer = await visit(address, entry, db === 0 ? commands : [['SELECT', String(db)], ...commands])
  if (answer.type === 'unreached') {
    // The node has just replied to INFO, so it is holding writes back, as after CLIENT PAUSE WRITE.
    const write = { type: 'refused', reason: answer.reason } as const
    return answer.layer === 'answer' ? { mayRead: true, mayWait: true, write } : undefined
  }
  const [select, , get, set, wait] = db === 0 ? ['OK', ...answer.replies] : answer.replies
  const mayRead = !isForbidden(get) || isAboutKey(get)
  // A user without access to data needs no database. Valkey can also deny a user some of the databases.
  const lacksDatabase =
    select instanceof Error && (/database|DB index/.test(select.message) || (mayRead && isForbidden(select)))
  const database = lacksDatabase && { database: { index: db, reason: reasonOf(select) } }
  return { mayRead, mayWait: !isForbidden(wait), write: writeOf(set), ...database }
}

/** A user with only its own keys still has its markers, so the write is tried among those if no `keyPrefix` is known. */
export const probe = async (
  address: Address,
  entry: Entry,
  { db, keyPrefix }: Keyspace,
): Promise<Probe | undefined> => {
  const first = await probeKey(address, entry, db, `${keyPrefix}switchmaster:doctor:`)
  if (first?.write.type !== 'key-denied' || keyPrefix !== '') return first
  return probeKey(address, entry, db, prefixOfUser(MARKER_PREFIX, entry.username))
}

/** Without these commands a write still runs once, but its reply is not stored. */
const FOR_REPLIES: readonly string[] = ['EVAL', 'EVALSHA', 'ZRANGEBYSCORE', 'ZREMRANGEBYSCORE']

/** Finds out whether this user may keep a marker. No command changes anything, even if MULTI is denied. */
export const probeMarker = async (
  address: Address,
  entry: Entry,
  prefix: string,
  isDurable: boolean,
): Promise<MarkerAccess | undefined> => {
  const key = `${prefix}${randomUUID()}`
  const commands: [string, ...string[]][] = [
    ['WATCH', key],
    ['MULTI'],
    ['EXEC'],
    // The end of the connection discards this second transaction.
    ['MULTI'],
    ['ZADD', key, 'XX', '0', 'link'],
    ['ZSCORE', key, 'link'],
    ['PEXPIRE', key, '1'],
    ['EVAL', 'return 0', '0'],
    ['EVALSHA', '0'.repeat(40), '0'],
    ['ZRANGEBYSCORE', key, '0', '0'],
    ['ZREMRANGEBYSCORE', key, '0', '0'],
  ]
  if (isDurable) commands.push(['WAIT', '0', '1'])
  const answer = await visit(address, entry, commands)
  if (answer.type === 'unreached') return undefined
  const isDenied = (reply: unknown): boolean => reply instanceof Error && /NOPERM|unknown command/.test(reply.message)
  const denied = [...new Set(commands.filter((_, index) => isDenied(answer.replies[index])).map(([name]) => name))]
  return {
    prefix,
    isKeyDenied: answer.replies.filter(isForbidden).some(isAboutKey),
    denied: denied.filter((name) => !FOR_REPLIES.includes(name)),
    deniedForReplies: denied.filter((name) => FOR_REPLIES.includes(name)),
  }
}
