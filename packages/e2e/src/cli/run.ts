import { join } from 'node:path'
import { clientCommand } from '../clients/program/command.js'
import { loadKindPeers } from '../clusters/kind/peers.js'
import { kindScenariosNamed, scenariosNamed } from '../suites/scenarios/catalogue/sets.js'
import type { RunnableScenario } from '../suites/scenarios/environment.js'
import { commandInPod } from '../suites/scenarios/kind/client-command.js'
import type { KindRunOptions } from '../suites/scenarios/kind/on-kind.js'
import { onProcesses } from '../suites/scenarios/local/environment.js'
import { compareFolder } from '../suites/scenarios/report-folder.js'
import { type Runs, runAll } from '../suites/scenarios/run-all.js'
import type { Scenario } from '../suites/scenarios/scenario.js'
import { commandLine, repeatable, wholeNumber } from '../terminal/command-line.js'
import { printableLine } from '../terminal/escape.js'
import type { Program } from '../terminal/program.js'

interface Values extends Readonly<Record<'times' | 'jobs' | 'report' | 'driver', string>> {
  readonly client?: readonly string[]
  readonly manifests?: string
  readonly load?: readonly string[]
  readonly clientImage?: string
}

const COMMAND_LINE = commandLine<Values>('switchmaster-e2e run', (command) =>
  command
    .description(
      'Runs a client through failure scenarios on real Redis and Sentinel processes and checks the results. Exits with 1 ' +
        'if a run fails.\n\nWith --manifests, the harness connects with REDIS_PASSWORD, REDIS_SENTINEL_PASSWORD and ' +
        'REDIS_SENTINEL_MASTER_NAME.',
    )
    .usage('<scenarios...> [options]')
    .argument('[scenarios...]', 'scenarios from `list`, or the set core or all')
    .addOption(
      repeatable(
        '--client <client>',
        'a client from `list` (default: switchmaster), or a command that implements the protocol in docs/harness.md',
      ),
    )
    .option('--times <n>', 'number of runs of each scenario', '1')
    .option('--jobs <n>', 'number of runs in parallel; timings are more accurate with 1', '1')
    .option('--report <dir>', 'folder for the results', 'e2e-report')
    .option('--driver <name>', 'local, or kind to run on Kubernetes (needs docker, kind and kubectl)', 'local')
    .optionsGroup('Options for --driver kind:')
    .option('--manifests <path>', "a YAML file or a kustomization folder (default: Switchmaster's manifests)")
    .addOption(repeatable('--load <image>', 'load this local image into the cluster'))
    .option('--client-image <image>', 'the image that contains the command given to --client'),
)

/** What to run, and on what. */
export interface RunOptions extends Omit<Runs, 'scenarios'> {
  readonly on:
    | { readonly driver: 'local'; readonly scenarios: readonly Scenario[] }
    | ({ readonly driver: 'kind' } & KindRunOptions)
}

const DRIVERS = ['local', 'kind']

export const readOptions = (args: readonly string[]): RunOptions | undefined => {
  const parsed = COMMAND_LINE.parse(args)
  if (parsed === undefined) return undefined
  const { values, operands: positionals } = parsed
  if (positionals.length === 0) throw new Error('Expected the name of a scenario.')
  const { driver, manifests, load = [], clientImage, client = ['switchmaster'] } = values
  if (!DRIVERS.includes(driver)) throw new Error(`Expected --driver local or kind, got "${driver}".`)
  const isKind = driver === 'kind'
  if (!isKind && (manifests ?? clientImage ?? load[0]) !== undefined) {
    throw new Error('--manifests, --load and --client-image are for --driver kind.')
  }
  const clients = client.map(clientCommand)
  // Before a cluster is made for it.
  if (isKind) for (const each of clients) commandInPod(each, clientImage)
  if (isKind && values.jobs !== '1') throw new Error('--driver kind runs one scenario at a time: leave out --jobs.')
  return {
    on: isKind
      ? {
          driver,
          scenarios: kindScenariosNamed(positionals),
          load,
          ...(manifests === undefined ? {} : { manifests }),
          ...(clientImage === undefined ? {} : { clientImage }),
        }
      : { driver: 'local', scenarios: scenariosNamed(positionals) },
    clients,
    times: wholeNumber('times', values.times),
    jobs: wholeNumber('jobs', values.jobs),
    report: values.report,
  }
}

/** What drives Kubernetes comes only where it is asked for. */
const loadKind = async (): Promise<typeof import('../suites/scenarios/kind/on-kind.js')> => {
  await loadKindPeers()
  return import('../suites/scenarios/kind/on-kind.js')
}

const action = async ({ on, ...runs }: RunOptions, signal: AbortSignal): Promise<void> => {
  const play = (scenarios: readonly RunnableScenario[]): Promise<boolean> => runAll({ ...runs, scenarios }, signal)
  const isClean =
    on.driver === 'local' ? await play(on.scenarios.map(onProcesses)) : await (await loadKind()).onKind(on, play)
  if (!isClean) process.exitCode = 1
  await compareFolder(runs.report)
  process.stdout.write(`See ${printableLine(join(runs.report, 'index.html'))}.\n`)
}

export const running: Program<RunOptions> = { name: 'The run', usage: COMMAND_LINE.usage, readOptions, action }
