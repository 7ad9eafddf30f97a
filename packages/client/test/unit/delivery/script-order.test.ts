import { expect, it } from 'vitest'
import { mayPublishBefore } from '../../../src/delivery/script-order.js'

/** `W` stands for the refused write, and `P` for a PUBLISH. */
const judge = (sketch: string): boolean => {
  const line = sketch.slice(0, sketch.indexOf('W')).split('\n').length
  const source = sketch.replaceAll('P', "redis.call('publish', 'c', 'm')").replace('W', "redis.call('del', 'k')")
  return mayPublishBefore(source, line)
}

it.each([
  'W P',
  'W\nP\nredis.call("del", "other")',
  'if redis.call("get", "k") then W P end return 1',
  'for i = 1, 2 do\nW\nend\nP',
  'local function f() return 1 end\nW\nfor i = 1, 2 do P end',
  "-- 'publish' function (\n--[[ for\n]] local s = 'while (' .. [==[\nfunction ]] ]==]\nW P",
])('%j has not published', (sketch) => expect(judge(sketch)).toBe(false))

it.each([
  'P W',
  'P\nW',
  'for i = 1, 2 do\nif i == 2 then W end\nP\nend',
  'while true do\ndo W end\nlocal s = "end"\nP\nend',
  'repeat\nif again then W end\nuntil P',
  'local function write()\nW\nend\nP\nwrite()',
  'local function tell() P end\ntell()\nW',
  "local name = 'publish'\nredis.call(name, 'c', 'm')\nW",
  "redis.call('set', 'k', -- W\nP)",
])('%j may have published', (sketch) => expect(judge(sketch)).toBe(true))
