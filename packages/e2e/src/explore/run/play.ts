import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import type { LocalCluster } from '../../drivers/local/cluster.js'
import { resolveLocalOptions } from '../../drivers/local/options.js'
import { startWithSettings } from '../../drivers/local/start.js'
import { inflict } from '../faults/inflict.js'
import { concernsLinks, type Fault } from '../plan/fault.js'
import type { Plan } from '../plan/plan.js'
import type { ClientExit, Run } from '../record.js'
import { addressesOf } from './addresses.js'
import type { ClientProcess } from './client-process.js'
import { readContents } from './contents.js'
import { EvidenceLog, saveServerLogs } from './log.js'
import { awaitHooks, heal, mend } from './mend.js'
import { openClient } from './open-client.js'
import { USER_LINE } from './passwords.js'
import { watchPauses } from './pauses.js'
import { playSteps } from './play-steps.js'
import { roundsOf } from './rounds.js'
import { sampleNodes } from './sampler.js'

/** The first writes are acknowledged long before; a machine that is busy with other schedules takes its time. */
const START_MS = 30_000

/** What all calls together may take to settle once the traffic ends, and the clients to close. */
const CLOSE_MS = 30_000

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

/** Ends the traffic and the client's process. One that cannot be closed, or has died, is for the judge to find. */
export const endClient = async (
  client: Pick<ClientProcess<unknown, { order: 'stop' }>, 'order' | 'hears' | 'end'>,
  signal: AbortSignal,
): Promise<ClientExit> => {
  client.order({ order: 'stop' })
  await client.hears('closed', CLOSE_MS, 1, signal).catch(() => signal.throwIfAborted())
  return client.end()
}

/**
 * Plays a plan on processes of its own, and leaves everything that its judge needs in `folder`. Rejects where the
 * harness itself fails, or is told to stop.
 */
export const play = async (plan: Plan, folder: string, signal: AbortSignal): Promise<void> => {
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
    client.order({ order: 'start' })
    await client.hears('started', START_MS, 1, signal)
    const stage = { plan, cluster, client, liar, ...rest }
    const play = async (fault: Fault, over: AbortSignal) => evidence.add(await inflict({ ...stage, over }, fault))
    for (const [index, round] of roundsOf(plan).entries()) {
      if (index > 0) await play({ kind: 'settle' }, signal)
      const over = new AbortController()
      await playSteps(round, (fault) => play(fault, over.signal), over, signal)
    }
    await mend(cluster)
    if (plan.cluster.hooks) await awaitHooks(cluster, signal)
    evidence.add(await heal(cluster, signal))
    await sleep(AFTERMATH_MS, undefined, { signal })
    evidence.add(await endClient(client, signal))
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
