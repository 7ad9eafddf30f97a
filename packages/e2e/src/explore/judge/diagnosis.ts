import { executionsIn } from './executions.js'
import { Explainer } from './explainer.js'
import { type Acknowledged, isAcknowledged, type Played } from './played.js'

/** Writes that were issued and acknowledged within the same 10 ms share a diagnosis, because a batch can be very large. */
const groupOf = ({ issuedAt, settled }: Acknowledged): string =>
  `${settled.server} ${Math.floor(issuedAt / 10)} ${Math.floor(settled.at / 10)}`

/** Counts the missing writes by their likely cause. This helps a reader, and has no part in the verdict. */
export const diagnose = (played: Played, missing: readonly Acknowledged[]): Readonly<Record<string, number>> => {
  const reasons: Record<string, number> = {}
  if (missing.length === 0) return reasons
  const executions = executionsIn(played)
  const run = played.run.class === 'healthy' ? { ...played.run, class: 'planned' as const } : played.run
  const explainer = new Explainer({ ...played, run }, played.calls.filter(isAcknowledged).filter(executions))
  for (const group of Map.groupBy(missing, groupOf).values()) {
    const why = group[0] && explainer.explain(group[0])
    if (why?.explained) reasons[why.reason] = (reasons[why.reason] ?? 0) + group.length
  }
  return reasons
}
