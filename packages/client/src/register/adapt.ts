import { checkSeeds } from '../options/address.js'
import { meaningOf } from '../options/group.js'
import { KIND_OF_OPTION, OWN_NAMES, optionNamed } from '../options/known-options.js'
import { isValues } from '../options/names.js'
import { durableOf } from '../options/once.js'
import { resolve } from '../options/resolve.js'
import { IN_CLEAR } from '../options/secrets.js'
import { show } from '../options/show.js'
import { isOff, readTextFile } from '../options/text.js'
import { parseUrl } from '../options/url.js'
import type { Copy, Members } from './copy.js'
import { isSentinelUrl, optionsIn } from './routing.js'

/** What is known about the copy of ioredis whose client is being replaced. */
export interface Context extends Pick<Copy, 'major'> {
  /** The options beneath the application's: the copy's own defaults, and the environment's. */
  readonly defaults: Members
  /** The copy's own parser, which accepts more than ours. */
  readonly parseUrl: (text: string) => Members
}

export interface Adapted {
  /** What the client's constructor gets. */
  readonly args: readonly unknown[]
  /** Why something was left out. The application may not be ours to fix, so none of these stops it. */
  readonly problems: readonly string[]
  /** The options that were left out or extended, and mean nothing to ioredis. The application may want to read them back. */
  readonly foreign: Members
}

const FROM = 'the arguments of new Redis()'

const CACHE_NEEDS_RESP3 = 'The cache option requires RESP3, which ioredis 5 does not speak.'

const problemOf = (attempt: () => unknown): string | undefined => {
  try {
    attempt()
    return undefined
  } catch (error) {
    return (error as Error).message
  }
}

const optionsOfAddress = (text: string, context: Context): Members => {
  try {
    const { values, tls } = parseUrl(text, FROM)
    if (!values.sentinels) return tls ? { tls, ...values } : values
  } catch {
    // The copy decides whether it is an address.
  }
  return context.parseUrl(text)
}

/** ioredis takes any falsy value of these for unset, such as the NaN of `parseInt(process.env.REDIS_DB)`. */
const UNSET_IF_FALSY = ['db', 'username', 'password', 'sentinelUsername', 'sentinelPassword']

/** The fields of a sentinel may be getters or inherited. Node.js takes any text for a port that is a number. */
const seedLikeNode = (seed: unknown): unknown => {
  if (!isValues(seed)) return seed
  const { host, port, family, servername } = seed
  const number = typeof port === 'string' && port.trim() !== '' && Number(port) > 0 ? Number(port) : port
  const version = /^(?:IPv)?([046])$/i.exec(String(family))?.[1]
  return { ...seed, host: host || undefined, port: number || undefined, family: version && Number(version), servername }
}

/** ioredis goes on to the next sentinel if it cannot use one. */
const usableSeeds = (given: readonly unknown[], problems: string[]): unknown[] => {
  const seeds = Array.from(given, seedLikeNode)
  const found = seeds.map((seed) => problemOf(() => checkSeeds([seed], 'options')))
  if (!found.includes(undefined)) return seeds
  for (const [index, problem] of found.entries()) if (problem) problems.push(problem.replace('[0]', `[${index}]`))
  return seeds.filter((_, index) => found[index] === undefined)
}

/** The application's options, with the conversions that ioredis and Node.js would make. */
const readOptions = (args: readonly unknown[], context: Context, problems: string[]): Members => {
  const layers = args.map((arg) => (typeof arg === 'string' && arg !== '' ? optionsOfAddress(arg, context) : arg))
  const port = args.findLast((arg) => typeof arg === 'number')
  const given = optionsIn([{ port }, ...layers])
  if (typeof given.db === 'string') given.db = Number.parseInt(given.db, 10)
  if (typeof given.name === 'number') given.name = String(given.name)
  if (Array.isArray(given.sentinels)) given.sentinels = usableSeeds(given.sentinels, problems)
  for (const name of UNSET_IF_FALSY) if (!given[name] && !(name === 'db' && given.db === 0)) delete given[name]
  // ioredis takes any text, even 'false', for true.
  for (const [name, value] of Object.entries(given)) {
    const isSwitch = optionNamed(name).allows(true) && !optionNamed(name).allows('') && !OWN_NAMES.includes(name)
    if (isSwitch && typeof value === 'string' && isOff(value)) given[name] = true
  }
  return given
}

/** The options of a group apply one by one. */
const overlay = (name: string, below: unknown, above: unknown): unknown => {
  // `true` turns these on with any settings, and `false` leaves the other groups unset.
  const saysNothing = ['durable', 'cache'].includes(name) ? above === true : above === false
  if (above === undefined || (isValues(below) && (above === null || saysNothing))) return below
  if (!isValues(below) || !isValues(above)) return above
  const said = Object.entries(above).filter(([option, value]) => value !== undefined || !(option in below))
  return { ...below, ...Object.fromEntries(said) }
}

/** An application that was written for ioredis expects every command to be retried. `durable` has its own rule. */
const withResend = (options: Members, ofUrl: Members): Members =>
  (ofUrl.resend ?? options.resend) === undefined && !durableOf({ ...options, ...ofUrl })
    ? { ...options, resend: 'all' }
    : options

/**
 * Turns the arguments of a copy's client into those of ours. It leaves out the options that ioredis would ignore and our
 * client would refuse. If that is not enough, it returns the reason, and throws only for a URL that ioredis cannot read either.
 */
export const adapt = (args: readonly unknown[], context: Context): Adapted | string => {
  const urls = args.filter(isSentinelUrl)
  const ofUrl = urls[0] ? parseUrl(urls[0], FROM).values : {}
  const problems: string[] = []
  const given = readOptions(
    args.filter((arg) => !isSentinelUrl(arg)),
    context,
    problems,
  )
  const { pool: _, ...rest } = context.defaults
  const defaults: Members = {
    // Without an address, our client would look in the environment, which ioredis does not.
    ...(urls.length === 0 && !given.sentinels && { host: 'localhost', port: 6379 }),
    ...rest,
    // ioredis waits for its sentinels for as long as it takes.
    timing: overlay('timing', { discoveryTimeoutMs: false }, rest.timing),
    // An application that was written for ioredis does not expect its scan loops to reject.
    failover: overlay('failover', { restartScans: true }, rest.failover),
  }
  // A default that the URL replaces is no conflict to warn of.
  for (const name of Object.keys(ofUrl)) delete defaults[name]
  const argsWith = (options: Members): unknown[] => [...urls, withResend(options, ofUrl)]
  const problemWith = (options: Members) => problemOf(() => resolve([...urls, options], {}, readTextFile))
  // The application may use the same option name for its own purpose, so a string there turns no feature on or off.
  const words = OWN_NAMES.filter((name) => !Object.is(meaningOf(optionNamed(name), given[name]), given[name]))
  const ofWords = Object.fromEntries(words.map((name) => [name, given[name]]))
  for (const name of words) {
    problems.push(`Expected ${name} to be a boolean, got ${show(given[name])}.`)
    delete given[name]
  }
  const wanted = { ...defaults, ...given }
  for (const name of OWN_NAMES) if (name in wanted) wanted[name] = overlay(name, defaults[name], given[name])
  // ioredis 5 speaks RESP2 whatever its options say, and its reply transformers expect that.
  if (context.major === 5) wanted.protocol = 2
  const foreign: Members = { failover: overlay('failover', rest.failover, given.failover), ...ofWords }
  const refusal = problemWith(wanted)
  // The copy would send the password that our client refuses to send, so that error has to reach the application.
  if (refusal === undefined || refusal.includes(IN_CLEAR)) return { args: argsWith(wanted), problems, foreign }

  const unknown = Object.keys(wanted).filter((name) => !Object.hasOwn(KIND_OF_OPTION, name))
  const optional = ['role', ...OWN_NAMES, ...unknown].filter(
    // Leaving out `plainSentinels` would make the other options invalid.
    (name) => name in wanted && name !== 'plainSentinels',
  )
  const options = Object.fromEntries(Object.entries(wanted).filter(([name]) => !optional.includes(name)))
  const obstacle = problemWith(options)
  if (obstacle !== undefined) return urls.length > 0 ? { args: argsWith(wanted), problems, foreign } : obstacle
  for (const name of optional) {
    const problem = problemWith({ ...options, [name]: wanted[name] })
    if (problem === undefined) {
      options[name] = wanted[name]
      continue
    }
    if (name in defaults && !problemWith({ ...options, [name]: defaults[name] })) options[name] = defaults[name]
    if (name in given && name !== 'role') foreign[name] = given[name]
    // The environment's marker is only for the clients that use one.
    if (name === 'marker' && !(name in given)) continue
    problems.push(name === 'cache' && context.major === 5 ? CACHE_NEEDS_RESP3 : problem)
  }
  return { args: argsWith(options), problems, foreign }
}
