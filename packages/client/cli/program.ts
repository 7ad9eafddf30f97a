import { Command, InvalidArgumentError, Option } from 'commander'
import { ADDRESS, COMMANDS, type CommandName, OPTIONS, type OptionHelp, type OptionName } from './commands.js'

const EPILOGUE = `
Without an address option, the sentinels are read from the environment. Credentials and certificates always are \
(REDIS_USERNAME, REDIS_PASSWORD, REDIS_SENTINEL_PASSWORD, REDIS_TLS_CA and others, each also as _FILE).

Exit codes: 0 success, 1 failure or problem found, 2 usage error.`

const optionOf = (name: OptionName, args: readonly string[]): Option => {
  const { value, multiple, summary }: OptionHelp = OPTIONS[name]
  if (value === undefined) return new Option(`--${name}`, summary)
  return new Option(`--${name} <${value}>`, summary).argParser((text: string, earlier: string | string[] = []) => {
    // commander would take a following flag as the value, so that `--name --dry-run` would not be a dry run.
    if (/^-./.test(text) && args.includes(text)) throw new InvalidArgumentError(name)
    return multiple ? [...earlier, text] : text
  })
}

/** Defines the command line. The root parses every option, so that options may precede the command. */
export const defineProgram = (
  args: readonly string[],
  columns: number,
  onHelp: (text: string) => void,
  onCommand: (name: CommandName, command: Command) => void,
): Command => {
  const root = new Command('switchmaster')
    .usage('COMMAND [OPTIONS]')
    .exitOverride()
    .configureOutput({ writeOut: onHelp, writeErr: () => {}, getOutHelpWidth: () => columns })
    .configureHelp({ minWidthToWrap: 10, subcommandTerm: (command) => command.name() })
    .helpOption('-h, --help', 'print this help')
    .helpCommand('help', 'print this help, or that of a command')
    .version('', '-v, --version', 'print the version')
    // commander's own message would quote them, and one may be a URL with a password.
    .allowExcessArguments()
  root.addHelpText('afterAll', ({ error }) => (error ? '' : root.createHelp().boxWrap(EPILOGUE, columns)))
  for (const name of Object.keys(OPTIONS) as OptionName[])
    root.addOption(optionOf(name, args).hideHelp(!ADDRESS.includes(name)))
  for (const name of Object.keys(COMMANDS) as CommandName[]) {
    const { summary, details, options, operands = '' } = COMMANDS[name]
    const command = root.command(name).usage(`[OPTIONS] ${operands}`.trim())
    command.summary(summary).description(`${name}: ${summary}.\n\n${details}`)
    for (const option of [...options, ...ADDRESS]) command.addOption(optionOf(option, args))
    command.action(() => onCommand(name, command))
  }
  return root
}
