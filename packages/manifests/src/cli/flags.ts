import { parseArgs } from 'node:util'
import { messageOf } from '../errors.js'
import { isOperation, OPERATIONS, type OperationName, whyNot } from '../operate/operations.js'
import type { RenderOptions } from '../options/options.js'
import { parseDuration } from './duration.js'

/** What the command can do to have a cluster, or none. */
export const COMMANDS = ['render', 'apply', 'delete'] as const
export type CommandName = (typeof COMMANDS)[number]

/** What the command line says beside the cluster itself. */
export interface Flags {
  readonly options: RenderOptions
  /** A file with lines for {@link RenderOptions.redisConf}. */
  readonly redisConf: string | undefined
  readonly kustomization: string | undefined
  readonly chart: string | undefined
  /** The flags that were given with `--chart`, on which they have no effect. */
  readonly unusedByChart: readonly string[]
  readonly kubeconfig: string | undefined
  readonly context: string | undefined
  readonly createNamespace: boolean
  readonly wait: boolean
  readonly volumes: boolean
  readonly timeoutMs: number | undefined
}

/** What an operation on a cluster that runs is told. */
export interface Order {
  readonly operation: OperationName
  /** What stands behind its name. */
  readonly rest: readonly string[]
  readonly namespace: string | undefined
  readonly name: string | undefined
  readonly kubeconfig: string | undefined
  readonly context: string | undefined
  readonly timeoutMs: number | undefined
  readonly dryRun: boolean
}

/** What is to be done. */
export type Request =
  | { readonly type: 'operate'; readonly order: Order }
  | { readonly type: 'run'; readonly command: CommandName; readonly flags: Flags }
  | { readonly type: 'help' }
  | { readonly type: 'version' }
  | { readonly type: 'misuse'; readonly reason: string }

const CLUSTER = {
  namespace: { type: 'string', short: 'n' },
  name: { type: 'string' },
  overlay: { type: 'string', multiple: true, short: 'o' },
  classic: { type: 'boolean' },
  replicas: { type: 'string' },
  sentinels: { type: 'string' },
  image: { type: 'string' },
  'master-name': { type: 'string' },
  'down-after-ms': { type: 'string' },
  'failover-timeout-ms': { type: 'string' },
  'redis-conf': { type: 'string' },
  secret: { type: 'string' },
  'storage-size': { type: 'string' },
  'storage-class': { type: 'string' },
  label: { type: 'string', multiple: true },
} as const

const CONNECTION = { kubeconfig: { type: 'string' }, context: { type: 'string' }, timeout: { type: 'string' } } as const
const ALWAYS = { help: { type: 'boolean', short: 'h' }, version: { type: 'boolean', short: 'v' } } as const

const NO_PASSWORD = { 'no-password': { type: 'boolean' } } as const

const OF_COMMAND = {
  render: { ...NO_PASSWORD, kustomization: { type: 'string' }, chart: { type: 'string' } },
  apply: {
    ...CONNECTION,
    ...NO_PASSWORD,
    'create-namespace': { type: 'boolean' },
    'no-wait': { type: 'boolean' },
  },
  delete: { ...CONNECTION, volumes: { type: 'boolean' } },
} as const

const { namespace, name } = CLUSTER
const OF_OPERATIONS = { namespace, name, ...CONNECTION, 'dry-run': { type: 'boolean' } } as const

const EVERY = {
  ...CLUSTER,
  ...OF_COMMAND.render,
  ...OF_COMMAND.apply,
  ...OF_COMMAND.delete,
  ...OF_OPERATIONS,
  ...ALWAYS,
} as const

class Misuse extends Error {}

const count = (name: string, text: string | undefined): number | undefined => {
  if (text === undefined) return undefined
  if (/^\d{1,9}$/.test(text)) return Number(text)
  throw new Misuse(`Expected --${name} to be a whole number, got '${text}'.`)
}

const milliseconds = (name: string, text: string | undefined): number | undefined => {
  if (text === undefined) return undefined
  const ms = parseDuration(text, 'ms')
  if (!Number.isNaN(ms)) return ms
  throw new Misuse(`Expected --${name} to be milliseconds, or a duration such as 5s, got '${text}'.`)
}

const timeout = (text: string | undefined): number | undefined => {
  if (text === undefined) return undefined
  const ms = parseDuration(text, 's')
  if (ms >= 1000 && ms <= 86_400_000) return ms
  throw new Misuse(`Expected --timeout to be 1 to 86400 seconds, or a duration such as 90s or 5m, got '${text}'.`)
}

const pairs = (labels: readonly string[] | undefined): Record<string, string> | undefined =>
  labels &&
  Object.fromEntries(
    labels.map((label) => {
      const at = label.indexOf('=')
      if (at < 1) throw new Misuse(`Expected --label to be key=value, got '${label}'.`)
      return [label.slice(0, at), label.slice(at + 1)]
    }),
  )

const isCommand = (name: string): name is CommandName => COMMANDS.some((command) => command === name)

const parse = (args: readonly string[]) => parseArgs({ args: [...args], options: EVERY, allowPositionals: true })

const checkStray = (command: string, values: object, ...known: readonly object[]): void => {
  const stray = Object.keys(values).find((name) => !known.some((options) => name in options))
  if (stray !== undefined) throw new Misuse(`--${stray} is not an option of ${command}.`)
}

const orderOf = (
  operation: OperationName,
  rest: readonly string[],
  { values }: Pick<ReturnType<typeof parse>, 'values'>,
): Order => {
  checkStray(operation, values, OF_OPERATIONS)
  const reason = whyNot(operation, rest)
  if (reason !== undefined) throw new Misuse(reason)
  const { namespace, name, kubeconfig, context } = values
  const timeoutMs = timeout(values.timeout)
  return { operation, rest, namespace, name, kubeconfig, context, timeoutMs, dryRun: values['dry-run'] ?? false }
}

const read = (args: readonly string[], environment: NodeJS.ProcessEnv): Request => {
  const { values, positionals } = parse(args)
  if (values.help) return { type: 'help' }
  if (values.version) return { type: 'version' }
  const [command, ...others] = positionals
  const known = [...COMMANDS, ...Object.keys(OPERATIONS)].join(', ')
  if (command === undefined) throw new Misuse(`Expected a command: ${known}.`)
  if (isOperation(command)) return { type: 'operate', order: orderOf(command, others, { values }) }
  if (!isCommand(command)) throw new Misuse(`There is no command '${command}': there are ${known}.`)
  if (others.length > 0) throw new Misuse(`Expected nothing behind ${command}, got '${others[0]}'.`)
  checkStray(command, values, CLUSTER, OF_COMMAND[command])
  if (values['no-password'] && (environment.REDIS_PASSWORD || environment.REDIS_SENTINEL_PASSWORD || values.secret))
    throw new Misuse('Expected no password beside --no-password: unset REDIS_PASSWORD and REDIS_SENTINEL_PASSWORD.')
  const options: RenderOptions = {
    namespace: values.namespace,
    name: values.name,
    overlays: values.overlay?.flatMap((names) => names.trim().split(/\s*[,;\s]\s*/)),
    classic: values.classic,
    replicas: count('replicas', values.replicas),
    sentinels: count('sentinels', values.sentinels),
    image: values.image,
    masterName: values['master-name'],
    downAfterMs: milliseconds('down-after-ms', values['down-after-ms']),
    failoverTimeoutMs: milliseconds('failover-timeout-ms', values['failover-timeout-ms']),
    secret: values.secret,
    noPassword: values['no-password'],
    storageSize: values['storage-size'],
    storageClass: values['storage-class'],
    labels: pairs(values.label),
    // Never on the command line, where every process of the machine can read it.
    ...(command === 'delete' || values.secret !== undefined
      ? {}
      : {
          password: environment.REDIS_PASSWORD || undefined,
          sentinelPassword: environment.REDIS_SENTINEL_PASSWORD || undefined,
        }),
  }
  return {
    type: 'run',
    command,
    flags: {
      options,
      redisConf: values['redis-conf'],
      kustomization: values.kustomization,
      chart: values.chart,
      unusedByChart: values.chart === undefined ? [] : Object.keys(values).filter((flag) => flag !== 'chart'),
      kubeconfig: values.kubeconfig,
      context: values.context,
      createNamespace: values['create-namespace'] ?? false,
      wait: !values['no-wait'],
      volumes: values.volumes ?? false,
      timeoutMs: timeout(values.timeout),
    },
  }
}

/** Takes the command line apart. */
export const readFlags = (args: readonly string[], environment: NodeJS.ProcessEnv): Request => {
  try {
    return read(args, environment)
  } catch (error) {
    const isOurs = error instanceof Misuse || (error instanceof Error && 'code' in error)
    if (!isOurs) throw error
    return { type: 'misuse', reason: messageOf(error).split('. ', 1)[0]?.replace(/\.?$/, '.') ?? '' }
  }
}
