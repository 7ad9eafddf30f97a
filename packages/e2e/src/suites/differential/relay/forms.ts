import { createHash } from 'node:crypto'

export type Word = string | Buffer

/** A kind of command. Each write stores its tag, so a key's value is the list of the tags that it holds. */
export interface Form {
  readonly effect: 'none' | 'reads' | 'extends' | 'overwrites' | 'pops'
  /** The type of its key, unless that is a string. */
  readonly type?: 'list' | 'hash' | 'stream'
  words(key: string, tag: Word, id: number): [string, ...Word[]]
  /** The reply as text, if the key has this value before the command. */
  reply(value: readonly Word[], tag: Word, id: number): unknown
}

const WRITE = "return redis.call('getset', KEYS[1], ARGV[1])"
const READ = "return ARGV[1] .. redis.call('get', KEYS[1])"
/** This looks like a write, but only reads. */
const IDLE = `if ARGV[2] then redis.call('del', KEYS[1]) end ${READ}`

export const DEFINED: Readonly<Record<'definedWrite' | 'definedRead', string>> = {
  definedWrite: `${WRITE} -- defined`,
  definedRead: `${READ} -- defined`,
}

/** No script can call a function, so the client has to send these in a transaction. */
export const LIBRARY: string = `#!lua name=programs
redis.register_function('write', function(KEYS, ARGV) ${WRITE} end)
redis.register_function{function_name='read', flags={'no-writes'}, callback=function(KEYS, ARGV) ${READ} end}`

export const KEY_NAMES: readonly string[] = ['a', 'b', 'ключ']

/** A command on a string fails with this key. */
export const WRONG_KEY = 'list:a'

/** Gives each key its own name as its value. The arguments are {@link KEY_NAMES}. */
export const RESET = `redis.call('flushall')
for database = 0, 1 do
  redis.call('select', database)
  redis.call('set', 'renewed', 'renewed')
  for _, name in ipairs(ARGV) do
    redis.call('set', 'string:' .. name, 'string:' .. name)
    redis.call('rpush', 'list:' .. name, 'list:' .. name)
    redis.call('xadd', 'stream:' .. name, '1-1', 'field', 'stream:' .. name)
  end
end`

/** Each pop has a list of its own. That gets a second element, which only a repeated pop would take. */
export const FEED = "for database = 0, 1 do redis.call('select', database) redis.call('lpush', ARGV[1], 2, 1) end"

export const sha1 = (source: string): string => createHash('sha1').update(source).digest('hex')

const joined: Form['reply'] = (value) => value.join('')

const overwriting = (...call: [string, ...string[]]): Form => ({
  effect: 'overwrites',
  words: (key, tag) => [...call, key, tag],
  reply: joined,
})

const readingScript = (...call: [string, ...string[]]): Form => ({
  effect: 'reads',
  words: (key, tag) => [...call, key, tag],
  reply: (value, tag) => tag + value.join(''),
})

const popped: Form['reply'] = ([key]) => `${key},1`

const appendedLength: Form['reply'] = (value, tag) =>
  [...value, tag].reduce((sum, word) => sum + Buffer.byteLength(word), 0)

export const FORMS: Readonly<Record<string, Form>> = {
  set: { effect: 'overwrites', words: (key, tag) => ['set', key, tag], reply: () => 'OK' },
  getset: overwriting('getset'),
  append: { effect: 'extends', words: (key, tag) => ['append', key, tag], reply: appendedLength },
  hincrby: {
    effect: 'extends',
    type: 'hash',
    words: (key, tag, id) => ['hincrby', key, tag, `${id}`],
    reply: (_, __, id) => id,
  },
  rpush: {
    effect: 'extends',
    type: 'list',
    words: (key, tag) => ['rpush', key, tag],
    reply: (list) => list.length + 1,
  },
  get: { effect: 'reads', words: (key) => ['get', key], reply: joined },
  mget: { effect: 'reads', words: (key) => ['mget', key], reply: joined },
  lrange: { effect: 'reads', type: 'list', words: (key) => ['lrange', key, '0', '-1'], reply: String },
  xrange: {
    effect: 'reads',
    type: 'stream',
    words: (key) => ['xrange', key, '-', '+'],
    reply: (value) => `1-1,field,${value}`,
  },
  getex: { effect: 'none', words: () => ['getex', 'renewed', 'ex', '86400'], reply: () => 'renewed' },
  publish: { effect: 'none', words: (key, tag) => ['publish', key, tag], reply: () => 0 },
  blpop: { effect: 'pops', type: 'list', words: (key) => ['blpop', key, '1'], reply: popped },
  blpopOfTwo: { effect: 'pops', type: 'list', words: (key) => ['blpop', 'empty', key, '1'], reply: popped },
  fcall: overwriting('fcall', 'write', '1'),
  fcallRead: readingScript('fcall_ro', 'read', '1'),
  evalWrite: overwriting('eval', WRITE, '1'),
  evalRead: readingScript('eval', READ, '1'),
  evalIdle: readingScript('eval', IDLE, '1'),
  evalsha: overwriting('evalsha', sha1(WRITE), '1'),
  unknownSha: overwriting('evalsha', sha1('unknown'), '1'),
  definedWrite: overwriting('definedWrite'),
  definedRead: readingScript('definedRead'),
}
