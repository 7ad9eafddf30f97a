import { writeFile } from 'node:fs/promises'
import { join, relative } from 'node:path'
import { type KubernetesObject, loadAllYaml } from '@kubernetes/client-node'
import { expect } from 'vitest'
import { output } from '../../../../e2e/src/clusters/kind/run-tool.js'
import type { KindCluster } from '../../../../e2e/src/kind.js'
import { test } from '../../../../e2e/test/kind/kind.js'
import { underWriters } from '../hold/under-writers.js'
import { allReady, inOwnFolder } from './own-kustomization.js'
import { type Ask, checkoutOf, STORED_KEYS, snapshot, writeEveryType } from './stored-data.js'

/** One switchover, and a failover where the master could not hand over. 7589c5c waits five seconds before it fails over. */
const MAX_GAP_MS = 15_000

const RELEASES = [
  // Its base brings an empty Secret, which stays in the namespace.
  { commit: '7589c5c', components: ['kind'], secret: {} },
  { commit: '8d0a972', components: ['kind', 'backup'], secret: { password: 'stored' } },
  { commit: '96841483', components: ['kind', 'backup'], secret: { password: 'stored' } },
  { commit: '0a7be955', components: ['kind', 'backup'], secret: { password: 'stored' } },
  { commit: '49e84382', components: ['kind', 'backup'], secret: { password: 'stored' } },
]

const at =
  (cluster: KindCluster, node = cluster.master): Ask =>
  (command, ...args) =>
    cluster.command(node, command, ...args)

const runJob = async ({ namespace }: KindCluster, name: string): Promise<void> => {
  await namespace.kubectl('create', 'job', `${name}-now`, `--from=cronjob/${name}`)
  await namespace.kubectl('wait', '--for=condition=complete', `job/${name}-now`, '--timeout=90s')
}

const expectEverywhere = async (cluster: KindCluster, stored: readonly string[]): Promise<void> => {
  for (const node of cluster.nodes)
    await expect.poll(() => snapshot(at(cluster, node)), { timeout: 10_000, message: node.name }).toEqual(stored)
}

test.for(RELEASES)(
  'what $commit stored is all there after an upgrade under writers',
  { timeout: 900_000 },
  async ({ commit, components, secret }, { start }) => {
    await using old = await checkoutOf(commit)
    await inOwnFolder(async (folder, today) => {
      const pointAt = (manifests: string): Promise<void> =>
        writeFile(
          join(folder, 'kustomization.yaml'),
          JSON.stringify({
            resources: [`${manifests}/base`],
            components: components.map((name) => `${manifests}/components/${name}`),
          }),
        )
      await pointAt(relative(folder, join(old.folder, 'packages/manifests/kustomize')))
      const objects = loadAllYaml(await output('kubectl', ['kustomize', folder])) as KubernetesObject[]
      const cluster = await start({
        hint: `from-${commit}`,
        ...secret,
        amend: (rendered) => [...rendered.filter(({ kind }) => kind === 'Secret' && 'password' in secret), ...objects],
      })
      const { namespace } = cluster
      // Records what kubectl needs in order to remove the fields that the next version no longer has.
      await namespace.kubectl('apply', '-k', folder)

      await writeEveryType(at(cluster))
      const stored = await snapshot(at(cluster))
      expect(stored).toHaveLength(STORED_KEYS + 1)
      await expectEverywhere(cluster, stored)
      if (components.includes('backup')) await runJob(cluster, 'redis-backup')

      await pointAt(today)
      await underWriters(cluster, {
        scenario: `upgrade from ${commit}`,
        expected: { maxLost: 0, maxGapMs: MAX_GAP_MS },
        doing: async () => {
          await namespace.kubectl('apply', '-k', folder)
          await allReady(namespace)
        },
      })
      for (const node of [...cluster.nodes, ...cluster.sentinels]) expect(await node.log()).toContain(': starting ')
      await expectEverywhere(cluster, stored)

      if (!components.includes('backup')) return
      await at(cluster)('FLUSHALL')
      // Only the function library is left: FLUSHALL keeps it.
      expect(await snapshot(at(cluster))).toEqual(stored.slice(STORED_KEYS))
      await runJob(cluster, 'redis-restore')
      await expectEverywhere(cluster, stored)
    })
  },
)
