import { readdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { Redis } from '@switchmaster/client'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { accountFor } from '../../../../e2e/src/checks/writers/lost-writes.js'
import { isPromotion, type LocalCluster, readFinalState, startLocal, startWriters } from '../../../../e2e/src/index.js'
import { switchmaster } from '../cli/switchmaster.js'
import { errorsOf, optionsFor } from '../support.js'

const PASSWORD = 'data-secret'

describe('the client, the command line and the harness', () => {
  let cluster: LocalCluster
  let redis: Redis
  const master = () => `${cluster.master.host}:${cluster.master.port}`

  beforeAll(async () => {
    cluster = await startLocal({ replicas: 2, sentinels: 3, downAfterMs: 3000, password: PASSWORD, network: 'proxied' })
    redis = new Redis(optionsFor(cluster, { password: PASSWORD }))
    errorsOf(redis)
  })
  afterAll(async () => {
    await redis?.close()
    await cluster?.close()
  })

  const writing = (key: string) => startWriters({ count: 2, write: (id) => redis.rpush(key, id).then(() => undefined) })

  it('runs transactions, scripts and durable writes', async () => {
    expect(await redis.multi().set('n', 1).incr('n').exec()).toEqual([
      [null, 'OK'],
      [null, 2],
    ])
    expect(await redis.eval("return redis.call('INCR', KEYS[1])", 1, 'n')).toBe(3)
    expect(await redis.durable({ replicas: 2, timeoutMs: 10_000 }).incr('n')).toBe(4)
  })

  it('reports the cluster with the version of the server', async () => {
    const info = await redis.info('server')
    const [, version] = /valkey_version:(\S+)/.exec(info) ?? /redis_version:(\S+)/.exec(info) ?? []
    const { stdout, exitCode } = await switchmaster(cluster.env, 'status', '--json', '--check', '--timeout', '9000')
    const up = { state: 'up', version }
    expect(JSON.parse(stdout)).toMatchObject({ master: up, replicas: [up, up], sentinels: [up, up, up] })
    expect(exitCode).toBe(0)
    expect((await switchmaster(cluster.env, 'master')).stdout).toBe(`${master()}\n`)
  })

  it('loses and rejects no write in a switchover', async () => {
    const old = master()
    const writers = writing('planned')
    await writers.acknowledge(100)
    const { exitCode, stderr } = await switchmaster(cluster.env, 'switchover')
    await writers.acknowledge(100)
    const history = await writers.stop()
    expect(exitCode, stderr).toBe(0)
    await cluster.waitHealthy({ hurry: true, timeoutMs: 60_000 })
    expect(master()).not.toBe(old)
    expect(history.ops.filter(({ outcome }) => outcome !== 'ok')).toEqual([])
    expect(accountFor(history, await readFinalState(cluster, 'planned'))).toMatchObject({ lost: [], unexpected: [] })
  })

  it('writes and receives messages again after the master is killed, and the cluster heals', async () => {
    await using subscriber = redis.duplicate()
    errorsOf(subscriber)
    await subscriber.subscribe('news')
    const old = cluster.master
    const since = performance.now()
    await cluster.kill(old)
    await cluster.events.waitFor(isPromotion, { since, timeoutMs: 30_000 })
    expect(await redis.incr('n')).toBe(5)
    await expect.poll(() => redis.publish('news', 'back'), { timeout: 20_000 }).toBe(1)
    await cluster.start(old)
    await cluster.waitHealthy({ hurry: true, timeoutMs: 60_000 })
    expect(cluster.master).not.toBe(old)
  })
})

it('exec gives redis-cli the user, the password and the certificates from every source', async () => {
  await using cluster = await startLocal({ replicas: 0, sentinels: 1, password: PASSWORD, tls: 'mutual' })
  await cluster.command(cluster.master, 'ACL', 'SETUSER', 'app', 'on', '>app-secret', '+@all')
  const file = (name: string, text = '') => {
    writeFileSync(join(cluster.folder, name), text)
    return join(cluster.folder, name)
  }
  const { REDIS_TLS_CA, REDIS_TLS_CERT, REDIS_TLS_KEY } = cluster.env
  const sentinels = { REDIS_SENTINELS: cluster.sentinelList }
  const tlsFiles = {
    REDIS_TLS_CA_FILE: file('ca', REDIS_TLS_CA),
    REDIS_TLS_CERT_FILE: file('cert', REDIS_TLS_CERT),
    REDIS_TLS_KEY_FILE: file('key', REDIS_TLS_KEY),
  }
  const whoAmI = async (env: Record<string, string>) => {
    const command = ['redis-cli', '-h', '{host}', '-p', '{port}', 'ACL', 'WHOAMI']
    const own = { PATH: process.env.PATH ?? '', TMPDIR: cluster.folder }
    const { stdout, stderr } = await switchmaster({ ...own, ...env }, 'exec', '--timeout', '9000', '--', ...command)
    return stdout + stderr
  }
  expect(await whoAmI(cluster.env)).toBe('default\n')
  const fromFiles = { REDIS_USERNAME: 'app', REDIS_PASSWORD_FILE: file('password', 'app-secret\n') }
  expect(await whoAmI({ ...sentinels, ...tlsFiles, ...fromFiles })).toBe('app\n')
  const REDIS_URL = `redis+sentinel://app:app-secret@${cluster.sentinelList}/mymaster`
  expect(await whoAmI({ REDIS_URL, ...tlsFiles })).toBe('app\n')
  expect(readdirSync(cluster.folder).filter((name) => name.startsWith('switchmaster-'))).toEqual([])
})
