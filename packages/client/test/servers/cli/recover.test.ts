import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { openLink } from '../../../../e2e/src/clusters/link.js'
import type { ServerProcess } from '../../../../e2e/src/clusters/local/server-process.js'
import { type LocalCluster, type LocalNode, startLocal } from '../../../../e2e/src/index.js'
import { atNight } from '../../../../e2e/test/rounds.js'
import { asRecord, asRecords } from '../../../src/sentinels/answer.js'
import { switchmaster } from './switchmaster.js'

const SOON = { timeout: 15_000 }

type Three = readonly [LocalNode, LocalNode, LocalNode]

const at = ({ host, port }: LocalNode): string => `${host}:${port}`

const recover = (cluster: LocalCluster, ...flags: string[]) =>
  switchmaster(
    { ...cluster.env, REDIS_SENTINELS: cluster.sentinels.map(at).join() },
    'recover',
    '--timeout',
    '9s',
    ...flags,
  )

const recordOf = async (cluster: LocalCluster, sentinel: LocalNode) =>
  asRecord(await cluster.command(sentinel, 'SENTINEL', 'MASTER', 'mymaster'))

const peersOf = async (cluster: LocalCluster, sentinel: LocalNode) =>
  asRecords(await cluster.command(sentinel, 'SENTINEL', 'SENTINELS', 'mymaster')).map(({ runid }) => runid)

const confOf = (cluster: LocalCluster, { name }: LocalNode): string =>
  readFileSync(join(cluster.folder, name, 'redis.conf'), 'utf8')

const write = async (cluster: LocalCluster, key: string, replicas: number): Promise<void> => {
  await cluster.command(cluster.master, 'SET', key, 1)
  expect(await cluster.command(cluster.master, 'WAIT', replicas, 5000)).toBeGreaterThanOrEqual(replicas)
}

/** Kills these servers, and waits until the last sentinel has noticed that the master is gone. */
const lose = async (cluster: LocalCluster, servers: readonly LocalNode[]): Promise<void> => {
  for (const server of servers) await cluster.kill(server)
  const last = cluster.sentinels.at(-1) as LocalNode
  await expect.poll(async () => (await recordOf(cluster, last)).flags, SOON).toContain('s_down')
}

it('with one sentinel left, promotes the replica with the most data, and only when told to', async () => {
  await using cluster = await startLocal({ tls: true, password: 'a', sentinelPassword: 'b' })
  const [master, behind, ahead] = cluster.nodes as Three
  const [first, second, last] = cluster.sentinels as Three
  await write(cluster, 'early', 2)
  expect(await recover(cluster)).toMatchObject({ exitCode: 0, stdout: expect.stringContaining('nothing to recover') })
  expect(await recover(cluster, '--accept-data-loss')).toMatchObject({ exitCode: 1 })
  expect(await recordOf(cluster, last)).toMatchObject({ 'config-epoch': '0' })

  await cluster.command(behind, 'CONFIG', 'SET', 'masterauth', 'wrong')
  await cluster.command(behind, 'CLIENT', 'KILL', 'TYPE', 'master')
  await write(cluster, 'late', 1)
  await lose(cluster, [first, second, master])
  await cluster.command(behind, 'CONFIG', 'SET', 'masterauth', 'a')
  const peers = await peersOf(cluster, last)
  const shown = await recover(cluster)
  expect(shown).toMatchObject({ exitCode: 1, stderr: '' })
  expect(shown.stdout).toMatch(new RegExp(`${at(ahead)} +running.*\n${at(behind)} +running.*\n${at(master)} +missing`))
  expect(await recordOf(cluster, last)).toMatchObject({ 'config-epoch': '0' })

  const began = Date.now() / 1000
  expect(await recover(cluster, '--accept-data-loss')).toMatchObject({ exitCode: 0 })
  const record = await recordOf(cluster, last)
  expect(record.port).toBe(String(ahead.port))
  expect(Number(record['config-epoch'])).toBeGreaterThanOrEqual(began)
  expect(await peersOf(cluster, last)).toEqual(peers)
  expect(confOf(cluster, ahead)).not.toMatch(/^replicaof/m)
  expect(confOf(cluster, behind)).toContain(`replicaof ${ahead.host} ${ahead.port}`)
  await expect.poll(() => cluster.command(behind, 'GET', 'late'), SOON).toBe('1')

  // The returning majority remembers the old master, and has to give way.
  for (const sentinel of [first, second]) await cluster.start(sentinel)
  for (const sentinel of [first, second])
    await expect.poll(async () => (await recordOf(cluster, sentinel)).port, SOON).toBe(String(ahead.port))
})

it('rebuilt sentinels name the new master, and learn no peer that does not exist', async () => {
  await using cluster = await startLocal()
  const [master, replica, survivor] = cluster.nodes as Three
  const rebuilt = cluster.sentinels.slice(0, 2)
  await write(cluster, 'key', 2)
  await lose(cluster, [...rebuilt, replica, master])
  for (const sentinel of rebuilt) await cluster.start(sentinel, { asNew: true })

  expect(await recover(cluster, '--accept-data-loss')).toMatchObject({ exitCode: 0 })
  const ids = await Promise.all(cluster.sentinels.map((sentinel) => cluster.command(sentinel, 'SENTINEL', 'MYID')))
  for (const sentinel of rebuilt) {
    expect(await recordOf(cluster, sentinel)).toMatchObject({ port: String(survivor.port) })
    expect(ids).toEqual(expect.arrayContaining(await peersOf(cluster, sentinel)))
  }
})

it('a lone sentinel names the new master, and keeps its replicas and no made-up peer', async () => {
  await using cluster = await startLocal({ sentinels: 1, replicas: 1 })
  const [master, replica] = cluster.nodes as Three
  const [sentinel] = cluster.sentinels as Three
  await write(cluster, 'key', 1)
  await cluster.command(sentinel, 'SENTINEL', 'SET', 'mymaster', 'quorum', 2)
  await lose(cluster, [master])
  expect(await recover(cluster, '--accept-data-loss')).toMatchObject({ exitCode: 0 })
  expect(await recordOf(cluster, sentinel)).toMatchObject({
    port: String(replica.port),
    'num-slaves': '1',
    'num-other-sentinels': '0',
  })
  expect(confOf(cluster, sentinel)).not.toContain('known-sentinel')
})

it.each(atNight('is slow to start'))('keeps the sentinels from replacing a waiting node that %s', async () => {
  await using cluster = await startLocal({ config: { appendonly: 'yes' }, failoverTimeoutMs: 2000, downAfterMs: 1200 })
  const [master, other, best] = cluster.nodes as Three
  const [sentinel] = cluster.sentinels as Three
  await write(cluster, 'key', 2)
  await cluster.command(other, 'CONFIG', 'SET', 'replica-priority', 0)
  await cluster.stop(best)
  await lose(cluster, [master])
  const board = await openLink((sentinel as ServerProcess).linkOptions)
  using _ = { [Symbol.dispose]: () => board.disconnect() }
  const later = Math.ceil(Date.now() / 1000) + 60
  await board.call('CLIENT', 'SETNAME', `switchmaster-waiting,${at(best)},data,${later},slave,${later},b,1,mymaster`)
  expect((await switchmaster(cluster.env, 'status')).stdout).toContain(`waits for  ${at(master)}`)

  const recovery = recover(cluster, '--accept-data-loss')
  await expect.poll(() => board.call('CLIENT', 'LIST'), SOON).toContain(`name=switchmaster-recover,${at(best)} `)
  await cluster.command(other, 'CONFIG', 'SET', 'replica-priority', 100)
  // That is longer than one vote holds the sentinels back.
  await expect.poll(async () => Number((await recordOf(cluster, sentinel))['o-down-time']), SOON).toBeGreaterThan(6000)
  await cluster.start(best)
  expect(await recovery).toMatchObject({ exitCode: 0, stdout: expect.stringContaining(`Recovered: ${at(best)}`) })
  expect(await recordOf(cluster, sentinel)).toMatchObject({ port: String(best.port) })
  expect(await cluster.command(other, 'ROLE')).toContain(best.port)
})

it('says what to do without a sentinel', async () => {
  await using cluster = await startLocal({ sentinels: 1, replicas: 0 })
  await cluster.kill(cluster.sentinels[0] as LocalNode)
  expect(await recover(cluster, '--accept-data-loss')).toMatchObject({
    exitCode: 1,
    stdout: expect.stringContaining('needs one running sentinel'),
  })
})
