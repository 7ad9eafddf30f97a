import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import type { LocalCluster } from '../../drivers/local/cluster.js'
import { resolveLocalOptions } from '../../drivers/local/options.js'
import { startWithSettings } from '../../drivers/local/start.js'
import { inflict } from '../faults/inflict.js'
import { concernsLinks, type Fault } from '../plan/fault.js'
import type { Plan } from '../plan/plan.js'
import type { Run } from '../record.js'
import { addressesOf } from './addresses.js'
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
    client.send({ type: 'start' })
    await client.waitFor('started', START_MS, 1, signal)
    const stage = { settings: plan.cluster, cluster, client, liar, ...rest }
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
