import { execFile } from 'node:child_process'
import { createRequire } from 'node:module'
import { dirname, join } from 'node:path'
import { promisify } from 'node:util'
import { monotonicNow } from '../../../base/clock.js'
import { HarnessError } from '../../../base/errors.js'
import { sleepOrAbort } from '../../../base/wait.js'
import { published } from '../../../clusters/events.js'
import type { LocalNode } from '../../../clusters/local/server-process.js'
import type { FaultRecord } from '../../../faults/context.js'
import type { ClusterFault, FaultKind } from '../../../faults/fault.js'
import { injectClusterFault, recordFault } from '../../../faults/inject.js'
import { withoutRedis } from '../../../processes/subprocess.js'
import { observedIn } from '../checks/check.js'
import { MAX_ROUND_TRIP_MS } from '../checks/late-notice.js'
import type { EventName } from '../plan.js'
import type { Period, Round } from '../record.js'
import { type FieldContext, observeUntil } from './context.js'

/** What an event adds to the record of its round. */
type EventOutcome = Pick<Round, 'resumed' | 'notice'> | undefined

/** What happens at the start of a round. */
interface FieldEvent {
  readonly fault: Round['fault']
  /** Resolves when the event is over. */
  readonly run: (context: FieldContext) => Promise<EventOutcome>
}

/** This is longer than a failover, so that the master is replaced. */
const DOWN_MS = 6000
const DEAD_HOST_MS = 12_000
const DEAD_NAME = { delayMs: 5000, fails: true }

/** Both clients retry at about 7 s and 12 s. If the outage ended at one of those times, jitter would pick the winner. */
const OUTAGE_MS = 10_000

/** The client has `timing.silenceTimeoutMs` and two heartbeats to notice, and the rest to reconnect. */
const SILENT_MS = 18_000
const NOTICED_MS = 6000

/** Records a fault. One that had no effect would let the round pass without testing anything. */
const record = ({ log }: FieldContext, type: FaultKind, fault: FaultRecord): FaultRecord => {
  log.add({ ...fault, type })
  if (fault.on.length > 0) return fault
  throw new HarnessError('COMMAND_FAILED', `The fault "${fault.fault}" had no effect: ${fault.detail}`)
}

const inject = async (context: FieldContext, fault: ClusterFault): Promise<FaultRecord> => {
  const { cluster, place, apps, signal: over } = context
  const onCluster = { cluster, place, client: apps.default, passwords: undefined, over }
  return record(context, fault.kind, await injectClusterFault(onCluster, fault))
}

const unplanned = (fault: ClusterFault): FieldEvent => ({
  fault: 'unplanned',
  run: async (context) => void (await inject(context, fault)),
})

/** Waits for the sentinels, because the cluster still looks healthy just after they have accepted a failover. */
const planned = (begin: (context: FieldContext) => Promise<EventOutcome>): FieldEvent => ({
  fault: 'planned',
  run: async (context) => {
    const since = performance.now()
    const outcome = await begin(context)
    await context.cluster.events.waitFor(published('+switch-master'), { since, signal: context.signal })
    return outcome
  },
})

/** A round trip that is too long for the guarantee counts as a fault, in which the judge allows a loss that is reported. */
const failover = async (context: FieldContext): Promise<EventOutcome> => {
  const { latencyMs } = context.network
  const { master, events } = context.cluster
  const [sentAt, { at, until }] = await Promise.all([
    events
      .waitFor(published('+selected-slave'), { since: performance.now(), signal: context.signal })
      .then(() => monotonicNow()),
    inject(context, { kind: 'failover', by: 'sentinel-0' }),
  ])
  const notice = { sentAt, roundTripMs: 2 * latencyMs }
  if (notice.roundTripMs > MAX_ROUND_TRIP_MS) {
    const fault = `${latencyMs} ms of latency between the client and the master`
    record(context, 'delay', { kind: 'played', at, until, fault, on: ['client', master.name], link: latencyMs })
  }
  return { notice }
}

const coordinatedFailover = async (context: FieldContext): Promise<undefined> => {
  const { cluster } = context
  const leader = cluster.sentinels[0] as LocalNode
  const fault = await recordFault('SENTINEL FAILOVER COORDINATED', async () => {
    await cluster.command(leader, 'SENTINEL', 'FAILOVER', cluster.masterName, 'COORDINATED')
    return { on: [leader.name] }
  })
  record(context, 'failover', fault)
}

/** An operator runs the command, because the application's user lacks the permissions. */
const switchover = async (context: FieldContext): Promise<undefined> => {
  const { cluster, resolver, signal } = context
  const require = createRequire(import.meta.url)
  const manifest = require.resolve('@switchmaster/client/package.json')
  const program = join(dirname(manifest), (require(manifest) as { bin: { switchmaster: string } }).bin.switchmaster)
  const env = {
    ...withoutRedis(process.env),
    ...cluster.env,
    ...resolver.serverEnv,
    REDIS_SENTINELS: cluster.sentinelList,
  }
  const from = cluster.master.name
  const fault = await recordFault('switchover() by the operator', async () => {
    await promisify(execFile)(process.execPath, [program, 'switchover'], { env, signal })
    const { host, port } = await cluster.findMaster({ signal })
    return { on: [from], promoted: `${host}:${port}` }
  })
  record(context, 'switchover', fault)
}

/** The master dies together with a sentinel, and the look-ups of some of their names are slow to fail. */
const deadHost = (deadNames: (master: LocalNode, sentinel: LocalNode) => readonly string[]): FieldEvent => ({
  fault: 'unplanned',
  run: async (context) => {
    const { cluster, resolver, network, signal } = context
    const names = deadNames(cluster.master, cluster.sentinels[2] as LocalNode)
    const kill = { kind: 'kill', signal: 'SIGKILL', backAfterMs: DEAD_HOST_MS } as const
    await resolver.set(names, DEAD_NAME)
    await Promise.all([
      inject(context, { ...kill, target: 'master' }),
      inject(context, { ...kill, target: 'sentinel-2' }),
      sleepOrAbort(DEAD_HOST_MS, signal).then(() => resolver.set(names, { delayMs: network.lookupMs, fails: false })),
    ])
    return undefined
  },
})

const silentProxy = async (context: FieldContext): Promise<{ readonly resumed: Period }> => {
  const { at } = await inject(context, { kind: 'blackhole', one: 'client', other: 'master', forMs: SILENT_MS })
  // The period ends before the proxy resets the connections, which would wake any client.
  return { resumed: { from: at + NOTICED_MS, until: at + SILENT_MS } }
}

const LARGE_VALUE_MS = 90_000

const largeValue = async (context: FieldContext): Promise<undefined> => {
  const period = { from: monotonicNow(), until: Infinity }
  const apps = Object.values(context.apps)
  for (const app of apps) app.send({ type: 'large-value' })
  const isDone = (): boolean =>
    apps.every((app) => observedIn(app.observations, 'operation', period).some((one) => one.traffic === 'large-delete'))
  await observeUntil(context, isDone, LARGE_VALUE_MS)
  return undefined
}

export const EVENTS: Readonly<Record<EventName, FieldEvent>> = {
  'large-value': { fault: 'none', run: largeValue },
  failover: planned(failover),
  'coordinated-failover': planned(coordinatedFailover),
  switchover: planned(switchover),
  crash: unplanned({ kind: 'kill', target: 'master', signal: 'SIGKILL', backAfterMs: DOWN_MS }),
  freeze: unplanned({ kind: 'freeze', target: 'master', forMs: DOWN_MS }),
  partition: unplanned({ kind: 'cut', one: 'master', other: 'servers', how: 'drop', forMs: DOWN_MS }),
  'replica-crash': unplanned({ kind: 'kill', target: 'replica-0', signal: 'SIGKILL', backAfterMs: DOWN_MS }),
  'dead-name': deadHost((master) => [master.host]),
  'dead-names': deadHost((master, sentinel) => [master.host, sentinel.host]),
  'silent-proxy': { fault: 'unplanned', run: silentProxy },
  reset: unplanned({ kind: 'reset', one: 'client', other: 'master' }),
  outage: unplanned({ kind: 'cut', one: 'client', other: 'master', how: 'reset', forMs: OUTAGE_MS }),
}
