import { type Command, CommanderError } from 'commander'
import { isOperation, type OperationName } from '../operate/operations.js'
import type { RenderOptions } from '../options/options.js'
import { defineCommands, type INSTALL_COMMANDS } from './commands.js'
import { parseDuration } from './duration.js'

/** A command that creates or deletes a cluster. */
export type CommandName = keyof typeof INSTALL_COMMANDS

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
  readonly acceptDataLoss: boolean
  readonly admin: boolean
}

/** What is to be done. */
export type Request =
  | { readonly type: 'operate'; readonly order: Order; readonly warning?: string }
  | { readonly type: 'run'; readonly command: CommandName; readonly flags: Flags; readonly warning?: string }
  | { readonly type: 'help'; readonly text: string }
  | { readonly type: 'version' }
  | { readonly type: 'misuse'; readonly reason: string }

type TextOption =
  | 'namespace'
  | 'name'
  | 'replicas'
  | 'sentinels'
  | 'image'
  | 'masterName'
  | 'downAfterMs'
  | 'failoverTimeoutMs'
  | 'failoverHook'
  | 'redisConf'
  | 'secret'
  | 'storageSize'
  | 'storageClass'
  | 'kustomization'
  | 'chart'
  | 'kubeconfig'
  | 'context'
  | 'timeout'

/** The options as commander returns them. `password` and `wait` are false after their `--no-` flags. */
type Values = Partial<
  Record<TextOption, string> &
    Record<'overlay' | 'label', string[]> &
    Record<
      'classic' | 'password' | 'createNamespace' | 'wait' | 'volumes' | 'dryRun' | 'acceptDataLoss' | 'admin',
      boolean
    >
>

class Misuse extends Error {}

const count = (name: string, text: string | undefined): number | undefined => {
  if (text === undefined) return undefined
  if (/^\d{1,9}$/.test(text)) return Number(text)
  throw new Misuse(`Expected --${name} to be a whole number, got '${text}'.`)
}

const trueOrFalse = (name: string, text: string | undefined): boolean | undefined => {
  if (text === undefined) return undefined
  if (text === 'true' || text === 'false') return text === 'true'
  throw new Misuse(`Expected --${name} to be true or false, got '${text}'.`)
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

/** A large number is likely to be meant as milliseconds, which it is for `switchmaster` and for the other flags. */
const unitWarning = (text = ''): { readonly warning?: string } =>
  /^\d{4,}$/.test(text) ? { warning: `--timeout ${text} means ${text} seconds. Write ${text}ms for milliseconds.` } : {}

const pairs = (labels: readonly string[] | undefined): Record<string, string> | undefined =>
  labels &&
  Object.fromEntries(
    labels.map((label) => {
      const at = label.indexOf('=')
      if (at < 1) throw new Misuse(`Expected --label to be key=value, got '${label}'.`)
      return [label.slice(0, at), label.slice(at + 1)]
    }),
  )

/** The long flags that were given, in their order. Refuses those that do not apply to the command. */
const givenFlags = (root: Command, command: Command): string[] =>
  Object.keys(root.opts()).flatMap((key) => {
    const flag = root.options.find((option) => option.attributeName() === key)?.long
    if (flag === undefined || root.getOptionValueSource(key) !== 'cli') return []
    if (!command.options.some(({ long }) => long === flag))
      throw new Misuse(`${flag} is not an option of ${command.name()}.`)
    return [flag.slice(2)]
  })

const requestOf = (root: Command, chosen: Command, environment: NodeJS.ProcessEnv): Request => {
  const values = root.opts<Values>()
  const given = givenFlags(root, chosen)
  const { namespace, name, kubeconfig, context, dryRun = false, acceptDataLoss = false, admin = false } = values
  const timeoutMs = timeout(values.timeout)
  const command = chosen.name()
  if (isOperation(command))
    return {
      type: 'operate',
      ...unitWarning(values.timeout),
      order: {
        operation: command,
        rest: chosen.args,
        namespace,
        name,
        kubeconfig,
        context,
        timeoutMs,
        dryRun,
        acceptDataLoss,
        admin,
      },
    }
  if (!values.password && (environment.REDIS_PASSWORD || environment.REDIS_SENTINEL_PASSWORD || values.secret))
    throw new Misuse('--no-password cannot be combined with --secret, REDIS_PASSWORD or REDIS_SENTINEL_PASSWORD.')
  const options: RenderOptions = {
    namespace,
    name,
    overlays: values.overlay?.flatMap((names) => names.trim().split(/\s*[,;\s]\s*/)),
    classic: values.classic,
    replicas: count('replicas', values.replicas),
    sentinels: count('sentinels', values.sentinels),
    image: values.image,
    masterName: values.masterName,
    downAfterMs: milliseconds('down-after-ms', values.downAfterMs),
    failoverTimeoutMs: milliseconds('failover-timeout-ms', values.failoverTimeoutMs),
    failoverHook: trueOrFalse('failover-hook', values.failoverHook),
    secret: values.secret,
    noPassword: values.password ? undefined : true,
    storageSize: values.storageSize,
    storageClass: values.storageClass,
    labels: pairs(values.label),
    // Never on the command line, where every process of the machine can read it.
    ...(command === 'delete' || values.secret !== undefined
      ? {}
      : {
          password: environment.REDIS_PASSWORD || undefined,
          sentinelPassword: environment.REDIS_SENTINEL_PASSWORD || undefined,
          programPassword: environment.REDIS_PROGRAM_PASSWORD || undefined,
          listenerPassword: environment.REDIS_LISTENER_PASSWORD || undefined,
        }),
  }
  return {
    type: 'run',
    ...unitWarning(values.timeout),
    command: command as CommandName,
    flags: {
      options,
      redisConf: values.redisConf,
      kustomization: values.kustomization,
      chart: values.chart,
      unusedByChart: values.chart === undefined ? [] : given.filter((flag) => flag !== 'chart'),
      kubeconfig,
      context,
      createNamespace: values.createNamespace ?? false,
      wait: values.wait ?? true,
      volumes: values.volumes ?? false,
      timeoutMs,
    },
  }
}

/** Turns `error: unknown option '--nme'\n(Did you mean --name?)` into sentences on one line. */
const sentenceOf = ({ code, message }: CommanderError, root: Command): string => {
  if (code === 'commander.help') return `Expected a command: ${root.commands.map((it) => it.name()).join(', ')}.`
  // The value of an unknown option may be a password.
  const withoutValue =
    code === 'commander.unknownOption' ? message.replace(/^(.*? '(?:--[^=]*(?==)|-\w)).*'/s, "$1'") : message
  // The option that is closest to `--password` would turn authentication off.
  const safe = withoutValue.replace(
    /\n\(.*--no-password.*\)$/,
    '\n(Passwords are read from REDIS_PASSWORD and REDIS_SENTINEL_PASSWORD.)',
  )
  const text = safe.replace(/^error: (.)/, (_, first: string) => first.toUpperCase()).replace(/\n\((.*)\)$/, '. $1')
  return /[.?]$/.test(text) ? text : `${text}.`
}

/** Parses the command line. `calledAs` and `columns` only shape the help. */
export const readFlags = (
  args: readonly string[],
  environment: NodeJS.ProcessEnv,
  calledAs = 'switchmaster-manifests',
  columns?: number,
): Request => {
  let request: Request = { type: 'version' }
  const root: Command = defineCommands({
    args,
    calledAs,
    columns,
    onHelp: (text) => {
      request = { type: 'help', text }
    },
    onCommand: (command) => {
      request = requestOf(root, command, environment)
    },
  })
  try {
    root.parse(args, { from: 'user' })
    return request
  } catch (error) {
    if (error instanceof Misuse) return { type: 'misuse', reason: error.message }
    if (!(error instanceof CommanderError)) throw error
    if (error.code === 'commander.version') return { type: 'version' }
    return error.exitCode === 0 ? request : { type: 'misuse', reason: sentenceOf(error, root) }
  }
}
