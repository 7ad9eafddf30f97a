import { setTimeout as sleep } from 'node:timers/promises'
import { Redis } from '@switchmaster/client'
import {
  type ClusterNode,
  type History,
  type LocalCluster,
  type LocalOptions,
  published,
  readFinalState,
  startLocal,
} from '@switchmaster/e2e'
import {
  abortable,
  accountFor,
  causeFailover,
  freezeMaster,
  isolateMaster,
  killAll,
  killMaster,
  type MasterFault,
  monotonicNow,
  plannedFailover,
} from '@switchmaster/e2e/internal'
import { BOUND_MS, type Sample } from '../../benchmark.js'
import { sentinelOptions, startCluster, targetOf } from '../setup/cluster.js'
import { OWN_SESSION, startClientProcess } from '../setup/start-client.js'
import { impactOf, TIMELINE, type Timeline, timelineOf } from './impact.js'
import { watchForPromotion } from './promotion-prober.js'
import { FAULT_MS, type FaultKind, type Scenario, scenarioOf } from './scenarios.js'
import { describeTwice, promotedSince } from './twice-promoted.js'
import type { WriterApi } from './writer-process.js'

const WRITER = new URL('./writer-process.js', import.meta.url)
const PLACE = 'bench'
/** A client has recovered when the new master has received this many of its writes. */
const RECOVERED_WRITES = 800
/** Sentinel pings once a second, so the moment of a fault within that second decides how soon it is detected. */
const PING_PERIOD_MS = 1_000
/** By this time a leader has promoted a replica, which Sentinel alone would not have announced yet. */
const LEADER_DEATH_MS = 600
/** The recommended servers repeat a failed election within this time, so a slow run counts instead of being retried. */
const PROMOTION_TIMEOUT_MS = 60_000

const MIN_REPLICAS: LocalOptions = {
  config: { 'min-replicas-to-write': '1', 'min-replicas-max-lag': '3' },
  sentinelConfig: { 'sentinel parallel-syncs': 'mymaster 10' },
}

/** The time of steady traffic before a fault. */
export const randomLeadMs = (): number => TIMELINE.leadMs + Math.random() * PING_PERIOD_MS

export interface FaultResult {
  readonly samples: readonly Sample[]
  /** What was unusual about the run. It counts like any other. */
  readonly remark?: string
  readonly timelines?: Readonly<Record<string, Timeline>>
  /** The unhandled rejections of clients that ran in their own processes. */
  readonly unhandledByClient?: Readonly<Record<string, number>>
}

const switchover: MasterFault<LocalCluster> = {
  async inject(cluster, _master, signal) {
    await using admin = new Redis(sentinelOptions(cluster))
    admin.on('error', () => {})
    await admin.switchover({ ...(signal && { signal }) })
  },
}

const faultOf = async (
  { fault, keepsReplica, alsoKills }: Scenario,
  cluster: LocalCluster,
  leader: ClusterNode | undefined,
): Promise<MasterFault<LocalCluster>> => {
  switch (fault) {
    case 'planned':
      return plannedFailover(leader)
    case 'switchover':
      return switchover
    case 'pause':
      return freezeMaster
    case 'partition':
      return isolateMaster(await cluster.place(PLACE), ...cluster.replicas.slice(0, keepsReplica ? 1 : 0))
    case 'kill':
      // This fault has no `heal`, because the master stays down until the writers have stopped.
      return { inject: alsoKills === 'supervisor' ? (_, master) => cluster.killWithScripts(master) : killMaster.inject }
    default:
      return fault satisfies never
  }
}

/** Causes the fault and ends it. Returns its start and, if that was polled, the time of the promotion. */
const runFault = async (
  scenario: Scenario,
  cluster: LocalCluster,
  run: number,
  signal: AbortSignal,
): Promise<{ readonly since: number; readonly promotedAt: number | undefined }> => {
  const { keepsReplica, durationMs = FAULT_MS, lagMs, recommended, alsoKills } = scenario
  const { master, sentinels, replicas } = cluster
  const leader = sentinels[run % sentinels.length]
  const fault = await faultOf(scenario, cluster, leader)
  const leadMs = randomLeadMs()
  const isProbed = (scenario.fault === 'kill' || scenario.fault === 'pause') && !lagMs && !recommended
  await using prober = isProbed ? watchForPromotion(replicas, leadMs + FAULT_MS) : undefined
  if (lagMs) await cluster.delay(master, replicas, lagMs)
  await sleep(leadMs, undefined, { signal })
  const since = performance.now()
  if (leader && alsoKills === 'leader') {
    await fault.inject(cluster, master, signal)
    await sleep(LEADER_DEATH_MS, undefined, { signal })
    await cluster.killWithScripts(leader)
    // The run counts even if the other sentinels undo the promotion instead of announcing it.
    await cluster.events
      .waitFor(published('+switch-master'), { since, timeoutMs: BOUND_MS, signal })
      .catch(() => signal.throwIfAborted())
    return { since, promotedAt: undefined }
  }

  let promotedAt: number | undefined
  const inject = async (): Promise<void> => {
    await fault.inject(cluster, master, signal)
    if (lagMs) {
      // The proxy would still deliver the backlog, which a real master takes with it.
      await cluster.reset(master, replicas)
      await cluster.heal()
    }
    promotedAt = (await prober?.promoted(signal))?.at
  }
  const beforeHeal = async (): Promise<void> => {
    await prober?.[Symbol.asyncDispose]()
    if (fault.heal) await sleep(Math.max(0, since + durationMs - performance.now()), undefined, { signal })
  }
  await causeFailover(
    cluster,
    { ...fault, inject },
    { timeoutMs: recommended ? PROMOTION_TIMEOUT_MS : FAULT_MS, signal, beforeHeal },
  )
  // Sentinel repoints a replica that has missed the failover only after `failover-timeout`.
  if (keepsReplica && replicas[0])
    await cluster.command(replicas[0], 'REPLICAOF', cluster.master.host, cluster.master.port)
  return { since, promotedAt }
}

/** Waits until every client writes to the new master, or until the time is up. */
const untilRecovered = async (
  cluster: LocalCluster,
  keys: readonly string[],
  since: number,
  signal: AbortSignal,
): Promise<void> => {
  const lengths = (): Promise<number[]> => {
    const address = promotedSince(cluster.events.all, since).at(-1)
    const master = cluster.nodes.find(({ host, port }) => `${host}:${port}` === address) ?? cluster.master
    return Promise.all(keys.map(async (key) => Number(await cluster.command(master, 'LLEN', key))))
  }
  const before = await lengths()
  for (const end = performance.now() + BOUND_MS; performance.now() < end; await sleep(100, undefined, { signal }))
    if ((await lengths()).every((length, index) => length >= (before[index] ?? 0) + RECOVERED_WRITES)) return
}

/** Puts all clients through the same fault on a new cluster. Each has its own process and its own list. */
export const measureFault = async (
  kind: FaultKind,
  clients: readonly string[],
  run: number,
  signal: AbortSignal,
): Promise<FaultResult> => {
  const scenario = scenarioOf(kind)
  const { fault, minReplicas, lagMs, recommended, loop = 'closed' } = scenario
  const network = fault === 'partition' || lagMs ? 'proxied' : 'direct'
  await using cluster = await (recommended
    ? startLocal({ network, recommended })
    : startCluster({ network, ...(minReplicas && MIN_REPLICAS) }))
  const place = network === 'proxied' ? await cluster.place(PLACE) : undefined
  const writers = clients.map((client) => ({
    client,
    child: startClientProcess<WriterApi>(WRITER, place?.childEnv, OWN_SESSION),
  }))
  using children = killAll(writers.map(({ child }) => child))
  await Promise.all(writers.map(({ client, child }) => child.call('start', client, [targetOf(cluster, client)], loop)))

  const { since, promotedAt } = await runFault(scenario, cluster, run, signal)
  await untilRecovered(cluster, clients, since, signal)
  if (loop === 'open') await abortable(Promise.all(writers.map(({ child }) => child.call('untilResumed'))), signal)
  const stopped = await Promise.all(
    writers.map(async ({ client, child }) => {
      const { histories, unhandledRejections } = await child.call('stop')
      return { client, history: histories[0] as History, unhandledRejections }
    }),
  )
  children[Symbol.dispose]()
  for (const node of [...cluster.sentinels, ...cluster.nodes]) if (node.state === 'stopped') await cluster.start(node)
  await cluster.waitHealthy({ hurry: true, signal })

  const offset = monotonicNow() - performance.now()
  const observations = await Promise.all(
    stopped.map(async ({ client, history }) => ({
      client,
      history,
      account: accountFor(history, await readFinalState(cluster, client)),
      faultAt: since + offset,
      promotedAt: promotedAt && promotedAt + offset,
    })),
  )
  const promoted = promotedSince(cluster.events.all, since)
  const lost = observations.flatMap(({ account }) => account.lost)
  return {
    samples: observations.flatMap(({ client, ...observation }) =>
      Object.entries(impactOf(fault, observation)).map(([name, value]) => ({
        metric: `${kind}-${name}`,
        client,
        value,
      })),
    ),
    unhandledByClient: Object.fromEntries(stopped.map((one) => [one.client, one.unhandledRejections])),
    ...(kind === 'planned' && {
      timelines: Object.fromEntries(observations.map((one) => [one.client, timelineOf(one)])),
    }),
    ...(promoted.length > 1 && { remark: describeTwice(promoted, lost) }),
  }
}
