import { expect, it } from 'vitest'
import { Backlog } from '../../../src/durable/backlog.js'
import { gather } from '../../../src/durable/batching.js'
import { Entry } from '../../../src/durable/entry.js'
import { FREQUENT_USES, namesWrite, onlyReads, publishes, scriptOf } from '../../../src/durable/scripts.js'
import { ownCommand } from '../../../src/ioredis/command.js'

const READS = ['get', 'hgetall', 'time']

const entriesOf = (program: string): Entry[] => {
  const backlog = new Backlog()
  for (const [name = '', ...args] of program.split(', ').map((line) => line.split(' ')))
    backlog.add(new Entry(ownCommand(name, args), '', READS.includes(name) ? 'read' : 'write', 0))
  return [...backlog]
}

const SCRIPTS = {
  counts: "return redis.call('incr', KEYS[1])",
  times: "redis.call('time') return redis.call('incr', KEYS[1])",
  loops: "for i = 1, ARGV[1] do redis.call('incr', KEYS[1]) end",
  pushes: "return redis.call('rpush', KEYS[1], 1)",
}

const scriptIn = ({ command }: Entry) =>
  command.name === 'eval' ? Object.assign(scriptOf(SCRIPTS[command.args[0]]), { uses: FREQUENT_USES }) : undefined

it.each([
  ['eval counts 1 a, eval counts 1 b, eval counts 1 b c', 2],
  ['eval counts 1 a, eval times 1 a', 1],
  ['eval times 1 a, eval times 1 a', 1],
  ['eval loops 1 a, eval loops 1 a', 1],
  ['eval pushes 1 a, eval pushes 1 a', 1],
  ['incr a, expire a 1, get a, set b 1 EX 1, sadd c 1', 5],
  ['hgetall h, del h, set a 1 EX 1', 2],
  ['incr a, rpush q x, rpush q y', 2],
  ['zadd z 1 a, incr a, zadd y 1 a, zadd z 1 b', 3],
  ['zadd z 1 a, expire z 1', 1],
  ['zadd z 1 a, del a z', 1],
  ['zadd z 1 a, zunionstore y 1 z', 1],
  ['del a, set a 1, set b 1 PX 1', 2],
  ['del s, xgroup CREATE s g 0 MKSTREAM', 1],
  ['incr a, eval counts 0', 1],
  ['json.set a . 1, incr a', 1],
])('%s begins with a batch of %i', (program, length) => {
  expect(gather(entriesOf(program)[0] as Entry, () => true, scriptIn)).toHaveLength(length)
})

it('the rest of a run of identical pushes is one batch', () => {
  const entries = entriesOf('rpush q a, rpush q b, rpush q c, lpush q d')
  expect(entries.slice(0, 2).map((entry) => gather(entry, () => true, scriptIn).length)).toEqual([1, 2])
})

it('the additions to a sorted set share a batch once an earlier one has served its waiting client', () => {
  const entries = entriesOf('zadd z 1 a, zadd z 1 b, zincrby z 1 a, zadd y 1 a, zadd y 1 b')
  expect(entries.slice(0, 2).map((entry) => gather(entry, () => true, scriptIn).length)).toEqual([1, 3])
})

it('nothing else uses that set in the same batch, because further clients may be waiting', () => {
  const [, second] = entriesOf('zadd z 1 a, zadd z 1 b, zadd z 1 c, zrem z c')
  expect(gather(second as Entry, () => true, scriptIn)).toHaveLength(2)
})

const table = {
  kindOf: (name: string) => (READS.includes(name) ? 'read' : 'write'),
  fitsArity: () => true,
  needsMemory: () => true,
} as const

it.each([
  ["return redis.call('GET', KEYS[1])", true],
  ['return {server.pcall("time"), redis.sha1hex("a")}', true],
  ['#!lua flags=no-writes\nreturn redis.call(ARGV[1])', true],
  ["redis.call('get', 'a') return redis.call('incr', 'a')", false],
  ["return redis.call('get' .. 'del', 'a')", false],
  ['return redis.call(ARGV[1])', false],
  ["return redis.call('get', 'a') -- call redis once", true],
  ["local text = '--' return redis.call('del', 'a')", false],
  ["local rcall = redis.call return rcall('get', 'a')", true],
  ['local rcall = redis.call return rcall(ARGV[1])', false],
  ["local run = redis.call return run('get', 'a')", false],
  ["return redis['ca' .. 'll']('del', 'a')", false],
  ["return redis.call('publish', 'a', 'b')", false],
])('%s only reads: %s', (source, expected) => {
  expect(onlyReads(source, table)).toBe(expected)
})

it('a script may publish if its source, or an argument that it can call, says so', () => {
  const mayPublish = (source: string, ...args: string[]) => publishes({ name: 'eval', args }, scriptOf(source))
  expect([mayPublish("redis.call('PUBLISH', 1, 2)"), mayPublish('redis.call(unpack(ARGV))', 'publish')]).toEqual([
    true,
    true,
  ])
  expect(mayPublish("redis.call('set', 'a', ARGV[1])", 'publish')).toBe(false)
  expect(namesWrite(scriptOf("redis.call('publish', 1, 2)"), table)).toBe(false)
})
