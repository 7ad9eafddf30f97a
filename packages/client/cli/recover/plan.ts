import { type Address, formatAddress, sameAddress } from '#library/base/address.js'
import { hasFlag } from '#library/sentinels/answer.js'
import type { Fields } from '#library/server/info.js'
import { answering, type Observation, recordsOf, watching } from '../cluster/observation.js'
import { standingOf } from '../cluster/standing.js'
import { hasSpoken } from '../cluster/visit.js'
import { type Copy, missingNodes } from '../cluster/waiting.js'
import { bestFirst, type Candidate, candidatesOf, timeIn } from './copies.js'

interface Survey {
  /** The reachable nodes, the best first. */
  readonly copies: readonly Candidate[]
  readonly missing: readonly Address[]
}

export interface Promotion extends Survey {
  readonly type: 'promote'
  readonly chosen: Candidate
  readonly epoch: number
}

export type Plan =
  | { readonly type: 'serving'; readonly master: Address; readonly info: Fields }
  | (Survey & { readonly type: 'refused'; readonly reason: string })
  | Promotion

/** A record has no run ID until the server has replied to that sentinel. */
const isReached = ({ flags = '', runid }: Fields): boolean => Boolean(runid) && !/_down|disconnected/.test(flags)

/** Why the copies cannot be compared yet. A node that is alive and cannot be read may have the best one. */
const objectionTo = (observation: Observation, missing: readonly Address[]): string | undefined => {
  for (const node of observation.nodes) {
    const [{ seen }, address] = [node, formatAddress(node)]
    if (seen.type === 'answered') {
      if (seen.info.role === undefined) return `${address} refuses INFO. Use a user that may call it.`
      if (seen.info.loading === '1') return `${address} is loading its data. Try again when it has finished.`
    } else if (hasSpoken(seen)) {
      return `${address} is running, but refuses this command (${seen.reason}). Run switchmaster doctor.`
    } else if (missing.some((one) => sameAddress(one, node)) && recordsOf(observation, node).some(isReached)) {
      return (
        `${address} does not reply here (${seen.reason}), but a sentinel still sees it as up. ` +
        'Try again in a few seconds, or from a machine that reaches it.'
      )
    }
  }
  const isPromoting = watching(observation).some(({ says }) => says.replicas.some((one) => hasFlag(one, 'promoted')))
  return isPromoting ? 'The sentinels are promoting a replica. Try again when they have finished.' : undefined
}

/** The time outranks any epoch that a missing sentinel has counted up to, and tells a returning node when it was given up. */
const epochOf = (observation: Observation, now: number): number => {
  const times = observation.sentinels.flatMap(({ seen }) => (seen.type === 'answered' && timeIn(seen.info)) || [])
  return Math.max(Math.ceil(times.length > 0 ? Math.max(...times) : now), standingOf(observation).epoch + 1)
}

/** Decides what `recover` does. `waiting` is `undefined` if no sentinel tells, and `now` is a Unix time. */
export const planRecovery = (observation: Observation, waiting: readonly Copy[] | undefined, now: number): Plan => {
  const { master } = standingOf(observation)
  const named = answering(observation).find((node) => sameAddress(node, master))?.word
  if (master && named?.role === 'master' && named.info.loading !== '1')
    return { type: 'serving', master, info: named.info }

  const copies = bestFirst(candidatesOf(observation, waiting ?? [], now))
  const missing = missingNodes(observation, waiting ?? [])
  const refused = (reason: string): Plan => ({ type: 'refused', reason, copies, missing })
  if (waiting === undefined)
    return refused('No sentinel replies to CLIENT LIST, which shows the waiting nodes. Use a user that may call it.')
  const objection = objectionTo(observation, missing)
  if (objection) return refused(objection)
  const [chosen] = copies
  if (chosen === undefined) return refused('No data node is running or waiting. Start one, and try again.')
  const damaged = copies.filter(({ state }) => state === 'damaged').map(formatAddress)
  if (damaged.length > 0 && (chosen.state === 'blank' || chosen.state === 'damaged'))
    return refused(
      `The only data is in the damaged files of ${damaged.join(' and ')}. Repair them, or move them out of the data ` +
        'folder to give them up: see "Data is corrupted or deleted" in docs/runbook.md.',
    )
  return { type: 'promote', chosen, epoch: epochOf(observation, now), copies, missing }
}
