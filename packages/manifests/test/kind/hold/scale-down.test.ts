import { expect } from 'vitest'
import { figuresOf } from '../../../../e2e/src/checks/writers/judge.js'
import { masterOnFifthPod, scaleTo, untilForgotten } from '../../../../e2e/src/clusters/kind/faults/scale-down.js'
import { amidWrites, masterKilled, replacePod } from '../../../../e2e/src/clusters/kind/under-writers.js'
import type { KindCluster } from '../../../../e2e/src/kind.js'
import { readFinalState } from '../../../../e2e/src/workloads/writers/final-state.js'
import { test } from '../../../../e2e/test/kind/kind.js'
import { rounds } from '../../../../e2e/test/rounds.js'

const [SCALE_DOWNS, PLAIN_KILLS] = [rounds(1, 10), rounds(1, 5)]

let lists = 0

/** Does something under writers, without waiting for a healthy cluster. The result reads the figures once it is healthy. */
const recorded = async (cluster: KindCluster, doing: () => Promise<unknown>) => {
  const key = `scale-${lists++}`
  const writers = await (await cluster.client()).write({ client: 'switchmaster', key })
  await amidWrites(writers, doing, 60_000)
  const history = await writers.stop()
  return async () => figuresOf({ history, final: await readFinalState(cluster, key), events: cluster.events.all })
}

test('a scale-down that removes the master costs no error, and slows no later failover', {
  timeout: SCALE_DOWNS * 400_000,
}, async ({ start }) => {
  const cluster = await start({ hint: 'scale-down' })
  const plainGaps: number[] = []
  for (let round = 0; round < PLAIN_KILLS; round++) {
    const old = cluster.master
    const figures = await recorded(cluster, () => masterKilled(cluster))
    await replacePod(cluster, old)
    plainGaps.push((await figures()).longestGapMs)
  }
  console.log(`kills before any scaling: ${plainGaps.map(Math.round).join(', ')} ms`)

  for (let round = 1; round <= SCALE_DOWNS; round++) {
    await masterOnFifthPod(cluster)
    const ofScaleDown = await recorded(cluster, () => scaleTo(cluster, 3))
    const old = await cluster.findMaster()
    // The sentinels still list the removed pods.
    const ofKill = await recorded(cluster, () => masterKilled(cluster))
    await untilForgotten(cluster)
    await replacePod(cluster, old)
    const [{ attempted, acknowledged, lost, longestGapMs }, kill] = [await ofScaleDown(), await ofKill()]
    console.log(`${round}: scale-down ${Math.round(longestGapMs)} ms, kill ${Math.round(kill.longestGapMs)} ms`)
    expect.soft({ errors: attempted - acknowledged, lost }).toEqual({ errors: 0, lost: 0 })
    expect.soft(longestGapMs).toBeLessThan(2000)
    expect.soft(kill.longestGapMs).toBeLessThan(Math.max(...plainGaps) + 1000)
  }
})
