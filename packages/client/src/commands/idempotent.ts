import { specOf } from './spec.js'

/** Why a write can be executed twice, and with which arguments. */
export interface Idempotence {
  readonly why: string
  /** Options, after the second argument, that make it depend on what is there. */
  readonly unless?: readonly string[]
  /** The only subcommands that this is said of. */
  readonly only?: readonly string[]
}

const EXPIRE_CONDITIONS = ['nx', 'xx', 'gt', 'lt']

/**
 * Writes whose second execution does no harm: it changes nothing and is answered alike; by name in lower case.
 *
 * Not on the list: what is answered differently the second time (DEL, SADD, HSET, ZADD), what means another element
 * once somebody has pushed one (LSET), what would take with it what others have written since (FLUSHDB, FLUSHALL).
 */
export const IDEMPOTENT: Readonly<Record<string, Idempotence>> = {
  set: { why: 'same value and reply', unless: ['nx', 'xx', 'get', 'ifeq', 'ifne', 'ifdeq', 'ifdne'] },
  setex: { why: 'as SET; the TTL restarts' },
  psetex: { why: 'as SETEX' },
  mset: { why: 'as SET, for each key' },
  hmset: { why: 'same fields and reply' },
  setrange: { why: 'same bytes and reply' },
  expire: { why: 'same reply; the TTL restarts', unless: EXPIRE_CONDITIONS },
  pexpire: { why: 'as EXPIRE', unless: EXPIRE_CONDITIONS },
  expireat: { why: 'same expiry and reply', unless: EXPIRE_CONDITIONS },
  pexpireat: { why: 'as EXPIREAT', unless: EXPIRE_CONDITIONS },
  publish: { why: 'a duplicate is better than a lost message' },
  spublish: { why: 'as PUBLISH' },
  config: { why: 'only reads', only: ['get'] },
  acl: { why: 'only reads', only: ['whoami'] },
  client: { why: 'same connection state', only: ['setname', 'getname', 'id', 'info', 'list'] },
  script: {
    why: 'same script cache',
    only: ['load', 'exists', 'flush'],
  },
}

/** An expiry time that is over makes the command a DEL, whose second reply differs from its first. */
const deletesAtOnce = (name: string, time: number, nowMs: number): boolean =>
  specOf({ name }).setsExpiry && time * (name.startsWith('p') ? 1 : 1000) <= (name.endsWith('at') ? nowMs : 0)

/**
 * Whether a write can be sent a second time without harm; `nowMs` is the time of day. The retry overwrites what another
 * client has written in between. `resend: 'none'` prevents that.
 */
export const isIdempotent = (name: string, args: readonly unknown[], nowMs: number): boolean => {
  const lower = name.toLowerCase()
  if (deletesAtOnce(lower, Number(args[1]), nowMs)) return false
  const entry = Object.hasOwn(IDEMPOTENT, lower) ? IDEMPOTENT[lower] : undefined
  if (entry === undefined) return false
  const { unless, only } = entry
  if (only && !only.includes(String(args[0]).toLowerCase())) return false
  return unless === undefined || !args.slice(2).some((arg) => unless.includes(String(arg).toLowerCase()))
}
