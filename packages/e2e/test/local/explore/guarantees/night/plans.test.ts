import { mkdtemp, readFile, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { describe, it, type TestContext, vi } from 'vitest'
// A plan runs in a process of its own, which needs the built harness.
import { playAndJudge } from '../../../../../dist/suites/explore/result.js'
import { missingWrites } from '../../../../../src/checks/mixed/loss-rules/missing.js'
import { faultsIn } from '../../../../../src/checks/mixed/notifications.js'
import { ACTIVITIES } from '../../../../../src/clusters/activity.js'
import { isAcknowledged, readRecording } from '../../../../../src/recording/read.js'
import type { Plan } from '../../../../../src/suites/explore/plan/plan.js'
import { CLIENTS, planOf } from '../plan.js'
import { ROWS, type Trial } from '../rows.js'

// The plans mostly wait for their servers.
vi.setConfig({ maxConcurrency: 3, testTimeout: 360_000 })

/** Returns the explorer's failures, and what the trial promises beyond its checks and has not kept. */
const failuresOf = async (plan: Plan, trial: Trial, context: TestContext): Promise<string[]> => {
  const folder = await mkdtemp(join(tmpdir(), 'switchmaster-guarantees-'))
  context.onTestFinished(async ({ task }) => {
    if (task.result?.state === 'fail') console.log(`The evidence is in ${folder}.`)
    else await rm(folder, { recursive: true })
  })
  const result = await playAndJudge(plan, folder, context.signal)
  if (result.outcome === 'unplayed') return [result.why]
  const recording = await readRecording(folder)
  // The explorer goes on without a fault that it cannot inject.
  const skipped = faultsIn(recording).filter(({ on }) => on.length === 0)
  const failures = [...result.verdict.failures, ...skipped.map(({ fault, detail }) => `skipped: ${fault} (${detail})`)]

  const lostAt = missingWrites(recording).map(({ settled }) => settled.at)
  const lostMs = Math.max(...lostAt) - Math.min(...lostAt)
  if (lostMs >= (trial.lossMs?.[plan.client.durable ? 'durable' : 'nonDurable'] ?? 0))
    failures.push(`the row permits no loss of ${lostAt.length} writes in ${Math.round(lostMs)} ms`)

  const writesBefore = (at: number): boolean =>
    recording.calls.filter(isAcknowledged).some(({ settled }) => at - 2000 < settled.at && settled.at < at)
  const faults = faultsIn(recording).filter(({ type }) => type !== 'begin')
  const firstStepMs = plan.steps.find(({ fault }) => fault.kind !== 'begin')?.atMs ?? 0
  // The explorer repairs everything at the end of a plan.
  if (!writesBefore(Math.min(...faults.map(({ at }) => at)) - firstStepMs + plan.lastsMs))
    failures.push('the writes did not resume')
  if (trial.hasOutage && writesBefore(Math.min(...faults.map(({ until }) => until))))
    failures.push('the writes did not stop')

  const hasLogged = async ([server, text]: readonly [string, string]): Promise<boolean> =>
    (await readFile(join(folder, `${server}.log`), 'utf8')).includes(text)
  if (trial.logged && !(await hasLogged(trial.logged))) failures.push(`not logged: ${trial.logged}`)
  if (trial.notLogged && (await hasLogged(trial.notLogged))) failures.push(`logged: ${trial.notLogged}`)
  return failures
}

for (const during of [undefined, ...ACTIVITIES]) {
  describe(during ? `during a ${during} of slow data` : 'on idle servers', () => {
    for (const [fault, trials] of Object.entries(ROWS))
      for (const [index, trial] of trials.entries())
        it.concurrent.for(CLIENTS)(
          `${fault} (${index + 1}): the guarantee holds for a %s client`,
          async (client, context) => {
            context.expect(await failuresOf(planOf(trial, client, during), trial, context)).toEqual([])
          },
        )
  })
}

it.concurrent.for([
  ['nonDurable', /^the row permits no loss/],
  ['durable', /^durable write lost/],
] as const)('a restart without the supervisor fails for a %s client', async ([client, found], context) => {
  const [trial] = ROWS['The master dies and is restarted at once'] as [Trial]
  const plan = planOf({ ...trial, cluster: { ...trial.cluster, hooks: false } }, client)
  context.expect(await failuresOf(plan, trial, context)).toContainEqual(context.expect.stringMatching(found))
})
