import type { Origin } from './arguments.js'
import { systemClock as clock, idleMs } from './base/clock.js'
import { EXPECTS_RETRIES } from './base/own-connector.js'
import { reading } from './base/reading.js'
import type { ClientCache } from './cache/client-cache.js'
import { type CommandTable, UNKNOWN_TABLE } from './commands/command-table.js'
import { AutoPipelineCounter } from './connection/auto-pipelining.js'
import type { TopologyConnector } from './connection/connector.js'
import { type ProcessWrites, processWrites } from './connection/process-writes.js'
import { SilenceGuard } from './connection/silence-guard.js'
import { StandaloneGuard } from './connection/standalone-guard.js'
import { Authentication } from './credentials/authentication.js'
import { DirectLogin } from './credentials/direct-login.js'
import { Delivery } from './delivery/delivery.js'
import { DirectRetries } from './delivery/direct-retries.js'
import { internalCommand } from './delivery/history.js'
import { UNTRACKED } from './delivery/options.js'
import { Recovery } from './delivery/recovery.js'
import { ExactlyOnce } from './durable/exactly-once.js'
import type { Adapter } from './ioredis/adapter.js'
import { LossReporter } from './loss/reporter.js'
import { type ResolvedSentinel, standaloneOf } from './options/resolved.js'
import type { Timing } from './options/types.js'
import { Subscriber } from './pubsub/subscriber.js'
import type { ClientReads, ReadsParts } from './reads/client-reads.js'
import { Session } from './session/session.js'
import { type OwnSamples, WriteTracker } from './writes/tracker.js'

/** The stages of one client. A feature that is off has none. */
export interface Stages {
  readonly reads?: ClientReads | undefined
  readonly autoPipelining?: AutoPipelineCounter | undefined
  readonly session: Session
  readonly writes?: WriteTracker | undefined
  /** This is no stage itself: it observes `writes`. */
  readonly loss?: LossReporter | undefined
  readonly trailingRole?: OwnSamples | undefined
  readonly cache?: ClientCache | undefined
  readonly processWrites?: ProcessWrites
  readonly silence?: SilenceGuard
  readonly authentication: Authentication
  readonly login?: DirectLogin | undefined
  readonly guard?: StandaloneGuard
  readonly subscriber?: Subscriber
  readonly delivery?: Delivery
  readonly retries?: DirectRetries
  readonly recovery?: Recovery
  readonly once?: ExactlyOnce | undefined
}

/** The order of the stages. Each comment names the methods of `Stage` that it has. */
const ORDER: ReadonlyArray<Exclude<keyof Stages, 'loss'>> = [
  // reads/client-reads.ts, with `readFrom`. issue: sends a read to another node, or passes it on to the master.
  'reads',
  // connection/auto-pipelining.ts, with `enableAutoPipelining`. issue: counts the command.
  'autoPipelining',
  // session/session.ts. issue, reply, status: binds the command to its database and transaction, and confirms changes.
  'session',
  // writes/tracker.ts, with `failover.reportLoss` or a lease. send, input, reply, status: records acknowledged writes.
  'writes',
  // unmarked/trailing-role.ts, with the same unless there is `once`. receive, status: takes the reply to a ROLE behind writes.
  'trailingRole',
  // cache/client-cache.ts, with `cache`. send, reply, push, status: answers hits, fills and invalidates.
  'cache',
  // connection/process-writes.ts. reply, message: tells the caches of this process.
  'processWrites',
  // connection/silence-guard.ts. status: replaces a connection whose far side has gone.
  'silence',
  // credentials/authentication.ts. status: keeps the connection's credentials current.
  'authentication',
  // credentials/direct-login.ts, with `standalone` and `credentials`. reply: notices that the server has refused them.
  'login',
  // connection/standalone-guard.ts, with `standalone`. status: refuses a server that has replicas.
  'guard',
  // pubsub/subscriber.ts. send, input, divert, status: hands messages over to the next master, or reports the gap.
  'subscriber',
  // delivery/delivery.ts. send, input, reply, timeout, status: holds, retries and rejects commands during a failover.
  'delivery',
  // delivery/direct-retries.ts, with `standalone`. status: rejects the commands in flight that must not be repeated.
  'retries',
  // delivery/recovery.ts. status, flush, error: decides when to reconnect, and explains why commands are given up.
  'recovery',
  // durable/exactly-once.ts, with `durable` or `resend: 'once'`. write, receive, status: sends batches that update a marker.
  'once',
]

// These features are loaded only by the clients that use them, which keeps the import fast.
const loadReads = () => require('./reads/client-reads.js') as typeof import('./reads/client-reads.js')
const loadCache = () => require('./cache/client-cache.js') as typeof import('./cache/client-cache.js')
const loadUnmarked = () => require('./unmarked/index.js') as typeof import('./unmarked/index.js')

/** What the stages of a client are made from. A client without sentinels has no `connector`. */
export interface Setting {
  readonly client: ReadsParts['client']
  readonly redis: Adapter
  readonly origin: Origin
  readonly connector: TopologyConnector | undefined
}

/** Makes the stages that the options ask for, and puts them on the client's path. */
export const installStages = (setting: Setting): Stages => {
  const { redis, origin, connector } = setting
  const { resolved, secrets } = origin
  const facts = connector?.watch.facts
  const restored = facts && { scripts: facts.scripts, secrets }
  const commands = (): CommandTable => facts?.commands ?? UNKNOWN_TABLE
  const sentinel = resolved.kind === 'sentinel' ? resolved : undefined
  const scans = facts &&
    sentinel && { open: facts.scans, restarts: sentinel.restartScans, storesReplies: sentinel.once !== undefined }
  const session = new Session({ redis, clock, commands, scans, restored, isLabeled: connector?.isForMaster })
  const base: Stages =
    connector && sentinel ? failoverStages(setting, connector, sentinel, session) : directStages(setting, session)
  const gate = base.delivery?.gate
  const stages: Stages = {
    ...base,
    processWrites: processWrites({ redis, facts }),
    reads: sentinel && sentinel.reads.from !== 'master' ? openReads(setting, base) : undefined,
    cache:
      resolved.cache &&
      new (loadCache().ClientCache)({
        redis,
        session,
        connector,
        clock,
        settings: resolved.cache,
        reads: sentinel?.reads,
        gate,
        batchesReads: base.once !== undefined,
      }),
  }
  redis.use(ORDER.flatMap((name) => stages[name] ?? []))
  return stages
}

/** `from()` needs this too, on a client for which it is no stage. */
export const openReads = (
  { client, redis, origin, connector }: Setting,
  { session, delivery, once }: Stages,
): ClientReads =>
  new (loadReads().ClientReads)({
    client,
    redis,
    session,
    connector,
    delivery,
    resolved: origin.resolved,
    hiddenKeys: once?.hiddenKeys,
  })

const autoPipeliningOf = ({ options }: Adapter): AutoPipelineCounter | undefined =>
  options.enableAutoPipelining ? new AutoPipelineCounter(options) : undefined

const renewingAuthentication = (
  redis: Adapter,
  { secrets }: Origin,
  timing: Timing,
  session: Session,
): Authentication =>
  new Authentication(redis, redis.options, {
    secrets,
    clock,
    intervalMs: timing.secretsIntervalMs,
    report: (error) => redis.emitError(error),
    isInTransaction: () => session.transactions.isUnderWay,
  })

const directStages = ({ redis, origin }: Setting, session: Session): Stages => {
  const standalone = standaloneOf(origin.resolved)
  if (!standalone) return { session, authentication: new Authentication(redis, redis.options) }
  return {
    autoPipelining: autoPipeliningOf(redis),
    session,
    authentication: renewingAuthentication(redis, origin, standalone.timing, session),
    login: standalone.credentials && new DirectLogin(redis, origin.secrets, clock),
    guard: new StandaloneGuard(redis),
    retries: new DirectRetries(redis, standalone.resend),
  }
}

const failoverStages = (
  { client, redis, origin }: Setting,
  connector: TopologyConnector,
  { timing, failover, resend, once: options, loss }: ResolvedSentinel,
  session: Session,
): Stages => {
  const shared = { redis, session, connector, clock }
  const ping = (): boolean => {
    const mayPing = redis.status === 'ready' && !redis.options.monitor && !session.isInMulti && !delivery.gate.isClosed
    const { permissions } = connector
    if (!mayPing || !permissions.allows('ping')) return false
    redis.send(internalCommand('ping')).catch((error: unknown) => permissions.note('ping', error))
    return true
  }
  const silence = new SilenceGuard({ redis, connector, timing, clock, ping })
  const isRegistered = Reflect.get(client, EXPECTS_RETRIES) === true
  const retriesPops = redis.options.maxRetriesPerRequest === null || isRegistered
  const once = options && new ExactlyOnce({ ...shared, options, resend, retriesPops, delivery: () => delivery })
  const waitedMs: SilenceGuard['waitedMs'] = (command) => silence.waitedMs(command)
  const subscriber = new Subscriber({ ...shared, idleMs, gate: () => delivery.gate })
  const policy = once ?? UNTRACKED
  const delivery: Delivery = new Delivery(
    {
      ...shared,
      policy,
      subscriberMove: subscriber,
      failover,
      resend,
      reading,
      isMasterAlone: () => writes?.active?.sampler.log.latest?.replicas.length === 0,
      waitedMs,
    },
    (parts) => new (loadUnmarked().TailRetries)(parts),
  )
  const recordsWrites = connector.isForMaster && (loss !== undefined || failover.isolation !== 'serve')
  const tracked = { redis, connector, marker: once, ...connector.access }
  const writes = recordsWrites
    ? new WriteTracker(tracked, (sampled) => new (loadUnmarked().TrailingRole)({ ...shared, sampled }))
    : undefined
  return {
    autoPipelining: autoPipeliningOf(redis),
    session,
    writes,
    loss: writes && loss && new LossReporter(tracked, writes, loss.journal),
    trailingRole: writes?.trailingRole,
    silence,
    authentication: renewingAuthentication(redis, origin, timing, session),
    subscriber,
    delivery,
    recovery: new Recovery(redis, connector, delivery, timing, clock, isRegistered),
    once,
  }
}
