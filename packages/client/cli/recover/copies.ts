import { formatAddress, sameAddress } from '#library/base/address.js'
import { type Fields, keysIn, numberIn } from '#library/server/info.js'
import { replicationIn } from '#library/server/replication.js'
import { answering, type Observation } from '../cluster/observation.js'
import { COPY_STATES, type Copy } from '../cluster/waiting.js'

/** The data of a node that runs or waits. */
export interface Candidate extends Copy {
  readonly isRunning: boolean
  /** Only a running node tells these. */
  readonly keys?: number
  readonly formerHistory?: string
}

/** In a pod, the scripts set priority 0 for a while. Elsewhere it is the operator's choice. */
const isStandby = (info: Fields): boolean =>
  info.slave_priority === '0' && !info.config_file?.includes('/run/switchmaster/')

/** A server's clock as a Unix time, which is the one that the scripts' times are comparable with. */
export const timeIn = (info: Fields): number | undefined => {
  const usec = numberIn(info, 'server_time_usec')
  return usec === undefined ? undefined : usec / 1e6
}

const describe = (info: Fields, now: number): Omit<Candidate, 'host' | 'port'> => {
  const { role, hasNeverSynced, history, formerHistory, offset } = replicationIn(info)
  const keys = keysIn(info)
  const state = keys === 0 ? 'blank' : isStandby(info) ? 'standby' : 'data'
  const known = { state, keys, isRunning: true, wasMaster: role === 'master', since: undefined } as const
  if (hasNeverSynced) return { ...known, history: undefined, offset: 0, currentUntil: undefined }
  // A link that a dead machine has left open stays up for a minute.
  const idleFor = numberIn(info, 'master_link_down_since_seconds') ?? numberIn(info, 'master_last_io_seconds_ago') ?? 0
  // A master that the sentinels do not name may have been replaced at any time.
  const currentUntil = role === 'master' ? undefined : Math.floor((timeIn(info) ?? now) - idleFor)
  return { ...known, history, formerHistory, offset, currentUntil }
}

/** What each reachable node has. A replica that has not replicated since its start is best described by its supervisor. */
export const candidatesOf = (observation: Observation, waiting: readonly Copy[], now: number): Candidate[] => {
  const running = answering(observation).map(({ host, port, word: { info } }): Candidate => {
    const own = { host, port, ...describe(info, now) }
    const shown = own.history === undefined ? waiting.find((copy) => sameAddress(copy, own)) : undefined
    return { ...own, ...shown }
  })
  const others = waiting.filter((copy) => !running.some((node) => sameAddress(node, copy)))
  return [...running, ...others.map((copy) => ({ ...copy, isRunning: false }))]
}

/**
 * Makes a later history sort higher. The scripts record when each began, but a running node does not. Then a history is
 * later than the one that it was forked from, and otherwise the one that was current last.
 */
const historyRank = (all: readonly Candidate[], rivals: readonly Candidate[]): ((copy: Candidate) => number[]) => {
  const within = (...ids: ReadonlyArray<string | undefined>): Candidate[] =>
    all.filter(({ history }) => history !== undefined && ids.includes(history))
  const began = ({ history }: Candidate): number => Math.min(...within(history).map(({ since }) => since ?? Infinity))
  if (rivals.every((copy) => began(copy) < Infinity)) return (copy) => [began(copy)]
  return ({ history }) => {
    const lineage = within(history, ...within(history).map(({ formerHistory }) => formerHistory))
    const isForked = rivals.some(({ formerHistory }) => formerHistory === history)
    return [Number(!isForked), Math.max(...lineage.map(({ currentUntil = 0 }) => currentUntil))]
  }
}

const descending = (a: readonly number[], b: readonly number[]): number =>
  a.map((value, index) => (b[index] ?? 0) - value).find((difference) => difference !== 0) ?? 0

/** Sorts the copies in the order of the server scripts, the best first. One without a history is compared by time. */
export const bestFirst = (all: readonly Candidate[]): Candidate[] =>
  COPY_STATES.flatMap((state) => {
    const rivals = all.filter((copy) => copy.state === state)
    const placed = rivals.filter(({ history }) => history !== undefined)
    const ofHistory = historyRank(all, placed)
    const latest = Math.max(...placed.map(({ currentUntil = 0 }) => currentUntil))
    const rank = (copy: Candidate): number[] =>
      placed.includes(copy)
        ? [latest, 1, ...ofHistory(copy), Number(copy.wasMaster), copy.offset, Number(copy.isRunning)]
        : [copy.currentUntil ?? 0, 0, copy.keys ?? 0]
    return rivals.sort((a, b) => descending(rank(a), rank(b)) || formatAddress(a).localeCompare(formatAddress(b), 'en'))
  })
