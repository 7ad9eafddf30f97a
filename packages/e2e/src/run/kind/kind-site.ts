import { setTimeout as sleep } from 'node:timers/promises'
import { abortable } from '../../abortable.js'
import type { KindCluster } from '../../drivers/kind/cluster.js'
import { masterToWorker } from '../../drivers/kind/machines.js'
import { type KindOptions, startKind } from '../../drivers/kind/start.js'
import { watchedBy } from '../../drivers/kind/watched-by.js'
import { messageOf } from '../../errors.js'
import { played } from '../../explore/faults/inflict.js'
import type { HealthReport } from '../../explore/record.js'
import { monotonicNow } from '../../pod/monotonic.js'
import type { ClientCommand } from '../../program/command.js'
import type { KindScenario } from '../../scenarios/kind/catalogue.js'
import { describeKindFault, type KindFault } from '../../scenarios/kind/fault.js'
import type { Playable, Playing, Site } from '../site.js'
import { commandInPod } from './client-command.js'
import { forgetRemoved } from './forget-removed.js'
import { inflictOnKind, type KindStage } from './inflict.js'

/** What clusters on Kubernetes are made of, and what the client runs in. */
export interface KindGround {
  readonly cluster: Pick<KindOptions, 'kubeconfig' | 'kindCluster' | 'foreign' | 'masterName' | 'progress'>
  readonly clientImage: string | undefined
}

/** Faults of the master's node. */
const ON_NODES: ReadonlySet<KindFault['kind']> = new Set(['drain', 'lose-node', 'restart-node'])

/** How long a client is watched once it writes again. */
const WATCH_MS = 5_000

/** What a failover takes beyond down-after: elections may have to be repeated. */
const FAILOVER_MS = 60_000

const downAfterOf = async (cluster: KindCluster): Promise<number> => {
  const [sentinel = cluster.master] = cluster.sentinels
  return Number((await watchedBy(cluster, sentinel))['down-after-milliseconds'])
}

const play = async (
  { steps }: KindScenario,
  stage: Omit<KindStage, 'signal'>,
  { traffic, tell, signal }: Playing,
): Promise<void> => {
  for (const fault of steps) {
    tell(await played(describeKindFault(fault), () => inflictOnKind({ ...stage, signal }, fault)))
    signal.throwIfAborted()
  }
  // A client that does not come back has the longest gap of all.
  await abortable(traffic.isSteady(stage.promotedWithinMs), signal)
  await sleep(WATCH_MS, undefined, { signal })
  await traffic.stop()
}

const heal = async (cluster: KindCluster, signal: AbortSignal): Promise<HealthReport> => {
  const since = monotonicNow()
  const report = { kind: 'health', since } as const
  try {
    await cluster.faults.restore()
    await forgetRemoved(cluster)
    await cluster.waitHealthy({ signal })
    return { ...report, at: monotonicNow(), problems: [] }
  } catch (error) {
    signal.throwIfAborted()
    return { ...report, at: monotonicNow(), problems: ['the cluster did not recover'], said: messageOf(error) }
  }
}

const openSite = async (
  scenario: KindScenario,
  { cluster: options, clientImage }: KindGround,
  client: ClientCommand,
): Promise<Site> => {
  const { image, command } = commandInPod(client, clientImage)
  const cluster = await startKind({ ...options, hint: 'run' })
  try {
    const pod = await cluster.idlePod('client', image)
    const downAfterMs = await downAfterOf(cluster)
    // The harness' own pods are on the control plane, which is not to be taken away.
    if (scenario.steps.some(({ kind }) => ON_NODES.has(kind))) await masterToWorker(cluster)
    const exec = ['--kubeconfig', options.kubeconfig, '-n', cluster.namespace.name, 'exec', '-i', pod.name, '--']
    const env = `REDIS_SENTINELS=${cluster.sentinelList}`
    return {
      cluster,
      program: { command: ['kubectl', ...exec, 'env', env, ...command], env: {} },
      expected: scenario.expected(downAfterMs),
      play: (playing) => play(scenario, { cluster, client: pod, promotedWithinMs: downAfterMs + FAILOVER_MS }, playing),
      heal: (signal) => heal(cluster, signal),
      [Symbol.asyncDispose]: () => cluster.close(),
    }
  } catch (error) {
    await cluster.close().catch(() => {})
    throw error
  }
}

/** A scenario on pods. */
export const onPods = (scenario: KindScenario, ground: KindGround): Playable => ({
  name: scenario.name,
  title: scenario.title,
  driver: 'kind',
  open: (client) => openSite(scenario, ground, client),
})
