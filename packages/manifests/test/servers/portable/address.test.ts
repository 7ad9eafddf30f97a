import { execFile } from 'node:child_process'
import { mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { expect, test } from 'vitest'
import { freePorts } from '../../../../e2e/src/clusters/local/ports.js'
import { start } from './cluster.js'

test("the supervisor refuses to start a new node with the master's address", async () => {
  await using cluster = await start()
  const { host, port } = cluster.master
  const cwd = join(cluster.folder, 'new')
  mkdirSync(cwd)
  writeFileSync(join(cwd, 'redis.conf'), `bind ${host}\nport ${await freePorts(host, 1)}\n`)
  const env = { PATH: process.env.PATH, REDIS_SENTINELS: cluster.sentinelList, SWITCHMASTER_ADDRESS: `${host}:${port}` }
  const supervisor = join(cluster.folder, 'scripts/supervise.sh')

  await expect(promisify(execFile)(supervisor, ['redis.conf'], { cwd, env, timeout: 20_000 })).rejects.toMatchObject({
    code: 2,
    stdout: expect.stringContaining(`another server is running at ${host}:${port}`),
  })
})

test('a master switches over if its replicas announce host names, and the sentinels report addresses', async () => {
  await using cluster = await start({
    config: { 'replica-announce-ip': 'localhost' },
    sentinelConfig: { 'sentinel resolve-hostnames': 'yes' },
  })
  const { master } = cluster
  await cluster.stop(master)
  expect(await master.log()).toContain('switched over to 127.0.0.1:')
})
