import { mkdir, rm, symlink, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import type { LocalCluster } from '../../../clusters/local/cluster.js'
import { addressesOf } from '../../../clusters/sample.js'
import { DEFAULT_DURABILITY } from '../../../recording/client-options.js'
import { readContents } from '../../../recording/final-contents.js'
import type { ClientOptions, Run } from '../../../recording/format.js'
import { TESTED } from '../checks/check.js'
import type { FieldOptions } from '../options.js'
import { databaseOf, ROLES } from '../record.js'
import { CLUSTER } from './cluster.js'

/** The keys of the traffic that is not in the ledger. */
const UNJUDGED = /^(catalog|offer|product|page|session|bull|switchmaster):|^large$/

export const writeJson = (path: string, content: unknown): Promise<void> =>
  writeFile(path, `${JSON.stringify(content, null, 2)}\n`)

/** The options that the explorer's judge reads, with the client's defaults for those that were not given. */
export const judgedOptions = (given: FieldOptions['clientOptions']): ClientOptions => {
  const { failover, resend, durable, joinWrites, enableAutoPipelining } = given as Partial<ClientOptions>
  return {
    failover: {
      promote: failover?.promote || 'early',
      fence: (failover?.fence ?? 'writes') || 'off',
      isolation: (failover?.isolation ?? 'lease') || 'serve',
    },
    resend: (resend ?? (durable ? 'once' : 'safe')) || 'none',
    ...(durable && { durable: typeof durable === 'object' ? { ...DEFAULT_DURABILITY, ...durable } : durable }),
    joinWrites: joinWrites ?? true,
    enableAutoPipelining: enableAutoPipelining ?? false,
  }
}

/** Gives each process a folder in the explorer's format. All share the cluster's `events.jsonl`. */
export const prepareFolder = async (
  { report, seed, clientOptions, hooks }: FieldOptions,
  cluster: LocalCluster,
): Promise<void> => {
  const [nodes, sentinels] = [addressesOf(cluster.nodes), addressesOf(cluster.sentinels)]
  const client = judgedOptions(clientOptions)
  const run: Run = {
    seed,
    class: 'network',
    client,
    cluster: { ...CLUSTER, hooks },
    nodes,
    sentinels,
    hasOneFaultPerRound: true,
  }
  for (const role of ROLES) {
    await mkdir(join(report, role), { recursive: true })
    for (const earlier of ['events.jsonl', 'final.json', 'verdict.json', 'timeline.txt']) {
      await rm(join(report, role, earlier), { force: true })
    }
    await symlink('../events.jsonl', join(report, role, 'events.jsonl'))
    await writeJson(join(report, role, 'run.json'), run)
  }
}

export const saveContents = async (report: string, cluster: LocalCluster): Promise<void> => {
  for (const role of TESTED) {
    const contents = await readContents(cluster, { db: databaseOf(role), skip: UNJUDGED })
    await writeJson(join(report, role, 'final.json'), contents)
  }
}
