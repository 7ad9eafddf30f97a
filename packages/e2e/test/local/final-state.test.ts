import { expect, test } from 'vitest'
import { readFinalState, startLocal } from '../../src/index.js'

test('the final state is read from servers that stall for longer than a poll waits', async () => {
  await using cluster = await startLocal({ replicas: 1, sentinels: 1, downAfterMs: 30_000 })
  await cluster.command(cluster.master, 'RPUSH', 'ids', 'a', 'b')
  await cluster.command(cluster.master, 'WAIT', 1, 900)
  for (const node of cluster.nodes) await cluster.command(node, 'CLIENT', 'PAUSE', 1_500, 'ALL')

  const { byNode } = await readFinalState(cluster, 'ids')

  expect(Object.values(byNode)).toEqual([
    ['a', 'b'],
    ['a', 'b'],
  ])
})

test('any other error of a server ends the read', async () => {
  await using cluster = await startLocal({ replicas: 1, sentinels: 1 })
  await cluster.command(cluster.master, 'SET', 'ids', 'not a list')

  await expect(readFinalState(cluster, 'ids')).rejects.toThrow(/^WRONGTYPE/)
})
