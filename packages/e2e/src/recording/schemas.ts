import * as v from 'valibot'
import { exactly, integer } from '../base/json-file.js'
import { type ClientOptions, type ClusterSettings, DENIALS, type Durability } from './format.js'

/** The longest delay of a Node.js timer. A fault that outlasts its schedule ends with it. */
export const MAX_TIMER_MS: number = 2 ** 31 - 1
/** Each server is a process on this machine. */
const MAX_SERVERS = 50

export const CLUSTER: v.GenericSchema = exactly<ClusterSettings>({
  replicas: integer(0, MAX_SERVERS),
  sentinels: integer(1, MAX_SERVERS),
  downAfterMs: integer(1, MAX_TIMER_MS),
  failoverTimeoutMs: integer(1, MAX_TIMER_MS),
  persists: v.boolean(),
  hooks: v.nullish(v.boolean()),
  slowDisk: v.nullish(v.boolean()),
  slowData: v.nullish(v.boolean()),
  minReplicasToWrite: v.nullish(integer(0, MAX_SERVERS)),
  denies: v.nullish(v.picklist(DENIALS)),
})

const DURABILITY: v.GenericSchema = exactly<Durability>({
  replicas: v.union([v.literal('all'), integer(1, Number.MAX_SAFE_INTEGER)]),
  timeoutMs: integer(1, MAX_TIMER_MS),
})

/** The options of the client under test, in a plan and in the `run.json` of its schedule. */
export const CLIENT: v.GenericSchema = exactly<ClientOptions>({
  failover: exactly<ClientOptions['failover']>({
    promote: v.picklist(['early', 'confirmed']),
    fence: v.picklist(['writes', 'all', 'off']),
    isolation: v.picklist(['lease', 'serve', 'fence']),
  }),
  resend: v.picklist(['safe', 'all', 'none', 'once']),
  // A union would not name the field that is wrong.
  durable: v.nullish(
    v.lazy((value) => (typeof value === 'object' ? DURABILITY : v.union([v.literal(true), v.literal('preferred')]))),
  ),
  maxRetriesPerRequest: v.nullish(integer(0, Number.MAX_SAFE_INTEGER)),
  joinWrites: v.boolean(),
  enableAutoPipelining: v.boolean(),
})
