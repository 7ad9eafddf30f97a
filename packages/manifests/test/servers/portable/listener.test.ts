import { spawnSync } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { readFile, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { expect, onTestFinished, test, vi } from 'vitest'
import { Servers } from '../../../../client/test/servers/cli/servers.js'
import type { ServerProcess } from '../../../../e2e/src/clusters/local/server-process.js'
import { fields } from '../../../../e2e/src/clusters/observe.js'
import { SCRIPTS } from '../../unit/scripts/shells.js'
import { SOON, start } from './cluster.js'

const timingOf = async (sentinel: ServerProcess) => fields(await sentinel.ask('SENTINEL', 'DEBUG'))

const listenerIds = async (sentinel: ServerProcess) =>
  String(await sentinel.ask('CLIENT', 'LIST')).match(/^id=\d+(?= .* name=switchmaster-hook )/gm) ?? []

/** Kills the sentinel's scripts whose command line matches. */
const killScripts = (sentinel: ServerProcess, pattern: RegExp) => {
  for (const pid of sentinel.scriptPids())
    try {
      if (pattern.test(readFileSync(`/proc/${pid}/cmdline`, 'utf8'))) process.kill(pid, 'SIGKILL')
    } catch {
      // It has ended by itself.
    }
}

test('a killed listener comes back each time, restores the election timeout, and ends with its sentinel', async (ctx) => {
  if (process.platform !== 'linux') ctx.skip('needs /proc')
  await using cluster = await start({ replicas: 0, sentinels: 1, sentinelPassword: 'secret' })
  const sentinel = cluster.sentinels[0] as ServerProcess
  for (const victims of [/hook-listener\.sh/, /SUBSCRIBE/, /hook-listener\.sh|-cli/]) {
    await expect.poll(() => listenerIds(sentinel), SOON).toHaveLength(1)
    const before = await listenerIds(sentinel)
    await sentinel.ask('SENTINEL', 'DEBUG', 'ELECTION-TIMEOUT', 2000)
    killScripts(sentinel, victims)
    await expect.poll(() => listenerIds(sentinel), SOON).toEqual([expect.not.stringMatching(`^${before}$`)])
    await expect.poll(() => timingOf(sentinel), SOON).toMatchObject({ 'ELECTION-TIMEOUT': '10000' })
  }
  expect(await sentinel.log()).toContain('the listener has died')
  await cluster.kill(sentinel)
  await expect.poll(() => sentinel.scriptPids(), SOON).toEqual([])
})

test('elections are short only while a master is down', async () => {
  await using cluster = await start({ replicas: 0, sentinels: 1, downAfterMs: 1000 })
  const sentinel = cluster.sentinels[0] as ServerProcess
  await cluster.pause(cluster.master)
  await expect.poll(() => timingOf(sentinel), SOON).toMatchObject({ 'ELECTION-TIMEOUT': '2000' })
  await cluster.resume(cluster.master)
  await expect.poll(() => timingOf(sentinel), SOON).toMatchObject({ 'ELECTION-TIMEOUT': '10000' })
})

test("the harness leaves the listener's period of INFO in place", async () => {
  await using cluster = await start()
  for (const sentinel of cluster.sentinels as ServerProcess[])
    expect(await timingOf(sentinel)).toMatchObject({ 'INFO-PERIOD': '1000' })
})

test.for([
  ['with the listener', 'true'],
  ['without the hook', 'false'],
  ['with the hook as its notification script', undefined],
] as const)('a sentinel reads the offsets every second %s', async ([, hook]) => {
  await using servers = new Servers()
  vi.stubEnv('FAILOVER_HOOK', hook)
  onTestFinished(() => void vi.unstubAllEnvs())
  const master = await servers.reserve('master', 0)
  const config = `sentinel monitor mymaster ${master.host} ${master.port} 1
    ${hook ? '' : `sentinel notification-script mymaster ${SCRIPTS}failover-hook.sh`}`
  const listener = hook && `${SCRIPTS}hook-listener.sh`
  const sentinel = await servers.start({ name: 'sentinel', kind: 'sentinel', host: 0, login: {}, config, listener })
  await expect.poll(() => timingOf(sentinel), SOON).toMatchObject({ 'INFO-PERIOD': '1000' })
})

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
