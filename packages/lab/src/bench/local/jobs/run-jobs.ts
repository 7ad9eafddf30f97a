import { loadavg } from 'node:os'
import { abortable, messageOf, RpcProcess } from '@switchmaster/e2e/internal'
import type { Sample } from '../../benchmark.js'
import { inWords } from '../../show-value.js'
import { isFaultKind } from '../faults/scenarios.js'
import { isMachineKind } from '../lost-machine/scenarios.js'
import type { Job, JobResult } from './job.js'
import type { JobApi } from './job-process.js'
import { CLIENTS_COMPARED } from './metrics.js'

/** How often a job that failed is tried anew. */
const ATTEMPTS = 3

/** A job, and what came out of it. */
export interface Run extends Job, JobResult {
  /** The load of the machine, its own share included, when it was over. */
  readonly load: number
  /** The attempts that gave no result, for example because the sentinels elected no leader. */
  readonly failedAttempts?: number
}

const PROCESS = new URL('./job-process.js', import.meta.url)

/** An interrupted job has this long to stop its cluster. After that, the harness kills the servers. */
const SHUTDOWN_MS = 3_000

/** Runs a job in its own process, so that it cannot affect the next one. Returns `undefined` if it has failed. */
const runJob = async (job: Job, say: (line: string) => void, signal: AbortSignal): Promise<JobResult | undefined> => {
  const child = new RpcProcess<JobApi>(PROCESS, { inheritOutput: true })
  try {
    return await abortable(child.call('run', job), signal)
  } catch (error) {
    signal.throwIfAborted()
    say(messageOf(error))
    return undefined
  } finally {
    child.kill(signal.aborted ? 'SIGTERM' : 'SIGKILL')
    await child.waitOrKill(SHUTDOWN_MS)
  }
}

const attempt = async (
  job: Job,
  say: (line: string) => void,
  signal: AbortSignal,
): Promise<JobResult & Pick<Run, 'failedAttempts'>> => {
  for (let left = ATTEMPTS; left > 0; left--) {
    const result = await runJob(job, say, signal)
    if (result) return { ...result, failedAttempts: ATTEMPTS - left }
    say(`  ${job.kind} with ${job.clients.join(', ')} failed${left > 1 ? '; retrying' : ''}`)
  }
  throw new Error(
    `The scenario ${job.kind} failed ${ATTEMPTS} times with ${job.clients.join(', ')}. See the errors above.`,
  )
}

const isInProgressLine = ({ kind, rounds, clients }: Job, { metric, client }: Sample): boolean => {
  if (kind === 'full-size') return metric.endsWith('-recovery')
  if (isMachineKind(kind)) return metric.endsWith('-downtime') && client === clients[0]
  return isFaultKind(kind) ? metric.endsWith('-lost') : !rounds
}

/** Performs all jobs, one after the other. */
export const measureAll = async (
  jobs: readonly Job[],
  say: (line: string) => void,
  signal: AbortSignal,
): Promise<readonly Run[]> => {
  const runs: Run[] = []
  for (const [index, job] of jobs.entries()) {
    signal.throwIfAborted()
    const result = await attempt(job, say, signal)
    runs.push({ ...job, ...result, load: loadavg()[0] ?? 0 })
    const shown = result.samples.filter((sample) => isInProgressLine(job, sample))
    const found = inWords(shown, CLIENTS_COMPARED.metrics) || 'measured'
    say(`${index + 1}/${jobs.length}  ${job.kind}: ${found}${result.remark ? ` (${result.remark})` : ''}`)
  }
  return runs
}

export const samplesOf = (runs: readonly Run[]): readonly Sample[] => runs.flatMap((run) => run.samples)

/** One line for each unusual run. */
export const remarksOf = (runs: readonly Run[]): readonly string[] =>
  runs.flatMap(({ kind, run, remark }) => (remark === undefined ? [] : [`${kind}, run ${run + 1}: ${remark}.`]))

/** How many rejections the clients have left to nobody: a line for each client that did. */
export const unhandledRejectionsOf = (runs: readonly Run[]): readonly string[] => {
  const counts = runs.flatMap(({ clients, unhandledRejections, unhandledByClient = {} }): [string, number][] => [
    [clients.join(', '), unhandledRejections],
    ...Object.entries(unhandledByClient),
  ])
  return [...Map.groupBy(counts, ([who]) => who)].flatMap(([who, own]) => {
    const count = own.reduce((sum, [, one]) => sum + one, 0)
    return count === 0 ? [] : [`Unhandled rejections with ${who}: ${count}`]
  })
}
