import type { SentinelEvent } from '../../clusters/events.js'
import { parsePromotion, parseSwitch } from '../../clusters/master.js'
import type { EvidenceLine } from '../../recording/format.js'
import type { Recording, Rule } from '../../recording/read.js'

const FORGETS = ['-monitor', '+reset-master']

/** Whether a sentinel names a node that it looks after from then on: as its master, or as a replica. */
const namesIt = ({ channel, payload }: SentinelEvent, address: string): boolean => {
  const [, name, host, port] = payload.split(' ')
  if (channel === '+slave') return name === address
  return (channel === '+monitor' || channel === '+reset-master') && `${host}:${port}` === address
}

/**
 * Returns the nodes that no sentinel knows any more. Sentinels discover replicas only through the master, so a node that
 * was not replicating during `SENTINEL REMOVE` or `RESET` on all of them is never reconfigured.
 */
const unknownNodes = ({ run, evidence }: Recording): readonly string[] => {
  const told = evidence.filter((line): line is SentinelEvent => line.kind === 'sentinel')
  const hasForgotten = (sentinel: string, address: string): boolean => {
    const own = told.filter((event) => event.sentinel === sentinel)
    const last = own.findLastIndex(({ channel }) => FORGETS.includes(channel))
    return last >= 0 && !own.slice(last).some((event) => namesIt(event, address))
  }
  return run.nodes
    .filter(({ address }) => run.sentinels.every(({ name }) => hasForgotten(name, address)))
    .map(({ name }) => name)
}

/** A change of the master, as one sentinel tells it. */
interface Change {
  readonly at: number
  readonly sentinel: string
  readonly from: string
  readonly to: string
}

/** All changes that `parse` finds in what the sentinels told. */
const changesIn = (evidence: readonly EvidenceLine[], parse: typeof parseSwitch): readonly Change[] =>
  evidence
    .filter((line): line is SentinelEvent => line.kind === 'sentinel')
    .flatMap((event) => {
      const change = parse(event)
      return change ? [{ at: event.at, sentinel: event.sentinel, from: change.from, to: change.to }] : []
    })

/** The sentinels that name another master than the rest for good, by Sentinel's own doing. */
const leftBehind = (evidence: readonly EvidenceLine[]): readonly string[] => {
  const leaders = [...reversed(evidence), ...forgetful(evidence), ...tied(evidence)]
  const masters = new Map(changesIn(evidence, parseSwitch).map(({ sentinel, to }) => [sentinel, to]))
  // A sentinel that hears such a leader first takes over its master, under the epoch that all others have too.
  return leaders.flatMap((leader) => {
    const side = [...masters.keys()].filter((sentinel) => masters.get(sentinel) === masters.get(leader))
    return 2 * side.length < masters.size ? [leader, ...side] : [leader]
  })
}

/**
 * `SENTINEL RESET` on one that has recorded its promotion, and not ended the failover: it keeps the old master under the
 * new epoch, which is that of all others.
 */
const forgetful = (evidence: readonly EvidenceLine[]): readonly string[] => {
  const switches = changesIn(evidence, parseSwitch)
  return changesIn(evidence, parsePromotion).flatMap(({ at, sentinel }) => {
    const reset = evidence.find(
      (line) =>
        line.kind === 'sentinel' && line.sentinel === sentinel && line.channel === '+reset-master' && line.at > at,
    )
    const next = switches.find((change) => change.sentinel === sentinel && change.at > at)
    return reset !== undefined && next === undefined ? [sentinel] : []
  })
}

/**
 * One that leads a failover from A to B counts A as its master until all replicas follow B. If another one promotes A
 * again before that, the first takes over the new epoch, finds A in it, which it has already, and goes on to B: two
 * masters under one epoch, until the next failover.
 */
const reversed = (evidence: readonly EvidenceLine[]): readonly string[] => {
  const promotions = changesIn(evidence, parsePromotion)
  const switches = changesIn(evidence, parseSwitch)
  const latest = new Map(switches.map((change) => [change.sentinel, change]))
  return [...latest.values()].flatMap(({ at, sentinel, from, to }) => {
    const own = promotions.findLast((one) => one.sentinel === sentinel && one.at <= at)
    if (own === undefined || own.from !== from || own.to !== to) return []
    const isBack = (one: Change): boolean => one.sentinel !== sentinel && one.from === to && one.to === from
    const back = promotions.find((one) => isBack(one) && one.at >= own.at && one.at <= at)
    if (back === undefined) return []
    // The others side with it, unless it was away meanwhile: then it is alone with what it has promoted.
    const wasAway = evidence.some((line) => line.kind === 'exit' && line.node === back.sentinel && line.at > back.at)
    return wasAway ? [sentinel, back.sentinel] : [sentinel]
  })
}

/**
 * `SENTINEL FAILOVER` on two in the same moment, which elects nobody: neither has heard of the other's epoch, and both take
 * the next one. The others believe whom they hear first, and an equal epoch convinces nobody any more.
 */
const tied = (evidence: readonly EvidenceLine[]): readonly string[] => {
  const epochOf = ({ sentinel, at }: Change) =>
    evidence.findLast(
      (line): line is SentinelEvent =>
        line.kind === 'sentinel' && line.sentinel === sentinel && line.channel === '+new-epoch' && line.at <= at,
    )?.payload
  const promotions = changesIn(evidence, parsePromotion).map((one) => ({ ...one, epoch: epochOf(one) }))
  const last = promotions.filter(({ epoch }) => epoch !== undefined && epoch === promotions.at(-1)?.epoch)
  return new Set(last.map(({ to }) => to)).size > 1 ? last.map(({ sentinel }) => sentinel) : []
}

const WITHIN_MS = 60_000

const reportIn = (evidence: readonly EvidenceLine[]) => evidence.find((line) => line.kind === 'health')

/** Why a problem does not heal, where that is Sentinel's own doing. */
const excuses = (recording: Recording): ((problem: string) => string | undefined) => {
  const behind = leftBehind(recording.evidence)
  const [unknown] = unknownNodes(recording)
  return (problem) => {
    const sentinel = behind.find((one) => problem.startsWith(`${one}: `))
    if (sentinel)
      return `${sentinel} permanently reports a different master: its failover was reversed, reset or tied with another`
    if (unknown === undefined) return undefined
    const isMasterToo = problem.endsWith(' are both masters') && problem.split(' ').includes(unknown)
    if (!isMasterToo && !/ knows \d+ of \d+ replicas$/.test(problem)) return undefined
    return `no sentinel knows ${unknown} any more: all of them were reset while it was not a replica`
  }
}

/** The cluster heals by itself once the faults are over. */
export const healthy: Rule = (recording) => {
  const report = reportIn(recording.evidence)
  if (report === undefined) return ['the health of the cluster was not recorded']
  if (report.problems.length === 0) {
    const took = report.at - report.since
    return took > WITHIN_MS ? [`the cluster took ${Math.round(took)} ms to recover`] : []
  }
  const excuse = excuses(recording)
  const problems = report.problems.filter((problem) => excuse(problem) === undefined)
  return problems.length === 0 ? [] : [`the cluster did not recover: ${problems.join('; ')}`]
}

/** What does not heal by Sentinel's own doing. */
export const unhealed: Rule = (recording) => {
  const problems = reportIn(recording.evidence)?.problems ?? []
  const excuse = excuses(recording)
  return [...new Set(problems.flatMap((problem) => excuse(problem) ?? []))]
}
