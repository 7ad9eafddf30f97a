import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { output } from '../../../../e2e/src/clusters/kind/run-tool.js'

/** Sends one command to a server and resolves with its reply. */
export type Ask = (command: string, ...args: (string | number)[]) => Promise<unknown>

const ROOT = fileURLToPath(new URL('../../../../../', import.meta.url))

/** How many keys {@link writeEveryType} writes, which is the length of a {@link snapshot} without its last line. */
export const STORED_KEYS = 26

// Lua, so that binary values and a second database need nothing of the connection. Small and large collections have different
// encodings in an RDB file.
const WRITE = `
  for _, db in ipairs({ 0, 3 }) do
    redis.call('SELECT', db)
    redis.call('SET', 'stored:binary', string.char(0, 10, 13, 255))
    redis.call('SET', 'stored:expiring', 42, 'EXAT', 4102444800)
    for size, count in pairs({ small = 3, large = 600 }) do
      for n = 1, count do
        redis.call('RPUSH', 'stored:list:' .. size, 'item ' .. n)
        redis.call('SADD', 'stored:set:' .. size, n)
        redis.call('HSET', 'stored:hash:' .. size, 'field ' .. n, n)
        redis.call('ZADD', 'stored:zset:' .. size, n / 4, 'member ' .. n)
      end
    end
    redis.call('PFADD', 'stored:hyperloglog', 'a', 'b', 'c')
    redis.call('GEOADD', 'stored:geo', 13.4, 52.5, 'Berlin')
    for n = 1, 3 do redis.call('XADD', 'stored:stream', n .. '-0', 'n', n) end
    redis.call('XGROUP', 'CREATE', 'stored:stream', 'workers', 0)
    redis.call('XREADGROUP', 'GROUP', 'workers', 'first', 'COUNT', 2, 'STREAMS', 'stored:stream', '>')
  end`

const LIBRARY = "#!lua name=stored\nredis.register_function('stored', function() return 1 end)"

// The expiry is rounded to the minute, because a restore transfers the remaining time and not the point in time.
const READ = `#!lua flags=no-writes
  local function sorted(list) table.sort(list) return list end
  local read = {
    string = function(key) return redis.sha1hex(redis.call('GET', key)) end,
    list = function(key) return redis.call('LRANGE', key, 0, -1) end,
    set = function(key) return sorted(redis.call('SMEMBERS', key)) end,
    zset = function(key) return redis.call('ZRANGE', key, 0, -1, 'WITHSCORES') end,
    stream = function(key) return { redis.call('XRANGE', key, '-', '+'), redis.call('XPENDING', key, 'workers') } end,
    hash = function(key)
      local fields = sorted(redis.call('HKEYS', key))
      return { fields, redis.call('HMGET', key, unpack(fields)) }
    end,
  }
  local lines = {}
  for _, db in ipairs({ 0, 3 }) do
    redis.call('SELECT', db)
    for _, key in ipairs(sorted(redis.call('KEYS', 'stored:*'))) do
      local kind = redis.call('TYPE', key).ok
      local expires = math.floor((redis.call('EXPIRETIME', key) + 30) / 60)
      lines[#lines + 1] = table.concat({ db, key, kind, expires, redis.sha1hex(cjson.encode(read[kind](key))) }, ' ')
    end
  end
  return lines`

/** Writes keys of every type into the databases 0 and 3, with an expiry, a consumer group and a function library. */
export const writeEveryType = async (ask: Ask): Promise<void> => {
  await ask('EVAL', WRITE, 0)
  await ask('FUNCTION', 'LOAD', LIBRARY)
}

/** What a master or a replica holds of that: a line per key with a digest of its content, then a line with the libraries. */
export const snapshot = async (ask: Ask): Promise<readonly string[]> => [
  ...((await ask('EVAL', READ, 0)) as string[]),
  JSON.stringify(await ask('FUNCTION', 'LIST', 'WITHCODE')),
]

/** The files of an earlier commit, in a folder that goes when the result is disposed. Needs the repository's history. */
export const checkoutOf = async (commit: string): Promise<{ readonly folder: string } & AsyncDisposable> => {
  const folder = await mkdtemp(join(tmpdir(), `switchmaster-${commit}-`))
  const archive = join(folder, 'files.tar')
  await output('git', ['archive', '--output', archive, commit], { cwd: ROOT })
  await output('tar', ['-xf', archive, '-C', folder])
  return { folder, [Symbol.asyncDispose]: () => rm(folder, { recursive: true, force: true }) }
}
