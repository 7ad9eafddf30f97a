import { expect, it } from 'vitest'
import { mayReturnMuch } from '../../../src/commands/reply-size.js'

const judge = (line: string) => {
  const [name = '', ...args] = line.split(' ')
  return mayReturnMuch({ name, args })
}

it.each([
  'GET k',
  'mget count 1',
  'hgetall k',
  'lrange k 0 -1',
  'lrange k 0 5000',
  'zrange k 0 9 BYSCORE',
  'zrangebyscore k 0 9 LIMIT 0 -1',
  'xrange k - +',
  'srandmember k -5000',
  'hscan k 0 COUNT 5000',
  'sort k ALPHA',
  'keys *',
])('%s may return much', (line) => expect(judge(line)).toBe(true))

it.each([
  'hget k f',
  'zscore k m',
  'lrange k 0 9',
  'lrange k -10 -1',
  'zrevrange k 0 9 WITHSCORES',
  'zrangebyscore k -inf +inf LIMIT 0 10',
  'xrevrange k + - COUNT 1',
  'xread COUNT 5 STREAMS k 0',
  'srandmember k',
  'scan 0',
  'hscan k 0 COUNT 100',
  'sort k STORE to',
])('%s returns little', (line) => expect(judge(line)).toBe(false))
