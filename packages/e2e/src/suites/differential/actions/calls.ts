import { createHash } from 'node:crypto'
import { inspect } from 'node:util'
import * as fc from 'fast-check'

export type Argument = string | number | Buffer

/** One method call on a client, a pipeline or a transaction. */
export interface Call {
  readonly method: string
  readonly args: readonly Argument[]
  /** A client with `readFrom` may send this call to a replica. */
  readonly isRead: boolean
  /** The server cannot keep this call's reply. The outcome that the client may report if it loses the connection. */
  readonly loss?: 'executed' | 'uncertain'
  /** The source of a script that is called by its hash or its name. */
  readonly source?: string
  /** The script names a write, but does not reach it with the data that it finds. */
  readonly writesNothing?: boolean
}

/** A call as it is drawn, before it is given its keys. */
export interface CallDraw {
  readonly template: number
  readonly key: number
  readonly number: number
  readonly value: string | Buffer
  readonly style: (typeof STYLES)[number]
}

/** What a drawn call needs from its place in the program. */
export interface Scope {
  /** The start of every key. Each connection has its own, so that the order between connections does not matter. */
  readonly keys: string
  /** The server's version, such as 7.0. */
  readonly version: number
  readonly hasFunctions: boolean
  /** A number that grows with every call: a stream ID. */
  readonly serial: number
  /** The call is part of a transaction that may be discarded. */
  readonly mayBeDiscarded: boolean
  /** The scripts whose source the program has given to its client so far. {@link callOf} adds to them. */
  readonly sources: Set<string>
}

const SCRIPTS = {
  credit: "return redis.call('incrby', KEYS[1], ARGV[1])",
  peek: "return {redis.call('get', KEYS[1]), ARGV[1]}",
  guarded: "return redis.pcall('incrby', KEYS[1], ARGV[1])",
  broken: "redis.call('incr', KEYS[1]) return redis.call('lpush', KEYS[1], ARGV[1])",
  frozen: "redis.call('incr', KEYS[1]) return redis.error_reply('READONLY this account is frozen')",
  loading: "redis.call('incr', KEYS[1]) return {err = 'LOADING the truck'}",
  careless: "redis.pcall('incrby', KEYS[1], ARGV[1]) return 1",
} as const

/** A script that another application has loaded. */
export const FOREIGN_SCRIPT = "return redis.call('incr', KEYS[1]) -- foreign"

type ScriptName = keyof typeof SCRIPTS

const SCRIPT_NAMES = Object.keys(SCRIPTS) as readonly ScriptName[]

/** The comment gives each connection of each program its own entry in the server's script cache. */
export const luaOf = (name: ScriptName, owner: string): string => `${SCRIPTS[name]} -- ${owner}`

/** The scripts that a connection registers with `defineCommand`. */
export const definedScripts = (keys: string): readonly (readonly [name: string, lua: string])[] =>
  SCRIPT_NAMES.map((name) => [name, luaOf(name, `${keys}defined`)])

/** The pieces that a template builds its arguments from. */
interface Parts {
  /** A key of the given type; `other` is the second key of that type. */
  readonly k: (type: string) => string
  readonly other: (type: string) => string
  readonly n: number
  readonly v: string | Buffer
  readonly script: ScriptName
  readonly lua: string
  readonly library: string
  readonly scope: Scope
}

type Template = (parts: Parts) => readonly [string, ...Argument[]]

const YEAR_2100 = 4_102_444_800

export const sha1 = (text: string): string => createHash('sha1').update(text).digest('hex')

// Sets hold integers and hashes stay small: Redis lists those in an order that does not depend on the process.
const WRITES: readonly Template[] = [
  ({ k, v }) => ['set', k('str'), v],
  ({ k, v, n }) => ['set', k('str'), v, n % 2 ? 'NX' : 'GET'],
  ({ k, v }) => ['setex', k('str'), 100_000, v],
  ({ k, other, v, n }) => ['mset', k('str'), v, other('str'), n],
  ({ k, v }) => ['append', k('str'), v],
  ({ k, v, n }) => ['setrange', k('str'), n, v],
  ({ k }) => ['getdel', k('str')],
  ({ k, n }) => ['setbit', k('str'), n, 1],
  ({ k }) => ['incr', k('num')],
  ({ k, n }) => ['decrby', k('num'), n],
  ({ k }) => ['incr', k('str')],
  ({ k, n }) => ['expire', k('str'), n % 2 ? 0 : 100_000],
  ({ k }) => ['expireat', k('list'), YEAR_2100],
  ({ k }) => ['persist', k('str')],
  ({ k }) => ['del', k('str'), k('list')],
  ({ k, other }) => ['rename', k('str'), other('str')],
  ({ k, other }) => ['copy', k('hash'), other('hash'), 'REPLACE'],
  ({ k, v, n }) => ['rpush', k('list'), v, n],
  ({ k }) => ['lpop', k('list')],
  ({ k, other }) => ['lmove', k('list'), other('list'), 'LEFT', 'RIGHT'],
  ({ k, v }) => ['lpush', k('num'), v],
  ({ k }) => ['blpop', k('list'), 0.01],
  ({ k, n }) => ['hset', k('hash'), `f${n}`, n],
  ({ k, n }) => ['hincrby', k('hash'), `f${n % 2}`, n],
  ({ k, n }) => ['hdel', k('hash'), `f${n}`],
  ({ k, n }) => ['sadd', k('set'), n, n + 1],
  ({ k, n }) => ['srem', k('set'), n],
  ({ k, other }) => ['sunionstore', k('set'), k('set'), other('set')],
  ({ k, n, v }) => ['zadd', k('zset'), n, v],
  ({ k, v }) => ['zincrby', k('zset'), 1.5, v],
  ({ k }) => ['zpopmin', k('zset')],
  ({ k }) => ['bzpopmax', k('zset'), 0.01],
  ({ k, v }) => ['pfadd', k('hll'), v],
  ({ k, n }) => ['geoadd', k('geo'), n, n, `place${n % 2}`],
  ({ k, v, scope }) => ['xadd', k('stream'), `${scope.serial}-1`, 'field', v],
  ({ k }) => ['xgroup', 'CREATE', k('stream'), 'group', 0, 'MKSTREAM'],
  ({ k }) => ['xreadgroup', 'GROUP', 'group', 'consumer', 'COUNT', 1, 'STREAMS', k('stream'), '>'],
  ({ k, v }) => ['publish', k('nobody'), v],
]

const READS: readonly Template[] = [
  ({ k }) => ['get', k('str')],
  ({ k }) => ['get', k('num')],
  ({ k }) => ['mget', k('str'), k('num')],
  ({ k }) => ['bitcount', k('str')],
  ({ k }) => ['exists', k('str'), k('list'), k('hash')],
  ({ k }) => ['lrange', k('list'), 0, 20],
  ({ k }) => ['llen', k('str')],
  ({ k }) => ['hgetall', k('hash')],
  ({ k }) => ['smembers', k('set')],
  ({ k }) => ['zrange', k('zset'), 0, -1, 'WITHSCORES'],
  ({ k }) => ['pfcount', k('hll')],
  ({ k }) => ['geodist', k('geo'), 'place0', 'place1'],
  ({ k }) => ['xrange', k('stream'), '-', '+'],
  ({ k }) => ['xread', 'STREAMS', k('stream'), 0],
  ({ k }) => ['xpending', k('stream'), 'group'],
  ({ v }) => ['echo', v],
  ({ k, n, scope }) =>
    scope.version < 7 ? ['strlen', k('str')] : ['eval_ro', luaOf('peek', `${scope.keys}ro`), 1, k('num'), n],
]

const evalScript: Template = ({ k, n, lua }) => ['eval', lua, 1, k('num'), n]

// ioredis assumes that a defined script is cached once it was sent, which is false in a discarded transaction.
const definedScript: Template = (parts) =>
  parts.scope.mayBeDiscarded ? evalScript(parts) : [parts.script, parts.k('num'), parts.n]

const withFunctions =
  (template: Template): Template =>
  (parts) =>
    (parts.scope.hasFunctions ? template : evalScript)(parts)

const loadScript: Template = ({ lua }) => ['script', 'LOAD', lua]
const evalSha: Template = ({ k, n, lua }) => ['evalsha', sha1(lua), 1, k('num'), n]
const callFunction = withFunctions(({ k, n, library }) => ['fcall', library, 1, k('num'), n])
const loadFunction = withFunctions(({ library }) => [
  'function',
  'LOAD',
  `#!lua name=${library}\nredis.register_function('${library}', function(KEYS, ARGV) ${SCRIPTS.credit} end)`,
])

const SCRIPTING = [evalScript, definedScript, definedScript, loadScript, evalSha, loadFunction, callFunction]

const TEMPLATES: readonly Template[] = [...WRITES, ...READS, ...SCRIPTING]
const STYLES = ['method', 'buffer', 'call', 'CALL', 'CaLl'] as const

const templateIn = (group: readonly Template[]): fc.Arbitrary<number> =>
  fc.constantFrom(...group.map((template) => TEMPLATES.indexOf(template)))

const callsOf = (template: fc.Arbitrary<number>): fc.Arbitrary<CallDraw> =>
  fc.record({
    template,
    key: fc.constantFrom(0, 0, 0, 1),
    number: fc.constantFrom(0, 1, 2, 3, 4, 5, 6, 7, 8, 9),
    value: fc.constantFrom<(string | Buffer)[]>('a', 'b', '7', '', 'é\r\n', Buffer.from([0, 255, 13, 10])),
    style: fc.constantFrom('method', 'method', 'method', ...STYLES),
  })

/** Any command whose reply depends only on the commands before it. */
export const anyCall: fc.Arbitrary<CallDraw> = callsOf(
  fc.oneof(
    { arbitrary: templateIn(WRITES), weight: 4 },
    { arbitrary: templateIn(READS), weight: 3 },
    { arbitrary: templateIn(SCRIPTING), weight: 3 },
  ),
)

/** A command that writes data and does not block. */
export const anyWrite: fc.Arbitrary<CallDraw> = callsOf(templateIn(WRITES.slice(0, 20)))

/** Every read, on the keys and in the style of a draw. */
export const everyRead = (draw: CallDraw): readonly CallDraw[] =>
  READS.map((template) => ({ ...draw, template: TEMPLATES.indexOf(template) }))

/** A command that gives the server a script or a function, and a command that calls it by name. */
export const anyLoadAndCall: fc.Arbitrary<readonly CallDraw[]> = fc
  .tuple(anyCall, fc.constantFrom([loadScript, evalSha], [evalScript, evalSha], [loadFunction, callFunction]))
  .map(([draw, pair]) => pair.map((template) => ({ ...draw, template: TEMPLATES.indexOf(template) })))

/** The same command through its `Buffer` variant, or through `call()` in some letter case. */
export const styled = (style: CallDraw['style'], name: string, ...args: readonly Argument[]): Call => {
  if (style === 'method') return { method: name, args, isRead: false }
  if (style === 'buffer') return { method: `${name}Buffer`, args, isRead: false }
  const mixed = [...name].map((letter, index) => (index % 2 ? letter : letter.toUpperCase())).join('')
  return {
    method: 'call',
    args: [{ call: name, CALL: name.toUpperCase(), CaLl: mixed }[style], ...args],
    isRead: false,
  }
}

/** Gives a drawn call its keys. */
export const callOf = (draw: CallDraw, scope: Scope): Call => {
  const template = TEMPLATES[draw.template] as Template
  // Most draws pick the first script, so that it is often loaded by the time it is called.
  const script = SCRIPT_NAMES[draw.number] ?? 'credit'
  const owner = scope.mayBeDiscarded ? `${scope.keys}tx${scope.serial}` : scope.keys
  const lua = luaOf(script, owner)
  const [name, ...args] = template({
    k: (type) => `${scope.keys}${type}${draw.key}`,
    other: (type) => `${scope.keys}${type}${1 - draw.key}`,
    n: draw.number,
    v: draw.value,
    script,
    lua,
    library: scope.keys.replaceAll(':', '_'),
    scope,
  })
  const style = name in SCRIPTS && draw.style !== 'buffer' ? 'method' : draw.style
  if (args.includes(lua)) scope.sources.add(lua)
  const isUnknown = name === 'evalsha' && !scope.sources.has(lua)
  const loss = isUnknown ? 'uncertain' : name === 'fcall' || name === 'function' ? 'executed' : undefined
  const source = (name === 'evalsha' || name in SCRIPTS) && lua
  return {
    ...styled(style, name, ...args),
    isRead: READS.includes(template),
    ...(loss && { loss }),
    ...(source && { source }),
  }
}

/** Makes a call on a client, a view of a client, or a pipeline. */
export const invoke = (target: object, { method, args }: Call): unknown =>
  Reflect.apply(Reflect.get(target, method), target, [...args])

/** A call as source text, from the dot on. */
export const showCall = ({ method, args }: Call): string =>
  `.${method}(${args.map((arg) => inspect(arg, { breakLength: Number.POSITIVE_INFINITY, maxStringLength: 500 })).join(', ')})`
