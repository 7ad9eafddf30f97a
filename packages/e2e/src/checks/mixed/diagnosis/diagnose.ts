import { type Acknowledged, isAcknowledged, type Recording } from '../../../recording/read.js'
import { executionsIn } from '../executions.js'
import { Explainer, type Explanation } from './explainer.js'

/** An acknowledged write that the healed cluster does not have. */
export interface Loss {
  readonly call: Acknowledged
  readonly why: Explanation
}

/** What was acknowledged and is lost, each write with the explanation for it or with what contradicts it. */
export const lossesOf = (recording: Recording): readonly Loss[] => {
  const executions = executionsIn(recording)
  const acknowledged = recording.calls.filter(isAcknowledged)
  const lost = acknowledged.filter((call) => executions(call) === 0)
  if (lost.length === 0) return []
  const kept = acknowledged.filter((call) => (executions(call) ?? 0) > 0)
  const explainer = new Explainer(recording, kept)
  return lost.map((call) => ({ call, why: explainer.explain(call) }))
}

/** Writes that were issued and acknowledged within the same 10 ms share a diagnosis, because a batch can be very large. */
const groupOf = ({ issuedAt, settled }: Acknowledged): string =>
  `${settled.server} ${Math.floor(issuedAt / 10)} ${Math.floor(settled.at / 10)}`

/** Counts the missing writes by their likely cause. This helps a reader, and has no part in the verdict. */
export const diagnose = (recording: Recording, missing: readonly Acknowledged[]): Readonly<Record<string, number>> => {
  const reasons: Record<string, number> = {}
  if (missing.length === 0) return reasons
  const executions = executionsIn(recording)
  const run = recording.run.class === 'healthy' ? { ...recording.run, class: 'planned' as const } : recording.run
  const explainer = new Explainer({ ...recording, run }, recording.calls.filter(isAcknowledged).filter(executions))
  for (const group of Map.groupBy(missing, groupOf).values()) {
    const why = group[0] && explainer.explain(group[0])
    if (why?.explained) reasons[why.reason] = (reasons[why.reason] ?? 0) + group.length
  }
  return reasons
}
