import { mkdir, readFile, writeFile } from 'node:fs/promises'
import { dirname, join } from 'node:path'
import { chart } from '../chart/chart.js'
import { apply, ending, namespaceOf } from '../cluster/apply.js'
import { connect } from '../cluster/connection.js'
import { type Progress, progressLine } from '../cluster/progress.js'
import { remove } from '../cluster/remove.js'
import { ManifestsError, messageOf } from '../errors.js'
import { findCluster } from '../operate/live-cluster.js'
import { OPERATIONS } from '../operate/operations.js'
import { doing, rehearsing } from '../operate/steps.js'
import { kustomization } from '../render/kustomization-of.js'
import { render } from '../render/render.js'
import { toYamlDocuments } from '../yaml.js'
import { type CommandName, type Flags, type Order, readFlags } from './flags.js'
import { loadKubeConfig } from './kube-config.js'
import { inFlags, printable, withConnection } from './messages.js'
import { readText } from './text-file.js'

/** Where the command prints, what it may read, and what ends it. */
export interface Surroundings {
  readonly environment: NodeJS.ProcessEnv
  readonly stdout: (text: string) => void
  readonly stderr: (text: string) => void
  readonly signal: AbortSignal
  /** What the user has typed to get here. Default: `switchmaster-manifests`. */
  readonly calledAs?: string
  /** How many columns the terminal has, where there is one. */
  readonly columns?: number | undefined
}

const write = async (folder: string, files: ReadonlyMap<string, string>): Promise<void> => {
  try {
    for (const [name, text] of files) {
      await mkdir(dirname(join(folder, name)), { recursive: true })
      await writeFile(join(folder, name), text)
    }
  } catch (error) {
    throw new ManifestsError('OPTIONS_INVALID', `${folder} cannot be written: ${messageOf(error)}`, error)
  }
}

const read = (file: string): string => {
  try {
    return readText(file)
  } catch (error) {
    throw new ManifestsError('OPTIONS_INVALID', `${file} cannot be read: ${messageOf(error)}`, error)
  }
}

const version = async (): Promise<string> => {
  const text = await readFile(new URL('../../package.json', import.meta.url), 'utf8')
  return (JSON.parse(text) as { version: string }).version
}

const perform = async (command: CommandName, flags: Flags, surroundings: Surroundings): Promise<void> => {
  const { stdout, stderr, signal } = surroundings
  const { createNamespace, wait, volumes, timeoutMs } = flags
  if (flags.chart !== undefined) {
    for (const flag of flags.unusedByChart)
      stderr(`warning: --${flag} has no effect with --chart: configure the chart with Helm values.\n`)
    await write(flags.chart, chart(await version()))
    stdout(printable(`${flags.chart}\n`))
    return
  }
  const options = { ...flags.options, redisConf: flags.redisConf && read(flags.redisConf) }
  if (command === 'render' && flags.kustomization === undefined) {
    stdout(toYamlDocuments(render(options)))
    return
  }
  if (command === 'render') {
    const folder = flags.kustomization ?? '.'
    const files = kustomization(options, folder)
    await write(folder, files)
    stdout(printable(`${[...files.keys()].map((name) => join(folder, name)).join('\n')}\n`))
    return
  }
  const kubeConfig = await loadKubeConfig(flags.kubeconfig, flags.context)
  const onProgress = (progress: Progress) => {
    const print = progress.type === 'warning' ? stderr : stdout
    print(printable(`${withConnection(progressLine(progress), flags)}\n`))
  }
  const common = { ...options, timeoutMs, signal, onProgress }
  if (command === 'apply') await apply(kubeConfig, { ...common, createNamespace, wait })
  else await remove(kubeConfig, { ...common, volumes })
}

const operate = async (order: Order, { stdout, signal }: Surroundings): Promise<void> => {
  const say = (line: string) => stdout(printable(`${withConnection(line, order)}\n`))
  const kubeConfig = await loadKubeConfig(order.kubeconfig, order.context)
  const steps = order.dryRun ? rehearsing(say) : doing(say, order.timeoutMs, signal)
  await ending(signal, async () => {
    const namespace = namespaceOf(kubeConfig, order.namespace)
    const cluster = await findCluster(await connect(kubeConfig, order.timeoutMs), namespace, order.name, signal)
    await OPERATIONS[order.operation].run(cluster, steps, order.rest, order)
  })
}

/** Does what the command line asks for; gives the exit code. Rejects only where the program itself is at fault. */
export const run = async (args: readonly string[], surroundings: Surroundings): Promise<0 | 1 | 2> => {
  const { environment, stdout, stderr, calledAs = 'switchmaster-manifests' } = surroundings
  const request = readFlags(args, environment, calledAs, surroundings.columns)
  switch (request.type) {
    case 'help':
      stdout(request.text)
      return 0
    case 'version':
      stdout(`${await version()}\n`)
      return 0
    case 'misuse':
      stderr(`${calledAs}: ${printable(request.reason)} See ${calledAs} --help.\n`)
      return 2
    case 'operate':
    case 'run':
      break
    default:
      return request satisfies never
  }
  if (request.warning) stderr(`${calledAs}: warning: ${request.warning}\n`)
  try {
    if (request.type === 'operate') await operate(request.order, surroundings)
    else await perform(request.command, request.flags, surroundings)
    return 0
  } catch (error) {
    if (!(error instanceof ManifestsError)) throw error
    const [sentence = '', ...details] = printable(
      withConnection(inFlags(error), request.type === 'operate' ? request.order : request.flags),
    ).split('\n')
    stderr(`${[`${calledAs}: ${sentence} (${error.code})`, ...details].join('\n')}\n`)
    return 1
  }
}
