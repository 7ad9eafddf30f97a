import { executionsIn } from './executions.js'
import type { Rule } from './played.js'

/** Nothing is executed twice, unless `resend: 'all'` asks for it. */
export const repeated: Rule = (played) => {
  if (played.run.client.resend === 'all') return []
  const executions = executionsIn(played)
  return played.calls.flatMap((call) => {
    const times = executions(call) ?? 0
    return times > 1 ? [`${call.traffic} ${call.id} was executed ${times} times`] : []
  })
}
