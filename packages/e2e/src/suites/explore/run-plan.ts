import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { Pace } from '../../base/pace.js'
import { sleepOrAbort } from '../../base/wait.js'
import { published } from '../../clusters/events.js'
import type { LocalCluster } from '../../clusters/local/cluster.js'
import { watchPauses } from '../../clusters/local/pauses.js'
import type { LocalNode } from '../../clusters/local/server-process.js'
import { shippedConfig } from '../../clusters/local/server-scripts.js'
import { slowDataConfig, writeFiller } from '../../clusters/local/slow-data.js'
import { addressesOf } from '../../clusters/sample.js'
import type { ClientFaultContext } from '../../faults/context.js'
import { concernsLinks, stopsClock } from '../../faults/fault.js'
import { injectFault } from '../../faults/inject.js'
import { LyingSentinel } from '../../faults/lying-sentinel.js'
import { Passwords, USER, USER_LINE } from '../../faults/passwords.js'
import { awaitHooks, restoreServers, waitForRecovery, waitUntilInSync } from '../../faults/recovery.js'
import { runSchedule } from '../../faults/schedule.js'
import { abortAt, awaitTrigger, TRIGGER_EVENTS } from '../../faults/triggers.js'
import { EvidenceLog, saveServerLogs } from '../../recording/evidence-log.js'
import { readContents } from '../../recording/final-contents.js'
import type { Denial, Run } from '../../recording/format.js'
import { sampleNodes } from '../../recording/sampler.js'
import type { WorkloadSettings } from '../../workloads/mixed/protocol.js'
import type { Plan, Step } from './plan/plan.js'
import type { MixedProcess, Runtime } from './runtime.js'
import { Visitors } from './visitors.js'

type Round = Pick<Plan, 'steps' | 'lastsMs'>

/** Splits a schedule at the steps that stop its clock. The times of each round count from its own start. */
export const roundsOf = ({ steps, lastsMs }: Round): readonly Round[] => {
  const rounds: Round[] = []
  let startMs = 0
  let round: Step[] = []
  for (const step of steps) {
    const { atMs, fault } = step
    if (stopsClock(fault)) {
      rounds.push({ steps: round, lastsMs: atMs - startMs })
      startMs = atMs
      round = []
    } else round.push({ ...step, atMs: atMs - startMs })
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
  runtime: Runtime,
  signal: AbortSignal,
): Promise<
  Pick<ClientFaultContext, 'place' | 'passwords' | 'liar'> & {
    readonly client: MixedProcess
    readonly visitors: Visitors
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
  const start = (settings: WorkloadSettings): MixedProcess => runtime.startClient(settings, env)
  const client = start({ history: join(folder, 'history.jsonl'), options: plan.client, traffic: plan.traffic })
  return { client, visitors: new Visitors(start, plan.client, folder, signal), place, passwords, liar }
}

/** The first writes are acknowledged long before; a machine that is busy with other schedules takes its time. */
const START_MS = 30_000

/** How long the client goes on in the healed cluster. */
const AFTERMATH_MS = 300

const DENYING: Readonly<Record<Denial, string>> = { marker: '-zadd', wait: '-wait', 'info-and-role': '-info -role' }

const startCluster = ({ cluster, steps }: Plan, runtime: Runtime): Promise<LocalCluster> => {
  const { persists, slowDisk = false, slowData, minReplicasToWrite = 0, denies, ...settings } = cluster
  const network = steps.some(({ fault }) => concernsLinks(fault)) ? 'proxied' : 'direct'
  // The class `scripts` has a disk of its own, and the simulation has none.
  const isRecommended = runtime.runsScripts && cluster.hooks && minReplicasToWrite > 0 && !slowDisk
  const isShipped = slowData || isRecommended
  const config = {
    user: [USER_LINE[1], ...(denies ? [DENYING[denies]] : [])].join(' '),
    ...(persists ? { appendonly: 'yes', appendfsync: slowDisk ? 'everysec' : 'no' } : {}),
    ...(isShipped && { ...shippedConfig(), appendonly: persists ? 'yes' : 'no' }),
    ...(slowData && slowDataConfig()),
    'min-replicas-to-write': String(minReplicasToWrite),
  }
  // As shipped, no replica waits for the resync of another.
  const sentinelConfig = isShipped ? { 'sentinel parallel-syncs': 'mymaster 10' } : {}
  return runtime.startCluster({ ...settings, network, config, sentinelConfig }, slowDisk)
}

const runOf = ({ seed, class: kind, client, cluster }: Plan, { nodes, sentinels }: LocalCluster): Run => ({
  seed,
  class: kind,
  client,
  cluster,
  ...((kind === 'scripts' || kind === 'single') && { hasOneFaultPerRound: true }),
  // The lease needs INFO, ROLE and WAIT.
  hasLease: client.failover.isolation !== 'serve' && cluster.denies !== 'wait' && cluster.denies !== 'info-and-role',
  nodes: addressesOf(nodes),
  sentinels: addressesOf(sentinels),
})

/** The traffic has its full rate from this long before a fault, and for this long after each change. */
const RUSH = { leadMs: 40, forMs: 120 }

/** While the traffic rests, the nodes are sampled only this often. */
const CALM_SAMPLE_MS = 200

type RoundContext = Omit<ClientFaultContext, 'over'> & { readonly rush: () => void }

const runRound = async (
  round: Round,
  context: RoundContext,
  evidence: EvidenceLog,
  signal: AbortSignal,
): Promise<void> => {
  const {
    cluster: { events },
    rush,
  } = context
  const end = new AbortController()
  for (const { atMs } of round.steps) void sleepOrAbort(Math.max(0, atMs - RUSH.leadMs), end.signal).then(rush)
  const inject = async ({ fault, startsAt, endsAt }: Step): Promise<void> => {
    if (startsAt && !(await awaitTrigger(events, startsAt, end.signal))) return
    const over = endsAt ? abortAt(events, endsAt, end.signal) : end.signal
    evidence.add(await injectFault({ ...context, over }, fault))
  }
  await runSchedule(round, (_, index) => inject(round.steps[index] as Step), end, signal)
}

/**
 * Plays a plan on processes of its own, and leaves everything that its judge needs in `folder`. Rejects where the
 * harness itself fails, or is told to stop.
 */
export const runPlan = async (plan: Plan, folder: string, signal: AbortSignal, runtime: Runtime): Promise<void> => {
  const write = (name: string, content: unknown): Promise<void> =>
    writeFile(join(folder, name), `${JSON.stringify(content, null, 2)}\n`)
  await using cluster = await startCluster(plan, runtime)
  await write('run.json', runOf(plan, cluster))
  const { slowData } = plan.cluster
  if (slowData) {
    await writeFiller(cluster, cluster.master)
    await waitUntilInSync({ cluster, over: signal })
  }
  const ended = new AbortController()
  const evidence = new EvidenceLog(join(folder, 'events.jsonl'))
  evidence.follow(cluster.events)
  const samplerPace = new Pace(plan.traffic?.calmRestMs ? CALM_SAMPLE_MS : 0)
  const sampling = sampleNodes(cluster, (sample) => evidence.add(sample), ended.signal, samplerPace, slowData)
  const hasScripts = plan.cluster.hooks && runtime.runsScripts
  const watching = hasScripts && watchPauses(cluster, (report) => evidence.add(report), ended.signal)
  const { client, liar, ...rest } = await openClient(plan, cluster, folder, runtime, signal)
  try {
    client.send({ type: 'start' })
    await client.waitFor('started', START_MS, 1, signal)
    const rush = (): void => {
      client.send({ type: 'rush', ms: RUSH.forMs })
      samplerPace.rush(RUSH.forMs)
    }
    cluster.events.listen((event) => {
      if (event.kind === 'fault' || published(...TRIGGER_EVENTS)(event)) rush()
    })
    const context = { settings: plan.cluster, cluster, client, liar, rush, ...rest }
    const stops = plan.steps.map(({ fault }) => fault).filter(stopsClock)
    for (const [index, round] of roundsOf(plan).entries()) {
      const stop = stops[index - 1]
      if (stop) evidence.add(await injectFault({ ...context, over: signal }, stop))
      await runRound(round, context, evidence, signal)
    }
    await restoreServers(cluster)
    if (hasScripts) await awaitHooks(cluster, signal)
    evidence.add(await waitForRecovery(cluster, signal))
    await sleep(AFTERMATH_MS, undefined, { signal })
    evidence.add(await client.stop(signal))
    // A client that keeps sending such a script leaves a stalled master behind, whose data cannot be read yet.
    if (plan.steps.some(({ fault }) => fault.kind === 'slow-script' && fault.forMs > plan.cluster.downAfterMs))
      await waitForRecovery(cluster, signal)
    await write('final.json', await readContents(cluster))
    for (const [name, db] of rest.visitors.databases) await write(`${name}.json`, await readContents(cluster, { db }))
  } finally {
    ended.abort()
    client.kill()
    liar?.close()
    await Promise.all([sampling, watching])
    await evidence.close()
    await saveServerLogs(folder, cluster)
  }
}
