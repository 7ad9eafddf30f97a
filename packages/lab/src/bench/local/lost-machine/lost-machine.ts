import { mkdtemp, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { type ClientTarget, type History, type LocalCluster, readFinalState } from '@switchmaster/e2e'
import { abortable, accountFor, killAll, monotonicNow, Subprocess, startMasters } from '@switchmaster/e2e/internal'
import type { Sample } from '../../benchmark.js'
import { impactOf } from '../faults/impact.js'
import { type FaultResult, randomLeadMs } from '../faults/measure-fault.js'
import type { WriterApi } from '../faults/writer-process.js'
import { rotate } from '../measuring/rotate.js'
import { OWN_SESSION, startClientProcess } from '../setup/start-client.js'
import { failedElections } from './elections.js'
import { DOWNTIME_GOAL, MACHINE_SCENARIOS, type MachineKind } from './scenarios.js'

const WRITER = new URL('../faults/writer-process.js', import.meta.url)
const IMPACTS = ['lost', 'repeated', 'errors', 'downtime'] as const

/** The lost sentinel has another place in the clients' list in each run. */
const targetInRun = ({ env, sentinelList }: LocalCluster, key: string, run: number): ClientTarget => ({
  env: { ...env, REDIS_SENTINELS: rotate(sentinelList.split(','), run).join(',') },
  key,
})

const startBusyProcess = (): Subprocess => new Subprocess(['sh', '-c', 'while :; do :; done'], OWN_SESSION)

const isUnusual = ({ metric, value }: Sample): boolean =>
  value === null ||
  (metric.endsWith('-downtime') ? value > DOWNTIME_GOAL.median : metric.endsWith('-lost') && value > 0)

const saveLogs = async (clusters: readonly LocalCluster[], name: string): Promise<void> => {
  const folder = await mkdtemp(join(tmpdir(), `bench-${name}-`))
  for (const server of new Set(clusters.flatMap(({ nodes, sentinels }) => [...nodes, ...sentinels])))
    await writeFile(join(folder, `${server.name}.log`), await server.log())
  process.stderr.write(`  The run below was slow or lost writes. Its servers' logs are in ${folder}\n`)
}

/** Loses the machine of all masters on new servers with the shipped settings. Each master gives its own samples. */
export const measureLostMachine = async (
  kind: MachineKind,
  clients: readonly string[],
  run: number,
  signal: AbortSignal,
): Promise<FaultResult> => {
  const { masters, scripts, busyProcesses } = MACHINE_SCENARIOS[kind]
  const writers = clients.map((client) => ({ client, child: startClientProcess<WriterApi>(WRITER, {}, OWN_SESSION) }))
  using children = killAll(writers.map(({ child }) => child))
  const clusters = await startMasters(masters, { recommended: true, hooks: scripts })
  await using first = clusters[0]
  for (const { masterName, sentinels, nodes } of clusters)
    await Promise.all(
      sentinels.map((one) => first.command(one, 'SENTINEL', 'SET', masterName, 'parallel-syncs', nodes.length)),
    )
  const targetsOf = (client: string): ClientTarget[] => clusters.map((cluster) => targetInRun(cluster, client, run))
  await Promise.all(writers.map(({ client, child }) => child.call('start', client, targetsOf(client), 'open')))
  using busy = killAll(Array.from({ length: busyProcesses }, startBusyProcess))
  await sleep(randomLeadMs(), undefined, { signal })

  const faultAt = monotonicNow()
  const restore = await first.loseMachine(first.master)
  const stopping = writers.map(async ({ client, child }) => {
    await child.call('untilResumed')
    return { client, ...(await child.call('stop')) }
  })
  const stopped = await abortable(Promise.all(stopping), signal)
  for (const processes of [busy, children]) processes[Symbol.dispose]()
  // A master that was never replaced has to be read too, so that its run counts.
  if (clusters.some(({ master }) => master.state !== 'running')) await restore()

  const samples: Sample[] = []
  for (const [index, cluster] of clusters.entries()) {
    samples.push({ metric: `${kind}-elections`, value: failedElections(cluster.events.all, cluster.masterName) })
    for (const { client, histories } of stopped) {
      const history = histories[index] as History
      const account = accountFor(history, await readFinalState(cluster, client))
      const impact = impactOf(undefined, { history, account, faultAt })
      samples.push(...IMPACTS.map((name) => ({ metric: `${kind}-${name}`, client, value: impact[name] ?? null })))
    }
  }
  if (samples.some(isUnusual)) await saveLogs(clusters, `${kind}-${run + 1}`)
  return { samples, unhandledByClient: Object.fromEntries(stopped.map((one) => [one.client, one.unhandledRejections])) }
}
