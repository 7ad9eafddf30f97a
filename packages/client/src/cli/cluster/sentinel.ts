import type { Address } from '../../base/address.js'
import { asRecord, asRecords } from '../../sentinels/answer.js'
import { type Fields, parseInfo } from '../../server/info.js'
import { clockAhead } from './clock-ahead.js'
import type { SentinelSeen, SentinelWord, Watched } from './observation.js'
import { refusedOf } from './refused.js'
import { type Answered, type Entry, visit } from './visit.js'

type Commands = ReadonlyArray<readonly string[]>

const questions = (name: string): Commands => [
  ['SENTINEL', 'MYID'],
  ['INFO'],
  ['SENTINEL', 'GET-MASTER-ADDR-BY-NAME', name],
  ['SENTINEL', 'MASTER', name],
  ['SENTINEL', 'SENTINELS', name],
  ['SENTINEL', 'REPLICAS', name],
  ['SENTINEL', 'CKQUORUM', name],
]

/** Valkey 8 renamed the field that says whether a server is a sentinel. */
const modeOf = (info: Fields): string | undefined => info.server_mode ?? info.redis_mode

const textOf = (reply: unknown): string => (reply instanceof Error ? reply.message : String(reply))

const watchedOf = ([master, record, sentinels, replicas, quorum]: readonly unknown[]): Watched | undefined => {
  if (!Array.isArray(master)) return undefined
  const [ip, port] = [String(master[0]), String(master[1])]
  return {
    master: { host: ip, port: Number(port) },
    // The rest takes a right of its own.
    record: { ip, port, ...asRecord(record) },
    sentinels: asRecords(sentinels),
    replicas: asRecords(replicas),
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

/** Asks one sentinel all there is to ask, in one round trip. `tries` are commands that matter by whether they are refused. */
export const askSentinel = async (
  { host, port }: Address,
  name: string,
  entry: Entry,
  tries: Commands,
): Promise<SentinelSeen> => {
  const asked = [...questions(name), ...tries]
  const answer = await visit({ host, port }, entry, asked)
  if (answer.type === 'unreached') return { host, port, seen: answer }
  const [, info] = answer.replies
  // A data node knows neither these commands nor this mode.
  if (info instanceof Error || modeOf(parseInfo(info)) === 'sentinel') {
    return { host, port, seen: wordOf(asked, answer) }
  }
  return { host, port, seen: { type: 'unreached', layer: 'answer', reason: 'it is not a sentinel' } }
}
