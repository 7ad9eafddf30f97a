import { expect, it } from 'vitest'
import { mayHideRefusal } from '../../../src/commands/scripts.js'
import { table } from '../delivery/fake.js'

const hides = (name: string, source?: string) => mayHideRefusal({ name, args: [] }, source, table)

it.each([
  "redis.pcall('del', KEYS[1]) return 1",
  "server.pcall('del', KEYS[1]) return 1",
  "pcall(redis.call, 'del', KEYS[1]) return 1",
  "xpcall(function() redis.call('del', KEYS[1]) end, tostring)",
  "local function del() return redis.pcall('del', KEYS[1]) end del()",
  "local rcall = redis.pcall rcall('del', KEYS[1])",
  "return redis.pcall('del', KEYS[1]) and 1",
  'redis.pcall(ARGV[1], KEYS[1])',
])('a refusal can hide in %s', (source) => {
  expect(hides('eval', source)).toBe(true)
})

it.each([
  "redis.call('del', KEYS[1]) -- not pcall",
  "if ARGV[1] then return redis.pcall('del', KEYS[1]) end",
  "redis.pcall('get', KEYS[1]) redis.pcall('publish', 'news', 1)",
  "#!lua\nredis.pcall('del', KEYS[1]) return 1",
])('no refusal can hide in %j', (source) => {
  expect(hides('eval', source)).toBe(false)
})

it('an unknown source can hide a refusal unless the server checks the call first', () => {
  expect(['evalsha', 'evalsha_ro', 'fcall'].map((name) => hides(name))).toEqual([true, false, false])
})
