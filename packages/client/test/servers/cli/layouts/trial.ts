import { describe, it, vi } from 'vitest'
import { Random } from '../../../../../e2e/src/explore/plan/random.js'
import { formatAddress, Servers } from '../servers.js'
import { switchmaster } from '../switchmaster.js'
import { observeWrites } from './application.js'
import { disagreements, type Prediction, type Trial } from './judge.js'
import { FAILOVER_TIMEOUT_MS, type Layout } from './layout.js'
import { drawLayout } from './mistakes.js'
import { applicationLogin, PASSWORD, SENTINEL_PASSWORD, startLayout } from './start.js'

/** A predicted outage must last beyond a second election. */
const OUTAGE_MS = 2 * FAILOVER_TIMEOUT_MS + 8000
/** Any other failure gets time for several split votes, or for TILT mode on a busy machine. */
const MAX_RECOVERY_MS = 60_000

interface Verdict {
  readonly passed: boolean
  readonly findings: readonly string[]
  readonly predictions: readonly Prediction[]
}

const askDoctor = async (servers: Servers, layout: Layout): Promise<Verdict> => {
  const { username } = applicationLogin(layout)
  const env = {
    REDIS_SENTINELS: servers.sentinels.map(formatAddress).join(','),
    ...(layout.auth !== 'none' && { REDIS_PASSWORD: PASSWORD, REDIS_SENTINEL_PASSWORD: SENTINEL_PASSWORD }),
    ...(username && layout.doctorRunsAs === 'application' && { REDIS_USERNAME: username }),
  }
  const { exitCode, stdout, stderr } = await switchmaster(env, 'doctor', '--json', '--timeout', '9s')
  if (stdout === '') throw new Error(stderr)
  const named = servers.all.reduce((text, server) => text.replaceAll(formatAddress(server), server.name), stdout)
  const report = JSON.parse(named) as { findings: { code: string; at: string }[]; failures: Prediction[] }
  return {
    passed: exitCode === 0,
    findings: report.findings.map(({ code, at }) => `${code} at ${at}`),
    predictions: report.failures,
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

const runTrial = async (seed: number, layout: Layout, choose: Choice): Promise<Trial & Record<string, unknown>> => {
  await using servers = new Servers()
  await startLayout(servers, layout)
  const { passed, findings, predictions } = await askDoctor(servers, layout)
  const random = new Random(-seed)
  const running = (names: readonly string[]): string[] =>
    names.filter((name) => servers.named(name).state === 'running').sort()
  const lost = running(choose(predictions, random))
  const prediction = predictions.find((one) => running(one.servers).join() === lost.join())
  // A crashed process closes its connections, while a lost machine leaves them silent.
  const signal = random.pick(['SIGKILL', 'SIGSTOP'] as const)
  const victims = lost.map((name) => servers.named(name))
  await Promise.all(victims.map((server) => (signal === 'SIGKILL' ? server.end(signal) : server.pause())))
  const expectsOutage = !passed && prediction?.outcome !== 'failover' && prediction?.outcome !== 'unaffected'
  const observed = await observeWrites(servers, layout, expectsOutage ? OUTAGE_MS : MAX_RECOVERY_MS)
  const mustPass = layout.mistakes.length === 0 && layout.doctorRunsAs === 'administrator'
  return { mustPass, passed, findings, lost, signal, prediction, observed }
}

/** Defines a test for each seed, which compares doctor's verdict on that layout with a real failure. */
export const testLayouts = (seeds: readonly number[]): void => {
  vi.setConfig({ maxConcurrency: 8, testTimeout: 600_000 })
  describe.concurrent("doctor's verdict agrees with a real failure", () => {
    for (const seed of seeds) {
      const layout = drawLayout(seed)
      it(`layout ${seed}: ${layout.mistakes.join('; ') || 'no mistake'}`, async ({ expect }) => {
        const check = async (choose: Choice): Promise<Trial> => {
          const trial = await runTrial(seed, layout, choose)
          expect(disagreements(trial), JSON.stringify({ ...trial, layout })).toEqual([])
          return trial
        }
        const { passed } = await check(mostTelling(layout))
        // A mistake that doctor passes must be harmless whichever host is lost. Each loss needs a new cluster.
        if (passed && layout.mistakes.length > 0) for (const host of hostsOf(layout)) await check(() => host)
      })
    }
  })
}
