import { availableParallelism } from 'node:os'
import { join } from 'node:path'
import { abortable } from '../abortable.js'
import type { NodeSample } from '../cluster/sample.js'
import { countConnections } from '../drivers/connections.js'
import { messageOf } from '../errors.js'
import { addressesOf } from '../explore/run/addresses.js'
import { EvidenceLog } from '../explore/run/log.js'
import { sampleNodes } from '../explore/run/sampler.js'
import { ClientProgram } from '../program/client-program.js'
import type { ClientCommand } from '../program/command.js'
import { type Hello, LIST } from '../program/protocol.js'
import type { Run, RunVerdict } from '../results/record.js'
import { readFinalState } from '../traffic/final-state.js'
import type { History } from '../traffic/history.js'
import { WRITERS } from '../traffic/writers.js'
import { judgeRunFolder, keepFinal, keepRun, openRunFolder } from './folder.js'
import { LatestMaster } from './latest-master.js'
import { inSharedTime } from './shared-time.js'
import type { Playable, Site } from './site.js'
import { ClientTraffic } from './traffic.js'
import { Witness } from './witness.js'

type About = Omit<Run, 'client' | 'version' | 'startedAt' | 'stoppedAt' | 'connections' | 'trouble'>

const describe = async ({ name, title, driver }: Playable, { cluster, expected }: Site): Promise<About> => {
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

type Outcome = Omit<Run, keyof About>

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
  scenario: Playable,
  client: ClientCommand,
  folder: string,
  signal: AbortSignal,
): Promise<RunVerdict> => {
  await openRunFolder(folder)
  await using site = await scenario.open(client)
  const { cluster } = site
  const about = await describe(scenario, site)
  const events = new EvidenceLog(join(folder, 'events.jsonl'))
  events.follow(cluster.events)
  const ended = new AbortController()
  const master = new LatestMaster()
  const tell = (sample: NodeSample): void => {
    events.add(sample)
    master.see(sample)
  }
  const sampling = sampleNodes(cluster, tell, ended.signal)
  const witness = new Witness(cluster, LIST)
  const program = new ClientProgram(site.program)
  const failure = new AbortController()
  program.failed.catch((error) => failure.abort(error))
  const either = AbortSignal.any([signal, failure.signal])
  try {
    const hello = await abortable(program.hello(), signal)
    const traffic = new ClientTraffic(program, cluster, master, hello, WRITERS, site.writes)
    let before: number | undefined
    try {
      if (await abortable(traffic.isSteady(), either)) {
        before = await countConnections(cluster)
        await site.play({ program, traffic, tell: (played) => events.add(played), signal: either })
      }
    } catch (error) {
      // A client that fails is what the run has found out; all else is the harness' own affair.
      if (!failure.signal.aborted) throw error
    } finally {
      const history = inSharedTime(await traffic.stop())
      await witness.takeIn()
      const connections =
        before === undefined ? {} : { connections: { before, after: await countConnections(cluster) } }
      const outcome = outcomeOf(hello, history, failure.signal, signal)
      await keepRun(folder, { ...about, ...outcome, ...connections }, history)
    }
    await program.close()
    events.add(await site.heal(signal))
    const final = await readFinalState(cluster, LIST)
    await keepFinal(folder, { ...final, gone: await witness.close(final.survivors) })
  } finally {
    ended.abort()
    await program.close()
    await Promise.all([witness.close([]), sampling])
    await events.close()
  }
  return judgeRunFolder(folder)
}
