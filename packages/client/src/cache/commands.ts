import { blocks } from '../commands/blocking.js'
import type { Sendable } from '../ioredis/internals.js'

/** What a command means for the cache. */
export type Effect =
  /** Cacheable: its reply depends only on its arguments and on the value of its first argument. */
  | 'reads-key'
  /** Cacheable in the same way, and every argument is a key. */
  | 'reads-keys'
  /** Not cacheable, and changes no key. */
  | 'none'
  /** May change the keys that it names, and no others. */
  | 'writes-keys'
  /** May change any key, or waits for other clients. Later reads must see every invalidation up to its end. */
  | 'barrier'
  /** Changes replies without an invalidation. */
  | 'flush'
  /** Ends or redirects the invalidations of its connection. */
  | 'ends-tracking'

const having = (effect: Effect, names: string): Array<[string, Effect]> =>
  names
    .trim()
    .split(/\s+/)
    .map((name) => [name, effect])

// HLEN and HVALS are not cacheable: they do not name the fields whose expiry would change their replies.
const EFFECTS: ReadonlyMap<string, Effect> = new Map([
  ...having(
    'reads-key',
    `get getrange strlen getbit bitcount bitpos type hget hmget hgetall hkeys hexists hstrlen lindex llen lpos lrange
     scard sismember smismember smembers zcard zcount zlexcount zrank zrevrank zscore zmscore zrange zrangebylex
     zrangebyscore zrevrange zrevrangebylex zrevrangebyscore geodist geohash geopos geosearch xlen xrange xrevrange`,
  ),
  ...having('reads-keys', 'mget exists sdiff sinter sunion'),
  ...having(
    'none',
    `ping echo info time role command dbsize keys scan randomkey select multi exec discard watch unwatch quit publish
     spublish pubsub subscribe psubscribe ssubscribe unsubscribe punsubscribe sunsubscribe script ttl pttl expiretime
     pexpiretime httl hpttl hlen hvals hscan sscan zscan hrandfield srandmember zrandmember dump touch object memory
     sintercard zdiff zinter zintercard zunion xinfo xpending eval_ro evalsha_ro fcall_ro sort_ro`,
  ),
  // The arguments of these do not show every key that they can change.
  ...having('barrier', 'eval evalsha fcall sort georadius georadiusbymember migrate msetex himport wait waitaof'),
  // ioredis would list as many keys as an argument of these claims, however few there are.
  ...having('barrier', 'lmpop zmpop blmpop bzmpop zdiffstore zinterstore zunionstore sdiffcard sunioncard'),
  ...having('flush', 'flushall flushdb swapdb auth acl debug'),
  ...having('ends-tracking', 'reset'),
])

const TRACKING_SUBCOMMANDS = /^(?:tracking|caching|reply)$/i

type Classified = Pick<Sendable, 'name' | 'args' | 'getKeys'>

/** Unlike `keysOf()`, this keeps Buffers, whose text would not identify a binary key. */
export const namedKeys = (command: Classified): readonly unknown[] => {
  const { length } = command.args
  const keys = command.getKeys()
  // ioredis adds `undefined` to the arguments for a key that is missing, and could not write the command afterwards.
  if (command.args.length > length) (command.args as unknown[]).length = length
  return keys
}

/** An unknown command is a barrier, so a module or a later server cannot hide a write. */
export const effectOf = (command: Classified): Effect => EFFECTS.get(command.name) ?? effectOfOther(command)

const effectOfOther = (command: Classified): Effect => {
  const name = command.name.toLowerCase()
  const [first] = command.args
  if (name === 'client') return TRACKING_SUBCOMMANDS.test(String(first)) ? 'ends-tracking' : 'none'
  if (name === 'hello') return String(first) === '2' ? 'ends-tracking' : 'flush'
  const listed = EFFECTS.get(name)
  if (listed) return listed
  return name.includes('.') || blocks(command) || namedKeys(command).length === 0 ? 'barrier' : 'writes-keys'
}

/**
 * Which fields of a hash a cacheable command reads: `all`, or those that it names after the key. Since Redis 7.4, each
 * field can expire by itself.
 */
export const fieldsRead = ({ name }: Pick<Sendable, 'name'>): 'none' | 'named' | 'all' => {
  if (name[0] !== 'h' && name[0] !== 'H') return 'none'
  return /^(?:hgetall|hkeys)$/i.test(name) ? 'all' : 'named'
}

/** The field names in the reply to HGETALL or HKEYS. */
export const fieldsIn = ({ name }: Pick<Sendable, 'name'>, reply: unknown): readonly unknown[] => {
  if (!Array.isArray(reply)) return Object.keys(reply as object)
  return name.toLowerCase() === 'hkeys' ? reply : reply.filter((_, index) => index % 2 === 0)
}
