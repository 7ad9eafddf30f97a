import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { HarnessError } from '../../base/errors.js'
import type { ClientCommand } from '../../clients/program/command.js'
import { describeRun, wordOf } from '../../reports/scenario-verdict.js'
import { printable, printableLine } from '../../terminal/escape.js'
import { paint } from '../../terminal/format.js'
import { openScreen } from '../../terminal/screen.js'
import type { RunnableScenario } from './environment.js'
import { runScenario } from './run-scenario.js'

/** What to run, and where to keep it. */
export interface Runs {
  readonly scenarios: readonly RunnableScenario[]
  readonly clients: readonly ClientCommand[]
  readonly times: number
  /** Runs at the same time. */
  readonly jobs: number
  readonly report: string
}

const COLOURS = { passed: 'green', failed: 'red', 'no verdict': 'yellow' } as const

/** A name for a folder, of whatever is on a command line. */
const folderName = (text: string): string => text.replace(/[^\w.-]+/g, '-').slice(-60)

/** A disk that is full is told with what lies on it; whoever is told can do something then. */
const spaceTold = (error: NodeJS.ErrnoException, report: string): unknown =>
  error.code === 'ENOSPC'
    ? new Error(`The disk is full. Free space in ${report} (runs) or ${tmpdir()} (server files).`, {
        cause: error,
      })
    : error

/** Runs everything and resolves with whether all of it has passed. */
export const runAll = async (
  { scenarios, clients, times, jobs, report }: Runs,
  signal: AbortSignal,
): Promise<boolean> => {
  const screen = openScreen(process.stdout, process.env)
  const interrupted = (): void => screen.print(`Interrupted. The results so far are in ${printableLine(report)}.`)
  signal.addEventListener('abort', interrupted, { once: true })
  const waiting = Array.from({ length: times }, (_, index) => index + 1)
    .flatMap((round) => scenarios.flatMap((scenario) => clients.map((client) => ({ round, scenario, client }))))
    .values()
  const total = scenarios.length * clients.length * times
  let begun = 0
  let isClean = true
  const runOne = async (scenario: RunnableScenario, client: ClientCommand, round: number): Promise<void> => {
    const name = `${scenario.name}, ${printableLine(client.name)}`
    screen.live(`${name} (${++begun} of ${total})`)
    const folder = join(report, `${scenario.name}-${folderName(client.name)}${times === 1 ? '' : `-${round}`}`)
    const verdict = await runScenario(scenario, client, folder, signal).catch((error) => {
      // A client that does not even start says nothing of the others.
      if (error instanceof HarnessError && error.code === 'CLIENT_FAILED') return error
      throw error
    })
    screen.live()
    if (verdict instanceof HarnessError)
      screen.print(`${name}: ${paint('red', 'not run')}. ${printable(verdict.message)}`)
    else {
      const [sentence = '', ...details] = describeRun(verdict)
      const word = wordOf(verdict)
      screen.print(`${name}: ${paint(COLOURS[word], word)}${sentence.slice(word.length)}`, ...details)
    }
    isClean &&= !(verdict instanceof HarnessError) && verdict.passed === true
  }
  const work = async (): Promise<void> => {
    for (const { scenario, client, round } of waiting) await runOne(scenario, client, round)
  }
  const workers = await Promise.allSettled(Array.from({ length: jobs }, work))
  for (const worker of workers) if (worker.status === 'rejected') throw spaceTold(worker.reason, report)
  return isClean
}
