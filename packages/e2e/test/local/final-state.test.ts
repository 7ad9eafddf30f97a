import { expect, onTestFinished, test } from 'vitest'
import { Link } from '../../src/clusters/link.js'
import { type LocalCluster, readFinalState, startLocal } from '../../src/index.js'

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

/** Runs `interrupt` while the master's first `times` LRANGE commands are unanswered. A blocking pop holds each one back. */
const interruptReads = (cluster: LocalCluster, times: number, interrupt: (admin: Link) => Promise<unknown>) => {
  const command = cluster.command.bind(cluster)
  const { master } = cluster
  const admin = new Link({ host: master.host, port: master.port })
  onTestFinished(() => admin.drop())
  const reads = { interrupted: 0 }
  cluster.command = async (node, name, ...args) => {
    if (node !== master || name !== 'LRANGE' || reads.interrupted === times) return command(node, name, ...args)
    reads.interrupted++
    const blocked = command(node, 'BLPOP', 'empty', 0)
    const reply = command(node, name, ...args)
    const settled = Promise.allSettled([blocked, reply])
    await expect
      .poll(() => admin.ask('INFO', 'clients'), { interval: 5, timeout: 10_000 })
      .toMatch(/^blocked_clients:1/m)
    await interrupt(admin)
    await settled
    return reply
  }
  return reads
}

const disconnectClients = (admin: Link) => admin.ask('CLIENT', 'KILL', 'TYPE', 'normal')

test('the final state is read from a server that disconnects its clients, as the failover hook makes it', async () => {
  await using cluster = await startLocal({ replicas: 1, sentinels: 1, downAfterMs: 30_000 })
  await cluster.command(cluster.master, 'RPUSH', 'ids', 'a', 'b')
  const reads = interruptReads(cluster, 2, disconnectClients)

  const { survivors } = await readFinalState(cluster, 'ids')

  expect([survivors, reads.interrupted]).toEqual([['a', 'b'], 2])
})

test('a server that keeps disconnecting its clients ends the read', async () => {
  await using cluster = await startLocal({ replicas: 1, sentinels: 1, downAfterMs: 30_000 })
  interruptReads(cluster, 20, disconnectClients)

  await expect(readFinalState(cluster, 'ids')).rejects.toThrow('Connection is closed.')
})

test.each([
  { restarts: false, error: /ECONNREFUSED/ },
  { restarts: true, error: /restarted while its data was being read/ },
])('a crash ends the read, with restarts=$restarts', async ({ restarts, error }) => {
  await using cluster = await startLocal({ replicas: 1, sentinels: 1, downAfterMs: 30_000 })
  const { master } = cluster
  interruptReads(cluster, 1, async () => {
    await cluster.kill(master)
    if (restarts) await cluster.start(master)
  })

  await expect(readFinalState(cluster, 'ids')).rejects.toThrow(error)
})
