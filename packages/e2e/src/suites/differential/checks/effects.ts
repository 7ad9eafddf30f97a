// The harness's own view of what a call does. It shares no table with the client, so a wrong entry there shows as a difference.
import type { Argument, Call } from '../actions/calls.js'

/** A call shows data, only adds data or renews an expiry, or may overwrite or remove data. */
export type Effect = 'shows' | 'adds' | 'destroys'

const setOf = (names: string): ReadonlySet<string> => new Set(names.split(/\s+/))

const READS =
  setOf(`get mget strlen bitcount bitfield_ro lcs exists pttl time echo lrange llen hgetall hmget smembers zcard
  zrange zrevrange zmscore pfcount geodist geopos xrange xrevrange xread xpending xinfo eval_ro`)

const ADDITIONS = setOf('incr incrby decrby incrbyfloat append lpush rpush hincrby sadd zincrby pfadd persist')

/** An expiry of at least so many seconds does not end during a run. */
const LONG_TTL = 100_000

/** The name and the arguments of the command, however the call spells it. */
export const commandOf = ({ method, args }: Call): readonly [name: string, ...args: Argument[]] =>
  method === 'call' ? [String(args[0]).toLowerCase(), ...args.slice(1)] : [method.replace(/Buffer$/, ''), ...args]

/** The source of a script; `undefined` for any other command. */
export const sourceOf = (call: Call): string | undefined => {
  const [name, source] = commandOf(call)
  return name === 'eval' ? String(source) : call.source
}

/** What a script can do, going by the commands that it names. */
export const effectOfScript = (source: string): Effect => {
  const names = [...source.matchAll(/redis\.p?call\('(\w+)'/g)].map(([, name]) => name as string)
  if (names.every((name) => READS.has(name))) return 'shows'
  return names.every((name) => READS.has(name) || ADDITIONS.has(name)) ? 'adds' : 'destroys'
}

export const effectOf = (call: Call): Effect => {
  const [name, , ...rest] = commandOf(call)
  const source = sourceOf(call)
  if (READS.has(name) || call.writesNothing) return 'shows'
  if (source !== undefined) return effectOfScript(source)
  if (name === 'sort' && !rest.includes('STORE')) return 'shows'
  if (name === 'getex' && (rest[0] === 'PERSIST' || Number(rest[1]) >= LONG_TTL)) return 'shows'
  const adds =
    ADDITIONS.has(name) ||
    (name === 'set' && rest[1] === 'NX') ||
    (name === 'xadd' && rest[0] !== 'MAXLEN') ||
    (name === 'expire' && Number(rest[0]) >= LONG_TTL)
  return adds ? 'adds' : 'destroys'
}

/** The arguments that name a key of a program, or the start of one, without the `keyPrefix`. */
export const keysOf = ({ args }: Call): readonly string[] =>
  args.flatMap((arg) => (typeof arg === 'string' && /^(?:\w+:)?(p\d+:.*)/.exec(arg)?.[1]) || [])

/** Whether a write names one of these keys. A script can complete a key from its start. */
export const touches = (write: Call, keys: readonly string[]): boolean =>
  keysOf(write).some((own) => keys.some((key) => (sourceOf(write) === undefined ? key === own : key.startsWith(own))))
