import type { CommandTable } from '../commands/command-table.js'
import { commandsThat } from '../commands/traits.js'

/** What an acknowledged command did to the data set, as far as its reply shows. */
export type Effect = 'none' | 'possible' | 'certain'

type Rule = (args: readonly unknown[], reply: unknown) => Effect

const none: Rule = () => 'none'
const possible: Rule = () => 'possible'
const certain: Rule = () => 'certain'
const ifCounted: Rule = (_, reply) => (Number(reply) === 0 ? 'none' : 'certain')
const ifReturned: Rule = (_, reply) =>
  reply === null || (Array.isArray(reply) && reply.length === 0) ? 'none' : 'certain'

/** With GET the reply is the old value, and an expiry in the past may store nothing. */
const hidesEffect = (arg: unknown, index: number): boolean => index > 1 && /^(get|exat|pxat)$/i.test(String(arg))
const set: Rule = (args, reply) => (args.length > 2 && args.some(hidesEffect) ? 'possible' : ifReturned(args, reply))
/** ZADD does not count the scores that it updates. */
const zadd: Rule = (args, reply) => (args.length === 3 && Number(reply) > 0 ? 'certain' : 'possible')

const each = (names: string, rule: Rule) => names.split(' ').map((name) => [name, rule] as const)

const RULES: ReadonlyMap<string, Rule> = new Map([
  ...each('setex psetex mset getset append incr decr incrby decrby incrbyfloat', certain),
  ...each('hset hmset hincrby hincrbyfloat lpush rpush lset', certain),
  ...each('del unlink setnx msetnx expire pexpire expireat pexpireat persist hsetnx hdel', ifCounted),
  ...each('lpushx rpushx lrem sadd srem zrem zremrangebyscore zremrangebyrank xdel xack', ifCounted),
  ...each('getdel lpop rpop lmpop lmove rpoplpush blpop brpop blmpop blmove brpoplpush', ifReturned),
  ...each('spop zpopmin zpopmax zmpop bzpopmin bzpopmax bzmpop xadd', ifReturned),
  // These change no data, but count as writes in a failover, or where the server's command table is unknown.
  ...(['publishes', 'transaction', 'alters', 'restored', 'answers-here'] as const).flatMap((trait) =>
    each(commandsThat(trait).join(' '), none),
  ),
  ...each(commandsThat('runs-script').join(' '), possible),
  ['script', none],
  ['get', none],
  ['set', set],
  ['zadd', zadd],
])

/** Finds the effects of one client's commands. */
export class Effects {
  readonly #table: () => CommandTable
  readonly #rules = new Map(RULES)
  /** Bulk traffic repeats one command, and even a lookup in a map is measurable there. */
  #lastName = ''
  #lastRule = none

  constructor(table: () => CommandTable) {
    this.#table = table
  }

  of(name: string, args: readonly unknown[], reply: unknown): Effect {
    const rule = name === this.#lastName ? this.#lastRule : this.#find(name, args)
    return rule(args, reply)
  }

  #find(name: string, args: readonly unknown[]): Rule {
    const known = this.#rules.get(name)
    if (known) {
      this.#lastName = name
      this.#lastRule = known
      return known
    }
    const table = this.#table()
    // Without an argument, only a command that never writes is no write. Any other depends on the table of the moment.
    const rule = RULES.get(name.toLowerCase()) ?? (table.kindOf(name) === 'write' ? undefined : none)
    if (rule) this.#rules.set(name, rule)
    return rule ?? (table.kindOf(name, args[0]) === 'write' ? possible : none)
  }
}
