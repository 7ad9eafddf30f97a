import type { Recording, Rule } from '../../recording/read.js'
import { choicesIn, switchoversIn } from './choices.js'
import { failoversIn, samplesOf } from './loss-rules/failovers.js'
import { faultsIn, nodeAt } from './notifications.js'

/** The hook pauses the old master for up to 3 s, and can renew that when Sentinel announces the promotion, up to 3 s later. */
const MAX_PAUSE_MS = 6000

/** The periods in which a client's switchover, or that of a supervisor which was told to stop, is in charge. */
const handoversIn = (recording: Recording): readonly { readonly from: number; readonly until: number }[] => [
  ...switchoversIn(recording),
  ...recording.evidence.flatMap((line) => {
    if (line.kind !== 'fault' || line.action !== 'stop') return []
    const ends = recording.evidence.filter(
      (one) =>
        one.at >= line.at &&
        ((one.kind === 'exit' && one.node === line.node) ||
          (one.kind === 'played' && one.type === 'kill-scripts' && one.on.includes(line.node))),
    )
    return [{ from: line.at, until: Math.min(...ends.map(({ at }) => at)) }]
  }),
]

/** No data node stays paused after a failover or a switchover. */
export const leftPaused: Rule = (recording) => {
  const [handovers, failovers] = [handoversIn(recording), failoversIn(recording)]
  const tooLong = recording.evidence.flatMap((line) => {
    if (line.kind !== 'paused') return []
    const own = failovers.filter(({ master }) => master === line.node)
    const reasons = [...handovers, ...own.map(({ selectedAt }) => ({ from: selectedAt, until: selectedAt }))]
    const since = Math.max(line.since, ...reasons.filter(({ from }) => from <= line.at).map(({ until }) => until))
    return line.at - since > MAX_PAUSE_MS ? [`${line.node} was left paused for more than ${MAX_PAUSE_MS} ms`] : []
  })
  return [...new Set(tooLong)]
}

/** Only Sentinel promotes a replica. The final health check would miss a second master that Sentinel has demoted since. */
export const secondMaster: Rule = (recording) => {
  const promotions = [
    ...choicesIn(recording).map(({ at, candidate }) => ({ at, on: [nodeAt(recording, candidate)] })),
    ...faultsIn(recording).filter(({ type }) => type === 'raise'),
  ]
  return recording.run.nodes.flatMap(({ name }) =>
    samplesOf(recording, name)
      .filter(({ role, runId }, index, all) => {
        const before = all[index - 1]
        return role === 'master' && before?.role === 'slave' && before.runId === runId
      })
      .filter(({ at }, earlier) => promotions.filter((one) => one.on.includes(name) && one.at <= at).length <= earlier)
      .map(() => `${name} became a master although no sentinel had selected it`),
  )
}
