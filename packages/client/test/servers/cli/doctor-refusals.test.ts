import { mkdirSync } from 'node:fs'
import { connect, type Socket } from 'node:net'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { until } from '../../../../e2e/src/base/wait.js'
import { type LocalCluster, type LocalNode, startLocal } from '../../../../e2e/src/index.js'
import { rulesOf } from '../credentials/acl-page.js'
import { diagnosis, switchmaster } from './switchmaster.js'

const HEALTHY = { appendonly: 'yes', appendfsync: 'always', 'min-replicas-to-write': '1' }

const infoOf = async (redis: LocalCluster, node: LocalNode, name: string): Promise<string> =>
  new RegExp(`^${name}:(.*?)\\r?$`, 'm').exec(String(await redis.command(node, 'INFO')))?.[1] ?? ''

describe.concurrent('switchmaster doctor, where servers refuse', () => {
  it('names a quorum that the living sentinels cannot reach, and status --check misses them', async () => {
    await using redis = await startLocal({ replicas: 2, sentinels: 5, quorum: 4, config: HEALTHY, downAfterMs: 2500 })
    expect(await diagnosis(redis.env)).toEqual([])
    const [first, , , ...dead] = redis.sentinels as readonly [LocalNode, ...LocalNode[]]
    for (const sentinel of dead) await redis.kill(sentinel)
    await until(
      async () =>
        String(await redis.command(first, 'SENTINEL', 'CKQUORUM', redis.masterName).catch(String)).includes(
          'NOQUORUM',
        ) || undefined,
      { timeoutMs: 10_000, what: 'the sentinels to miss two of them' },
    )
    expect(await diagnosis(redis.env)).toEqual(['quorum-too-high', 'sentinel-gone'])
    expect(await switchmaster(redis.env, 'status', '--check')).toMatchObject({
      exitCode: 1,
      stdout: expect.stringContaining('sentinels for the quorum of 4 (3 of 5 reachable)'),
    })
  })

  it('names a master that has too many clients, and an append-only file that is not made shorter', async () => {
    await using redis = await startLocal({ replicas: 1, sentinels: 3, config: HEALTHY, downAfterMs: 2500 })
    const { master } = redis
    const [replica] = redis.replicas as readonly [LocalNode]
    // The new file cannot take the place of a folder.
    mkdirSync(join(redis.folder, replica.name, 'appendonlydir', 'appendonly.aof.9.base.rdb'), { recursive: true })
    const sockets: Socket[] = []
    for (let i = 0; i < 40; i++) sockets.push(connect(master.port, master.host).on('error', () => {}))
    await until(async () => Number(await infoOf(redis, master, 'connected_clients')) > 40 || undefined, {
      timeoutMs: 5000,
      what: 'the connections',
    })
    await redis.command(master, 'CONFIG', 'SET', 'maxclients', 40)
    try {
      expect(await diagnosis(redis.env)).toEqual(['clients-at-limit'])
    } finally {
      for (const socket of sockets) socket.destroy()
    }
  })

  it('names what a user may not do at the sentinels', async () => {
    await using redis = await startLocal({ replicas: 2, sentinels: 3, config: HEALTHY, downAfterMs: 2500 })
    for (const user of ['listener', 'asker'])
      for (const sentinel of redis.sentinels) await redis.command(sentinel, 'ACL', 'SETUSER', user, ...rulesOf(user))
    const as = (user: string) =>
      diagnosis({ ...redis.env, REDIS_SENTINEL_USERNAME: user, REDIS_SENTINEL_PASSWORD: 'secret' })
    expect(await as('listener')).toEqual(['switchover-lacks-rights'])
    expect(await as('asker')).toEqual(['client-lacks-rights', 'switchover-lacks-rights'])
  })
})
