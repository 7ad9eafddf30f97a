import { spawnSync } from 'node:child_process'
import { readFile, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { Servers } from '../../../../client/test/servers/cli/servers.js'
import type { ServerProcess } from '../../../../e2e/src/clusters/local/server-process.js'
import { SCRIPTS } from '../../unit/scripts/shells.js'
import { SOON, start } from './cluster.js'

test('the listener follows a new password and a new master name, and ends with its sentinel', async () => {
  await using cluster = await start({ replicas: 0, sentinels: 1, sentinelPassword: 'first' })
  const sentinel = cluster.sentinels[0] as ServerProcess
  expect(await sentinel.ask('SENTINEL', 'MASTER', 'mymaster')).not.toContain('notification-script')
  await sentinel.ask('ACL', 'SETUSER', 'default', 'resetpass', '>second')
  await sentinel.ask('SENTINEL', 'CONFIG', 'SET', 'sentinel-pass', 'second')
  await sentinel.ask('CLIENT', 'KILL', 'TYPE', 'pubsub')
  await expect.poll(() => sentinel.log(), SOON).toMatch(/(listener: listening.*){2}/s)
  const named = async () => String(await sentinel.ask('CLIENT', 'LIST')).match(/name=switchmaster-hook /g)
  await expect.poll(named, SOON).toHaveLength(1)

  const hook = join(cluster.folder, 'scripts/failover-hook.sh')
  await writeFile(hook, 'printf "%s|" "$@" >>"$0.log"\n')
  const { host, port } = cluster.master
  await sentinel.ask('SENTINEL', 'MONITOR', '$(a)*', host, port, 1)
  await expect
    .poll(() => readFile(`${hook}.log`, 'utf8'), SOON)
    .toContain(`+monitor|master $(a)* ${host} ${port} quorum 1|`)
  await cluster.kill(sentinel)
  await expect.poll(() => sentinel.scriptPids(), SOON).toEqual([])
})

test('of many failed masters, the hook leads no failover, and checks each result', async () => {
  await using cluster = await start({ replicas: 1, sentinels: 1 })
  const sentinel = cluster.sentinels[0] as ServerProcess
  const hook = join(cluster.folder, 'scripts/failover-hook.sh')
  await writeFile(hook, '[ $1 = +monitor ] || echo "$1" >>"$0.log"\n')
  const { host, port } = cluster.master
  await cluster.killWithScripts(cluster.master)
  for (const name of ['a', 'b']) await sentinel.ask('SENTINEL', 'MONITOR', name, host, port, 1)
  for (const name of ['a', 'b', 'mymaster']) {
    await sentinel.ask('SENTINEL', 'SET', name, 'down-after-milliseconds', 1000)
    await expect.poll(() => sentinel.log(), SOON).toContain(`+elected-leader master ${name} `)
  }
  await expect.poll(() => readFile(`${hook}.log`, 'utf8'), SOON).toMatch(/^(\+elected-leader\n){2}\+switch-master\n/)
})

test('a listener that the sentinel refuses says why', async () => {
  await using cluster = await start({ replicas: 0, sentinels: 1 })
  const sentinel = cluster.sentinels[0] as ServerProcess
  await sentinel.ask('ACL', 'SETUSER', 'default', 'resetchannels')
  await expect.poll(() => sentinel.log(), SOON).toMatch(/ERROR: the failover hook does not run.*NOPERM/)
})

test.each([
  ['a missing file', undefined, 'true', 'with a readable file'],
  ['a daemon', 'daemonize yes', 'true', 'Set daemonize no'],
  ['a misspelled switch', '', 'off', 'Set it to true or false'],
])('the listener refuses %s', async (_, conf, FAILOVER_HOOK, remedy) => {
  await using servers = new Servers()
  const file = join(servers.folder, 'sentinel.conf')
  if (conf !== undefined) await writeFile(file, conf)
  const env = { PATH: process.env.PATH, FAILOVER_HOOK }
  const result = spawnSync('sh', [`${SCRIPTS}hook-listener.sh`, 'echo', file], { env, encoding: 'utf8' })
  expect(result).toMatchObject({ status: 2, stdout: '', stderr: expect.stringContaining(remedy) })
})
