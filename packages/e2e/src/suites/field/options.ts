import { parseJson } from '../../base/text-file.js'
import { commandLine, listOf, wholeNumber } from '../../terminal/command-line.js'
import { NETWORKS, type NetworkName } from './networks.js'
import { EVENT_NAMES, type EventName } from './plan.js'

interface Values extends Partial<Readonly<Record<'minutes' | 'events' | 'seed' | 'server', string>>> {
  readonly hooks?: boolean
  readonly network: string
  readonly clientOptions: string
  readonly report: string
}

const COMMAND_LINE = commandLine<Values>('switchmaster-e2e field', (command) =>
  command
    .description(
      'Runs an application of several processes through faults, with latency, host names, TLS and real data, beside ' +
        'plain ioredis. Checks the guarantees, and that the client stays quiet, bounded and responsive.',
    )
    .option('--minutes <n>', 'repeat the events for this long (default: play each event once)')
    .option('--events <names>', `play only these events: ${EVENT_NAMES.join(', ')}`)
    .option('--network <name>', `the application's network: ${Object.keys(NETWORKS).join(' or ')}`, 'near')
    .option('--hooks', 'run the servers with the failover hook and the supervisor')
    .option('--seed <n>', 'decides the order of the events (default: a new one)')
    .option('--client-options <json>', 'options for the client under test', '{}')
    .option('--server <path>', 'redis-server or valkey-server (default: REDIS_SERVER_BIN, or the PATH)')
    .option('--report <dir>', 'folder for the evidence', 'field-report'),
)

export const USAGE: string = COMMAND_LINE.usage

export interface FieldOptions {
  readonly minutes: number | undefined
  /** `undefined`: all that the server supports. */
  readonly events: readonly EventName[] | undefined
  readonly network: NetworkName
  readonly hooks: boolean
  readonly seed: number
  readonly clientOptions: Readonly<Record<string, unknown>>
  readonly server: string | undefined
  readonly report: string
}

const oneOf = <Name extends string>(flag: string, names: readonly Name[], text: string): Name => {
  const known = names.find((name) => name === text)
  if (known) return known
  throw new Error(`Expected --${flag} to be one of ${names.join(', ')}, got ${text}.`)
}

const readClientOptions = (text: string): FieldOptions['clientOptions'] => {
  const value = parseJson(text, '--client-options')
  if (typeof value === 'object' && value !== null && !Array.isArray(value)) return { ...value }
  throw new Error(`Expected --client-options to be a JSON object, got ${text}.`)
}

/** Reads the command line. Returns `undefined` for `--help`, and throws on bad input. */
export const readOptions = (args: readonly string[]): FieldOptions | undefined => {
  const values = COMMAND_LINE.parse(args)?.values
  if (values === undefined) return undefined
  const { minutes, events, seed, server, report } = values
  return {
    minutes: minutes === undefined ? undefined : wholeNumber('minutes', minutes),
    events: events === undefined ? undefined : listOf(events).map((name) => oneOf('events', EVENT_NAMES, name)),
    network: oneOf('network', Object.keys(NETWORKS) as NetworkName[], values.network),
    seed: seed === undefined ? 1 + Math.floor(Math.random() * 1_000_000) : wholeNumber('seed', seed),
    clientOptions: readClientOptions(values.clientOptions),
    hooks: values.hooks === true,
    server,
    report,
  }
}
