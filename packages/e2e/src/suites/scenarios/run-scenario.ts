import { availableParallelism } from 'node:os'
import { join } from 'node:path'
import { messageOf } from '../../base/errors.js'
import { abortable } from '../../base/wait.js'
import type { ScenarioRun, ScenarioVerdict } from '../../checks/scenario/record.js'
import { ClientProgram } from '../../clients/program/client-program.js'
import type { ClientCommand } from '../../clients/program/command.js'
import { type Hello, LIST } from '../../clients/program/protocol.js'
import { countConnections } from '../../clusters/connections.js'
import type { NodeSample } from '../../clusters/sample.js'
import { addressesOf } from '../../clusters/sample.js'
import { EvidenceLog } from '../../recording/evidence-log.js'
import { sampleNodes } from '../../recording/sampler.js'
import { readFinalState } from '../../workloads/writers/final-state.js'
import type { History } from '../../workloads/writers/history.js'
import { inSharedTime } from '../../workloads/writers/shared-time.js'
import { WRITERS } from '../../workloads/writers/writers.js'
import type { RunnableScenario, ScenarioEnvironment } from './environment.js'
import { judgeRunFolder, keepFinal, keepRun, openRunFolder } from './folder.js'
import { ListSampler } from './list-sampler.js'
import { LatestMaster } from './traffic/latest-master.js'
import { ClientTraffic } from './traffic/traffic.js'

type About = Omit<ScenarioRun, 'client' | 'version' | 'startedAt' | 'stoppedAt' | 'connections' | 'trouble'>

const describe = async (
  { name, title, driver }: RunnableScenario,
  { cluster, expected }: ScenarioEnvironment,
): Promise<About> => {
  const info = String(await cluster.command(cluster.master, 'INFO', 'server'))
  return {
    scenario: name,
    title,
    driver,
    date: new Date().toISOString(),
    // Valkey reports a fixed `redis_version` of 7.2.4 next to its own.
    redis:
      /valkey_version:(\S+)/.exec(info)?.[1]?.concat(' (Valkey)') ?? /redis_version:(\S+)/.exec(info)?.[1] ?? 'unknown',
    node: process.versions.node,
    processors: availableParallelism(),
    writers: WRITERS,
    nodes: addressesOf(cluster.nodes),
    sentinels: addressesOf(cluster.sentinels),
    expected,
  }
}

type Outcome = Omit<ScenarioRun, keyof About>

const outcomeOf = (
  { hello, version }: Hello,
  { startedAt, stoppedAt }: History,
  failure: AbortSignal,
  interrupt: AbortSignal,
): Outcome => ({
  client: hello,
  ...(version === undefined ? {} : { version }),
  startedAt,
  stoppedAt,
  ...(failure.aborted ? { trouble: messageOf(failure.reason) } : {}),
  ...(interrupt.aborted ? { trouble: 'The run was interrupted.' } : {}),
})

/**
 * Puts a client through a scenario and judges it. Whatever becomes of it, `folder` has all that was recorded. Rejects where
 * the harness itself fails, or is told to stop.
 */
export const runScenario = async (
  scenario: RunnableScenario,
  client: ClientCommand,
  folder: string,
  signal: AbortSignal,
): Promise<ScenarioVerdict> => {
  await openRunFolder(folder)
  await using environment = await scenario.open(client)
  const { cluster } = environment
  const about = await describe(scenario, environment)
  const events = new EvidenceLog(join(folder, 'events.jsonl'))
  events.follow(cluster.events)
  const ended = new AbortController()
  const master = new LatestMaster()
  const tell = (sample: NodeSample): void => {
    events.add(sample)
    master.see(sample)
  }
  const sampling = sampleNodes(cluster, tell, ended.signal)
  const listSampler = new ListSampler(cluster, LIST)
  const program = new ClientProgram(environment.program)
  const failure = new AbortController()
  program.failed.catch((error) => failure.abort(error))
  const either = AbortSignal.any([signal, failure.signal])
  try {
    const hello = await abortable(program.hello(), signal)
    const traffic = new ClientTraffic(program, cluster, master, hello, WRITERS, environment.writes)
    let before: number | undefined
    try {
      if (await abortable(traffic.isSteady(), either)) {
        before = await countConnections(cluster)
        await environment.injectFaults({
          program,
          traffic,
          tell: (faultRecord) => events.add(faultRecord),
          signal: either,
        })
      }
    } catch (error) {
      // A client that fails is what the run has found out; all else is the harness' own affair.
      if (!failure.signal.aborted) throw error
    } finally {
      const history = inSharedTime(await traffic.stop())
      await listSampler.takeIn()
      const connections =
        before === undefined ? {} : { connections: { before, after: await countConnections(cluster) } }
      const outcome = outcomeOf(hello, history, failure.signal, signal)
      await keepRun(folder, { ...about, ...outcome, ...connections }, history)
    }
    await program.close()
    events.add(await environment.heal(signal))
    const final = await readFinalState(cluster, LIST)
    await keepFinal(folder, { ...final, gone: await listSampler.close(final.survivors) })
  } finally {
    ended.abort()
    await program.close()
    await Promise.all([listSampler.close([]), sampling])
    await events.close()
  }
  return judgeRunFolder(folder)
}
