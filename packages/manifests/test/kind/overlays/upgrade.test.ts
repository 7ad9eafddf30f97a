import { render } from '@switchmaster/manifests'
import { expect } from 'vitest'
import type { KindCluster } from '../../../../e2e/src/kind.js'
import { test } from '../../../../e2e/test/kind/kind.js'
import { fill, kept } from '../hold/state.js'
import { underWriters } from '../hold/under-writers.js'

/** The versions that a cluster goes through, one behind the other. `UPGRADES` has others, where there are images of them. */
const WAYS = process.env.UPGRADES?.split(' ') ?? ['redis:7.0>redis:8.0', 'redis:7.0>valkey/valkey:8.1']

/** One switchover, and a failover where the master could not hand over. */
const MAX_GAP_MS = 10_000

/** Applies what was applied, with another image. */
const applyImage = ({ namespace }: KindCluster, image: string): Promise<void> =>
  namespace.apply(...render({ namespace: namespace.name, noPassword: true, image }))

const rollOut = async (cluster: KindCluster, image: string): Promise<void> => {
  await applyImage(cluster, image)
  for (const name of ['sentinel', 'redis']) {
    await cluster.namespace.rolledOut('StatefulSet', name, { timeoutMs: 400_000 })
  }
}

const imagesOf = async ({ namespace }: KindCluster): Promise<readonly string[]> => {
  const pods = await namespace.pods('app.kubernetes.io/component in (redis, sentinel)')
  return [...new Set(pods.map(({ spec }) => spec?.containers[0]?.image ?? ''))]
}

test.for(WAYS)(
  '%s: the same kustomization with another image, and nothing is lost',
  { timeout: 1_200_000 },
  async (way, { start }) => {
    const [first = '', ...later] = way.split('>')
    const cluster = await start({ hint: 'upgrade', image: first })
    await fill(cluster, 100)
    for (const image of later) {
      await underWriters(cluster, {
        scenario: `upgrade to ${image}`,
        expected: { maxLost: 0, maxGapMs: MAX_GAP_MS },
        doing: () => rollOut(cluster, image),
      })
      expect(await imagesOf(cluster)).toEqual([image])
      expect(await kept(cluster, 100)).toBe(100)
    }
  },
)
