import { appendFileSync } from 'node:fs'
import { monitorEventLoopDelay } from 'node:perf_hooks'
import { setTimeout as sleep } from 'node:timers/promises'
import { describe, it, vi } from 'vitest'
import { Random } from '../../../../../e2e/src/base/random.js'
import type { ServerProcess } from '../../../../../e2e/src/clusters/local/server-process.js'
import { wantsAll } from '../../../../../e2e/test/rounds.js'
import { formatAddress, Servers, START_TIMEOUT_MS } from '../servers.js'
import { switchmaster } from '../switchmaster.js'
import { observeWrites } from './application.js'
import { delaysIn } from './delays.js'
import { aboutPause, disagreements, type Prediction, type Trial } from './judge.js'
import { FAILOVER_TIMEOUT_MS, type Layout } from './layout.js'
import { drawLayout } from './mistakes.js'
import { applicationLogin, PASSWORD, SENTINEL_PASSWORD, startLayout } from './start.js'
import { RECENT_MS, Writer } from './writer.js'

/** A predicted outage must last beyond a second election. */
const OUTAGE_MS = 2 * FAILOVER_TIMEOUT_MS + 8000
/** Any other failure gets time for several split votes, or for TILT mode on a busy machine. */
const MAX_RECOVERY_MS = 60_000

/** A sentinel reconnects once a second, so it can take a slower restart for a loss. */
const QUICK_RESTART_MS = 900
const LAG_MS = 400
/** A test process that stood still for this long has measured its own pause. */
const FROZEN_MS = 1000

type Fault = 'loss' | 'restart'

interface Verdict {
  readonly passed: boolean
  readonly findings: readonly string[]
  readonly predictions: Readonly<Record<Fault, readonly Prediction[]>>
}

export const doctorEnv = (servers: Servers, layout: Layout): Record<string, string> => {
  const { username } = applicationLogin(layout)
  return {
    REDIS_SENTINELS: servers.sentinels.map(formatAddress).join(','),
    ...(layout.auth !== 'none' && { REDIS_PASSWORD: PASSWORD, REDIS_SENTINEL_PASSWORD: SENTINEL_PASSWORD }),
    ...(username && layout.doctorRunsAs === 'application' && { REDIS_USERNAME: username }),
    ...(layout.durable ? { SWITCHMASTER_DURABLE_REPLICAS: String(layout.durable) } : { SWITCHMASTER_DURABLE: 'false' }),
  }
}

const askDoctor = async (servers: Servers, layout: Layout): Promise<Verdict> => {
  const env = doctorEnv(servers, layout)
  const { exitCode, stdout, stderr } = await switchmaster(env, 'doctor', '--json', '--timeout', '9s')
  if (stdout === '') throw new Error(stderr)
  const named = servers.all.reduce((text, server) => text.replaceAll(formatAddress(server), server.name), stdout)
  const report = JSON.parse(named) as {
    findings: { code: string; at: string }[]
    failures: Prediction[]
    restarts: Prediction[]
  }
  return {
    passed: exitCode === 0,
    findings: report.findings.map(({ code, at }) => `${code} at ${at}`),
    predictions: { loss: report.failures, restart: report.restarts },
  }
}

/** Picks the servers that a failure takes. */
type Choice = (predictions: readonly Prediction[], random: Random) => readonly string[]

/** The servers on each host, the master's first. One address for everything stands for a cluster whose hosts are unknown. */
const hostsOf = ({ nodes, sentinels }: Layout): string[][] => {
  const all = [...nodes, ...sentinels]
  const hosts = [...new Set(all.map(({ host }) => host))]
  if (hosts.length === 1) return sentinels.map(({ name }) => ['redis-0', name])
  return hosts.map((host) => all.filter((server) => server.host === host).map(({ name }) => name))
}

/** This mostly picks a predicted outage or the master's host, and otherwise any server or host, listed or not. */
const mostTelling =
  (layout: Layout): Choice =>
  (predictions, random) => {
    const outages = predictions.filter(({ outcome }) => outcome === 'down')
    if (random.chance(0.75) && outages.length > 0) return random.pick(outages).servers
    const hosts = hostsOf(layout)
    if (random.chance(0.7)) return hosts[0] as string[]
    const single = [...layout.nodes, ...layout.sentinels].map(({ name }) => [name])
    return random.pick([...hosts, ...single, ...predictions.map(({ servers }) => servers)])
  }

/** This mostly picks the master, and otherwise any node that doctor lists. */
const nodeToRestart: Choice = (predictions, random) =>
  random.chance(0.65) || predictions.length === 0
    ? ['redis-0']
    : [random.pick(predictions.flatMap(({ servers }) => servers).sort())]

/** Freezes the preferred replica for a moment, because on loopback it would otherwise have every write. */
const makeLag = async (
  servers: Servers,
  { nodes }: Layout,
  lost: readonly string[],
): Promise<ServerProcess | undefined> => {
  const replica = nodes
    .filter(({ name, config }) => !lost.includes(name) && config['replica-priority'] !== 0)
    .toSorted((a, b) => Number(a.config['replica-priority']) - Number(b.config['replica-priority']))
    .map(({ name }) => servers.named(name))
    .find(({ state }) => state === 'running')
  replica?.pause()
  // This fills the socket's buffers, which outlast the master.
  await servers.named('redis-0').ask('PUBLISH', 'filler', 'x'.repeat(8_000_000))
  await sleep(LAG_MS)
  return replica
}

type Outcome = Trial & Record<string, unknown>

/** The result is `undefined` if the machine was too busy to restart the master within `down-after`, or to measure the pause. */
const runTrial = async (seed: number, layout: Layout, fault: Fault, choose: Choice): Promise<Outcome | undefined> => {
  await using servers = new Servers()
  await startLayout(servers, layout)
  const { appendonly, save } = layout.nodes[0]?.config ?? {}
  if (appendonly === 'no' && save === undefined) await servers.named('redis-0').ask('SAVE')
  using writer = new Writer(servers, layout)
  const aged = writer.write().then(
    () => sleep(RECENT_MS + 500),
    () => {},
  )
  const [{ passed, findings, predictions }] = await Promise.all([askDoctor(servers, layout), aged])
  const random = new Random(-seed)
  const running = (names: readonly string[]): string[] =>
    names.filter((name) => servers.named(name).state === 'running').sort()
  const lost = running(choose(predictions[fault], random))
  const prediction = predictions[fault].find((one) => running(one.servers).join() === lost.join())
  const victims = lost.map((name) => servers.named(name))
  // A crashed process closes its connections, while a lost machine leaves them silent.
  const signal = fault === 'restart' ? 'SIGKILL' : random.pick(['SIGKILL', 'SIGSTOP'] as const)
  // doctor assumes that a node restarts with its present settings.
  if (fault === 'restart' && layout.changes.length > 0) await victims[0]?.ask('CONFIG', 'REWRITE')

  const readLogs = (): Promise<string[]> => Promise.all(servers.sentinels.map((sentinel) => sentinel.log()))
  const earlierLogs = await readLogs()
  const failedAt = performance.now()
  const hitsMaster = lost.includes('redis-0')
  const lagging = hitsMaster && random.chance(0.5) ? await makeLag(servers, layout, lost) : undefined
  const killedAt = performance.now()
  if (fault === 'restart') await victims[0]?.end('SIGKILL')
  else await Promise.all(victims.map((server) => (signal === 'SIGKILL' ? server.killWithScripts() : server.pause())))
  lagging?.resume()
  if (fault === 'restart') {
    const restarting = victims[0]?.launch(START_TIMEOUT_MS)
    // A supervisor can keep its server waiting beyond the end of the trial.
    if (layout.isSupervised) restarting?.catch(() => {})
    else await restarting
  }
  const wasSlow = fault === 'restart' && !layout.isSupervised && performance.now() - killedAt > QUICK_RESTART_MS

  // doctor's times leave out how long a server takes to start.
  const faultEndedAt = performance.now()
  const ownDelay = monitorEventLoopDelay()
  ownDelay.enable()
  const expectsOutage = !passed && prediction?.downtimeMs === undefined
  const limitMs = expectsOutage ? OUTAGE_MS : (prediction?.downtimeMs ?? 0) + MAX_RECOVERY_MS
  const observed = await observeWrites(servers, layout, writer, limitMs)
  // `observed.downtimeMs` is no upper bound: one slow reply restarts its count, and a frozen master blinds it for seconds.
  // A crowded CI machine adds seconds that no log shows, so only the nightly run limits the pause.
  const pauseMs = wantsAll(process.env) ? writer.longestPauseSince(faultEndedAt) : undefined
  ownDelay.disable()
  const frozenMs = Math.round(ownDelay.max / 1e6)
  const logs = await readLogs()
  if (wasSlow && logs.join().includes('+odown master')) return undefined
  const delays = delaysIn(
    earlierLogs.map((before, index) => ({ before, after: logs[index]?.slice(before.length) ?? '' })),
  )
  const losses =
    observed.outcome === 'down' ? undefined : await writer.lossesOn(servers.named(observed.master), failedAt)
  const mustPass = layout.mistakes.length === 0 && layout.doctorRunsAs === 'administrator'
  const isDurable = layout.durable !== undefined
  const trial = {
    mustPass,
    passed,
    isDurable,
    findings,
    lost,
    signal,
    lagging: lagging?.name,
    prediction,
    observed,
    losses,
    pauseMs,
    frozenMs,
    delays,
  }
  const isOnlyLate = aboutPause(trial).length === 1 && disagreements(trial).length === 1
  return isOnlyLate && frozenMs > FROZEN_MS ? undefined : trial
}

export const titleOf = ({ durable, isSupervised, mistakes }: Layout): string =>
  [durable && `durable ${durable}`, isSupervised && 'supervised', mistakes.join('; ') || 'no mistake']
    .filter(Boolean)
    .join('; ')

/** Defines a test for each seed and fault, which compares doctor's verdict on that layout with a real failure. */
export const testLayouts = (seeds: Readonly<Record<Fault, readonly number[]>>): void => {
  const { LAYOUTS_AT_ONCE = 8, LAYOUTS_LOG } = process.env
  vi.setConfig({ maxConcurrency: Number(LAYOUTS_AT_ONCE), testTimeout: 600_000 })
  const tests = (['loss', 'restart'] as const).flatMap((fault) => seeds[fault].map((seed) => ({ seed, fault })))
  describe.concurrent("doctor's verdict agrees with a real failure", () => {
    for (const { seed, fault } of tests.sort((a, b) => a.seed - b.seed)) {
      const layout = drawLayout(seed)
      it(`${fault} in layout ${seed}: ${titleOf(layout)}`, async ({ expect }) => {
        const check = async (choose: Choice): Promise<Trial> => {
          let trial: Outcome | undefined
          for (let tries = 0; !trial && tries < 5; tries++) trial = await runTrial(seed, layout, fault, choose)
          if (!trial) throw new Error('The machine is too busy to restart a server at once, or to measure a pause.')
          const found = disagreements(trial)
          const record = JSON.stringify({ seed, fault, disagreements: found, ...trial, layout })
          if (LAYOUTS_LOG) appendFileSync(LAYOUTS_LOG, `${record}\n`)
          expect(found, record).toEqual([])
          return trial
        }
        const { passed } = await check(fault === 'loss' ? mostTelling(layout) : nodeToRestart)
        // A mistake that doctor passes must be harmless whichever host is lost. Each loss needs a new cluster.
        if (fault === 'loss' && passed && layout.mistakes.length > 0)
          for (const host of hostsOf(layout)) await check(() => host)
      })
    }
  })
}
