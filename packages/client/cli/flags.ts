import { parseArgs } from 'node:util'
import { SwitchmasterError } from '#library/base/errors.js'
import { parseAddressList } from '#library/options/address.js'
import { checkOption } from '#library/options/known-options.js'
import { parseList } from '#library/options/list.js'
import { show } from '#library/options/show.js'
import { unquote } from '#library/options/text.js'
import { suggest } from '#library/options/typos.js'
import { parseUrl } from '#library/options/url.js'
import { readSwitchoverOptions } from '#library/switchover/options.js'
import { ADDRESS, ALWAYS, COMMANDS, type CommandName, OPTIONS } from './commands.js'
import { SHELLS } from './completion.js'
import { parseDuration } from './quantities.js'

/** What the command line says. */
export interface Flags {
  readonly sentinels?: string
  readonly url?: string
  readonly service?: string
  readonly name?: string
  readonly timeoutMs: number
  readonly json: boolean
  readonly check: boolean
  readonly ready: boolean
  readonly to?: string
  readonly dryRun: boolean
  readonly acceptDataLoss: boolean
  /** The codes of the warnings that `doctor` accepts. */
  readonly accept: readonly string[]
  /** What stands behind the command. */
  readonly operands: readonly string[]
}

/** What is to be done. */
export type Request =
  | { readonly type: 'run'; readonly command: CommandName; readonly flags: Flags; readonly warning?: string }
  | { readonly type: 'help'; readonly command?: CommandName }
  | { readonly type: 'version' }
  | { readonly type: 'misuse'; readonly reason: string }

const DEFAULT_TIMEOUT_MS = 3000
const SWITCHOVER_TIMEOUT_MS = 20_000
const LONGEST_TIMEOUT_MS = 3_600_000

const isCommand = (name: string): name is CommandName => Object.hasOwn(COMMANDS, name)

export class Misuse extends Error {}

const parseTimeout = (command: CommandName, text: string | undefined): number => {
  if (text === undefined) return command === 'switchover' ? SWITCHOVER_TIMEOUT_MS : DEFAULT_TIMEOUT_MS
  const ms = parseDuration(unquote(text))
  if (ms > 0 && ms <= LONGEST_TIMEOUT_MS) return ms
  throw new Misuse(
    `Expected --timeout to be a duration such as 500ms, 5s or 2m (milliseconds without a unit), at most 1h, got ${show(text)}.`,
  )
}

/** A small number is likely to be meant as seconds, which it is for `switchmaster-manifests`. */
const unitWarning = (typed = ''): { readonly warning?: string } => {
  const text = unquote(typed)
  return /^\d{1,2}$/.test(text)
    ? { warning: `--timeout ${text} means ${text} milliseconds. Write ${text}s for seconds.` }
    : {}
}

/** Checks with the library's own rules, and reports in terms of the flags. */
const checkSwitchover = (to: string | undefined, timeoutMs: number): void => {
  try {
    readSwitchoverOptions({ to, timeoutMs })
  } catch (error) {
    if (!(error instanceof SwitchmasterError)) throw error
    const flagOf = (_: string, option: string): string => (option === 'to' ? '--to' : '--timeout')
    throw new Misuse(error.message.replace(/(to|timeoutMs) of switchover\(\)/, flagOf))
  }
}

type Address = Pick<Flags, 'sentinels' | 'url' | 'service' | 'name'>

/** What the client itself would refuse is wrong usage when it stands on the command line. */
const checkAddress = ({ sentinels, url, service, name }: Address): void => {
  const given = Object.entries({ sentinels, url, service }).filter(([, value]) => value !== undefined)
  if (given.length > 1) throw new Misuse(`Expected only one of ${given.map(([flag]) => `--${flag}`).join(' and ')}.`)
  if (sentinels !== undefined) parseAddressList(sentinels, '--sentinels')
  if (url === '') throw new Misuse("Expected --url to be a URL, got ''.")
  if (url !== undefined) parseUrl(url, '--url')
  checkOption('service', service, '--service')
  checkOption('name', name, '--name')
}

const addressOf = ({ sentinels, url, service, name }: { [K in keyof Address]: string | undefined }): Address => ({
  ...(sentinels === undefined ? {} : { sentinels: unquote(sentinels) }),
  ...(url === undefined ? {} : { url: unquote(url) }),
  ...(service === undefined ? {} : { service: unquote(service) }),
  ...(name === undefined ? {} : { name: unquote(name) }),
})

const checkOperands = (command: CommandName, operands: readonly string[]): void => {
  if (command === 'exec') {
    if (operands.length === 0) throw new Misuse("Expected a program, as in 'exec -- redis-cli -h {host} -p {port}'.")
  } else if (command === 'completion') {
    const [shell] = operands
    if (operands.length === 1 && SHELLS.some((known) => known === shell)) return
    throw new Misuse(`Expected one of ${SHELLS.join(', ')} after 'completion', got ${show(operands.join(' '))}.`)
  } else if (operands.length > 0) {
    throw new Misuse(`Expected no arguments after '${command}', got ${operands.length}.`)
  }
}

export const unknown = (what: string, given: string, known: readonly string[]): string => {
  const meant = suggest(given, known)
  return `Unknown ${what} ${show(given)}${meant ? `: did you mean '${meant}'?` : '.'}`
}

const read = (args: readonly string[]): Request => {
  const { values, positionals } = parseArgs({ args: [...args], options: OPTIONS, allowPositionals: true })
  const [command, ...more] = positionals
  if (values.version) return { type: 'version' }
  if (command === undefined || command === 'help') {
    if (values.help || command === 'help') return { type: 'help' }
    throw new Misuse('Expected a command.')
  }
  if (!isCommand(command)) throw new Misuse(unknown('command', command, Object.keys(COMMANDS)))
  if (values.help) return { type: 'help', command }
  checkOperands(command, more)
  const known: readonly string[] = [...COMMANDS[command].options, ...ADDRESS, ...ALWAYS]
  const stranger = Object.keys(values).find((option) => !known.includes(option))
  if (stranger) throw new Misuse(`'${command}' has no option --${stranger}.`)
  const address = addressOf(values)
  checkAddress(address)
  const { json = false, ready = false, check = ready, timeout, 'dry-run': dryRun = false } = values
  const to = values.to && unquote(values.to)
  const timeoutMs = parseTimeout(command, timeout)
  if (command === 'switchover') checkSwitchover(to, timeoutMs)
  const accept = (values.accept ?? []).flatMap((list) => parseList(list, String, String))
  const flags = {
    ...address,
    ...(to === undefined ? {} : { to }),
    timeoutMs,
    json,
    check,
    ready,
    dryRun,
    acceptDataLoss: values['accept-data-loss'] ?? false,
    accept,
    operands: more,
  }
  return { type: 'run', command, flags, ...unitWarning(timeout) }
}

const isFromParseArgs = (error: unknown): error is Error =>
  error instanceof Error && 'code' in error && String(error.code).startsWith('ERR_PARSE_ARGS')

/** What `parseArgs` says in three sentences. */
const inShort = ({ message }: Error): string => {
  const [option = ''] = /--?[\w-]+/.exec(message) ?? []
  if (message.startsWith('Unknown')) {
    return unknown(
      'option',
      option,
      Object.keys(OPTIONS).map((name) => `--${name}`),
    )
  }
  return message.includes('does not take') ? `Expected no value for ${option}.` : `Expected a value after ${option}.`
}

/** Never throws: what cannot be understood is a request of its own. */
export const readFlags = (args: readonly string[]): Request => {
  try {
    return read(args)
  } catch (error) {
    if (isFromParseArgs(error)) return { type: 'misuse', reason: inShort(error) }
    if (error instanceof Misuse || error instanceof SwitchmasterError) return { type: 'misuse', reason: error.message }
    throw error
  }
}
