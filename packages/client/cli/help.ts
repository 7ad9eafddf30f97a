import { ADDRESS, ALWAYS, COMMANDS, type CommandName, OPTIONS, type Option, type OptionName } from './commands.js'
import { definitions, wrapped } from './wrap.js'

const EXIT = [
  'Without an address option, the sentinels are read from the environment. Credentials and certificates ' +
    'always are (REDIS_USERNAME, REDIS_PASSWORD, REDIS_SENTINEL_PASSWORD, REDIS_TLS_CA and others, each also ' +
    'as _FILE).',
  'Exit codes: 0 success, 1 failure or problem found, 2 usage error.',
]

const optionRow = (name: OptionName): readonly [string, string] => {
  const { short, value, summary }: Option = OPTIONS[name]
  return [`${short ? `-${short}, ` : ''}--${name}${value ? ` ${value}` : ''}`, summary]
}

const paragraphs = (columns: number, parts: readonly string[]): string =>
  parts.map((part) => `${wrapped(part, columns)}\n`).join('\n')

const general = (columns: number): string => {
  const commands = Object.entries(COMMANDS).map(([name, { summary }]) => [name, summary] as const)
  const options = [...ADDRESS, 'json' as const, ...ALWAYS].map(optionRow)
  return [
    'Usage: switchmaster COMMAND [OPTIONS]\n',
    `Commands:\n${definitions(commands, columns)}`,
    `Options:\n${definitions(options, columns)}`,
    paragraphs(columns, ['Run switchmaster COMMAND --help for details.', ...EXIT]),
  ].join('\n')
}

const particular = (name: CommandName, columns: number): string => {
  const { summary, details, options, operands = '' } = COMMANDS[name]
  const rows = [...options, ...ADDRESS, ...ALWAYS].map(optionRow)
  return [
    `${wrapped(`Usage: switchmaster ${name} [OPTIONS] ${operands}`.trimEnd(), columns, '  ')}\n`,
    paragraphs(columns, [`${name}: ${summary}.`, details]),
    `Options:\n${definitions(rows, columns)}`,
    paragraphs(columns, EXIT),
  ].join('\n')
}

/** What `--help` prints, for a terminal of so many columns. */
export const help = (command: CommandName | undefined, columns: number): string =>
  command === undefined ? general(columns) : particular(command, columns)
