import { join } from 'node:path'
import { HarnessError } from '../../../base/errors.js'
import { Resolver } from '../../../clusters/local/network/resolver.js'
import { APPLICATION_ENV } from '../../../clusters/local/users.js'
import { waitForRecovery, waitUntilInSync } from '../../../faults/recovery.js'
import { EvidenceLog, saveServerLogs } from '../../../recording/evidence-log.js'
import { sampleNodes } from '../../../recording/sampler.js'
import { TESTED } from '../checks/check.js'
import { stuckIn } from '../checks/served.js'
import { NETWORKS } from '../networks.js'
import type { FieldOptions } from '../options.js'
import { type EventName, eventAt } from '../plan.js'
import { type FieldEvidence, hasDurable, ROLES, type Role, type Round } from '../record.js'
import { AppProcess } from './app-process.js'
import { loadData, shapeServerLinks, startCluster } from './cluster.js'
import type { FieldContext } from './context.js'
import { prepareFolder, saveContents, writeJson } from './folder.js'
import { runRound, runStart } from './rounds.js'

/** The options with the server and its events decided. */
export interface FieldRun extends FieldOptions {
  readonly server: string
  readonly events: readonly EventName[]
}

/** The short time holds two samples of the resources. The long one also outlasts the client's limits of 10 s. */
const QUIET_MS = { once: 4500, repeated: 15_000 }

/** No round takes longer on a healthy client. */
const ROUND_MS = 60_000

const byRole = <Value>(valueFor: (role: Role) => Value): Record<Role, Value> =>
  Object.fromEntries(ROLES.map((role) => [role, valueFor(role)])) as Record<Role, Value>

const playRounds = async (
  { minutes, events, seed, clientOptions, report, hooks }: FieldRun,
  context: FieldContext,
  onRound: (evidence: FieldEvidence, round: Round) => void,
): Promise<FieldEvidence> => {
  const rounds: Round[] = []
  const observations = byRole((role) => context.apps[role].observations)
  const hasDefaultOptions = Object.keys(clientOptions).length === 0
  const evidence = { rounds, observations, hasDefaultOptions, isDurable: hasDurable(clientOptions), hasHooks: hooks }
  const add = async (round: Round): Promise<void> => {
    rounds.push(round)
    await writeJson(join(report, 'rounds.json'), rounds)
    onRound(evidence, round)
  }
  const quietMs = minutes === undefined ? QUIET_MS.once : QUIET_MS.repeated
  const endsAt = performance.now() + (minutes ?? 0) * 60_000
  const start = await runStart(context, quietMs)
  await add(start)
  const stuck = ROLES.filter((role) => stuckIn(observations[role], start).length > 0)
  if (stuck.length > 0) {
    throw new HarnessError(
      'CLIENT_FAILED',
      `These processes did not start working: ${stuck.join(', ')}. See ${report}.`,
    )
  }
  for (let index = 0; minutes === undefined ? index < events.length : performance.now() < endsAt; index++) {
    await add(await runRound(context, eventAt(events, seed, index), rounds, quietMs))
  }
  return evidence
}

/** Plays a field test and leaves its evidence in the report folder. Rejects if the harness itself fails. */
export const runFieldTest = async (
  run: FieldRun,
  onRound: (evidence: FieldEvidence, round: Round) => void,
  signal: AbortSignal,
): Promise<FieldEvidence> => {
  const { report, server, clientOptions: options } = run
  const network = NETWORKS[run.network]
  await using resolver = await Resolver.open([server, process.execPath])
  await using cluster = await startCluster(server, resolver, run.hooks)
  await loadData(cluster, run.minutes === undefined ? run.events.length * ROUND_MS : run.minutes * 60_000)
  await waitUntilInSync({ cluster, over: signal })
  await shapeServerLinks(cluster)
  const place = await cluster.place('client')
  const servers = [...cluster.nodes, ...cluster.sentinels]
  for (const [from, to] of [
    [place, servers],
    [servers, place],
  ] as const) {
    await cluster.delay(from, to, network.latencyMs, network.jitterMs)
    await cluster.throttle(from, to, network.bytesPerSecond)
  }
  await prepareFolder(run, cluster)
  const log = new EvidenceLog(join(report, 'events.jsonl'))
  log.follow(cluster.events)
  const ended = new AbortController()
  const sampling = sampleNodes(cluster, (sample) => log.add(sample), ended.signal)
  const env = { ...place.childEnv, ...resolver.clientEnv, ...APPLICATION_ENV, REDIS_SENTINELS: cluster.sentinelList }
  const { cacheTimeoutMs } = network
  const apps = byRole((role) => new AppProcess({ role, folder: join(report, role), options, cacheTimeoutMs }, env))
  try {
    const evidence = await playRounds(run, { cluster, resolver, network, place, apps, log, signal }, onRound)
    log.add(await waitForRecovery(cluster, signal))
    const exits = await Promise.all(TESTED.map((role) => apps[role].stop(signal)))
    // The processes share this log and the judge reads the first exit in it, so a bad one goes first.
    log.add(exits.find(({ by, code }) => by === 'player' || code !== 0) ?? (exits[0] as (typeof exits)[number]))
    await saveContents(report, cluster)
    return evidence
  } finally {
    ended.abort()
    for (const role of ROLES) apps[role].kill()
    await sampling
    await log.close()
    await saveServerLogs(report, cluster)
  }
}
