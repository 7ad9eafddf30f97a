import { readFileSync } from 'node:fs'
import { expect, onTestFinished, test } from 'vitest'
import { openLink } from '../../../src/clusters/link.js'
import type { ServerProcess } from '../../../src/clusters/local/server-process.js'
import { startMasters } from '../../../src/clusters/local/start.js'
import { startLocal } from '../../../src/index.js'

const SOON = { timeout: 30_000 }

/** A shell that has called vfork() shows D while its child is stopped. */
const isStopped = (pid: number) => /\) [TD] /.test(readFileSync(`/proc/${pid}/stat`, 'utf8'))

test('a lost machine stops its servers and their scripts without a reset, and can return or reboot', async () => {
  await using cluster = await startLocal({ hooks: true, replicas: 1, sentinels: 2, downAfterMs: 600_000 })
  const [replica, sentinel] = [cluster.nodes[1], cluster.sentinels[1]] as [ServerProcess, ServerProcess]
  const stopped = () => [replica, sentinel].flatMap((one) => one.session?.pids() ?? []).map(isStopped)
  const link = await openLink({ ...replica.linkOptions, timeoutMs: SOON.timeout })
  onTestFinished(() => link.disconnect())

  const restore = await cluster.loseMachine(sentinel)
  await expect.poll(stopped, SOON).not.toContain(false)
  for (const server of [replica, sentinel]) expect(server.scriptPids()).not.toEqual([])
  expect(await cluster.command(cluster.master, 'PING')).toBe('PONG')
  await expect(cluster.loseMachine(replica)).rejects.toMatchObject({ code: 'NODE_STATE' })
  const reply = link.ping()
  await restore()
  await restore()
  expect(await reply).toBe('PONG')
  await expect.poll(stopped, SOON).not.toContain(true)

  await cluster.loseMachine(replica)
  for (const server of [replica, sentinel]) await cluster.killWithScripts(server)
  for (const server of [sentinel, replica]) await cluster.start(server)
})

test('masters that share their sentinels are lost together, and each is replaced', async () => {
  const clusters = await startMasters(2, { replicas: 1, failoverTimeoutMs: 3000 })
  await using first = clusters[0]
  await first.loseMachine(first.master)
  await expect.poll(() => clusters.map(({ master }) => master.name), SOON).toEqual(['redis-1', 'redis-3'])
})
