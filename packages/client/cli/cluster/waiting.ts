// A data node that the server scripts may not start does not listen. It describes its files in the name of a connection to
// each sentinel: switchmaster-waiting,ADDRESS,STATE,SINCE,ROLE,SAVED,HISTORY,OFFSET,MASTER-NAME. Version 0.4.0 ends at STATE.
import { type Address, formatAddress, sameAddress } from '#library/base/address.js'
import { deniedTo } from '../doctor/permissions.js'
import { entryOf } from './gather.js'
import { type Observation, watching } from './observation.js'
import { type Entry, visit } from './visit.js'

/** From the best to the worst. `standby` is complete, but has `replica-priority 0`. */
export const COPY_STATES = ['data', 'standby', 'incomplete', 'blank', 'damaged'] as const

export type CopyState = (typeof COPY_STATES)[number]

export const COPY_WORDS: Readonly<Record<CopyState, string>> = {
  data: 'complete',
  standby: 'complete, priority 0',
  incomplete: 'incomplete',
  blank: 'empty',
  damaged: 'damaged',
}

/** What a node has of the data. Times are Unix times in seconds. */
export interface Copy extends Address {
  readonly state: CopyState
  readonly wasMaster: boolean
  /** Its replication ID, and its offset in that history. */
  readonly history: string | undefined
  readonly offset: number
  /** When it first had that ID. */
  readonly since: number | undefined
  /** Until when it was current. */
  readonly currentUntil: number | undefined
}

const NAME = / name=switchmaster-waiting,([^\s,]+):(\d+),(\S+)/

const copyIn = (line: string, masterName: string): { copy: Copy; isOurs: boolean } | undefined => {
  const [, host, port, rest = ''] = NAME.exec(line) ?? []
  const [word, since, role, saved, history, offset, ...name] = rest.split(',')
  const state = COPY_STATES.find((known) => known === word)
  if (host === undefined || state === undefined || (name.length > 0 && name.join() !== masterName)) return undefined
  const copy = {
    host,
    port: Number(port),
    state,
    wasMaster: role === 'master',
    history: history && history !== '-' ? history : undefined,
    offset: Number(offset) || 0,
    since: Number(since) || undefined,
    currentUntil: Number(saved) || undefined,
  }
  return { copy, isOurs: name.length > 0 }
}

const ageOf = (line: string): number => Number(/ age=(\d+)/.exec(line)?.[1] ?? 0)

const userOf = (line: string): string => / user=(\S+)/.exec(line)?.[1] ?? ''

const boardsIn = (list: string): string[] => list.split('\n').filter((line) => NAME.test(line))

/** The waiting nodes in the sentinels' replies to CLIENT LIST, each by its newest connection of a trusted user. */
export const waitingIn = (
  lists: readonly string[],
  { name, nodes }: Observation,
  trusted: readonly string[],
): Copy[] => {
  const lines = lists.flatMap(boardsIn).filter((line) => trusted.includes(userOf(line)))
  const copies = new Map<string, Copy>()
  for (const line of lines.sort((a, b) => ageOf(b) - ageOf(a))) {
    const found = copyIn(line, name)
    if (found === undefined) continue
    if (found.isOurs || nodes.some((node) => sameAddress(node, found.copy)))
      copies.set(formatAddress(found.copy), found.copy)
  }
  return [...copies].sort(([a], [b]) => a.localeCompare(b, 'en')).map(([, copy]) => copy)
}

/** What the server scripts send to a sentinel while a node waits. No application's user may do both. */
const OF_SCRIPTS = [
  ['CLIENT', 'SETNAME', ''],
  ['CLIENT', 'LIST'],
]

/** Any user can name its connection with HELLO, so only `default`, this command's user and that of the scripts count. */
const askBoards = async (sentinel: Address, entry: Entry): Promise<{ list: string; trusted: string[] }[]> => {
  const answer = await visit(sentinel, entry, [['CLIENT', 'LIST', 'TYPE', 'normal']])
  const [list] = answer.type === 'answered' ? answer.replies : []
  if (typeof list !== 'string') return []
  const trusted = ['default', entry.username ?? 'default']
  for (const user of new Set(boardsIn(list).map(userOf))) {
    if (!trusted.includes(user) && (await deniedTo(user, OF_SCRIPTS, sentinel, entry))?.length === 0) trusted.push(user)
  }
  return [{ list, trusted }]
}

/** Asks the sentinels which nodes wait. Resolves with `undefined` if none of them lists its clients. */
export const askWaiting = async (observation: Observation, entry: Entry): Promise<Copy[] | undefined> => {
  const asked = watching(observation).map((sentinel) => askBoards(sentinel, entryOf(observation, sentinel, entry)))
  const answers = (await Promise.all(asked)).flat()
  const [lists, trusted] = [answers.map(({ list }) => list), answers.flatMap((answer) => answer.trusted)]
  return answers.length > 0 ? waitingIn(lists, observation, trusted) : undefined
}

/** The nodes that a sentinel lists, and that neither reply nor wait. */
export const missingNodes = ({ nodes }: Observation, waiting: readonly Copy[]): Address[] =>
  nodes
    .filter((node) => node.seen.type === 'unreached' && !waiting.some((copy) => sameAddress(copy, node)))
    .map(({ host, port }) => ({ host, port }))
    .sort((a, b) => formatAddress(a).localeCompare(formatAddress(b), 'en'))
