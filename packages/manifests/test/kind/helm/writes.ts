import { expect, inject } from 'vitest'
import { accountFor } from '../../../../e2e/src/checks/writers/lost-writes.js'
import { provideAgentImage } from '../../../../e2e/src/clusters/kind/agent/image.js'
import { ClientPod, type ClientPodOptions, type KindWriters } from '../../../../e2e/src/clusters/kind/client-pod.js'
import { controlPlane } from '../../../../e2e/src/clusters/kind/machines.js'
import type { KindNamespace } from '../../../../e2e/src/clusters/kind/namespace.js'
import { printed } from '../../../../e2e/src/clusters/kind/progress.js'
import type { Ask } from '../overlays/stored-data.js'

/** A cluster that Helm has installed, with three Redis pods. */
export interface Installed {
  readonly space: KindNamespace
  readonly prefix: string
  readonly password: string
}

/** Returns one function per Redis pod that sends a command to its server. */
export const serversOf = ({ space, prefix, password }: Installed): Ask[] =>
  [0, 1, 2].map((index) => async (...command) => {
    const cli = ['redis-cli', '-2', '-e', '--json', '--no-auth-warning', '-a', password, ...command.map(String)]
    const { code, stdout, stderr } = await space.exec(`${prefix}-redis-${index}`, cli)
    if (code !== 0) throw new Error(`${command[0]} failed: ${stderr}${stdout}`)
    return JSON.parse(stdout)
  })

/** Finds the one master. */
export const masterOf = async (cluster: Installed): Promise<Ask> => {
  const servers = serversOf(cluster)
  const roles = await Promise.all(servers.map(async (ask) => ((await ask('ROLE')) as string[])[0]))
  expect(roles.toSorted()).toEqual(['master', 'slave', 'slave'])
  return servers[roles.indexOf('master')] as Ask
}

/** Opens a pod for writers on the control plane. */
export const openClient = async (space: KindNamespace, options: ClientPodOptions = {}): Promise<ClientPod> => {
  const node = await controlPlane(space.api)
  return ClientPod.open(space, await provideAgentImage(inject('kindCluster'), [node], printed), { ...options, node })
}

/** Stops the writers, and expects every acknowledged write to be there exactly once. Returns the others' errors. */
export const expectKept = async (cluster: Installed, writers: KindWriters): Promise<string[]> => {
  const history = await writers.stop()
  const survivors = (await (await masterOf(cluster))('LRANGE', writers.key, 0, -1)) as string[]
  const { acknowledged, lost, repeated, refuted } = accountFor(history, {
    master: '',
    survivors,
    byNode: {},
  })
  const rejected = history.ops.filter(({ outcome }) => outcome !== 'ok').map(({ outcome, error }) => error ?? outcome)
  console.log(`${writers.key}: ${lost.length} of ${acknowledged} acknowledged writes lost, ${rejected.length} rejected`)
  expect({ lost, repeated, refuted }).toEqual({ lost: [], repeated: [], refuted: [] })
  return rejected
}

/** Writes to each cluster while `doing` runs, and expects every acknowledged write to be there exactly once afterwards. */
export const expectNoLoss = async (clusters: readonly Installed[], doing: () => Promise<unknown>): Promise<void> => {
  const [{ space }] = clusters as [Installed]
  const client = await openClient(space)
  try {
    const all = await Promise.all(
      clusters.map(async (cluster) => {
        const { prefix, password } = cluster
        const env = {
          REDIS_SENTINELS: `${prefix}-redis-sentinel:26379`,
          REDIS_PASSWORD: password,
          REDIS_SENTINEL_PASSWORD: password,
        }
        return { cluster, writers: await client.write({ key: prefix, count: 4, restMs: 50, env }) }
      }),
    )
    const progress = () => Promise.all(all.map(({ writers }) => writers.acknowledge(200, { timeoutMs: 60_000 })))
    await progress()
    await doing()
    await progress()
    for (const { cluster, writers } of all) await expectKept(cluster, writers)
  } finally {
    await client.close()
  }
}
