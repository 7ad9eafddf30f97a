import { isDeepStrictEqual } from 'node:util'
import { systemClock as clock } from '#library/base/clock.js'
import { reasonOf } from '#library/base/excerpt.js'
import { sleep } from '#library/base/sleep.js'
import { HOLDING_LIST_PATTERN } from '#library/durable/names.js'
import { MARKER_PREFIX } from '#library/options/once.js'
import type { Commands } from '#library/server/exchange.js'
import { keysByDatabase } from '#library/server/info.js'
import type { HoldingLists, Observation, StrandedList } from '../cluster/observation.js'
import { masterNode } from '../cluster/standing.js'
import { type Entry, withConnection } from '../cluster/visit.js'

/** A running client empties its list as soon as the element arrives, if the master accepts writes. */
const STRANDED_AFTER_MS = 1000

/** One such step occupies the server for about a millisecond. */
const SCAN_OPTIONS = ['MATCH', HOLDING_LIST_PATTERN, 'COUNT', '1000', 'TYPE', 'list']

export const SHOWN_ELEMENTS = 3

/** Runs commands in a database. If that cannot be selected, each reply is the error. */
type Send = (db: number, commands: Commands) => Promise<readonly unknown[]>

/** The search adds to this as it goes, so that a timeout keeps what it has found. */
interface Results {
  readonly stranded: StrandedList[]
  readonly gaps: string[]
}

/** The keys of one database that have the form of a holding list's name. */
const scan = async (send: Send, db: number, deadline: number, gaps: string[]): Promise<string[]> => {
  const keys = new Set<string>()
  let cursor = '0'
  do {
    const [reply] = await send(db, [['SCAN', cursor, ...SCAN_OPTIONS]])
    if (!Array.isArray(reply)) {
      gaps.push(`Database ${db} could not be searched with SELECT and SCAN (${reasonOf(reply)}).`)
      return [...keys]
    }
    cursor = reply[0]
    for (const key of reply[1]) keys.add(key)
  } while (cursor !== '0' && clock.now() < deadline)
  if (cursor !== '0') gaps.push(`Database ${db} was searched only in part. Raise --timeout to search all of it.`)
  return [...keys]
}

const read = (send: Send, db: number, keys: readonly string[]): Promise<readonly unknown[]> =>
  send(
    db,
    keys.map((key) => ['LRANGE', key, '0', String(SHOWN_ELEMENTS)]),
  )

/** A batch writes first with a script or ZADD, which only a pause can block. A read-only user has no test write to show that. */
const isPaused = async (send: Send): Promise<boolean> => {
  const [clients] = await send(0, [['CLIENT', 'LIST']])
  return / flags=\w*b.* cmd=(?:eval|zadd)/.test(String(clients))
}

interface Search {
  readonly databases: readonly number[]
  readonly prefixes: readonly string[]
  readonly deadline: number
  readonly refusesWrites: boolean
}

const search = async (send: Send, plan: Search, { stranded, gaps }: Results): Promise<void> => {
  const candidates = []
  for (const db of plan.databases) {
    const found = await scan(send, db, plan.deadline, gaps)
    const keys = found.filter((key) => plan.prefixes.some((prefix) => key.includes(prefix)))
    if (keys.length > 0) candidates.push({ db, keys, before: await read(send, db, keys) })
  }
  if (candidates.length === 0) return
  await sleep(clock, STRANDED_AFTER_MS)
  const isStalled = plan.refusesWrites || (await isPaused(send))
  for (const { db, keys, before } of candidates) {
    const after = await read(send, db, keys)
    for (const [index, key] of keys.entries()) {
      const [elements, list] = [after[index], `${key} in database ${db}`]
      if (!Array.isArray(elements)) gaps.push(`${list} could not be read (${reasonOf(elements)}).`)
      else if (elements.length === 0 || !isDeepStrictEqual(elements, before[index])) continue
      else if (isStalled) gaps.push(`${list} may belong to a running client, because the master accepts no writes now.`)
      else stranded.push({ db, key, elements })
    }
  }
}

/** Searches the master for holding lists that keep their elements. The scan ends after `limitMs`. */
export const findHoldingLists = async (observation: Observation, entry: Entry): Promise<HoldingLists> => {
  const master = masterNode(observation)
  if (master?.word.info.role === undefined)
    return { stranded: [], gaps: ['The search needs a master that replies to INFO.'] }
  // The small databases come first, so that a large one does not use up their time.
  const databases = [...keysByDatabase(master.word.info)].sort(([, a], [, b]) => a - b).map(([db]) => db)
  const results: Results = { stranded: [], gaps: [] }
  if (databases.length === 0) return results
  const prefixes = [MARKER_PREFIX, observation.once?.marker.prefix ?? MARKER_PREFIX]
  const refusesWrites = master.examined.probe?.write.type === 'refused'
  const limitMs = 2 * entry.limitMs + STRANDED_AFTER_MS
  const failure = await withConnection(master, { ...entry, limitMs }, async (connection, signal) => {
    let selected = 0
    const send: Send = async (db, commands) => {
      const [reply] = db === selected ? [] : (await connection.send([['SELECT', String(db)]], signal)).replies
      if (reply instanceof Error) return commands.map(() => reply)
      selected = db
      return (await connection.send(commands, signal)).replies
    }
    await search(send, { databases, prefixes, refusesWrites, deadline: clock.now() + entry.limitMs }, results)
    connection.socket.destroy()
  })
  if (failure) results.gaps.push(`The search did not finish (${failure.reason}).`)
  return results
}
