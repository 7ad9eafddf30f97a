import { Redis } from '@switchmaster/client'
import { describe, expect, it } from 'vitest'
import { isPromotion, type LocalCluster, type LocalNode, startLocal } from '../../../../e2e/src/index.js'
import { FIXES } from '../../unit/cli/doctor-fixes.js'
import { switchmaster } from '../cli/switchmaster.js'
import { codesOf, findingsOf, follow, HEALTHY, paste, settled } from './advice.js'

const SECRETS = { password: `it's $ecret`, sentinelPassword: 'other secret' }

const start = (more: Parameters<typeof startLocal>[0] = {}) =>
  startLocal({ replicas: 2, sentinels: 3, downAfterMs: 5000, config: HEALTHY, ...more })

const envOf = (redis: LocalCluster) => ({ ...redis.env, REDIS_SENTINELS: redis.sentinelList })

const onAll = (redis: LocalCluster, servers: readonly LocalNode[], command: string, ...args: string[]) =>
  Promise.all(servers.map((server) => redis.command(server, command, ...args)))

/** The findings that can be about a sentinel without having a command of their own for one. */
const ALSO_AT_SENTINELS = ['not-reachable', 'clients-at-limit', 'no-answer', 'client-lacks-rights']

/** Every redis-cli command that doctor can print, with the kind of server that it is for. */
const printedCommands = (): Array<{ code: string; command: string; isForSentinel: boolean }> =>
  FIXES.filter(({ command }) => command.startsWith('redis-cli ')).flatMap(({ code, command, kind }) => {
    const isForSentinel =
      kind === 'sentinel' || / SENTINEL |INFO sentinel/.test(command) || code === 'sentinel-election-denied'
    const targets = ALSO_AT_SENTINELS.includes(code) ? [false, true] : [isForSentinel]
    return targets.map((target) => ({ code, command, isForSentinel: target }))
  })

describe.concurrent('doctor', () => {
  it('finds wrong settings, and its commands fix them as they are printed', async () => {
    await using redis = await start(SECRETS)
    const env = envOf(redis)
    const { master, masterName } = redis
    const [one, other] = redis.replicas as readonly [LocalNode, LocalNode]
    const [first, second, third] = redis.sentinels as readonly [LocalNode, LocalNode, LocalNode]
    expect(await findingsOf(env)).toEqual([])

    const [misspelt] = await findingsOf(env, '--name', 'mymastr')
    expect(misspelt).toMatchObject({ code: 'name-unknown', command: 'switchmaster doctor --name mymaster' })
    expect((await switchmaster(env, 'status', '--name', 'mymastr')).stderr).toContain("to 'mymaster'")

    await redis.command(master, 'CONFIG', 'SET', 'masterauth', '')
    await redis.command(master, 'CONFIG', 'SET', 'min-replicas-to-write', 0)
    await redis.command(master, 'CONFIG', 'SET', 'notify-keyspace-events', 'K$x')
    await redis.command(one, 'CONFIG', 'SET', 'masteruser', 'nobody')
    await redis.command(other, 'CONFIG', 'SET', 'maxmemory-policy', 'allkeys-lru')
    await redis.command(first, 'SENTINEL', 'SET', masterName, 'quorum', 4)
    await redis.command(second, 'SENTINEL', 'SET', masterName, 'down-after-milliseconds', 61_000)
    await redis.command(third, 'SENTINEL', 'REMOVE', masterName)
    const findings = await findingsOf(env)
    expect(codesOf(findings)).toEqual([
      'down-after-long',
      'eviction-differs',
      'keyspace-events-differ',
      'masterauth-missing',
      'masterauth-rejected',
      'min-replicas-missing',
      'name-unknown',
      'quorum-too-high',
    ])
    expect(JSON.stringify(findings)).not.toMatch(/ecret/)
    await follow(findings, env)
    await settled(env, [])

    await redis.command(one, 'CONFIG', 'SET', 'replica-priority', 0)
    await redis.pause(other)
    const frozen = (await findingsOf(env)).filter(({ code }) => code === 'no-promotable-replica')
    expect(frozen).toMatchObject([{ at: `${one.host}:${one.port}` }])
    await follow(frozen, env)
    expect(codesOf(await findingsOf(env))).not.toContain('no-promotable-replica')
  })

  it('finds ACLs that prevent a failover, and one happens after its commands', async () => {
    await using redis = await start({ ...SECRETS, downAfterMs: 3000 })
    const env = envOf(redis)
    const { sentinels, masterName } = redis
    const peersLogInAs = async (user: string, password: string) => {
      await onAll(redis, sentinels, 'SENTINEL', 'CONFIG', 'SET', 'sentinel-user', user)
      await onAll(redis, sentinels, 'SENTINEL', 'CONFIG', 'SET', 'sentinel-pass', password)
    }

    await peersLogInAs('default', 'wrong')
    await follow(await settled(env, ['majority-missing', ...sentinels.map(() => 'sentinel-peer-auth-fails')]), env)
    await settled(env, [])

    // This user may not even name its connection, so CLIENT LIST does not show it.
    await onAll(redis, sentinels, 'ACL', 'SETUSER', 'peer', 'on', '>p', '-@all', '+ping')
    await peersLogInAs('peer', 'p')
    await onAll(
      redis,
      redis.nodes,
      'ACL',
      'SETUSER',
      'watcher',
      'on',
      '>w',
      '&*',
      '+@pubsub',
      '+ping',
      '+info',
      '+client',
    )
    await onAll(redis, sentinels, 'SENTINEL', 'SET', masterName, 'auth-user', 'watcher', 'auth-pass', 'w')
    // Redis 6.2 keeps its connections when the credentials change.
    for (const node of redis.nodes) await redis.command(node, 'CLIENT', 'KILL', 'USER', 'default', 'TYPE', 'normal')
    const findings = await settled(env, [
      ...sentinels.map(() => 'sentinel-election-denied'),
      ...redis.nodes.map(() => 'sentinel-lacks-rights'),
    ])
    await follow(findings, env)
    await settled(env, [])
    await redis.kill(redis.master)
    await redis.events.waitFor(isPromotion, { timeoutMs: 30_000 })
  })

  it('advises only commands that this server accepts', async ({ expect }) => {
    await using redis = await start()
    const { master } = redis
    const [replica] = redis.replicas as readonly [LocalNode]
    const [first, , last] = redis.sentinels as readonly [LocalNode, LocalNode, LocalNode]
    const commands = printedCommands()
    expect(commands.length).toBeGreaterThan(50)
    // A failover changes the roles, so it is the last command; the other one that asks for it has the same text.
    const failover = commands.find(({ command }) => command.includes('SENTINEL FAILOVER')) as (typeof commands)[number]
    for (const { code, command, isForSentinel } of [
      ...commands.filter((one) => one.command !== failover.command),
      failover,
    ]) {
      const sentinel = command === failover.command ? first : last
      const { host, port } = isForSentinel ? sentinel : replica
      const text = command

        .replace(/-h NEW-NODE -p 6379 REPLICAOF .*/, '-h {host} -p {port} REPLICAOF MASTER-HOST MASTER-PORT')
        .replace('MONITOR {name} ITS-REAL-HOST {port}', 'MONITOR {name} MASTER-HOST MASTER-PORT')
        .replace('"127.0.0.1 ITS-REAL-HOST"', '"127.0.0.1"')
      const values: Record<string, string | number> = {
        ...{ host, port, sentinel_host: host, sentinel_port: port, 'ITS-REAL-HOST': host, 'ITS-REAL-PORT': port },
        ...{
          master_host: master.host,
          master_port: master.port,
          'MASTER-HOST': master.host,
          'MASTER-PORT': master.port,
        },
        ...{ name: redis.masterName, pattern: redis.masterName, quorum: 2, majority: 2, down_after: 5000, auth: '' },
        failover: 'failover-timeout 10000 parallel-syncs 10',
        ...{ user: 'default', peer_user: 'default', sentinel_user: 'default', rights: `'&*' '+client|list'` },
        ...{ replication_user: `''`, password: `''`, sentinel_password: `''`, events: 'KEA' },
        ...{ room: 300_000_000, enough: 2_000_000, maxmemory: 0, policy: 'noeviction', db: 1, list: 'held' },
        ...{
          followers: 1,
          priority: 100,
          setting: 'maxclients',
          limit: 1000,
          command: 'CONFIG',
          'ITS-NEW-NAME': 'CONFIG',
        },
      }
      const line = text.replaceAll(/\{(\w+)\}|[A-Z]+(?:-[A-Z]+)+/g, (word, key) => String(values[key ?? word] ?? word))
      expect(line).not.toContain('{')
      if (code === 'name-unknown') await redis.command(sentinel, 'SENTINEL', 'REMOVE', redis.masterName)
      if (/BGSAVE|BGREWRITEAOF|appendonly/.test(line))
        await expect
          .poll(() => redis.command(replica, 'INFO', 'persistence'), { timeout: 10_000 })
          .not.toMatch(/(bgsave_in_progress|rewrite_in_progress|rewrite_scheduled):1/)
      // This connection is older than the password, so it can remove that for the commands that follow.
      const admin = code === 'protected-mode' ? new Redis({ host, port }) : undefined
      await admin?.ping()
      await paste(line, {})
      await admin?.config('SET', 'requirepass', '').finally(() => admin.disconnect())
    }
  })
})
