import type { FaultRecord } from '../../faults/context.js'
import type { Check, Evidence } from '../writers/evidence.js'
import { type Expectations, judge, type Verdict } from '../writers/judge.js'
import { named } from '../writers/names.js'
import { enoughTraffic } from '../writers/traffic.js'
import { explainLosses, lossExplained } from './explained-loss.js'
import { isClusterEvent, type ScenarioRecording, type ScenarioVerdict } from './record.js'

/** What the checks read, out of what a run has left. */
export const evidenceOf = ({ run, ops, reads, messages, jobs, evidence, final }: ScenarioRecording): Evidence => ({
  history: {
    startedAt: run.startedAt,
    stoppedAt: run.stoppedAt,
    ops,
    // A client that was not asked to read, to subscribe or to take jobs is not judged by it.
    ...(reads.length > 0 ? { reads } : {}),
    ...(messages.length > 0 ? { messages } : {}),
    ...(jobs.length > 0 ? { jobs } : {}),
  },
  final,
  nodes: run.nodes,
  events: evidence.filter(isClusterEvent),
  // Before and after the traffic the cluster is still being put together, or being healed.
  samples: evidence
    .filter((line) => line.kind === 'sample')
    .filter(({ at }) => at >= run.startedAt && at <= run.stoppedAt),
  problems: evidence.filter((line) => line.kind === 'health').flatMap(({ problems }) => problems),
  ...(run.connections ? { connections: run.connections } : {}),
})

/** A failover is refused while another one is under way, which may be what is played. All else has to happen. */
const missingFrom = (played: readonly FaultRecord[]): FaultRecord | undefined => {
  const undone = played.filter(({ on }) => on.length === 0)
  return undone.length === played.length
    ? undone[0]
    : undone.find(({ fault }) => !fault.startsWith('SENTINEL FAILOVER'))
}

/** What makes a run worthless, whatever the client did. */
const whyUnjudged = (
  { checks, figures }: Verdict,
  evidence: Evidence,
  { maxGapMs }: Expectations,
  played: readonly FaultRecord[],
): string | undefined => {
  const missing = missingFrom(played)
  if (missing) return `a fault was not injected: ${missing.fault} (${missing.detail ?? 'no matching target'})`
  const traffic = enoughTraffic(evidence, 100)
  if (!traffic.passed) {
    const error = evidence.history.ops.findLast((op) => op.error !== undefined)?.error
    const last = error === undefined ? '' : `; last error: ${error}`
    return `only ${traffic.found} of the required 100 writes were acknowledged before the fault${last}`
  }
  const { floorMs = 0 } = figures
  if (maxGapMs !== undefined && floorMs > maxGapMs) {
    return `no server was master for ${floorMs} ms, or the machine was overloaded: no client could have met the limit`
  }
  const changes = checks.find(({ id, passed }) => id === 'master-changes' && !passed)
  if (changes) return `the sentinels changed the master ${changes.found} times instead of ${changes.expected}`
  const choice = checks.find(({ id, passed }) => id === 'promoted-node' && !passed)
  return choice && `the sentinels promoted ${choice.found} instead of ${choice.expected}`
}

/** Judges a run by what it has left, and by nothing else. */
export const judgeRun = (recorded: ScenarioRecording): ScenarioVerdict => {
  const { run } = recorded
  const evidence = evidenceOf(recorded)
  const judged = judge(run, evidence, run.expected)
  // Where nothing may be lost, or anything, no explanation counts.
  const explained = run.expected.maxLost ? [lossExplained(explainLosses(recorded, evidence))] : []
  const checks = [...judged.checks, ...explained]
  const verdict = { ...judged, checks, passed: checks.every(({ passed }) => passed) }
  const { scenario, driver, client, figures, lost } = verdict
  const about = { scenario, driver, client, figures, lost }
  if (run.trouble !== undefined) {
    const kept: Check = {
      ...named('client-completes'),
      passed: false,
      expected: 'completed',
      found: run.trouble,
    }
    return { ...about, passed: false, checks: [kept, ...verdict.checks] }
  }
  const played = recorded.evidence.filter((line) => line.kind === 'played')
  const unjudged = whyUnjudged(verdict, evidence, run.expected, played)
  if (unjudged !== undefined) return { ...about, passed: null, unjudged, checks: verdict.checks }
  return { ...about, passed: verdict.passed, checks: verdict.checks }
}
