import type { Options } from '@switchmaster/client'
import { Redis as IORedis } from 'ioredis'
import { afterAll, afterEach, beforeAll, describe, expect, it } from 'vitest'
import { plain } from '../../../../e2e/src/suites/differential/checks/compare.js'
import { Stage } from './stage.js'

let stage: Stage
beforeAll(async () => {
  stage = await Stage.start(1)
})
afterEach(() => stage.reset())
afterAll(() => stage?.close())

/** A call of each command that can run in a script. A server that lacks one must reject it alike. */
const COMMANDS = `set s abc|set s d NX|set s e GET|setnx s x|setex t 1000 v|psetex t 1000000 v|getset s 10|getex s EX 1000|mset a 1 b 2
  msetnx a 1 c 2|mget a nothing|append s 0|setrange s 0 2|getrange s 0 1|strlen s|type s|exists s a|setbit bits 7 1|getbit bits 7
  bitcount bits|bitpos bits 1|bitop NOT other bits|bitfield field INCRBY u2 0 3 OVERFLOW FAIL INCRBY u2 0 3|incr n|decr n
  incrby n 9007199254740993|incr n|decrby m 9223372036854775807|incrbyfloat f 0.1|incr f|getdel f|expire a 1000|ttl a|pexpire a 100000
  expireat a 4102444800|pexpireat a 4102444800000|persist a|pttl a|copy a d|rename d e|renamenx e a|move e 9|touch a
  unlink b|del a nothing|hset h z 1 __proto__ 2 a 3|hsetnx h z 2|hmset h y 4|hget h z|hmget h z nothing|hincrby h big 9007199254740993
  hincrbyfloat h f 1.5|hgetall h|hgetall nothing|hexists h z|hlen h|hstrlen h z|hkeys h|hvals h|hscan h 0|hdel h f|hset one a 1
  hrandfield one 1 WITHVALUES|lpush l a b|rpush l c d e f g h i j|lpushx l k|rpushx nothing k|linsert l BEFORE a z|lset l 0 y|lindex l 0
  lpos l a|llen l|lrange l 0 -1|lpop l|rpop l 2|lpop nothing 2|lmove l l2 LEFT RIGHT|rpoplpush l l2|lrem l 1 a|ltrim l 0 5|lpush s x
  blpop nothing l 1|brpop l 1|blpop s 1|blmove l l2 LEFT LEFT 1|brpoplpush l2 l 1|sadd set 1 2 3|sadd set2 3|smembers set|scard set
  sismember set 1|smismember set 1 9|sdiff set set2|sinter set set2|sunion set set2|sdiffstore set3 set set2|sinterstore set3 set set2
  sunionstore set4 set set2|smove set set2 1|srem set 2|srandmember set|spop set 1|spop set3|spop nothing|sscan set2 0
  zadd z 1.1 a 2 b 3 c 4 d 5 e 6 f 7 g inf h|zadd z INCR 0.2 a|zadd z NX INCR 1 a|zincrby z 1e20 g|zscore z a|zscore z nothing|zcard z
  zmscore z a nothing|zrank z b|zrevrank z nothing|zcount z 1 3|zrange z 0 -1 WITHSCORES|zrevrange z 0 1|zrangebyscore z 0 3 WITHSCORES
  zrangestore z2 z 0 0|zrandmember z2 1 WITHSCORES|zunion 1 z2 WITHSCORES|zunionstore z3 2 z z2|zinterstore z3 2 z z2|zdiffstore z3 2 z z2
  zpopmin z|zpopmax z 1|zpopmin nothing|bzpopmin nothing z 1|bzpopmax z 1|zrem z c|zremrangebyscore z 4 4|zremrangebyrank z 0 0|zscan z 0
  geoadd g 13.361389 38.115556 a 15.087269 37.502669 b|geodist g a b|geohash g a|geopos g a nothing
  geosearch g FROMMEMBER a BYRADIUS 500 km ASC WITHCOORD WITHDIST|bitfield_ro field GET i64 0|pfadd p a b|pfmerge p2 p|pfcount p2|xadd x 1-1 f v
  xadd x 2-1 f w|xadd y 1-1 f v|xgroup CREATE x g 0|xgroup CREATE y g 0|xreadgroup GROUP g c COUNT 1 STREAMS y x > >|xlen x|xrange x - +
  xreadgroup GROUP g c BLOCK 100 STREAMS x >|xread STREAMS y x 0 0|xpending x g|xclaim x g d 0 1-1|xautoclaim x g e 0 0|xdel x 1-1
  xreadgroup GROUP g e STREAMS x 0|xack x g 1-1|xtrim x MAXLEN 0|xsetid x 9-9
  bitfield wide SET i64 #1 -9007199254740993 INCRBY i64 #1 -2 GET u63 65 SET i64 #1 9223372036854775807 OVERFLOW FAIL INCRBY i64 64 1 GET u8 64
  bitfield wide GET i64|sort set4 DESC|sort set4 BY nosort STORE sorted|publish channel text|echo text|ping
  substr s 0 1|georadius_ro g 15 37 500 km ASC WITHCOORD WITHHASH|georadiusbymember_ro g a 1 km WITHCOORD|restore-asking r 0 invalid`

/** Newer commands, each of which is called on the servers that have it. */
const NEWER = `expiretime a|setex never 9 v|pexpireat never 9223372036854775807|pexpiretime never|expiretime never
  lmpop 1 l2 LEFT|blmpop 1 1 l LEFT|zmpop 1 z3 MIN COUNT 2|bzmpop 1 1 z3 MAX|sintercard 1 set4
  msetex 2 k1 a k2 b EX 1000|digest k1|digest nothing|delex k1 IFEQ a|delifeq k2 b|hsetex he EX 1000 FIELDS 2 a 1 b 2
  hgetex he EX 1000 FIELDS 2 nothing a|hexpire he 1000 FIELDS 2 a nothing|hpexpire he 1000000 FIELDS 1 a|hpersist he FIELDS 1 a
  hexpireat he 4102444800 FIELDS 1 a|hpexpireat he 4102444800000 FIELDS 1 a|hgetdel he FIELDS 2 nothing a
  increx i|increx i BYINT -3 EX 1000|increx i BYINT 9 UBOUND 5|increx i BYINT 9 UBOUND 5 SATURATE|increx l|increx i BYINT x
  increx j BYINT 9007199254740993|increx j BYINT 2|increx j BYINT -9007199254740997|increx j BYINT 9223372036854775807 SATURATE
  increx j BYINT 9223372036854775807 SATURATE|increx j BYINT 1|increx j UBOUND 5 SATURATE|increx i BYFLOAT 0.1|increx i BYFLOAT 1e20
  increx f BYFLOAT 0.12345678901234567|increx f BYFLOAT 1e-7|arset ar 0 x y 1.5 7|armset ar 9 z 9007199254740993 w|arcount ar|arget ar 3
  armget ar 77 0|argetrange ar 2 10|ardel ar 0 77|ardelrange ar 0 2|arinsert log a b|arseek log 4294967296|arinsert log c|arseek nothing 1
  arring ring 3 a b c d|arlastitems ring 2|arset l 0 x|vadd v VALUES 2 1 2 a|vadd v VALUES 2 1 2 a|vadd v VALUES 2 2 1 b CAS|vadd v VALUES 1 1 c
  vsetattr v a {"n":1}|vsetattr v nothing {}|vgetattr v a|vgetattr v b|vcard v|vdim v|vismember v a|vismember v nothing|vrange v - + 5
  vrem v b|vrem v b|vrandmember v|xnack y g FAIL IDS 1 1-1|xcfgset y IDMP-DURATION 100|xidmprecord y producer id 1-1
  xackdel y g IDS 2 1-1 9-9|xdelex y IDS 1 1-1|rpush m a b c|lmovem m m2 LEFT RIGHT COUNT 2 OBO|blmovem m m2 LEFT RIGHT 1
  lmovem m m2 LEFT RIGHT|saddex se EX 1000 MEMBERS 2 a b|sexpire se 1000 MEMBERS 2 a nothing|spexpire se 1000000 MEMBERS 1 a
  sexpireat se 4102444800 MEMBERS 1 a|spexpireat se 4102444800000 MEMBERS 1 a|spersist se MEMBERS 1 a|zadd zm 1.5 a 2 b|zmove zm zm2 MIN
  bzmove zm zm2 MAX 1|zmove zm zm2 MIN`

const SCRIPTS = [
  'return',
  "return {1, 2.9, 'a', false, true, {ok = 'fine'}, {err = 'E text'}, {{{}}}, #ARGV, #KEYS}",
  "return cjson.decode('[1, null, 2]')",
  'return {double = 1.5}',
  "redis.setresp(3) return redis.call('hgetall', 'one')",
  "\nreturn redis.call('lpush', 's', 1)",
  "return redis.pcall('lpush', 's', 1)",
  "redis.call('nothing')",
  "error('text')",
  "return redis.error_reply('NOREPLICAS Not enough good replicas to write.')",
  "redis.call('select', 9) return redis.call('incr', 'elsewhere')",
  'return 1 -- a comment',
  'return x y',
  'return ]] .. (',
]

const callsIn = (text: string): string[][] => text.split(/\||\n */).map((line) => line.split(' '))

const writing = (lua: string): string[] => ['eval', `redis.call('incr', KEYS[1]) ${lua}`, '1', 'runs', 'argument']

const settle = (reply: Promise<unknown>): Promise<unknown> => reply.catch((error) => error).then(plain)

const call = (redis: IORedis, [name = '', ...args]: string[]) => settle(redis.call(name, ...args))

const transaction = (redis: IORedis, calls: string[][]) =>
  settle(redis.multi(calls.map((words) => ['call', ...words])).exec())

describe.each<Options>([
  { protocol: 2 },
  { protocol: 3, stringNumbers: true },
  { protocol: 3, replyMapping: 'resp3' } as Options,
])('with %j, the replies are those of ioredis', (options) => {
  /** Runs a program on ioredis, and then on an empty server with the client. */
  const compare = async (
    program: (redis: IORedis, lose: <T>(issue: () => Promise<T>) => Promise<T>, calls: string[][]) => Promise<unknown>,
  ) => {
    const known = new Set(((await stage.ask('COMMAND')) as string[][]).map(([name]) => name?.toLowerCase()))
    const commands = [...callsIn(COMMANDS), ...callsIn(NEWER).filter(([name]) => known.has(name))]
    const calls = [...commands, ...SCRIPTS.flatMap((lua) => [writing(lua), writing(lua)])]
    const { host, port } = stage.cluster.master
    const reference = new IORedis({ host, port, ...(options as object) })
    const expected = await program(reference, (issue) => issue(), calls)
    reference.disconnect()
    await stage.ask('FLUSHALL')
    const redis = await stage.client({ ...options, retryStrategy: () => 0, maxRetriesPerRequest: null })
    expect(await program(redis, (issue) => stage.loseReplies(issue), calls)).toEqual(expected)
  }

  it('without a fault', () =>
    compare((redis, _, calls) => {
      const invalid = [
        ['incr'],
        ['nothing'],
        ['increx', 'unknown-to-some'],
        ['vrem', 'unknown-to-some', 'a'],
        ['eval', 'return x y', '0'],
        ['eval', 'return 1', '5'],
        ['blpop', 'l', 'soon'],
      ]
      return Promise.all([...calls, ...invalid].map((words) => call(redis, words)))
    }))

  /** With `stringNumbers`, a reply that a script could round is not stored. */
  const stored = (calls: string[][]) =>
    calls.filter(([name = '']) => !(options.stringNumbers && /^(p?expiretime|ar(insert|ring|count))$/.test(name)))

  it('in a transaction', () => compare((redis, _, calls) => transaction(redis, calls)))

  it('after a lost connection', () =>
    compare(async (redis, lose, all) => {
      const calls = stored(all)
      const replies = []
      for (let at = 0; at < calls.length; at += 8) {
        const group = [['incr', 'first'], ...calls.slice(at, at + 8)]
        replies.push(await lose(() => Promise.all(group.map((words) => call(redis, words)))))
      }
      return replies
    }))

  it('in a transaction that loses its connection', () =>
    compare(async (redis, lose, calls) => [
      await lose(() => transaction(redis, stored(calls))),
      await transaction(redis, [['incr', 'n'], ['incr']]),
      await transaction(redis, [
        ['incr', 'first'],
        ['eval', 'return x y', '0'],
        ['incr', 'first'],
      ]).then((replies) => (replies as unknown[]).at(-1)),
    ]))
})

it('a command that the user may not call has the error of the server, and aborts its transaction', async () => {
  const redis = await stage.clientWithout(['-append', '-blpop'])
  const { host, port } = stage.cluster.master
  const reference = new IORedis({ host, port, username: 'app', password: 'secret' })
  const program = async (client: IORedis) => {
    const denied = [
      ['set', 'a', '1'],
      ['append', 'a', 'x'],
    ]
    const replies = await Promise.all(
      [['del', 'a', 'b'], ...denied.slice(1), ['exists', 'b']].map((words) => call(client, words)),
    )
    replies.push(await transaction(client, denied), await transaction(client, [writing('return'), ...denied]))
    await client.watch('a')
    replies.push(await transaction(client, denied))
    for (const words of [['multi'], ...denied, ['exec'], ['mget', 'a', 'runs']]) replies.push(await call(client, words))
    await client.rpush('list', 'a')
    replies.push(await call(client, ['blpop', 'list', '1']), await client.del('list'))
    return replies
  }
  expect(await program(redis)).toEqual(await program(reference))
  reference.disconnect()
})

it('the marker keeps no reply that has been delivered', async () => {
  const redis = await stage.client()
  await Promise.all(Array.from({ length: 1000 }, () => redis.lpush('list', 'x')))
  const [marker = ''] = await stage.markers()
  await stage.until('the records to be dropped', async () => (await stage.ask('ZCARD', marker)) === 2)
})
