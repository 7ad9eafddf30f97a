import { fork } from 'node:child_process'
import { loadavg } from 'node:os'
import { fileURLToPath } from 'node:url'
import type { Sample } from '../../benchmark.js'
import { inWords } from '../../show-value.js'
import { isFaultKind } from '../faults/scenarios.js'
import type { Job, JobResult } from './job.js'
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

const MEASURE = fileURLToPath(new URL('./job-process.js', import.meta.url))

/** What a job that is cut short gets to put its cluster away. Without it the servers go a moment later. */
const TIDY_UP_MS = 3_000

/**
 * Performs a job in a process of its own: what one client leaves behind, or breaks, must not be measured with the next.
 * `undefined` where it failed; it has then said why on standard error.
 */
const runJob = (job: Job, signal: AbortSignal): Promise<JobResult | undefined> =>
  new Promise((resolve, reject) => {
    const child = fork(MEASURE)
    let result: JobResult | undefined
    let deadline: NodeJS.Timeout | undefined
    const stop = () => {
      child.kill('SIGTERM')
      deadline = setTimeout(() => child.kill('SIGKILL'), TIDY_UP_MS)
    }
    signal.addEventListener('abort', stop, { once: true })
    child.once('message', (message) => {
      result = message as JobResult
    })
    child.once('error', reject)
    child.once('exit', () => {
      signal.removeEventListener('abort', stop)
      clearTimeout(deadline)
      if (signal.aborted) reject(signal.reason)
      else resolve(result)
    })
    child.send(job)
  })

const attempt = async (
  job: Job,
  say: (line: string) => void,
  signal: AbortSignal,
): Promise<JobResult & Pick<Run, 'failedAttempts'>> => {
  for (let left = ATTEMPTS; left > 0; left--) {
    const result = await runJob(job, signal)
    if (result) return { ...result, failedAttempts: ATTEMPTS - left }
    say(`  ${job.kind} with ${job.clients.join(', ')} failed${left > 1 ? '; retrying' : ''}`)
  }
  throw new Error(
    `The scenario ${job.kind} failed ${ATTEMPTS} times with ${job.clients.join(', ')}. See the errors above.`,
  )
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
    const shown = result.samples.filter(({ metric }) =>
      isFaultKind(job.kind) ? metric.endsWith('-lost') : !job.rounds,
    )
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
