import { execFile } from 'node:child_process'
import { cpSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import type { LocalCluster } from '../../../../../e2e/src/index.js'
import { start } from '../cluster.js'
import { EXAMPLE } from '../configured.js'

const LOGIN = { password: 'a "b" $c', sentinelPassword: 'other' }

/** Installs the example as on a machine, with the TLS settings of the cluster. */
const install = (cluster: LocalCluster) => {
  const [example, folder] = [join(cluster.folder, 'example'), join(cluster.folder, 'the backups')]
  cpSync(EXAMPLE, example, { recursive: true })
  const tls = readFileSync(join(cluster.folder, cluster.master.name, 'redis.conf'), 'utf8').match(/^tls-.*/gm) ?? []
  writeFileSync(join(example, 'redis.conf'), tls.join('\n'), { flag: 'a' })
  const backup = (more: NodeJS.ProcessEnv = {}) => {
    const env = {
      PATH: process.env.PATH,
      REDIS_SENTINELS: cluster.sentinels.map(({ host, port }) => `${host}:${port}`).join(),
      REDIS_PASSWORD: LOGIN.password,
      REDIS_SENTINEL_PASSWORD: LOGIN.sentinelPassword,
      ...more,
    }
    return new Promise((resolve) => {
      execFile('sh', [join(example, 'backup.sh'), folder], { env }, (error, stdout, stderr) =>
        resolve(`${error?.code ?? 0} ${stdout}${stderr}`),
      )
    })
  }
  const write = async (...command: [string, ...string[]]) => {
    await cluster.command(cluster.master, ...command)
    await cluster.command(cluster.master, 'WAIT', 2, 5000)
  }
  return { example, folder, backup, write, kept: () => readdirSync(folder).sort() }
}

test.for([false, 'mutual'] as const)('a backup is taken from a replica, and the oldest goes (TLS: %s)', async (tls) => {
  await using cluster = await start({ ...LOGIN, tls })
  const { folder, backup, write, kept } = install(cluster)
  expect(await backup()).toMatch(/^0 .*nothing to back up yet/)
  expect(kept()).toEqual([])
  for (const year of [2001, 2002]) writeFileSync(join(folder, `redis-${year}0101T000000Z.rdb`), 'an old one')
  await write('SET', 'key', 'value')
  const resyncs = async () => /sync_full:\d+/.exec(String(await cluster.command(cluster.master, 'INFO', 'stats')))?.[0]
  const before = await resyncs()

  expect(await backup({ KEEP: '2' })).toMatch(/^0 .*backed up .*, 1 keys\n$/)

  expect(await resyncs()).toBe(before)
  expect(kept()).toEqual(['redis-20020101T000000Z.rdb', expect.stringMatching(/^redis-\d{8}T\d{6}Z\.rdb$/)])
})

test('a backup stays if the next copy is partial or empty, or no replica is in sync', async () => {
  await using cluster = await start(LOGIN)
  const { example, backup, write, kept } = install(cluster)
  await write('SET', 'key', 'value')
  expect(await backup()).toMatch(/^0 /)
  const good = kept()
  const fails = async (reason: string, env = {}) => {
    expect(await backup({ KEEP: '1', ...env })).toMatch(new RegExp(`^1 .*${reason}`))
    expect(kept()).toEqual(good)
  }

  const cli = join(example, 'truncating-cli')
  const script = 'redis-cli "$@" || exit\ncase $* in *--rdb*) for file; do :; done; truncate -s -12 "$file" ;; esac'
  writeFileSync(cli, `#!/bin/sh\n${script}\n`, { mode: 0o755 })
  await fails('failed verification', { SWITCHMASTER_CLI: cli })
  await fails('KEEP is', { KEEP: '0' })
  await write('FLUSHALL')
  await fails('is empty')
  await Promise.all(cluster.replicas.map((replica) => cluster.kill(replica)))
  await fails('no replica is in sync')
})
