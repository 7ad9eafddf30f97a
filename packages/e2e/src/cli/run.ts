import { join } from 'node:path'
import { parseArgs } from 'node:util'
import { clientCommand } from '../program/command.js'
import { commandInPod } from '../run/kind/client-command.js'
import type { KindWish } from '../run/kind/on-kind.js'
import { onProcesses } from '../run/local-site.js'
import { compareFolder } from '../run/report-folder.js'
import { type Runs, runAll } from '../run/run-all.js'
import type { Playable } from '../run/site.js'
import type { Scenario } from '../scenarios/scenario.js'
import { kindScenariosNamed, scenariosNamed } from '../scenarios/sets.js'
import { wholeNumber } from '../terminal/arguments.js'
import { printableLine } from '../terminal/escape.js'
import type { Program } from '../terminal/program.js'

const USAGE = `Usage: switchmaster-e2e run SCENARIO... [OPTIONS]

Puts a client through scenarios on real Redis and Sentinel processes, and judges it. \`switchmaster-e2e list\` names the
scenarios; core and all are sets of them. Exits with 1 where a run has failed.

  --client NAME       a client that \`list\` names (default: switchmaster); may be repeated
  --client 'COMMAND'  any other, as a program that speaks the protocol of docs/clients.md
  --times N           how often each is run (default: 1)
  --jobs N            runs at the same time (default: 1): times are better where there is one
  --report DIR        where the runs are kept (default: e2e-report)
  --driver kind       on pods of a kind cluster instead; it takes docker, kind and kubectl
  --manifests PATH    ... of these manifests: a YAML file or a kustomization folder (default: Switchmaster's own)
  --load IMAGE        ... with this image of your machine; may be repeated
  --client-image IMAGE  ... with the client's COMMAND in this image

With --manifests, REDIS_PASSWORD, REDIS_SENTINEL_PASSWORD and REDIS_SENTINEL_MASTER_NAME say how to get in.
`

/** What to run, and on what. */
export interface RunOptions extends Omit<Runs, 'scenarios'> {
  readonly on:
    | { readonly driver: 'local'; readonly scenarios: readonly Scenario[] }
    | ({ readonly driver: 'kind' } & KindWish)
}

const DRIVERS = ['local', 'kind']

export const readOptions = (args: readonly string[]): RunOptions | undefined => {
  const { values, positionals } = parseArgs({
    args: [...args],
    allowPositionals: true,
    options: {
      client: { type: 'string', multiple: true, default: ['switchmaster'] },
      times: { type: 'string', default: '1' },
      jobs: { type: 'string', default: '1' },
      report: { type: 'string', default: 'e2e-report' },
      driver: { type: 'string', default: 'local' },
      manifests: { type: 'string' },
      load: { type: 'string', multiple: true, default: [] },
      'client-image': { type: 'string' },
      help: { type: 'boolean', short: 'h', default: false },
    },
  })
  if (values.help) return undefined
  if (positionals.length === 0) throw new Error('Expected the name of a scenario.')
  const { driver, manifests, load, 'client-image': clientImage } = values
  if (!DRIVERS.includes(driver)) throw new Error(`Expected --driver local or kind, got "${driver}".`)
  const isKind = driver === 'kind'
  if (!isKind && (manifests ?? clientImage ?? load[0]) !== undefined) {
    throw new Error('--manifests, --load and --client-image are for --driver kind.')
  }
  const clients = values.client.map(clientCommand)
  // Before a cluster is made for it.
  if (isKind) for (const client of clients) commandInPod(client, clientImage)
  if (isKind && values.jobs !== '1') throw new Error('With --driver kind one run follows the other: leave out --jobs.')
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
const loadKind = (): Promise<typeof import('../run/kind/on-kind.js')> =>
  import('../run/kind/on-kind.js').catch((error) => {
    if (error.code !== 'ERR_MODULE_NOT_FOUND') throw error
    throw new Error(
      'The kind driver needs two more packages. Install @kubernetes/client-node, and the tarball of @switchmaster/manifests that `npm run pack` writes in a clone of Switchmaster.',
    )
  })

const action = async ({ on, ...runs }: RunOptions, signal: AbortSignal): Promise<void> => {
  const play = (scenarios: readonly Playable[]): Promise<boolean> => runAll({ ...runs, scenarios }, signal)
  const isClean =
    on.driver === 'local' ? await play(on.scenarios.map(onProcesses)) : await (await loadKind()).onKind(on, play)
  if (!isClean) process.exitCode = 1
  await compareFolder(runs.report)
  process.stdout.write(`See ${printableLine(join(runs.report, 'index.html'))}.\n`)
}

export const running: Program<RunOptions> = { name: 'The run', usage: USAGE, readOptions, action }
