import type { NodeSample } from '../../../clusters/sample.js'
import { disturbsCluster } from '../../../faults/fault.js'
import type { Recording } from '../../../recording/read.js'
import { failoversIn, samplesOf } from '../loss-rules/failovers.js'
import { RECONNECT_MS } from '../loss-rules/limits.js'
import { isDuring, outagesIn } from '../loss-rules/outages.js'

/** Whether each fault began on a cluster that had settled since the fault before it. */
export const hasOneFaultAtATime = ({ run, evidence }: Recording): boolean => {
  if (run.hasOneFaultPerRound) return true
  let isSettled = true
  for (const { type, on } of evidence.filter((line) => line.kind === 'played').sort((a, b) => a.at - b.at)) {
    if (type === 'settle') isSettled = on.length > 0
    else if (type === undefined || disturbsCluster(type, on.includes('client'))) {
      if (!isSettled) return false
      isSettled = false
    }
  }
  return true
}

/** Whether a client with `isolation: 'serve'` was cut off from the leader of a failover. It does not wait for the sentinels. */
export const servedThroughPartition = (recording: Recording): boolean =>
  recording.run.client.failover.isolation === 'serve' &&
  failoversIn(recording).some(({ leader, selectedAt }) =>
    outagesIn(recording).some(
      (one) =>
        one.type === 'cut' &&
        one.on.includes('client') &&
        one.on.includes(leader) &&
        isDuring(one, selectedAt - RECONNECT_MS, selectedAt),
    ),
  )

/** Whether a client of the process had reported, by this time, that it goes on without a replica, and had not taken that back. */
export const wasReducedAt = ({ reports }: Recording, at: number): boolean => {
  const changes = reports.filter((report) => report.kind === 'protection').filter((report) => report.at <= at)
  return 2 * changes.filter(({ isReplicated }) => !isReplicated).length > changes.length
}

const stateOf = ({ runId, replid, role, follows, linked }: NodeSample): string =>
  [runId, replid, role, follows, linked].join()

/** The first sample of the state in which a node ended. */
const finalState = (samples: readonly NodeSample[]): NodeSample | undefined => {
  const last = samples.at(-1)
  return last && samples[samples.findLastIndex((sample) => stateOf(sample) !== stateOf(last)) + 1]
}

/**
 * When the faults were over and every other node replicated from the final master for good; `Infinity` if that never
 * happened. The sentinels' health does not count, because one sentinel that stays behind must not stop a client.
 */
export const recoveredAt = (recording: Recording): number => {
  const { run, evidence, final } = recording
  const master = run.nodes.find(({ name }) => name === final.master)?.address
  const times = run.nodes.map(({ name }) => {
    const state = finalState(samplesOf(recording, name))
    const isInPlace = name === final.master ? state?.role === 'master' : state?.follows === master && state?.linked
    return state && isInPlace ? state.at : Infinity
  })
  return Math.max(evidence.find((line) => line.kind === 'health')?.since ?? Infinity, ...times)
}
