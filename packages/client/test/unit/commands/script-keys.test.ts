import { expect, it } from 'vitest'
import { writesOnlyDeclaredKeys } from '../../../src/commands/script-keys.js'

it.each([
  'return 1',
  "local key, n = KEYS[1], tonumber(ARGV[1]) redis.call('incrby', key, n)",
  "local key = KEYS[1] redis.call('json.set', key, '$', cjson.encode({ key = key }))",
  "redis.call('incr', KEYS[1]) redis.call('time')",
  "local key = KEYS[1] return redis.call('set', key, 'a' .. 'b')",
  "local a, b = KEYS[1], KEYS[2]\nredis.pcall('RENAME', a, b)",
  "for _, key in ipairs(KEYS) do redis.call('del', key) end",
  "for i = 1, #KEYS do redis.call('set', KEYS[i], ARGV[1], 'px', tonumber(ARGV[2])) end",
  "return redis.call('del', unpack(KEYS))",
  "if redis.call('get', 'flag:' .. ARGV[1]) == '1' then redis.call('publish', 'news', 1) end",
  'local rcall = redis.call\nrcall("hset", KEYS[1], "a,b)", 1) -- rcall("del", "other")',
  "local n = redis.call('incr', KEYS[1]) if n == 1 then redis.call('pexpire', KEYS[1], ARGV[1]) end return n",
])('%s writes only declared keys', (source) => {
  expect(writesOnlyDeclaredKeys(source)).toBe(true)
})

it.each([
  "redis.call('set', 'k', 1)",
  "redis.call('del', ARGV[1])",
  "redis.call('del', KEYS[1], ARGV[1])",
  "redis.call('del', KEYS[1], unpack(ARGV))",
  "redis.call('incr', KEYS[1] .. ':1')",
  "redis.call('rename', KEYS[1], 'other')",
  "redis.call('lmove', unpack(ARGV))",
  "redis.call('mset', KEYS[1], 1, 'other', 2)",
  "redis.call('bitop', KEYS[1], 'other', KEYS[2])",
  "redis.call('sort', KEYS[1], 'store', 'other')",
  "redis.call('flushall')",
  "local a, b = KEYS[1], KEYS[2] .. 'x' redis.call('del', b)",
  "redis.call('some.module', KEYS[1])",
  'redis.call(ARGV[1], KEYS[1])',
  "local call = redis['call'] call('del', KEYS[1])",
  "local key = KEYS[1] .. ':1' redis.call('del', key)",
  "local key = KEYS[1] or 'other' redis.call('del', key)",
  "local key = KEYS[1]:sub(2) redis.call('del', key)",
  "local key = KEYS[1] key = key .. ':1' redis.call('del', key)",
  "local key = KEYS[1] local n; key, n = 'other', 1 redis.call('del', key)",
  "local key, other = KEYS[1], ARGV[1] redis.call('del', other)",
  "local key = KEYS[1] for _, key in ipairs(ARGV) do redis.call('del', key) end",
  "local key = KEYS[1] local function drop(key) redis.call('del', key) end drop('other')",
  "local key = keys[1] redis.call('del', key)",
  "KEYS[1] = 'other' redis.call('del', KEYS[1])",
  "KEYS[#KEYS + 1] = 'other' redis.call('del', unpack(KEYS))",
  "table.insert(KEYS, 'other') redis.call('del', unpack(KEYS))",
  "local KEYS = ARGV redis.call('del', KEYS[1])",
  "redis.call([[del]], 'other')",
])('%s may write others', (source) => {
  expect(writesOnlyDeclaredKeys(source)).toBe(false)
})
