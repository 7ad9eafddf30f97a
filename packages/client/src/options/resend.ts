import { configError } from '../base/errors.js'
import { show } from './show.js'
import type { Resend, ResendList, ResendRule } from './types.js'
import { suggest } from './typos.js'

const RULES: readonly ResendRule[] = ['safe', 'once', 'all', 'none']
const LISTS: readonly (keyof ResendList)[] = ['also', 'not']

/** The `resend` option, checked. ioredis' `maxRetriesPerRequest: null` says that no command may fail for a lost connection. */
export const resolveResend = (
  given: unknown,
  maxRetriesPerRequest?: unknown,
  rules: readonly ResendRule[] = RULES,
): Resend => {
  if (given === undefined || given === null) return maxRetriesPerRequest === null ? 'all' : 'safe'
  if (given === false) return 'none'
  if (typeof given === 'function') return given as Resend
  if (typeof given === 'object' && !Array.isArray(given)) return checkList(given)
  const rule = rules.find((choice) => choice === given)
  if (rule) return rule
  throw configError(`Expected resend to be '${rules.join("', '")}', { also, not } or a function, got ${show(given)}.`)
}

const checkList = (given: object): ResendList => {
  const lists = Object.entries(given).map(([list, names]) => {
    if (!LISTS.some((known) => known === list)) {
      throw configError(`Unknown option 'resend.${list}': valid options are resend.also and resend.not.`)
    }
    if (names === undefined) return [list, []]
    if (Array.isArray(names)) return [list, names.map((name) => checkName(list, name))]
    throw configError(`Expected resend.${list} to be an array of command names, got ${show(names)}.`)
  })
  const { also = [], not = [] }: ResendList = Object.fromEntries(lists)
  const both = also.find((name) => not.includes(name))
  if (both) throw configError(`'${both}' is in both resend.also and resend.not: remove it from one of them.`)
  return Object.freeze({ also, not })
}

/** Loaded for whoever names a command: most of what the command line does needs no ioredis, and starts twice as fast. */
const builtInCommands = (): readonly string[] => {
  const { Redis } = require('ioredis') as typeof import('ioredis')
  return Redis.prototype.getBuiltinCommands()
}

/** The commands of modules are known to nobody here: what is refused is what looks like another one, misspelt. */
const checkName = (list: string, name: unknown): string => {
  if (typeof name !== 'string' || name === '') {
    throw configError(`Expected resend.${list} to be an array of command names, got ${show(name)} among them.`)
  }
  const lower = name.toLowerCase()
  const builtIn = builtInCommands()
  const meant = builtIn.includes(lower) || lower.includes('.') ? undefined : suggest(lower, builtIn)
  if (meant) throw configError(`Unknown command '${name}' in resend.${list}: did you mean '${meant}'?`)
  return lower
}
