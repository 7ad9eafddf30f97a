/** A command's name and arguments. */
export interface Call {
  readonly name: string
  readonly args: readonly unknown[]
}

const SUBSCRIBE = 'subscribe psubscribe ssubscribe'
const UNSUBSCRIBE = 'unsubscribe punsubscribe sunsubscribe'
const TRANSACTION = 'watch unwatch multi exec discard'
const BLOCKING = 'blpop brpop brpoplpush blmove blmovem blmpop bzmove bzpopmin bzpopmax bzmpop xread xreadgroup'
const ALTERING = 'auth hello select reset quit monitor readonly readwrite sync psync'
const SERVER_CONTROL = 'client failover replicaof slaveof shutdown wait waitaof'
const SCRIPTS = 'eval evalsha fcall'
const READ_ONLY_SCRIPTS = 'eval_ro evalsha_ro fcall_ro'
const MESSAGES = 'publish spublish'
const HARMLESS = 'auth client command echo hello info ping pubsub quit role subscribe time'
/** These are quick too, although a batch has to treat them with care. */
const QUICK = 'lpush rpush lpushx rpushx lpop rpop lmove rpoplpush zadd zincrby zscore xadd xlen unlink select watch'
const SCANS = 'scan hscan sscan zscan'

type Words<Text> = Text extends `${infer First} ${infer Rest}` ? First | Words<Rest> : Text

/** The names of the commands with the flag `occupiesConnection`. */
export type ConnectionCommand = Words<
  typeof SUBSCRIBE | typeof UNSUBSCRIBE | typeof TRANSACTION | typeof BLOCKING | typeof ALTERING | typeof SERVER_CONTROL
>

/** What is known about a command from its name, besides what the server's `COMMAND` table says. */
export interface Spec {
  /** The name in lower case. */
  readonly name: string
  /** The name in the case in which it was looked up. */
  readonly givenName: string
  /** Its effect on a transaction. `end` is EXEC or DISCARD; `reset` is RESET or QUIT, which a server never queues. */
  readonly control: 'watch' | 'unwatch' | 'multi' | 'end' | 'reset' | undefined
  /** It can change what the session records. */
  readonly changesSession: boolean
  /** It can wait for data. XREAD and XREADGROUP do so only with BLOCK. */
  readonly mayBlock: boolean
  /** It waits for replicas, and counts only the writes of its own connection. */
  readonly waitsForReplicas: boolean
  /** Its reply would be meaningless on another connection. */
  readonly isBoundToConnection: boolean
  /** It blocks or changes its connection, or is only a part of a larger unit. */
  readonly occupiesConnection: boolean
  /** It changes its connection in a way that one more command cannot undo. */
  readonly altersConnection: boolean
  readonly subscription: 'subscribe' | 'unsubscribe' | undefined
  /** It runs a script that may write, and that can return any error text. */
  readonly runsScript: boolean
  readonly runsReadOnlyScript: boolean
  /** It sends a message to subscribers, which a replica accepts too. */
  readonly publishes: boolean
  /** It pops an element or reads a stream, so its reply can be a message from another client. */
  readonly receives: boolean
  /** It takes and returns a cursor that is valid on one server process only. */
  readonly scans: boolean
  /** It is EXPIRE or a variant. */
  readonly setsExpiry: boolean
  /** It empties a database, or swaps it with another. */
  readonly replacesDatabase: boolean
  /** It lists or counts the keys of a database. */
  readonly listsKeys: boolean
  /** Its reply can be as large as the keys that it names, or as the database. */
  readonly returnsMuch: boolean
  /** Its first argument is known to be the only key that it reads or changes. */
  readonly usesOneKey: boolean
  /** None of its arguments is a key. */
  readonly isKeyless: boolean
  /** It is known not to write even if the server's table is not available. */
  readonly isHarmless: boolean
  /** It has the flag `readonly`, but holds or reports the state of one server: cursors, access times, settings. */
  readonly isServerLocal: boolean
  /** It computes much more than it returns. */
  readonly isExpensive: boolean
  /** Its time hardly depends on the data that the server holds. */
  readonly isQuick: boolean
  /** It belongs to a module. */
  readonly isModule: boolean
  /** `undefined` if that depends on the arguments. */
  readonly cache: CacheRole | undefined
  /** How many of its first arguments are the keys that it can change; `undefined` if it can change others. */
  readonly changedKeys: number | undefined
  /** `undefined` if only the server's table tells whether it writes. */
  readonly change: ChangeRule | undefined
  /** `undefined` if it must not share a batch, because nothing is known about its effects. */
  readonly batching: Batching | undefined
  /** `undefined` if a script cannot run it, or cannot return its reply unchanged. */
  readonly scriptReply: ScriptReply | undefined
  /** The most that it can do to existing data, if it is a write. */
  readonly effect: Effect
  /** It counts as a write, but its reply is data that stays on the server. */
  readonly returnsData: boolean
  /** It returns the entries of a stream, and changes nothing. */
  readonly readsStream: boolean
}

/** What a write does to the data that an earlier read has seen, from the least to the most. */
export const EFFECTS = ['none', 'adds', 'overwrites', 'removes'] as const

export type Effect = (typeof EFFECTS)[number]

/** A server stops its clock during a batch, and serves blocked clients only after it. This says how a command could tell. */
export type Batching =
  | 'fast'
  /** It is fast, and depends on the clock. */
  | 'timed'
  /** It can take long, or delete a stream for which a client is waiting. */
  | 'slow'
  /** It can give a blocked client something to take from its first key, which that client cannot move elsewhere. */
  | 'wakes-key'
  /** It can give a blocked client something to take. */
  | 'wakes'

/** What a script has to do to return a command's reply as the server would send it. */
export type ScriptReply =
  /** Nothing: ioredis decodes the RESP2 and the RESP3 form alike. */
  | 'plain'
  /** The reply is usually OK, and never a number, so a number stands for that. */
  | 'status'
  /** The reply is the new value of a key or field, which a Lua number may be too small for. */
  | 'counter'
  /** The reply is such a value and its increment, or two doubles. */
  | 'increment'
  /** The reply is a time or an index that a Lua number may be too small for, and that nothing else shows exactly. */
  | 'wide'
  /** RESP3 has a boolean in place of 0 or 1. */
  | 'boolean'
  /** It has to call the command with RESP3 if the connection uses that. */
  | 'typed'
  /** The reply is a list in which RESP3 has doubles, and which can have gaps. */
  | 'decimal'
  /** RESP3 has a map, whose order Lua would lose, in place of a flat list (`hash`) or of a list of pairs. */
  | 'hash'
  | 'pairs'

/** What a command means for the client-side cache. */
export type CacheRole =
  /** Cacheable: its reply depends only on its arguments and on the value of its first argument. */
  | 'reads-key'
  /** Cacheable in the same way, and every argument is a key. */
  | 'reads-keys'
  /** Not cacheable, and changes no key. */
  | 'none'
  /** May change the keys that it names, and no others. */
  | 'writes-keys'
  /** The same, but ioredis does not know its keys: they are the first `changedKeys` arguments, or else any of them. */
  | 'writes-arguments'
  /** May change any key. Later reads must see every invalidation up to its end. */
  | 'barrier'
  /** Changes replies without an invalidation. */
  | 'flush'
  /** Ends or redirects the invalidations of its connection. */
  | 'ends-tracking'

/** When a successful reply shows that data has changed: for a count other than 0, for a value, or by a special rule. */
export type ChangeRule =
  'never' | 'maybe' | 'always' | 'if-counted' | 'if-returned' | 'maybe-if-returned' | 'set' | 'zadd'

/** A column of the specification: for each value, the names that have it. */
type Column<Value extends string> = Readonly<Partial<Record<Value, string>>>

const CONTROL: Column<NonNullable<Spec['control']>> = {
  watch: 'watch',
  unwatch: 'unwatch',
  multi: 'multi',
  end: 'exec discard',
  reset: 'reset quit',
}

// HLEN and HVALS are not cacheable: they do not name the fields whose expiry would change their replies.
const CACHE: Column<CacheRole> = {
  'reads-key': `get getrange strlen getbit bitcount bitpos type hget hmget hgetall hkeys hexists hstrlen lindex llen lpos
    lrange scard sismember smismember smembers zcard zcount zlexcount zrank zrevrank zscore zmscore zrange zrangebylex
    zrangebyscore zrevrange zrevrangebylex zrevrangebyscore geodist geohash geopos geosearch xlen xrange xrevrange`,
  'reads-keys': 'mget exists sdiff sinter sunion',
  none: `${TRANSACTION} ${SUBSCRIBE} ${UNSUBSCRIBE} ${MESSAGES} ${SCANS} ${READ_ONLY_SCRIPTS} ping echo info time role
    command dbsize keys randomkey select quit pubsub script ttl pttl expiretime pexpiretime httl hpttl hexpiretime hpexpiretime hlen hvals
    hrandfield srandmember zrandmember dump touch object memory sintercard zdiff zinter zintercard zunion xinfo xpending
    sort_ro sdiffcard sunioncard xread wait waitaof ft.search ft.aggregate ft.info`,
  // ioredis does not find every key of the first line. For the second, it would list as many keys as an argument claims,
  // however few there are.
  'writes-arguments': `sort georadius georadiusbymember migrate msetex
    lmpop zmpop blmpop bzmpop zdiffstore zinterstore zunionstore`,
  barrier: 'himport',
  flush: 'flushall flushdb swapdb auth acl debug',
  'ends-tracking': 'reset',
}

/** The commands of these modules change only keys that they name. */
const KEYED_MODULES = /^(?:json|bf|cf|cms|topk|tdigest|ts|cl)\./

// Every other write that can share a batch, or belongs to such a module, changes only its first argument.
const CHANGED_KEYS: Column<'two' | 'all' | 'other'> = {
  two: 'smove lmove lmovem zmove rpoplpush rename renamenx copy',
  all: 'del unlink',
  other: 'mset msetnx msetex lmpop zmpop bitop xgroup xreadgroup json.mset ts.madd ts.createrule ts.deleterule',
}

const CHANGE: Column<ChangeRule> = {
  // These change no data, but count as writes in a failover, or if the server's table is not available.
  // `describe()` adds the cacheable reads.
  never: `${MESSAGES} ${TRANSACTION} ${ALTERING} ${SUBSCRIBE} wait waitaof script`,
  maybe: SCRIPTS,
  always: `setex psetex mset getset append incr decr incrby decrby incrbyfloat hset hmset hincrby hincrbyfloat lpush rpush
    lset`,
  'if-counted': `del unlink setnx msetnx expire pexpire expireat pexpireat persist hsetnx hdel lpushx rpushx lrem sadd srem
    zrem zremrangebyscore zremrangebyrank xdel xack`,
  'if-returned': `getdel lpop rpop lmpop lmove rpoplpush blpop brpop blmpop blmove brpoplpush spop zpopmin zpopmax zmpop
    bzpopmin bzpopmax bzmpop xadd`,
  'maybe-if-returned': 'xreadgroup',
  set: 'set',
  zadd: 'zadd',
}

const BATCHING: Column<Batching> = {
  fast: `get mget exists type strlen getbit hget hmget hexists hlen llen scard sismember smismember zcard set setnx getset mset
    msetnx append incr decr incrby decrby incrbyfloat hset hsetnx hmset hdel hincrby hincrbyfloat persist
    hpersist sadd srem smove zrem spersist pfadd xack xdel xcfgset arset armset ardel arinsert arseek ${MESSAGES}`,
  timed: `ttl pttl setex psetex msetex getex hsetex hgetex expire pexpire expireat pexpireat hexpire hpexpire hexpireat
    hpexpireat saddex sexpire spexpire sexpireat spexpireat xidmprecord increx`,
  slow: `del unlink delex delifeq getdel hgetdel lpop rpop lmpop lrem lset ltrim spop sdiffstore sinterstore sunionstore
    zpopmin zpopmax zmpop zremrangebylex zremrangebyrank zremrangebyscore bitop pfmerge xtrim xackdel xdelex
    setrange setbit bitfield ardelrange arring vadd vrem vsetattr`,
  'wakes-key': 'zadd zincrby geoadd xadd',
  wakes: `lpush rpush lpushx rpushx linsert lmove lmovem rpoplpush zmove zdiffstore zinterstore zunionstore
    zrangestore geosearchstore xsetid xgroup xclaim xautoclaim xreadgroup xnack rename renamenx copy move restore
    restore-asking`,
}

/** Those of these that change only their first key read no other. */
const ON_ONE_KEY = [
  BATCHING.fast,
  BATCHING.timed,
  BATCHING['wakes-key'],
  'zremrangebyscore zremrangebyrank',
] as string[]

// Every other command that can share a batch is `plain` too.
const SCRIPT_REPLY: Column<ScriptReply> = {
  status: 'set setex psetex mset hmset lset ltrim rename',
  counter: 'incr decr incrby decrby hincrby',
  increment: 'increx',
  wide: 'expiretime pexpiretime arinsert arring arcount',
  boolean: 'vadd vrem vsetattr vismember',
  typed: `zadd zincrby zpopmin zpopmax zmpop zmove zscore zrank zrevrank zrange zrangebyscore zrevrange zrevrangebyscore
    zrandmember zdiff zinter zunion hrandfield`,
  decimal: 'zmscore geopos geosearch georadius georadiusbymember georadius_ro georadiusbymember_ro',
  hash: 'hgetall',
  pairs: 'xread xreadgroup',
  plain: `getrange bitcount bitpos hkeys hvals hstrlen httl hpttl lindex lpos lrange smembers srandmember sdiff sinter sunion
    sintercard zcount zlexcount zrangebylex zrevrangebylex zintercard geodist geohash xlen xrange xrevrange xpending pfcount
    dump touch object sort sort_ro bitfield_ro hexpiretime hpexpiretime dbsize keys randomkey time ping echo flushall flushdb ${SCANS}
    substr digest arget armget argetrange arlastitems vcard vdim vgetattr vrange vrandmember`,
}

// Every other write may remove data.
const EFFECT: Column<Effect> = {
  none: `persist hpersist ${MESSAGES}`,
  adds: `incr decr incrby decrby incrbyfloat hincrby hincrbyfloat zincrby append lpush rpush lpushx rpushx linsert sadd pfadd
    setnx msetnx hsetnx`,
  overwrites: `set setex psetex mset msetex getset getex setrange setbit bitfield hset hmset hsetex hgetex lset zadd geoadd
    xadd expire pexpire expireat pexpireat hexpire hpexpire hexpireat hpexpireat sort georadius georadiusbymember`,
}

// Every blocking command receives too.
const RECEIVING = `lpop rpop lmpop lmove lmovem rpoplpush spop zpopmin zpopmax zmpop zmove xrange xrevrange xclaim
  xautoclaim`

const RETURNING_MUCH = `get mget getex getdel getset sort hscan sscan zscan scan keys hgetall hkeys hvals hrandfield lrange lpos smembers srandmember sdiff sinter sunion zrange zrangebylex
  zrangebyscore zrevrange zrevrangebylex zrevrangebyscore zrandmember zdiff zinter zunion geosearch georadius_ro
  georadiusbymember_ro xrange xrevrange xread dump sort_ro getrange substr argetrange vrange`

const SERVER_LOCAL = `${SCANS} clusterscan memory object pfcount touch bf.scandump cf.compact cf.scandump ft.config _ft.config
  ft.cursor ft.debug _ft.debug ft.dictadd ft.dictdel graph.config graph.slowlog`

const EXPENSIVE = `${SCRIPTS} ${READ_ONLY_SCRIPTS} keys sort_ro lcs stralgo bitcount bitpos geosearch sinter sintercard
  sunion sdiff zinter zintercard zunion zdiff`

const namesByList = new Map<string, ReadonlySet<string>>()

/** Each list is split once, because a process describes every command of its server when it first connects. */
const namesIn = (list: string): ReadonlySet<string> => {
  const names = namesByList.get(list) ?? new Set(list.split(/\s+/))
  namesByList.set(list, names)
  return names
}

const describe = (givenName: string): Spec => {
  const lower = givenName.toLowerCase()
  // V8 compares the name that a method was given by its address, and a new string character by character.
  const name = lower === givenName ? givenName : lower
  const isIn = (...lists: string[]): boolean => lists.some((list) => namesIn(list).has(name))
  const valueIn = <Value extends string>(column: Column<Value>): Value | undefined =>
    (Object.keys(column) as Value[]).find((value) => isIn(column[value] as string))
  const isModule = name.includes('.')
  const cache = valueIn(CACHE) ?? (KEYED_MODULES.test(name) ? 'writes-arguments' : undefined)
  const changedKeys = { first: 1, two: 2, all: Number.POSITIVE_INFINITY, other: undefined }[
    valueIn(CHANGED_KEYS) ?? (valueIn(BATCHING) || KEYED_MODULES.test(name) ? 'first' : 'other')
  ]
  return {
    name,
    givenName,
    control: valueIn(CONTROL),
    changesSession: isIn(TRANSACTION, ALTERING, SCANS, 'client script eval eval_ro'),
    mayBlock: isIn(BLOCKING),
    waitsForReplicas: isIn('wait waitaof'),
    isBoundToConnection: isIn(TRANSACTION, 'wait waitaof'),
    occupiesConnection: isIn(SUBSCRIBE, UNSUBSCRIBE, TRANSACTION, BLOCKING, ALTERING, SERVER_CONTROL),
    altersConnection: isIn(ALTERING),
    subscription: valueIn({ subscribe: SUBSCRIBE, unsubscribe: UNSUBSCRIBE }),
    runsScript: isIn(SCRIPTS),
    runsReadOnlyScript: isIn(READ_ONLY_SCRIPTS),
    publishes: isIn(MESSAGES),
    receives: isIn(BLOCKING, RECEIVING),
    scans: isIn(SCANS),
    setsExpiry: isIn('expire pexpire expireat pexpireat'),
    replacesDatabase: isIn('flushall flushdb swapdb'),
    listsKeys: isIn('keys scan randomkey dbsize'),
    returnsMuch: isIn(RETURNING_MUCH),
    usesOneKey: cache === 'reads-key' || (cache === undefined && changedKeys === 1 && isIn(...ON_ONE_KEY)),
    isKeyless: isIn(MESSAGES, 'script function'),
    isHarmless: isIn(HARMLESS),
    isServerLocal: isIn(SERVER_LOCAL),
    isExpensive: isModule || name.startsWith('georadius') || isIn(EXPENSIVE),
    isQuick: isIn(BATCHING.fast ?? '', BATCHING.timed ?? '', HARMLESS, QUICK),
    isModule,
    cache,
    changedKeys: cache === 'none' || cache?.startsWith('reads') ? 0 : changedKeys,
    change: cache?.startsWith('reads') ? 'never' : valueIn(CHANGE),
    batching: valueIn(BATCHING),
    scriptReply: valueIn(SCRIPT_REPLY) ?? (valueIn(BATCHING) && 'plain'),
    effect: valueIn(EFFECT) ?? 'removes',
    returnsData: isIn('getex hgetex sort georadius georadiusbymember'),
    readsStream: isIn('xread xrange xrevrange'),
  }
}

/** `call()` accepts any text as a name, so the cache starts over when it has this many. */
const MAX_SPECS = 2000

const specs = new Map<string, Spec>()

let last: Spec | undefined

const lookUp = (name: string): Spec => {
  if (last !== undefined && last.givenName === name) return last
  let spec = specs.get(name)
  if (spec === undefined) {
    if (specs.size >= MAX_SPECS) specs.clear()
    spec = describe(name)
    specs.set(name, spec)
  }
  last = spec
  return spec
}

/**
 * The specification of a command, whose name may be in any case. A command can carry it, because every stage asks, and
 * even a lookup in a map is measurable there.
 */
export const specOf = ({ name, spec }: { readonly name: string; readonly spec?: Spec | undefined }): Spec =>
  spec !== undefined && spec.givenName === name ? spec : lookUp(name)
