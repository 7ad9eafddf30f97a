import { expect } from 'vitest'
import { watchedBy } from '../../../../e2e/src/clusters/kind/watched-by.js'
import type { KindCluster } from '../../../../e2e/src/kind.js'
import { mastersOf, nobodySpins } from './state.js'

/** Checks that a new cluster has exactly one master, and that every sentinel knows all the other servers. */
export const expectFormed = async (cluster: KindCluster): Promise<void> => {
  expect(await mastersOf(cluster)).toHaveLength(1)
  for (const sentinel of cluster.sentinels) {
    expect(await watchedBy(cluster, sentinel)).toMatchObject({ 'num-slaves': '2', 'num-other-sentinels': '2' })
  }
  await nobodySpins(cluster)
}
