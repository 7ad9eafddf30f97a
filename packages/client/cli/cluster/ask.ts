import type { Address } from '#library/base/address.js'
import { reasonOf } from '#library/base/excerpt.js'
import { asRecord, asRecords, asReplicaRecords, hiddenCountOf, questions } from '#library/sentinels/answer.js'
import type { Commands } from '#library/server/exchange.js'
import { type Fields, numberIn, parseInfo } from '#library/server/info.js'
import type { NodeSeen, SentinelSeen, SentinelWord, Watched } from './observation.js'
import { type Answered, type Entry, visit } from './visit.js'

export const isForbidden = (reply: unknown): reply is Error =>
  reply instanceof Error && reply.message.startsWith('NOPERM')

const isWord = (word: string): boolean => /^[A-Z-]+$/.test(word) && word !== 'NO'

/** A command and its subcommand, without the arguments. */
export const nameOf = (command: readonly string[]): string => command.slice(0, 2).filter(isWord).join(' ')

/** The commands that were sent and denied by the ACL. */
export const refusedOf = (commands: Commands, replies: readonly unknown[]): string[] =>
  commands.filter((_, index) => isForbidden(replies[index])).map(nameOf)

/** By how much the clock of a server is ahead of this machine's, from the INFO that has just come in. */
export const clockAhead = (info: Fields, roundTripMs: number): number | undefined => {
  const usec = numberIn(info, 'server_time_usec')
  return usec === undefined ? undefined : Math.round(usec / 1000 - (Date.now() - roundTripMs / 2))
}

/** The role in Redis' own word. Where the user may not call ROLE, INFO tells it. */
const roleOf = (role: unknown, info: Record<string, string>): string =>
  Array.isArray(role) ? String(role[0]) : (info.role ?? 'unknown')

/** Asks a data node who it is. */
export const askNode = async ({ host, port }: Address, entry: Entry): Promise<NodeSeen> => {
  const answer = await visit({ host, port }, entry, [['ROLE'], ['INFO']])
  if (answer.type === 'unreached') return { host, port, seen: answer }
  const [role, text] = answer.replies
  if (text instanceof Error && text.message.startsWith('BUSY '))
    return { host, port, seen: { type: 'unreached', layer: 'answer', reason: reasonOf(text).replace(/\.$/, '') } }
  const info = parseInfo(text)
  const { roundTripMs } = answer
  return { host, port, seen: { type: 'answered', role: roleOf(role, info), info, roundTripMs, examined: undefined } }
}

/** Valkey 8 renamed the field that says whether a server is a sentinel. */
const modeOf = (info: Fields): string | undefined => info.server_mode ?? info.redis_mode

const textOf = (reply: unknown): string => (reply instanceof Error ? reply.message : String(reply))

const watchedOf = ([master, record, sentinels, replicas, quorum]: readonly unknown[]): Watched | undefined => {
  if (!Array.isArray(master)) return undefined
  const [ip, port] = [String(master[0]), String(master[1])]
  return {
    master: { host: ip, port: Number(port) },
    // SENTINEL MASTER needs its own permission, so the record may be empty.
    record: { ip, port, ...asRecord(record) },
    sentinels: asRecords(sentinels),
    replicas: asReplicaRecords(replicas),
    hiddenCount: hiddenCountOf(asRecord(record), replicas),
    quorum: textOf(quorum),
  }
}

/** INFO has a line for each master: `master0:name=mymaster,status=ok,...`. */
const mastersIn = (info: Fields): string[] =>
  Object.entries(info).flatMap(([key, text]) => (/^master\d+$/.test(key) && /^name=(.*),status=/.exec(text)?.[1]) || [])

const wordOf = (asked: Commands, { replies, roundTripMs }: Answered): SentinelWord => {
  const [id, info, ...aboutMaster] = replies
  const fields = parseInfo(info)
  return {
    type: 'answered',
    id: typeof id === 'string' ? id : undefined,
    info: fields,
    clockAheadMs: clockAhead(fields, roundTripMs),
    refused: refusedOf(asked, replies),
    masters: info instanceof Error ? undefined : mastersIn(fields),
    watches: watchedOf(aboutMaster),
  }
}

/** Queries one sentinel in one round trip. `tries` are sent only to find out whether the ACL denies them. */
export const askSentinel = async (
  { host, port }: Address,
  name: string,
  entry: Entry,
  tries: Commands,
): Promise<SentinelSeen> => {
  const asked = [['SENTINEL', 'MYID'], ['INFO'], ...questions(name), ['SENTINEL', 'CKQUORUM', name], ...tries]
  const answer = await visit({ host, port }, entry, asked)
  if (answer.type === 'unreached') return { host, port, seen: answer }
  const [, info] = answer.replies
  // A data node knows neither these commands nor this mode.
  if (info instanceof Error || modeOf(parseInfo(info)) === 'sentinel') {
    return { host, port, seen: wordOf(asked, answer) }
  }
  return { host, port, seen: { type: 'unreached', layer: 'answer', reason: 'it is not a sentinel' } }
}
