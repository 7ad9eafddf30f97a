import { executionsIn } from './executions.js'
import type { Rule } from './played.js'

/** What the client called not executed was not executed. */
export const wrongClaims: Rule = (played) => {
  const executions = executionsIn(played)
  return played.calls.flatMap((call) => {
    const { traffic, id, settled } = call
    if (settled.how !== 'rejected' || settled.outcome !== 'not-executed' || !executions(call)) return []
    return [`${traffic} ${id} was rejected as not-executed (${settled.code}), but was executed`]
  })
}
