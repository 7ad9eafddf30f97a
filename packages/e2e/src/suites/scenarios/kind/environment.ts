import { setTimeout as sleep } from 'node:timers/promises'
import { monotonicNow } from '../../../base/clock.js'
import { messageOf } from '../../../base/errors.js'
import { abortable, until } from '../../../base/wait.js'
import type { ClientCommand } from '../../../clients/program/command.js'
import type { KindCluster } from '../../../clusters/kind/cluster.js'
import { masterToWorker } from '../../../clusters/kind/machines.js'
import { type KindOptions, startKind } from '../../../clusters/kind/start.js'
import { watchedBy } from '../../../clusters/kind/watched-by.js'
import { recordFault } from '../../../faults/inject.js'
import type { HealthReport } from '../../../faults/recovery.js'
import type { KindScenario } from '../catalogue/kind.js'
import type { RunnableScenario, ScenarioContext, ScenarioEnvironment } from '../environment.js'
import { commandInPod } from './client-command.js'
import { describeKindFault, type KindFault } from './fault.js'
import { injectKindFault, type KindFaultContext } from './inject.js'

/**
 * Has the sentinels forget the pods that are gone, where one still knows more than there are: one after the other, since
 * each of them forgets the other sentinels as well.
 */
export const forgetRemoved = async (cluster: KindCluster): Promise<void> => {
  const replicas = cluster.nodes.length - 1
  const others = cluster.sentinels.length - 1
  for (const sentinel of cluster.sentinels) {
    const answers = () => watchedBy(cluster, sentinel).catch(() => undefined)
    const seen = await until(answers, { timeoutMs: 60_000, what: `${sentinel.name} to respond` })
    if (Number(seen['num-slaves']) <= replicas) continue
    await cluster.command(sentinel, 'SENTINEL', 'RESET', cluster.masterName)
    const knows = async () => {
      const now = await watchedBy(cluster, sentinel)
      return (now['num-slaves'] === `${replicas}` && now['num-other-sentinels'] === `${others}`) || undefined
    }
    await until(knows, { timeoutMs: 30_000, what: `${sentinel.name} to rediscover its peers` })
  }
}

/** What clusters on Kubernetes are made of, and what the client runs in. */
export interface KindEnvironmentOptions {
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

const injectFaults = async (
  { steps }: KindScenario,
  context: Omit<KindFaultContext, 'signal'>,
  { traffic, tell, signal }: ScenarioContext,
): Promise<void> => {
  for (const fault of steps) {
    tell(await recordFault(describeKindFault(fault), () => injectKindFault({ ...context, signal }, fault)))
    signal.throwIfAborted()
  }
  // A client that does not come back has the longest gap of all.
  await abortable(traffic.isSteady(context.promotedWithinMs), signal)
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

const openEnvironment = async (
  scenario: KindScenario,
  { cluster: options, clientImage }: KindEnvironmentOptions,
  client: ClientCommand,
): Promise<ScenarioEnvironment> => {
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
      injectFaults: (scenarioContext) =>
        injectFaults(scenario, { cluster, client: pod, promotedWithinMs: downAfterMs + FAILOVER_MS }, scenarioContext),
      heal: (signal) => heal(cluster, signal),
      [Symbol.asyncDispose]: () => cluster.close(),
    }
  } catch (error) {
    await cluster.close().catch(() => {})
    throw error
  }
}

/** A scenario on pods. */
export const onPods = (scenario: KindScenario, options: KindEnvironmentOptions): RunnableScenario => ({
  name: scenario.name,
  title: scenario.title,
  driver: 'kind',
  open: (client) => openEnvironment(scenario, options, client),
})
