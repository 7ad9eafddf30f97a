import { setTimeout as elapse } from 'node:timers/promises'
import { type CommandTimeoutError, logTo, Redis, type Stats } from '@switchmaster/client'
import { until } from '../../../../e2e/src/base/wait.js'
import { startLocal } from '../../../../e2e/src/index.js'
import type { Monitoring, startMonitoring } from '../../../../manifests/test/servers/night/monitoring.js'
import type { Report } from '../../../cli/status/report.js'
import { switchmaster } from '../cli/switchmaster.js'
import { errorsOf, optionsFor } from '../support.js'
import type { Fault, Mode, Scene } from './faults.js'

/** These entries of the timeline are facts. All others are log lines. */
export const WRITTEN = '(a write succeeded)'
export const FAILED = '(a write failed)'
export const REPAIR = '(the repair begins)'

export interface Observation {
  readonly timeline: readonly string[]
  readonly warnings: readonly string[]
  /** The result of the last write before the repair. */
  readonly error: (Error & Partial<CommandTimeoutError>) | undefined
  readonly during: Stats
  readonly after: Stats
  readonly unheard: number
  readonly status: { readonly exitCode: number; readonly down: readonly number[] | undefined }
  /** The ports of the servers that were dead or frozen. */
  readonly down: readonly number[]
}

const statusOf = async ({ cluster }: Scene): Promise<Observation['status']> => {
  const { exitCode, stdout } = await switchmaster(
    { REDIS_SENTINELS: cluster.sentinelList },
    'status',
    '--check',
    '--json',
  )
  const { master, replicas, sentinels } = JSON.parse(stdout || '{}') as Report
  const servers = master && [master, ...replicas, ...sentinels]
  return {
    exitCode,
    down: servers?.filter(({ state }) => ['down', 'unreachable'].includes(state)).map(({ port }) => port),
  }
}

const repair = async (scene: Scene, fault: Fault): Promise<void> => {
  const { cluster } = scene
  await cluster.heal()
  await fault.repair?.(scene)
  for (const node of [...cluster.nodes, ...cluster.sentinels]) {
    if (node.state === 'paused') await cluster.resume(node)
    else if (node.state !== 'running') await cluster.start(node)
  }
  // The sentinels would take ten seconds to demote the old master.
  if (fault.failsOver) await cluster.waitHealthy({ hurry: true })
}

const BLOCKED = 'RedisWritesBlocked'

/** Waits until these alerts fire. Unless it is among them, `RedisWritesBlocked` must not even be pending. */
const untilAlerts = async ({ query }: Monitoring, expected: readonly string[]): Promise<void> => {
  let alerts: string[] = []
  const areRight = async () => {
    alerts = (await query('ALERTS')).map(({ alertname, alertstate }) => `${alertname} ${alertstate}`)
    const isFalseAlarm = !expected.includes(BLOCKED) && alerts.some((alert) => alert.startsWith(BLOCKED))
    return (expected.every((name) => alerts.includes(`${name} firing`)) && !isFalseAlarm) || undefined
  }
  await until(areRight, {
    timeoutMs: 80_000,
    everyMs: 250,
    what: `the alerts [${expected}]`,
    explain: () => `${alerts}`,
  })
}

/** Runs one writer and one subscriber through a fault and its repair. With `monitor`, the repair waits for the fault's alerts. */
export const observe = async (fault: Fault, mode: Mode, monitor?: typeof startMonitoring): Promise<Observation> => {
  await using cluster = await startLocal({
    network: 'proxied',
    replicas: fault.replicas ?? 2,
    downAfterMs: fault.failsOver ? 2000 : 60_000,
    config: { 'min-replicas-to-write': `${fault.minReplicas ?? 1}`, 'min-replicas-max-lag': '3' },
  })
  await using monitoring = await monitor?.(cluster, fault.labels)
  const { master, replicas, sentinels } = cluster
  const scene = { cluster, master, replicas, sentinels, app: await cluster.place('app') }
  const options = optionsFor(cluster, { durable: mode === 'durable', commandTimeout: 1000, ...fault.options })
  const [redis, subscriber] = scene.app.run(() => [new Redis(options), new Redis(options)] as const)
  const timeline: string[] = []
  const warnings: string[] = []
  const results: Array<Error | undefined> = []
  const reach = (what: string, isReached: () => boolean) =>
    until(() => isReached() || undefined, { timeoutMs: 40_000, what, explain: () => [...new Set(timeline)].join('\n') })
  /** The first write may have met the fault halfway, so it takes two. */
  const writesThat = (outcome: 'fail' | 'succeed') => {
    const from = results.length
    const fits = (error: Error | undefined) => (error === undefined) === (outcome === 'succeed')
    return reach(`writes to ${outcome}`, () => results.length >= from + 2 && results.slice(-2).every(fits))
  }
  const hears = (count: number) => reach(`${count} sentinels`, () => redis.topology.quorum.reachable === count)
  let isWriting = true
  const writer = scene.app.run(async () => {
    while (isWriting) {
      const error = await redis.incr('n').then(
        () => undefined,
        (error: Error) => error,
      )
      results.push(error)
      timeline.push(error ? FAILED : WRITTEN)
      await elapse(20)
    }
  })
  let stopLogging = () => {}
  try {
    for (const client of [redis, subscriber]) errorsOf(client)
    await Promise.all([hears(3), writesThat('succeed')])
    await scene.app.run(() => subscriber.subscribe('news'))
    timeline.length = 0
    stopLogging = logTo({
      info: (line) => timeline.push(line),
      warn: (line) => [timeline.push(line), warnings.push(line)],
    })

    await fault.inject(scene)
    if (fault.failsOver) await reach('the new master', () => cluster.master !== master && redis.stats().reconnects > 0)
    await hears(3 - (fault.unheard ?? 0))
    await writesThat(fault.waitsFor ? 'fail' : 'succeed')
    const seen = { error: results.at(-1), during: redis.stats(), unheard: redis.topology.unheard.length }
    const status = await statusOf(scene)
    const down = [...cluster.nodes, ...sentinels].filter(({ state }) => state !== 'running')
    if (monitoring) {
      // A lost machine takes its exporters with it.
      await Promise.all(down.map(monitoring.stopExporter))
      await untilAlerts(monitoring, [...(fault.waitsFor ? [BLOCKED] : []), ...(fault.alerts ?? [])])
    }

    timeline.push(REPAIR)
    await repair(scene, fault)
    await hears(3)
    await writesThat('succeed')
    const repaired = { after: redis.stats(), timeline: [...timeline] }
    if (monitoring) await untilAlerts(monitoring, [])
    return { ...seen, ...repaired, status, warnings, down: down.map(({ port }) => port) }
  } finally {
    isWriting = false
    stopLogging()
    for (const client of [redis, subscriber]) client.disconnect()
    await writer
  }
}
