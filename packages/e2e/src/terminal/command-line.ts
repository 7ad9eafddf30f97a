import { Command, CommanderError, InvalidArgumentError, Option } from 'commander'

/** A command's options, by their attribute names, and its positional arguments. */
interface Parsed<Values> {
  readonly values: Values
  readonly operands: readonly string[]
}

/** A command line defined with commander, in the form that `runProgram` needs. */
export interface CommandLine<Values> {
  readonly usage: string
  /** Returns `undefined` for `--help`, and throws on bad input. */
  readonly parse: (args: readonly string[]) => Parsed<Values> | undefined
}

/** An option that collects its values in a list. */
export const repeatable = (flags: string, description: string): Option =>
  new Option(flags, `${description}; may be repeated`).argParser((value: string, earlier: string[] = []) => [
    ...earlier,
    value,
  ])

/** commander would take a following flag as the value, so that `--report --no-shrink` would name a folder. */
const refuseFlagsAsValues = (command: Command, args: readonly string[]): void => {
  for (const option of command.options.filter(({ required }) => required)) {
    const { parseArg } = option
    option.argParser((value: string, earlier: unknown) => {
      if (/^-./.test(value) && args.includes(value)) throw new InvalidArgumentError('Expected a value, not an option.')
      return parseArg ? parseArg(value, earlier) : value
    })
  }
}

const sentenceOf = ({ code, message }: CommanderError): string => {
  if (code === 'commander.help') return 'Expected a command.'
  const text = message.replace(/^error: (.)/, (_, first: string) => first.toUpperCase()).replace(/\n\((.*)\)$/, '. $1')
  return /[.?]$/.test(text) ? text : `${text}.`
}

/** Defines a command line. `define` runs for each parse, because a Command keeps the values that it has parsed. */
export const commandLine = <Values>(name: string, define: (command: Command) => unknown): CommandLine<Values> => {
  const create = (): Command => {
    const command = new Command(name)
      .exitOverride()
      .configureOutput({ writeOut: () => {}, writeErr: () => {}, getOutHasColors: () => false })
      // runProgram wraps the help to the terminal.
      .configureHelp({ helpWidth: 120 })
      .helpOption('-h, --help', 'print this help')
    define(command)
    return command
  }
  const parse = (args: readonly string[]): Parsed<Values> | undefined => {
    const command = create()
    refuseFlagsAsValues(command, args)
    try {
      command.parse(args, { from: 'user' })
      return { values: command.opts() as Values, operands: command.args }
    } catch (error) {
      if (!(error instanceof CommanderError)) throw error
      if (error.exitCode === 0) return undefined
      throw new Error(sentenceOf(error))
    }
  }
  return { usage: create().helpInformation(), parse }
}

/** A number of the command line, from 1 up. */
export const wholeNumber = (name: string, text: string): number => {
  const number = Number(text)
  if (Number.isInteger(number) && number >= 1) return number
  throw new Error(`Expected --${name} to be a whole number from 1 up, got ${text}.`)
}

/** The items of a flag's value, separated by commas. */
export const listOf = (text: string): readonly string[] => text.split(',').map((item) => item.trim())

/** Reads one part of `--seeds`: a number, or a range A-B. */
export const readRange = (text: string): readonly number[] => {
  const [first = '', last = first, ...more] = text.split('-')
  const [from, to] = [wholeNumber('seeds', first), wholeNumber('seeds', last)]
  if (from <= to && more.length === 0) return Array.from({ length: to - from + 1 }, (_, index) => from + index)
  throw new Error(`Expected --seeds to be A-B with A below B, got ${text}.`)
}
