import { warnOfUnknownOptions } from '../base/option-checks.js'
import { tail } from '../base/text.js'
import { until } from '../base/wait.js'
import type { Cluster, ClusterNode, HealthOptions } from './cluster.js'
import { type ClusterView, problemsOf } from './health.js'
import { fields, observe } from './observe.js'

/** How often sentinels ask for INFO and announce themselves: as Redis has it, or ten times a second. */
export type Tempo = 'normal' | 'fast'

const PERIODS_MS = {
  normal: { info: 10_000, publish: 2_000 },
  fast: { info: 100, publish: 100 },
} as const satisfies Record<Tempo, { info: number; publish: number }>

/**
 * The tempo a cluster that is waited for can stand. Never fast during a failover: four publish periods after a replica
 * says it is a master, every sentinel but the leader turns it back, and in a hurry that is before the leader looks. So does
 * one that is back and still names the master before, who may have come back without any data.
 */
export const tempoFor = ({ silent, sentinels }: ClusterView): Tempo => {
  const isSettled = sentinels.every(({ flags, master }) => flags === 'master' && master === sentinels[0]?.master)
  return silent.length === 0 && isSettled ? 'fast' : 'normal'
}

/**
 * Sets the tempo of all sentinels that run. One that cannot (SENTINEL DEBUG came with Redis 7.0) keeps its own, which
 * costs time and nothing else.
 */
export const setTempo = async (
  ask: Cluster['command'],
  sentinels: readonly ClusterNode[],
  tempo: Tempo,
): Promise<void> => {
  const { info, publish } = PERIODS_MS[tempo]
  const running = sentinels.filter((sentinel) => sentinel.state === 'running')
  const commands = running.map((sentinel) =>
    ask(sentinel, 'SENTINEL', 'DEBUG', 'INFO-PERIOD', info, 'PUBLISH-PERIOD', publish),
  )
  await Promise.allSettled(commands)
}

/** Sets the fast tempo, and returns a function that restores each sentinel's own, which the server scripts may have shortened. */
const hurrySentinels = async (
  ask: Cluster['command'],
  sentinels: readonly ClusterNode[],
): Promise<() => Promise<void>> => {
  const running = () => sentinels.filter((sentinel) => sentinel.state === 'running')
  const infoPeriodOf = async (sentinel: ClusterNode) =>
    Number(fields(await ask(sentinel, 'SENTINEL', 'DEBUG'))['INFO-PERIOD'])
  const own = new Map<ClusterNode, number>()
  await Promise.allSettled(running().map(async (sentinel) => own.set(sentinel, await infoPeriodOf(sentinel))))
  await setTempo(ask, sentinels, 'fast')
  const restore = async (sentinel: ClusterNode): Promise<void> => {
    const { fast, normal } = PERIODS_MS
    // A listener that has started meanwhile has set its own period.
    const periods = [await infoPeriodOf(sentinel).catch(() => undefined), own.get(sentinel)]
    const info = periods.find((period) => period && period !== fast.info) ?? normal.info
    await ask(sentinel, 'SENTINEL', 'DEBUG', 'INFO-PERIOD', info, 'PUBLISH-PERIOD', normal.publish)
  }
  return async () => void (await Promise.allSettled(running().map(restore)))
}

const describeLogs = async (cluster: Cluster): Promise<string> => {
  const logs = [...cluster.nodes, ...cluster.sentinels].map(
    async (node) => `  ${node.name} (${node.state}):\n${tail(await node.log(), 8)}`,
  )
  return `Last log lines of the servers:\n${(await Promise.all(logs)).join('\n')}`
}

/** Waits until a cluster, of whatever driver, has no problem left. Default limit: 30 seconds. */
export const waitUntilHealthy = async (
  cluster: Cluster,
  options: HealthOptions = {},
  everyMs: number = 50,
  furtherProblems: () => Promise<readonly string[]> = async () => [],
): Promise<void> => {
  warnOfUnknownOptions('waitHealthy()', options, { hurry: true, timeoutMs: true, signal: true })
  const { timeoutMs = 30_000, hurry = false, signal } = options
  const ask: Cluster['command'] = (node, name, ...args) => cluster.command(node, name, ...args)
  const everybody = [...cluster.nodes, ...cluster.sentinels]
  let problems: readonly string[] = []
  let restoreTempo: (() => Promise<void>) | undefined
  const goAt = async (wanted: Tempo): Promise<void> => {
    if (wanted === 'fast') restoreTempo ??= await hurrySentinels(ask, cluster.sentinels)
    else {
      await restoreTempo?.()
      restoreTempo = undefined
    }
  }
  try {
    await until(
      async () => {
        const view = await observe(ask, everybody, cluster.masterName)
        problems = problemsOf(view)
        if (problems.length === 0) problems = await furtherProblems()
        if (problems.length === 0) return true
        if (hurry) await goAt(tempoFor(view))
        return undefined
      },
      {
        timeoutMs,
        everyMs,
        what: 'the cluster to be healthy',
        explain: async () => `${problems.map((problem) => `  ${problem}`).join('\n')}\n${await describeLogs(cluster)}`,
        signal,
      },
    )
  } finally {
    await goAt('normal')
  }
}
