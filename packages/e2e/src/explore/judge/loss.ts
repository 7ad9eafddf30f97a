import { executionsIn } from './executions.js'
import type { Explanation } from './explainer.js'
import { Explainer } from './explainer.js'
import { type Acknowledged, isAcknowledged, type Played } from './played.js'

/** An acknowledged write that the healed cluster does not have. */
export interface Loss {
  readonly call: Acknowledged
  readonly why: Explanation
}

/** What was acknowledged and is lost, each write with the explanation for it or with what contradicts it. */
export const lossesOf = (played: Played): readonly Loss[] => {
  const executions = executionsIn(played)
  const acknowledged = played.calls.filter(isAcknowledged)
  const lost = acknowledged.filter((call) => executions(call) === 0)
  if (lost.length === 0) return []
  const kept = acknowledged.filter((call) => (executions(call) ?? 0) > 0)
  const explainer = new Explainer(played, kept)
  return lost.map((call) => ({ call, why: explainer.explain(call) }))
}
