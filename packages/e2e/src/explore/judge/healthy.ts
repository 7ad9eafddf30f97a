import type { EvidenceLine } from '../record.js'
import { leftBehind } from './left-behind.js'
import type { Played, Rule } from './played.js'
import { unknownNodes } from './unknown-nodes.js'

const WITHIN_MS = 60_000

const reportIn = (evidence: readonly EvidenceLine[]) => evidence.find((line) => line.kind === 'health')

/** Why a problem does not heal, where that is Sentinel's own doing. */
const excuses = (played: Played): ((problem: string) => string | undefined) => {
  const behind = leftBehind(played.evidence)
  const [unknown] = unknownNodes(played)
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
export const healthy: Rule = (played) => {
  const report = reportIn(played.evidence)
  if (report === undefined) return ['the health of the cluster was not recorded']
  if (report.problems.length === 0) {
    const took = report.at - report.since
    return took > WITHIN_MS ? [`the cluster took ${Math.round(took)} ms to recover`] : []
  }
  const excuse = excuses(played)
  const problems = report.problems.filter((problem) => excuse(problem) === undefined)
  return problems.length === 0 ? [] : [`the cluster did not recover: ${problems.join('; ')}`]
}

/** What does not heal by Sentinel's own doing. */
export const unhealed: Rule = (played) => {
  const problems = reportIn(played.evidence)?.problems ?? []
  const excuse = excuses(played)
  return [...new Set(problems.flatMap((problem) => excuse(problem) ?? []))]
}
