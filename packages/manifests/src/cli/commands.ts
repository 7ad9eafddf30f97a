import { Argument, Command, Help, InvalidArgumentError, Option } from 'commander'
import { OPERATIONS, type OperationArgument } from '../operate/operations.js'
import { TIMEOUTS } from '../options/timeouts.js'

/** The commands that create or delete a cluster. */
export const INSTALL_COMMANDS = {
  render: 'print the objects as YAML, for kubectl apply -f -',
  apply: 'apply the objects and wait until all sentinels agree on the master',
  delete: 'delete the objects and keep the volumes',
} as const

type Flag = readonly [flags: string, description: string, repeatable?: 'repeatable']

interface FlagGroup {
  readonly heading: string
  readonly commands: readonly string[]
  readonly flags: readonly Flag[]
}

const installing = Object.keys(INSTALL_COMMANDS)
const operating = Object.keys(OPERATIONS)
const seconds = (command: keyof typeof TIMEOUTS): number => TIMEOUTS[command] / 1_000

const GROUPS: readonly FlagGroup[] = [
  {
    heading: 'Options',
    commands: [...installing, ...operating],
    flags: [
      ['-n, --namespace <name>', "the namespace (default: the kubeconfig context's; none for render)"],
      ['--name <name>', "the cluster's name, needed if several share a namespace"],
    ],
  },
  {
    heading: 'Cluster options (render, apply, delete)',
    commands: installing,
    flags: [
      ['-o, --overlay <names>', 'overlays such as tls or metrics; comma-separated or repeated', 'repeatable'],
      ['--classic', 'use the classic walkthrough manifests'],
      ['--replicas <n>', 'Redis pods, including the master (default: 3)'],
      ['--sentinels <n>', 'sentinel pods; an odd number, at least 3 (default: 3)'],
      ['--image <image>', 'the Redis or Valkey image, with a version tag or a digest'],
      ['--master-name <name>', 'the master name in Sentinel (default: mymaster)'],
      ['--down-after-ms <time>', 'how long a master may be unresponsive before it counts as down (default: 2500)'],
      ['--failover-timeout-ms <time>', "Sentinel's failover-timeout (default: 10000)"],
      ['--failover-hook <boolean>', 'whether the sentinels run the failover hook (default: true)'],
      ['--redis-conf <file>', 'additional lines for redis.conf'],
      [
        '--secret <name>',
        'an existing Secret with the keys password, sentinel-password, program-password and listener-password',
      ],
      ['--storage-size <size>', 'the size of each Redis volume, such as 10Gi'],
      ['--storage-class <name>', 'the StorageClass of all volumes'],
      ['--label <key=value>', 'a label for every object; may be repeated', 'repeatable'],
    ],
  },
  {
    heading: 'Options of render and apply',
    commands: ['render', 'apply'],
    flags: [['--no-password', 'disable authentication']],
  },
  {
    heading: 'Options of render',
    commands: ['render'],
    flags: [
      ['--kustomization <folder>', 'write a kustomization for kubectl apply -k instead of printing objects'],
      ['--chart <folder>', 'write the Helm chart instead of printing objects'],
    ],
  },
  {
    heading: 'Options of apply',
    commands: ['apply'],
    flags: [
      ['--create-namespace', 'create the namespace if it does not exist'],
      ['--no-wait', 'do not wait until Redis is ready'],
    ],
  },
  {
    heading: 'Options of delete',
    commands: ['delete'],
    flags: [['--volumes', 'also delete the data volumes, but not the backups']],
  },
  {
    heading: 'Options for a running cluster',
    commands: operating,
    flags: [['--dry-run', 'print the steps without changing anything']],
  },
  {
    heading: 'Options of forward',
    commands: ['forward'],
    flags: [['--admin', "use the administrators' passwords instead of the applications' users"]],
  },
  {
    heading: 'Options of recover',
    commands: ['recover'],
    flags: [['--accept-data-loss', 'promote the best reachable pod, and give up what it lacks']],
  },
  {
    heading: 'Connection options (all but render)',
    commands: ['apply', 'delete', ...operating],
    flags: [
      ['--kubeconfig <file>', "the kubeconfig (default: KUBECONFIG, ~/.kube/config, then the pod's service account)"],
      ['--context <name>', 'the kubeconfig context'],
      [
        '--timeout <time>',
        `how long to wait (default: ${seconds('apply')} for apply, ${seconds('remove')} for delete, otherwise ${seconds('operate')}; longer while a load or a resync advances)`,
      ],
    ],
  },
]

const DESCRIPTION = `Installs and operates a Redis Sentinel cluster on Kubernetes.

The administrators' passwords are read from REDIS_PASSWORD and REDIS_SENTINEL_PASSWORD. If neither is set, apply generates one for a new cluster, and rendered pods wait for the Secret redis-auth. The applications' passwords are derived from them, or read from REDIS_PROGRAM_PASSWORD and REDIS_LISTENER_PASSWORD.

A time may have a unit: 500ms, 90s, 5m. Without one, --timeout is in seconds and other times are in milliseconds.

Exit status: 0 on success, 1 on failure, 2 on a usage error.`

/** commander would take a following flag as the value, so that `--context --dry-run` would not be a dry run. */
const optionOf = ([flags, description, repeatable]: Flag, args: readonly string[]): Option => {
  const option = new Option(flags, description)
  if (!option.required) return option
  return option.argParser((value: string, earlier: string | string[] = []) => {
    if (/^-./.test(value) && args.includes(value)) throw new InvalidArgumentError('Expected a value, not an option.')
    return repeatable ? [...earlier, value] : value
  })
}

const argumentOf = ({ syntax, form }: OperationArgument): Argument =>
  form === undefined
    ? new Argument(syntax)
    : new Argument(syntax).argParser((value) => {
        if (!form.pattern.test(value)) throw new InvalidArgumentError(`Expected ${form.expected}.`)
        return value
      })

/** commander stops wrapping if little room is left beside the terms. This puts the description below its term instead. */
const NARROW_HELP: Partial<Help> = {
  styleUsage(this: Help, usage) {
    return this.boxWrap(usage, Math.max(this.minWidthToWrap, (this.helpWidth ?? 80) - 'Usage: '.length))
  },
  formatItem(term, termWidth, description, helper) {
    const width = helper.helpWidth ?? 80
    if (width - termWidth - 4 >= 40) return Help.prototype.formatItem.call(helper, term, termWidth, description, helper)
    return `  ${term}\n${helper.boxWrap(description, width - 4).replace(/^/gm, '    ')}`
  },
  minWidthToWrap: 20,
  subcommandTerm: (command) => `${command.name()} ${command.usage().replace(/\[options\] ?/, '')}`.trim(),
}

/** How the command was called, and where its help goes. */
export interface Invocation {
  readonly args: readonly string[]
  readonly calledAs: string
  readonly columns: number | undefined
  readonly onHelp: (text: string) => void
  readonly onCommand: (command: Command) => void
}

/**
 * Defines the command line. The root parses every option, so that options may precede the command as they do with kubectl.
 * Each subcommand lists the options that apply to it.
 */
export const defineCommands = ({ args, calledAs, columns = 100, onHelp, onCommand }: Invocation): Command => {
  const root = new Command(calledAs)
    .usage('<command> [options]')
    .description(DESCRIPTION)
    .exitOverride()
    .configureOutput({ writeOut: onHelp, writeErr: () => {}, getOutHelpWidth: () => columns })
    .configureHelp(NARROW_HELP)
    .helpOption('-h, --help', 'print this help')
    // run() prints the real version, which it has to read from a file.
    .version('unused', '-v, --version', 'print the version')
    .helpCommand(false)
  for (const { heading, flags } of GROUPS)
    for (const flag of flags) root.addOption(optionOf(flag, args).helpGroup(`${heading}:`))
  const add = (name: string, description: string, heading: string): Command => {
    const command = root.command(name).description(description).helpGroup(heading)
    for (const flag of GROUPS.flatMap(({ commands, flags }) => (commands.includes(name) ? flags : [])))
      command.addOption(optionOf(flag, args))
    return command.action(() => onCommand(command))
  }
  for (const [name, description] of Object.entries(INSTALL_COMMANDS)) add(name, description, 'Installation commands:')
  for (const [name, { description, argument }] of Object.entries(OPERATIONS)) {
    const command = add(name, description, 'Commands for a running cluster:')
    if (argument) command.addArgument(argumentOf(argument))
  }
  return root
}
