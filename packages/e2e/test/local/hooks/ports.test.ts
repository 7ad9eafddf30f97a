import { expect, test, vi } from 'vitest'
import { startLocal } from '../../../src/index.js'

vi.mock(import('../../../src/clusters/local/ports.js'), async (original) => {
  const ports = await (await original()).freePorts('127.0.0.1', 3)
  return { freePorts: async (_host: string, count: number) => ports.slice(0, count) }
})

test('each server gets its own port, even if the kernel offers every released port again', async () => {
  await using cluster = await startLocal({ hooks: true, replicas: 0, sentinels: 2 })
  expect(new Set([...cluster.nodes, ...cluster.sentinels].map(({ port }) => port)).size).toBe(3)
})
