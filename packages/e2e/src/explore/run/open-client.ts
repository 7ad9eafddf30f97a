import { join } from 'node:path'
import type { LocalCluster } from '../../drivers/local/cluster.js'
import type { LocalNode } from '../../drivers/local/process.js'
import { MIXED_WORKLOAD, type WorkloadRequest, type WorkloadSettings } from '../client/protocol.js'
import { Liar } from '../faults/liar.js'
import type { Stage } from '../faults/stage.js'
import { concernsLinks } from '../plan/fault.js'
import type { Plan } from '../plan/plan.js'
import { WorkloadProcess } from './client-process.js'
import { Passwords, USER } from './passwords.js'

/** The sentinels as the client is told them, with the liar in place of the first. */
const listOf = (cluster: LocalCluster, liar: Liar | undefined): string => {
  const [first, ...others] = cluster.sentinelList.split(',')
  return [liar?.address ?? first, ...others].join(',')
}

/** Starts the process of the client under test, in the place and with the environment that its plan wants. */
export const openClient = async (
  plan: Plan,
  cluster: LocalCluster,
  folder: string,
): Promise<
  Pick<Stage, 'place' | 'passwords' | 'liar'> & { readonly client: WorkloadProcess<WorkloadSettings, WorkloadRequest> }
> => {
  const has = (matches: (fault: Plan['steps'][number]['fault']) => boolean): boolean =>
    plan.steps.some(({ fault }) => matches(fault))
  const passwords = new Passwords(join(folder, 'password'))
  await passwords.write()
  const place = has(concernsLinks) ? await cluster.place('client') : undefined
  const liar = has(({ kind }) => kind === 'lie') ? await Liar.open(cluster.sentinels[0] as LocalNode) : undefined
  const env = {
    ...(place?.childEnv ?? cluster.env),
    ...(plan.finds === 'sentinels' || liar ? { REDIS_SENTINELS: listOf(cluster, liar) } : {}),
    REDIS_USERNAME: USER,
    REDIS_PASSWORD_FILE: passwords.file,
  }
  const client = new WorkloadProcess(
    MIXED_WORKLOAD,
    { history: join(folder, 'history.jsonl'), options: plan.client },
    env,
  )
  return { client, place, passwords, liar }
}
