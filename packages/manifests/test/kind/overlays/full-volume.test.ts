import type { KubernetesObject, V1StatefulSet } from '@kubernetes/client-node'
import { expect } from 'vitest'
import { until } from '../../../../e2e/src/base/wait.js'
import type { KindNode } from '../../../../e2e/src/clusters/kind/node.js'
import { test } from '../../../../e2e/test/kind/kind.js'
import { mastersOf } from '../hold/state.js'
import { underWriters } from '../hold/under-writers.js'

/** A failover after down-after, on a busy machine. */
const MAX_GAP_MS = 10_000

/** The volumes of kind are folders, as large as the machine's disk. One in memory is a file system with a size of its own. */
const withSmallVolume = (object: KubernetesObject): KubernetesObject => {
  if (object.kind !== 'StatefulSet' || object.metadata?.name !== 'redis') return object
  const set = structuredClone(object) as V1StatefulSet
  set.spec?.volumeClaimTemplates?.pop()
  set.spec?.template.spec?.volumes?.push({ name: 'data', emptyDir: { medium: 'Memory', sizeLimit: '32Mi' } })
  return set
}

test('the volumes of a replica and of the master are full: the pod that has room takes over, and nothing is lost', {
  timeout: 600_000,
}, async ({ start }) => {
  const cluster = await start({ hint: 'volume', amend: (objects) => objects.map(withSmallVolume) })
  const { namespace, master } = cluster
  const [replica, roomy] = cluster.replicas as [KindNode, KindNode]
  const fillUp = async (node: KindNode): Promise<void> => {
    const { stderr } = await namespace.exec(node.name, ['dd', 'if=/dev/zero', 'of=/data/filler', 'bs=1M', 'count=33'])
    expect(stderr).toContain('No space left on device')
    const noticed = async () =>
      (await namespace.exec(node.name, ['cat', '/run/switchmaster/state'])).stdout.includes('the disk is full') ||
      undefined
    await until(noticed, { timeoutMs: 30_000, everyMs: 200, what: `${node.name} to notice that it is full` })
  }
  await underWriters(cluster, {
    scenario: 'full volumes',
    expected: { maxLost: 0, switches: 1, maxGapMs: MAX_GAP_MS },
    doing: async () => {
      await fillUp(replica)
      await fillUp(master)
      const promoted = async () => (await mastersOf(cluster)).includes(roomy.name) || undefined
      await until(promoted, { timeoutMs: 60_000, everyMs: 200, what: `${roomy.name} to be promoted` })
    },
    heal: () => Promise.all([replica, master].map(({ name }) => namespace.exec(name, ['rm', '/data/filler']))),
  })
  expect(cluster.master.name).toBe(roomy.name)
  expect(cluster.nodes.map(({ pod }) => pod?.status?.containerStatuses?.[0]?.restartCount)).toEqual([0, 0, 0])
})
