import { execFileSync } from 'node:child_process'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test, vi } from 'vitest'
import { runs } from '../../unit/scripts/shells.js'
import { failOverWithWaitingWrite, logOf, roleOf, SOON, start, successorOf } from '../portable/cluster.js'

/** Puts BusyBox's shell and utilities first on the PATH, as in an Alpine image. */
const useBusyBox = () => {
  const folder = mkdtempSync(join(tmpdir(), 'busybox-'))
  execFileSync('busybox', ['--install', '-s', folder])
  vi.stubEnv('PATH', `${folder}:${process.env.PATH}`)
  onTestFinished(() => {
    vi.unstubAllEnvs()
    rmSync(folder, { recursive: true })
  })
}

const shells = process.env.ROUNDS === 'all' && runs('busybox', 'true') ? ['sh', 'BusyBox'] : ['sh']

test.each(shells)('under %s, the scripts handle a planned failover, a crash and a clean stop', async (shell) => {
  if (shell === 'BusyBox') useBusyBox()
  await using cluster = await start({ password: 'a "b" \\n $c #d', sentinelPassword: "it's another" })
  const first = cluster.master
  await cluster.command(first, 'SET', 'key', 'kept')

  const { write } = await failOverWithWaitingWrite(cluster)
  expect(await write).toMatch(/Connection is closed/)
  await expect.poll(() => roleOf(cluster, first), SOON).toBe('slave')
  await expect.poll(() => logOf(cluster.sentinels), SOON).toContain(`repointed ${first.host}:${first.port}`)
  const second = await successorOf(cluster, first)
  await cluster.waitHealthy({ hurry: true })
  await expect.poll(() => cluster.command(second, 'INFO', 'stats'), SOON).toContain('sync_full:0')

  await cluster.kill(second)
  await cluster.start(second)
  expect(await second.log()).toMatch(/for a failover: OK.*starting as a replica/s)
  const third = await successorOf(cluster, second)
  await cluster.waitHealthy({ hurry: true })

  await cluster.stop(third)
  expect(await third.log()).toContain('switched over to')
  await cluster.start(third)
  await expect
    .poll(() => cluster.command(third, 'CONFIG', 'GET', 'replica-priority'), SOON)
    .toEqual(['replica-priority', '100'])
  for (const node of cluster.nodes)
    await expect.poll(() => cluster.command(node, 'MGET', 'key', 'waiting'), SOON).toEqual(['kept', null])
})
