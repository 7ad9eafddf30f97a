import * as fc from 'fast-check'
import { type Argument, type Call, styled } from './calls.js'

/** A call with an unusual reply, as it is drawn. */
export interface EdgeDraw {
  readonly edge: number
  readonly number: number
  readonly isBuffer: boolean
}

/** `k` names a key, and is the same as for other calls, so both kinds work on the same data. */
type Template = (k: (name: string) => string, n: number, version: number) => readonly [string, ...Argument[]]

const ABOVE_2_53 = '9007199254740993'
const NEAR_2_63 = '9223372036854775806'

const WRITES: readonly Template[] = [
  (k) => ['incrby', k('big'), ABOVE_2_53],
  (k) => ['decrby', k('big'), ABOVE_2_53],
  (k) => ['incr', k('big')],
  (k) => ['set', k('big'), NEAR_2_63, 'GET'],
  (k) => ['hincrby', k('hash0'), 'big', `-${ABOVE_2_53}`],
  (k) => ['bitfield', k('bits'), 'INCRBY', 'i64', 0, ABOVE_2_53, 'OVERFLOW', 'FAIL', 'INCRBY', 'u2', 64, 5],
  (k, n) => ['incrbyfloat', k('float'), n / 10],
  (k, n) => ['zadd', k('scores'), 'INCR', [0.1, 1e-7, 1e21, 3][n % 4] as number, `m${n % 3}`],
  (k, n) => ['zincrby', k('scores'), n % 2 ? 'inf' : '-inf', 'far'],
  (k) => ['zadd', k('scores'), 'XX', 'INCR', 1, 'absent'],
  (k) => ['zpopmax', k('scores'), 2],
  (k) => ['lpop', k('list0'), 2],
  (k) => ['rpoplpush', k('list0'), k('list1')],
  (k) => ['getex', k('str0'), 'PERSIST'],
  (k, n) => ['getset', k('str0'), n],
  (k) => ['sort', k('set0'), 'GET', k('absent*'), 'GET', '#'],
  (k) => ['sadd', k('single'), 1],
  (k) => ['spop', k('single'), 5],
  (k) => ['xautoclaim', k('stream0'), 'group', 'other', 0, 0],
  (k) => ['xtrim', k('stream0'), 'MAXLEN', 1],
  (k) => ['setrange', k('long'), 100_000, 'x'],
  (k) => ['getdel', k('long')],
  (k, _, version) => (version < 7 ? ['rpop', k('list0')] : ['lmpop', 2, k('list0'), k('list1'), 'LEFT', 'COUNT', 2]),
  (k, _, version) => (version < 7 ? ['zpopmin', k('scores')] : ['zmpop', 1, k('scores'), 'MIN', 'COUNT', 2]),
]

const READS: readonly Template[] = [
  (k) => ['mget', k('big'), k('absent'), k('float')],
  (k) => ['hmget', k('hash0'), 'absent', 'big', 'f0'],
  (k) => ['zmscore', k('scores'), 'm0', 'absent', 'far'],
  (k) => ['geopos', k('geo0'), 'absent', 'place0'],
  (k) => ['bitfield_ro', k('bits'), 'GET', 'i64', 0],
]

/** Each of these scripts first increments a counter, which shows how often it has run. */
const ENDINGS = [
  "return {n, {'a', {n, {}}, false}, 'b'}",
  'return {n, cjson.null, 2}',
  'return cjson.null',
  'return {n, nil, 2}',
  'return {true, false, 1.9, -1.9, 2^53 + 2}',
  "return {n, {err = 'ERR inner'}, {ok = 'FINE'}}",
  "return {n, redis.pcall('lpush', KEYS[1], 1)}",
  "return redis.status_reply('FINE')",
  "return redis.error_reply('no code')",
  "error('thrown')",
  "error({err = 'CUSTOM thrown'})",
  'return undefined_name',
  'return',
  'return true',
  'return {n, #KEYS, #ARGV, ARGV[1]}',
  'return {double = 1.5}',
  'return {map = {a = {set = {b = true}}}}',
  "redis.setresp(3) return {redis.call('get', KEYS[2]), redis.call('hgetall', KEYS[2]), n}",
  `return redis.call('incrby', KEYS[2] .. 'big', '${ABOVE_2_53}')`,
  'return (',
]

const counting = (ending: string): string => `local n = redis.call('incr', KEYS[1]) ${ending}`

const SCRIPTS: readonly Template[] = [
  ...ENDINGS.map(
    (ending): Template =>
      (k, n) => ['eval', counting(ending), 2, k('runs'), k('absent'), n],
  ),
  (k, _, version) => ['eval', `${version < 7 ? '' : '#!lua\n'}${counting('return {n}')}`, 1, k('runs')],
]

/** Redis rejects the first four before it runs them, which aborts a transaction. */
const INVALID: readonly Template[] = [
  (k) => ['nosuchcommand', k('str0')],
  (k) => ['set', k('str0')],
  (k) => ['incr', k('num0'), 1],
  (k) => ['xgroup', 'NOSUCH', k('stream0')],
  (k) => ['set', k('str0'), 'a', 'NOSUCH'],
  (k) => ['mset', k('str0'), 'a', k('str1')],
  (k) => ['expire', k('str0'), 'soon'],
  (k) => ['blpop', k('list0'), -1],
  (k) => ['eval', 'return 1', 2, k('str0')],
]

const HARMLESS_ADMINISTRATION: readonly Template[] = [
  () => ['config', 'GET', 'maxmemory-policy'],
  () => ['acl', 'WHOAMI'],
  () => ['client', 'SETNAME', 'renamed'],
  () => ['client', 'GETNAME'],
  () => ['script', 'EXISTS', '0'.repeat(40)],
]

/** These change the server, but nothing that a program can see. */
const ADMINISTRATION: readonly Template[] = [
  () => ['config', 'SET', 'slowlog-max-len', 128],
  () => ['slowlog', 'RESET'],
  () => ['acl', 'LOG', 'RESET'],
]

const GROUPS = [WRITES, READS, SCRIPTS, INVALID, HARMLESS_ADMINISTRATION, ADMINISTRATION]
const TEMPLATES = GROUPS.flat()

const edgesOf = (...groups: readonly (readonly Template[])[]): fc.Arbitrary<EdgeDraw> =>
  fc.record({
    edge: fc.constantFrom(...groups.flat().map((template) => TEMPLATES.indexOf(template))),
    number: fc.nat(9),
    isBuffer: fc.constantFrom(false, false, false, true),
  })

/** A command whose reply is hard to store and restore, an invalid command, or an administrative one. */
export const anyEdge: fc.Arbitrary<EdgeDraw> = edgesOf(...GROUPS)

/** Gives a drawn call the keys that start with `keys`. */
export const edgeCallOf = ({ edge, number, isBuffer }: EdgeDraw, keys: string, version: number): Call => {
  const template = TEMPLATES[edge] as Template
  const [name, ...args] = template((key) => keys + key, number, version)
  return {
    ...styled(name === 'nosuchcommand' ? 'call' : isBuffer ? 'buffer' : 'method', name, ...args),
    isRead: READS.includes(template),
    ...(ADMINISTRATION.includes(template) && { loss: 'uncertain' }),
  }
}
