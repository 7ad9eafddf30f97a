import type { Acknowledged, Recording } from '../../../recording/read.js'
import { newsOf, raisedAt } from '../choices.js'
import { arrivedBy, faultsIn, NEWS_MS } from '../notifications.js'

/**
 * The longest that the client stays with a master that no other sentinel has confirmed: 3 s, and 8 s from when the one that
 * named it has announced it; and what a busy machine adds.
 */
const UNCONFIRMED_MS = 3000 + 8000 + 500

/**
 * Whether a sentinel that lies had named the node that took it, which somebody had made master by hand: then it can prove
 * that it is one. The client leaves it when no other sentinel has confirmed it for as long as it waits for that. `gaveUp`:
 * when it did so.
 */
export const wasLiedTo = (
  recording: Recording,
  node: string | undefined,
  gaveUp: readonly number[],
  { issuedAt, settled: { at, server } }: Acknowledged,
): boolean => {
  const heard = newsOf(recording, server).findLast((one) => one <= at)
  if (heard === undefined || node === undefined) return false
  // Who is flooded reads the last of it later.
  const told = arrivedBy(recording, server, heard)
  const isLie = faultsIn(recording).some(
    ({ fault, at: from, until }) => fault.includes(' lies ') && from <= heard && told <= until + NEWS_MS,
  )
  const left = gaveUp.find((one) => one >= heard)
  if (!isLie || left === undefined || raisedAt(recording, node, 0, at) === undefined) return false
  // While it stands still it cannot leave.
  return issuedAt <= left && arrivedBy(recording, server, left) - heard <= UNCONFIRMED_MS
}
