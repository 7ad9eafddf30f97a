import { boolean, exactly, integer, matching, oneOf, optional, type Schema } from '../base/schema.js'
import { type ClientOptions, type ClusterSettings, DENIALS, type Durability } from './format.js'

/** The longest delay of a Node.js timer. A fault that outlasts its schedule ends with it. */
export const MAX_TIMER_MS: number = 2 ** 31 - 1
/** Each server is a process on this machine. */
const MAX_SERVERS = 50

export const CLUSTER: Schema = exactly<ClusterSettings>({
  replicas: integer(0, MAX_SERVERS),
  sentinels: integer(1, MAX_SERVERS),
  downAfterMs: integer(1, MAX_TIMER_MS),
  failoverTimeoutMs: integer(1, MAX_TIMER_MS),
  persists: boolean,
  hooks: optional(boolean),
  slowDisk: optional(boolean),
  slowData: optional(boolean),
  minReplicasToWrite: optional(integer(0, MAX_SERVERS)),
  denies: optional(oneOf(...DENIALS)),
})

const DURABILITY: Schema = exactly<Durability>({
  replicas: matching(
    'all or a positive integer',
    (value) => value === 'all' || (Number.isInteger(value) && Number(value) > 0),
  ),
  timeoutMs: integer(1, MAX_TIMER_MS),
})

/** The options of the client under test, in a plan and in the `run.json` of its schedule. */
export const CLIENT: Schema = exactly<ClientOptions>({
  failover: exactly<ClientOptions['failover']>({
    promote: oneOf('early', 'confirmed'),
    fence: oneOf('writes', 'all', 'off'),
    isolation: oneOf('lease', 'serve', 'fence'),
  }),
  resend: oneOf('safe', 'all', 'none', 'once'),
  durable: optional((value, ...rest) => (value === true || value === 'preferred' ? [] : DURABILITY(value, ...rest))),
  maxRetriesPerRequest: optional(integer(0, Number.MAX_SAFE_INTEGER)),
  joinWrites: boolean,
  enableAutoPipelining: boolean,
})
