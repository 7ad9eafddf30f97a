import { type Command, CommanderError } from 'commander'
import { SwitchmasterError } from '#library/base/errors.js'
import { parseAddressList } from '#library/options/address.js'
import { checkOption } from '#library/options/known-options.js'
import { parseList } from '#library/options/list.js'
import { show } from '#library/options/show.js'
import { unquote } from '#library/options/text.js'
import { suggest } from '#library/options/typos.js'
import { parseUrl } from '#library/options/url.js'
import { readSwitchoverOptions } from '#library/switchover/options.js'
import { COMMANDS, type CommandName, OPTIONS } from './commands.js'
import { SHELLS } from './completion.js'
import { defineProgram } from './program.js'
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
  | { readonly type: 'help'; readonly text: string }
  | { readonly type: 'version' }
  | { readonly type: 'misuse'; readonly reason: string }

const DEFAULT_TIMEOUT_MS = 3000
const SWITCHOVER_TIMEOUT_MS = 20_000
const LONGEST_TIMEOUT_MS = 3_600_000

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

const addressOf = ({ sentinels, url, service, name }: Address): Address => ({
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

interface Values extends Address {
  readonly timeout?: string
  readonly to?: string
  readonly json?: boolean
  readonly check?: boolean
  readonly ready?: boolean
  readonly dryRun?: boolean
  readonly acceptDataLoss?: boolean
  readonly accept?: readonly string[]
}

const requestOf = (command: CommandName, chosen: Command): Request => {
  const values = chosen.optsWithGlobals<Values>()
  checkOperands(command, chosen.args)
  const given = chosen.parent?.options.filter((option) => option.attributeName() in values) ?? []
  const stranger = given.find(({ long }) => !chosen.options.some((option) => option.long === long))
  if (stranger) throw new Misuse(`'${command}' has no option ${stranger.long}.`)
  const address = addressOf(values)
  checkAddress(address)
  const { json = false, ready = false, check = ready, timeout, dryRun = false, acceptDataLoss = false } = values
  const to = values.to && unquote(values.to)
  const timeoutMs = parseTimeout(command, timeout)
  if (command === 'switchover') checkSwitchover(to, timeoutMs)
  const accept = (values.accept ?? []).flatMap((list) => parseList(list, String, String))
  const flags = { ...address, timeoutMs, json, check, ready, dryRun, acceptDataLoss, accept, operands: chosen.args }
  return { type: 'run', command, flags: to === undefined ? flags : { ...flags, to }, ...unitWarning(timeout) }
}

/** commander would quote the whole argument, which may hold a password. */
const reasonOf = ({ code, message }: CommanderError, words: readonly string[]): string => {
  if (code === 'commander.help' || code === 'commander.unknownCommand') {
    const name = words.find((word) => word !== 'help')
    return name === undefined ? 'Expected a command.' : unknown('command', name, Object.keys(COMMANDS))
  }
  const [, option = ''] = /'(--[\w-]*|-.)/.exec(message) ?? []
  if (code !== 'commander.unknownOption') return `Expected a value after ${option}.`
  if (Object.hasOwn(OPTIONS, option.slice(2))) return `Expected no value for ${option}.`
  return unknown(
    'option',
    option,
    [...Object.keys(OPTIONS), 'help', 'version'].map((name) => `--${name}`),
  )
}

/** Never throws: what cannot be understood is a request of its own. `columns` is the width of the help. */
export const readFlags = (args: readonly string[], columns = 100): Request => {
  let text = ''
  let request: Request | undefined
  const program = defineProgram(
    args,
    columns,
    (more) => {
      text += more
    },
    (name, command) => {
      request = requestOf(name, command)
    },
  )
  try {
    program.parse(args, { from: 'user' })
  } catch (error) {
    if (error instanceof Misuse || error instanceof SwitchmasterError) return { type: 'misuse', reason: error.message }
    if (!(error instanceof CommanderError)) throw error
    if (error.code === 'commander.version') return { type: 'version' }
    if (error.exitCode !== 0) return { type: 'misuse', reason: reasonOf(error, program.args) }
  }
  return request ?? { type: 'help', text }
}
