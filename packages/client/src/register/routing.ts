import { KIND_OF_OPTION } from '../options/known-options.js'
import { merge } from '../options/layers.js'
import { refuseTypos } from '../options/typos.js'
import { parseUrl } from '../options/url.js'
import type { Members } from './copy.js'

/** ioredis cannot read such a URL, so it never stood for a client without sentinels. */
const SENTINEL_URL = /^\s*(rediss?[+-]sentinel|sentinels?):\/\//i

const isObject = (value: unknown): value is Members => typeof value === 'object' && value !== null

const optionsIn = (args: readonly unknown[]): Members =>
  merge(args.filter(isObject).map((values) => ({ source: 'options', values }))).values

/**
 * Whether the arguments of `new Redis(...)` ask for sentinels. The environment has no say: an application can have
 * several Redis servers, and a variable cannot tell which client is meant. A `Connector` overrides `sentinels`, as in
 * ioredis. That also lets the constructors of this package through to ioredis.
 */
export const usesSentinels = (args: readonly unknown[]): boolean => {
  const { sentinels, Connector } = optionsIn(args)
  if (Connector) return false
  return Boolean(sentinels) || args.some((arg) => typeof arg === 'string' && SENTINEL_URL.test(arg))
}

/** Whether the arguments name sentinels that a `Connector` overrides. */
export const overridesSentinels = (args: readonly unknown[]): boolean => {
  const { sentinels, Connector } = optionsIn(args)
  return Boolean(sentinels && Connector)
}

/** The options in which a copy's defaults differ from those of the ioredis that this package builds on. */
export const differingDefaults = (theirs: Members, ours: Members): Members =>
  Object.fromEntries(Object.entries(theirs).filter(([name, value]) => value !== ours[name]))

/** The defaults of an application that was written for ioredis. `durable` brings its own rule for `resend`. */
export const withResendDefault = (options: Members, durable: unknown = options.durable): Members =>
  options.resend === undefined && !durable ? { ...options, resend: 'all' } : options

const problemOf = (name: string, known: readonly string[]): string | undefined => {
  try {
    refuseTypos([name, ...known])
    return undefined
  } catch (error) {
    return (error as Error).message
  }
}

/** ioredis takes any falsy value of these for unset, such as the NaN of `parseInt(process.env.REDIS_PORT)`. */
const UNSET_IF_FALSY = ['port', 'db', 'username', 'password', 'sentinelUsername', 'sentinelPassword']

const withoutBlanks = (options: Members): Members =>
  Object.fromEntries(Object.entries(options).filter(([name, value]) => value || !UNSET_IF_FALSY.includes(name)))

/** The fields of a sentinel may be getters or inherited, which a copy of its own properties would lose. */
const withoutBlankPort = (seed: unknown): unknown =>
  isObject(seed) && !seed.port ? { ...seed, host: seed.host, family: seed.family, port: undefined } : seed

/** The options that a client with these arguments ends up with. A URL wins over the options. */
const withUrl = (addresses: readonly unknown[], options: Members): Members => {
  const url = addresses.find((arg): arg is string => typeof arg === 'string' && SENTINEL_URL.test(arg))
  return { ...options, ...(url ? parseUrl(url, 'the arguments of new Redis()').values : {}) }
}

/** What the client's constructor gets. */
export interface Routed {
  readonly args: readonly unknown[]
  /** Options that the client would refuse, with the reasons. ioredis ignores them, and the application may not be ours to fix. */
  readonly ignored: ReadonlyMap<string, string>
}

/** Puts `defaults` beneath the application's arguments, and `fixed` above its options. */
export const route = (args: readonly unknown[], defaults: Members, fixed: Members): Routed => {
  const given = withoutBlanks(optionsIn(args))
  if (Array.isArray(given.sentinels)) given.sentinels = given.sentinels.map(withoutBlankPort)
  const known = Object.keys(given).filter((name) => Object.hasOwn(KIND_OF_OPTION, name))
  const ignored = new Map<string, string>()
  for (const name of Object.keys(given)) {
    const problem = problemOf(name, known)
    if (problem === undefined) continue
    ignored.set(name, problem)
    delete given[name]
  }
  if (given.cache && fixed.protocol === 2) {
    ignored.set('cache', 'The cache option requires RESP3, which ioredis 5 does not speak.')
    delete given.cache
  }
  const options = { ...defaults, ...given, ...fixed }
  for (const [name, group] of Object.entries(defaults)) {
    if (isObject(group) && !Array.isArray(group) && isObject(given[name])) options[name] = { ...group, ...given[name] }
  }
  const addresses = args.filter((arg) => arg && typeof arg !== 'object')
  const { resend, durable } = withUrl(addresses, options)
  // The application can choose another policy than the one that the environment's marker was meant for.
  if (options.marker === defaults.marker && resend !== 'once' && !durable) delete options.marker
  // A URL comes first, so that it wins over the defaults.
  return { args: [...addresses, withResendDefault(options, durable)], ignored }
}
