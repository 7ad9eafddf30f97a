import { readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { Redis } from '../../../../../client/dist/import.mjs'
import { switchmaster } from '../../../../../client/test/servers/cli/switchmaster.js'
import type { ServerProcess } from '../../../../../e2e/src/clusters/local/server-process.js'
import { type LocalCluster, type LocalNode, startLocal } from '../../../../../e2e/src/index.js'
import { roleOf, SOON } from '../cluster.js'

const SLOW = { timeout: 180_000 }

type Three = readonly [LocalNode, LocalNode, LocalNode]

const at = ({ host, port }: LocalNode): string => `${host}:${port}`

const run = (cluster: LocalCluster, ...args: string[]) =>
  switchmaster({ ...cluster.env, REDIS_SENTINELS: cluster.sentinels.map(at).join() }, ...args, '--timeout', '9s')

/** The first two machines are lost. If the third has restarted, its node waits, and `started` resolves when it listens. */
const loseTwoMachines = async (cluster: LocalCluster, hasRestarted: boolean) => {
  const [master, replica, survivor] = cluster.nodes as Three
  await cluster.command(master, 'SET', 'kept', 1)
  await cluster.command(master, 'WAIT', 2, 5000)
  if (hasRestarted) {
    await cluster.killWithScripts(survivor)
    await cluster.command(master, 'SET', 'lost', 1)
    await cluster.command(master, 'WAIT', 1, 5000)
  }
  for (const server of [...cluster.sentinels.slice(0, 2), replica, master]) await cluster.killWithScripts(server)
  const started = hasRestarted ? cluster.start(survivor) : undefined
  started?.catch(() => {})
  await expect
    .poll(async () => (await run(cluster, 'recover')).stdout, SOON)
    .toMatch(new RegExp(`${at(survivor)} +${hasRestarted ? 'waiting' : 'running'} +complete.*--accept-data-loss`, 's'))
  return { started }
}

/** A new machine at the same address, with MASTER set to this node. */
const rebuild = async (cluster: LocalCluster, node: LocalNode, master: LocalNode): Promise<void> => {
  for (const server of cluster.serversOnMachine(node).toReversed()) {
    const folder = join(cluster.folder, server.name)
    for (const name of readdirSync(folder)) rmSync(join(folder, name), { recursive: true })
    ;(server as ServerProcess).renew()
    const file = join(folder, 'redis.conf')
    const address = `${master.host} ${master.port}`
    const conf = readFileSync(file, 'utf8').replace(/^replicaof .*\n/m, '')
    const role = node === master ? '' : `replicaof ${address}\n`
    writeFileSync(
      file,
      server === node ? `${conf}\n${role}` : conf.replace(/(monitor mymaster) \S+ \d+/, `$1 ${address}`),
    )
    await cluster.start(server)
  }
}

test.for([
  ['kept running', false],
  ['has restarted', true],
] as const)('the runbook brings back a cluster whose last machine %s', SLOW, async ([, hasRestarted]) => {
  await using cluster = await startLocal({ recommended: true, password: 'a', sentinelPassword: 'b' })
  const [master, replica, survivor] = cluster.nodes as Three
  await using application = new Redis({
    sentinels: cluster.sentinels.map(({ host, port }) => ({ host, port })),
    password: 'a',
    sentinelPassword: 'b',
    durable: true,
  }).on('error', () => {})
  await application.ping()
  const { started } = await loseTwoMachines(cluster, hasRestarted)
  if (hasRestarted) {
    const { stdout } = await run(cluster, 'status')
    for (const node of [master, replica]) expect(stdout).toContain(`waits for  ${at(node)}`)
  }

  expect(await run(cluster, 'recover', '--accept-data-loss')).toMatchObject({
    exitCode: 0,
    stdout: expect.stringContaining('refuses writes until a replica'),
  })
  await started
  expect(await roleOf(cluster, survivor)).toBe('master')

  for (const node of [master, replica]) await rebuild(cluster, node, survivor)
  await expect.poll(() => application.set('new', 1), SOON).toBe('OK')
  for (const sentinel of cluster.sentinels) {
    await cluster.command(sentinel, 'SENTINEL', 'RESET', 'mymaster')
    await expect.poll(() => cluster.command(sentinel, 'SENTINEL', 'CKQUORUM', 'mymaster'), SOON).toMatch(/^OK 3 /)
  }
  await expect.poll(async () => (await run(cluster, 'status', '--ready')).stdout, SOON).toBe('ready\n')
  expect((await run(cluster, 'status')).stdout).toContain('3 of 3 sentinels reachable')

  // Failovers work again, at an epoch beyond the Unix time.
  await cluster.killWithScripts(survivor)
  await expect.poll(async () => (await cluster.findMaster()).name, SOON).not.toBe(survivor.name)
  await expect.poll(() => cluster.command(cluster.master, 'MGET', 'kept', 'new'), SOON).toEqual(['1', '1'])
})

test('machines that return after a recovery keep their files aside, and follow the new master', SLOW, async () => {
  await using cluster = await startLocal({ recommended: true })
  const [master, replica, survivor] = cluster.nodes as Three
  const { started } = await loseTwoMachines(cluster, true)
  expect(await run(cluster, 'recover', '--accept-data-loss')).toMatchObject({ exitCode: 0 })
  await started

  await Promise.all(
    [master, replica].flatMap((node) => cluster.serversOnMachine(node)).map((one) => cluster.start(one)),
  )
  await cluster.waitHealthy({ hurry: true })
  expect(cluster.master).toBe(survivor)
  for (const node of [master, replica]) {
    expect(await cluster.command(node, 'MGET', 'kept', 'lost')).toEqual(['1', null])
    const aside = join(cluster.folder, node.name, 'superseded')
    const files = readdirSync(aside, { recursive: true, withFileTypes: true }).filter((entry) => entry.isFile())
    expect(files.map(({ parentPath, name }) => readFileSync(join(parentPath, name), 'utf8')).join()).toContain('lost')
  }
})

test('recover works after the lost machines were rebuilt with the old MASTER', SLOW, async () => {
  await using cluster = await startLocal({ recommended: true })
  const [master, replica, survivor] = cluster.nodes as Three
  const { started } = await loseTwoMachines(cluster, true)
  const rebuilt = Promise.all([master, replica].map((node) => rebuild(cluster, node, master)))
  rebuilt.catch(() => {})
  await expect
    .poll(async () => (await run(cluster, 'recover')).stdout, SOON)
    .toMatch(new RegExp(`${at(survivor)} +waiting +complete.*\n.* empty .*\n.* empty `))

  expect(await run(cluster, 'recover', '--accept-data-loss')).toMatchObject({ exitCode: 0 })
  await Promise.all([started, rebuilt])
  for (const node of cluster.nodes) await expect.poll(() => cluster.command(node, 'GET', 'kept'), SOON).toBe('1')
  await expect.poll(() => cluster.command(survivor, 'SET', 'new', 1), SOON).toBe('OK')
})
