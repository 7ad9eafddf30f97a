import { test } from '../../../../e2e/test/kind/kind.js'
import { rounds } from '../../../../e2e/test/rounds.js'
import { expectFormed } from './formed.js'

const ROUNDS = rounds(1, 20)

test('pods that all start at once become a cluster with exactly one master', { timeout: ROUNDS * 240_000 }, async ({
  start,
}) => {
  const times: number[] = []
  for (let round = 1; round <= ROUNDS; round++) {
    const began = performance.now()
    const cluster = await start({ hint: 'cold' })
    times.push(Math.round(performance.now() - began))
    await expectFormed(cluster)
    await cluster.close()
  }
  console.log(`cold start, namespace and pods included, in ms: ${times.join(', ')}`)
})
