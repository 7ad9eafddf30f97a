import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import type { LocalCluster } from '../../clusters/local/cluster.js'
import { resolveLocalOptions } from '../../clusters/local/options.js'
import { watchPauses } from '../../clusters/local/pauses.js'
import type { LocalNode } from '../../clusters/local/server-process.js'
import { startWithSettings } from '../../clusters/local/start.js'
import { addressesOf } from '../../clusters/sample.js'
import type { ClientFaultContext } from '../../faults/context.js'
import { concernsLinks, type Fault } from '../../faults/fault.js'
import { injectFault } from '../../faults/inject.js'
import { LyingSentinel } from '../../faults/lying-sentinel.js'
import { Passwords, USER, USER_LINE } from '../../faults/passwords.js'
import { awaitHooks, restoreServers, waitForRecovery } from '../../faults/recovery.js'
import { runSchedule, type Schedule } from '../../faults/schedule.js'
import { WorkloadProcess } from '../../processes/workload-process.js'
import { EvidenceLog, saveServerLogs } from '../../recording/evidence-log.js'
import { readContents } from '../../recording/final-contents.js'
import type { Run } from '../../recording/format.js'
import { sampleNodes } from '../../recording/sampler.js'
import { MIXED_WORKLOAD, type WorkloadRequest, type WorkloadSettings } from '../../workloads/mixed/protocol.js'
import type { Plan, Step } from './plan/plan.js'

/** Splits a schedule at its `settle` steps. The times of each round count from its own start. */
export const roundsOf = ({ steps, lastsMs }: Schedule<Fault>): readonly Schedule<Fault>[] => {
  const rounds: Schedule<Fault>[] = []
  let startMs = 0
  let round: Step[] = []
  for (const { atMs, fault } of steps) {
    if (fault.kind === 'settle') {
      rounds.push({ steps: round, lastsMs: atMs - startMs })
      startMs = atMs
      round = []
    } else round.push({ atMs: atMs - startMs, fault })
  }
  return [...rounds, { steps: round, lastsMs: lastsMs - startMs }]
}

/** The sentinels as the client is told them, with the liar in place of the first. */
const listOf = (cluster: LocalCluster, liar: LyingSentinel | undefined): string => {
  const [first, ...others] = cluster.sentinelList.split(',')
  return [liar?.address ?? first, ...others].join(',')
}

/** Starts the process of the client under test, in the place and with the environment that its plan wants. */
const openClient = async (
  plan: Plan,
  cluster: LocalCluster,
  folder: string,
): Promise<
  Pick<ClientFaultContext, 'place' | 'passwords' | 'liar'> & {
    readonly client: WorkloadProcess<WorkloadSettings, WorkloadRequest>
  }
> => {
  const has = (matches: (fault: Plan['steps'][number]['fault']) => boolean): boolean =>
    plan.steps.some(({ fault }) => matches(fault))
  const passwords = new Passwords(join(folder, 'password'))
  await passwords.write()
  const place = has(concernsLinks) ? await cluster.place('client') : undefined
  const liar = has(({ kind }) => kind === 'lie')
    ? await LyingSentinel.open(cluster.sentinels[0] as LocalNode)
    : undefined
  const env = {
    ...(place?.childEnv ?? cluster.env),
    ...(plan.finds === 'sentinels' || liar ? { REDIS_SENTINELS: listOf(cluster, liar) } : {}),
    REDIS_USERNAME: USER,
    REDIS_PASSWORD_FILE: passwords.file,
  }
  const client = new WorkloadProcess(
    MIXED_WORKLOAD,
    { history: join(folder, 'history.jsonl'), options: plan.client },
    env,
  )
  return { client, place, passwords, liar }
}

/** The first writes are acknowledged long before; a machine that is busy with other schedules takes its time. */
const START_MS = 30_000

/** How long the client goes on in the healed cluster. */
const AFTERMATH_MS = 300

const startCluster = ({ cluster, steps }: Plan): Promise<LocalCluster> => {
  const { persists, slowDisk = false, minReplicasToWrite = 0, ...settings } = cluster
  const network = steps.some(({ fault }) => concernsLinks(fault)) ? 'proxied' : 'direct'
  const config = {
    ...Object.fromEntries([USER_LINE]),
    ...(persists ? { appendonly: 'yes', appendfsync: slowDisk ? 'everysec' : 'no' } : {}),
    'min-replicas-to-write': String(minReplicasToWrite),
  }
  return startWithSettings({
    ...resolveLocalOptions({ ...settings, network, config }, process.env),
    hasSlowDisk: slowDisk,
  })
}

const runOf = ({ seed, class: kind, client, cluster }: Plan, { nodes, sentinels }: LocalCluster): Run => ({
  seed,
  class: kind,
  client,
  cluster,
  ...(kind === 'scripts' && { hasOneFaultPerRound: true }),
  hasLease: client.failover.isolation !== 'serve',
  nodes: addressesOf(nodes),
  sentinels: addressesOf(sentinels),
})

/**
 * Plays a plan on processes of its own, and leaves everything that its judge needs in `folder`. Rejects where the
 * harness itself fails, or is told to stop.
 */
export const runPlan = async (plan: Plan, folder: string, signal: AbortSignal): Promise<void> => {
  const write = (name: string, content: unknown): Promise<void> =>
    writeFile(join(folder, name), `${JSON.stringify(content, null, 2)}\n`)
  await using cluster = await startCluster(plan)
  await write('run.json', runOf(plan, cluster))
  const ended = new AbortController()
  const evidence = new EvidenceLog(join(folder, 'events.jsonl'))
  evidence.follow(cluster.events)
  const sampling = sampleNodes(cluster, (sample) => evidence.add(sample), ended.signal)
  const watching = plan.cluster.hooks && watchPauses(cluster, (report) => evidence.add(report), ended.signal)
  const { client, liar, ...rest } = await openClient(plan, cluster, folder)
  try {
    client.send({ type: 'start' })
    await client.waitFor('started', START_MS, 1, signal)
    const context = { settings: plan.cluster, cluster, client, liar, ...rest }
    const runPlan = async (fault: Fault, over: AbortSignal) =>
      evidence.add(await injectFault({ ...context, over }, fault))
    for (const [index, round] of roundsOf(plan).entries()) {
      if (index > 0) await runPlan({ kind: 'settle' }, signal)
      const over = new AbortController()
      await runSchedule(round, (fault) => runPlan(fault, over.signal), over, signal)
    }
    await restoreServers(cluster)
    if (plan.cluster.hooks) await awaitHooks(cluster, signal)
    evidence.add(await waitForRecovery(cluster, signal))
    await sleep(AFTERMATH_MS, undefined, { signal })
    evidence.add(await client.stop(signal))
    await write('final.json', await readContents(cluster))
  } finally {
    ended.abort()
    client.kill()
    liar?.close()
    await Promise.all([sampling, watching])
    await evidence.close()
    await saveServerLogs(folder, cluster)
  }
}
