import type { Recording } from '../../../recording/read.js'
import { type Choice, choicesIn, gaveUpWaiting, recordsIn, replacedAgain, toldOn } from '../choices.js'
import { faultsIn, isBetween, isFrozen, nodeAt } from '../notifications.js'

/** How long a write takes that was under way when the client heard that its master is none any more. */
const UNDER_WAY_MS = 100

/** How long after a choice the client has to have left a promoted node that nobody has confirmed: 3 s, and the promotion. */
const UNCONFIRMED_MS = 3500

/** What a sentinel publishes on RESET and REMOVE. */
const FORGETTING = ['+reset-master', '-monitor']

/**
 * Why a promotion did not last, as far as that is Sentinel's own doing: the reason, for a write that the promoted node
 * acknowledged at `at`.
 */
export const undoneBecause = (recording: Recording, promoted: string, at: number): string | undefined => {
  const choice = choicesIn(recording).findLast((one) => one.candidate === promoted && one.at <= at)
  if (choice === undefined) return undefined
  const isInTime = (over: number | undefined) => over !== undefined && at <= over + UNDER_WAY_MS
  if (isInTime(forgottenAt(recording, choice))) return 'the leading sentinel failed before it announced the promotion'
  if (isInTime(undoneAt(recording, choice)))
    return 'the leading sentinel was frozen or partitioned before it announced the promotion'
  if (isInTime(reversedAt(recording, choice))) return 'the leader of the previous failover reversed this one'
  if (recording.run.client.failover.promote === 'early' && isInTime(endedAt(recording, choice)))
    return 'the new master crashed or froze before a sentinel recorded the promotion'
  return undefined
}

/** When the promoted node itself ended or froze, while nobody but its leader knew of the promotion, and that not yet for certain. */
const endedAt = (recording: Recording, choice: Choice): number | undefined => {
  const { at } = choice
  const node = nodeAt(recording, choice.candidate)
  const ended = recording.evidence.find(
    (line) =>
      line.at > at &&
      ((line.kind === 'exit' && line.node === node) ||
        (line.kind === 'played' && isFrozen(line) && line.on.includes(node))),
  )
  const isRecorded = recordsOf(recording, choice).some((told) => told.at < (ended?.at ?? 0))
  return isRecorded ? undefined : ended?.at
}

/** Who has recorded this promotion, and when. */
const recordsOf = (recording: Recording, { at, candidate }: Choice): readonly Choice[] =>
  recordsIn(recording).filter((told) => told.candidate === candidate && told.at > at)

/** When the leader was ended, or made to forget its failover; not where it had recorded the promotion by then. */
const forgottenAt = (recording: Recording, choice: Choice): number | undefined => {
  const { at, leader } = choice
  const lost = recording.evidence.find(
    (line) =>
      line.at > at &&
      ((line.kind === 'exit' && line.node === leader) ||
        (line.kind === 'sentinel' && line.sentinel === leader && FORGETTING.includes(line.channel))),
  )
  // What is on disk survives the sentinel's end, and not that it is told to forget it.
  const isRecorded =
    lost?.kind === 'exit' &&
    recordsOf(recording, choice).some((told) => told.leader === leader && told.at < (lost?.at ?? 0))
  return isRecorded ? undefined : lost?.at
}

/**
 * When the client undid the switch because its leader was frozen, or cut off from the promoted node, before it had recorded
 * the promotion: the connection to that sentinel is as it was.
 */
const undoneAt = (recording: Recording, choice: Choice): number | undefined => {
  const { leader } = choice
  const parted = faultsIn(recording).find(
    (fault) =>
      fault.until > choice.at &&
      ((isFrozen(fault) && fault.on.includes(leader)) || isBetween(fault, leader, nodeAt(recording, choice.candidate))),
  )
  if (parted === undefined || recordsOf(recording, choice).some((told) => told.at < parted.at)) return undefined
  return gaveUpWaiting(recording).find((at) => parted.at < at && at <= choice.at + UNCONFIRMED_MS)
}

/**
 * A sentinel that has led one failover sends the other replicas to the new master for a second or two more, and does not
 * look whether one of them has been promoted by another sentinel in the meantime. Or it takes over the new epoch, and in it
 * the master that it was about to name: the one that has just been replaced.
 */
const reversedAt = (recording: Recording, choice: Choice): number | undefined => {
  const isOfAnother = (told: Choice): boolean =>
    told.leader !== choice.leader && told.candidate === choice.candidate && told.at > choice.at
  const sentAway = toldOn(recording, '+slave-reconf-sent').find(isOfAnother)
  if (sentAway) return sentAway.at
  return replacedAgain(recording, choice) ? toldOn(recording, '+convert-to-slave').find(isOfAnother)?.at : undefined
}
