import { Redis, type SwitchoverOptions, type SwitchoverProgress } from '@switchmaster/client'
import { Redis as Plain } from 'ioredis'
import { afterAll, beforeAll, beforeEach, expect, it } from 'vitest'
import { until } from '../../../../e2e/src/base/wait.js'
import { type LocalCluster, type LocalNode, startLocal } from '../../../../e2e/src/index.js'
import { codeOf, errorsOf, optionsFor, placeOf, rejection } from '../support.js'

let cluster: LocalCluster
beforeAll(async () => {
  cluster = await startLocal({ replicas: 1, sentinels: 3, downAfterMs: 10_000 })
})
beforeEach(() => cluster.waitHealthy({ hurry: true }))
afterAll(() => cluster?.close())

const WITHOUT_CONFIG_GET =
  '-@all +role +info +acl|whoami +acl|dryrun +multi +exec +client|setname +client|list +client|pause +client|unpause +client|kill +config|set +config|rewrite +replicaof'

const clientOf = (more = {}): Redis => {
  const redis = new Redis(optionsFor(cluster, more))
  errorsOf(redis)
  return redis
}

/** A connection to one node that neither reconnects nor retries, so that it shows that node's own replies. */
const direct = async (node: LocalNode) => {
  const redis = new Plain({ ...placeOf(node), retryStrategy: () => null, lazyConnect: true })
  redis.on('error', () => {})
  await redis.connect()
  return Object.assign(redis, { [Symbol.dispose]: () => redis.disconnect() })
}

/** Retried, because a switchover closes the harness' connections too. */
const command = (node: LocalNode, ...args: [string, ...string[]]) =>
  until(() => cluster.command(node, ...args), { timeoutMs: 2000, what: args.join(' ') })

const outcomeOf = (reply: Promise<unknown>): Promise<string> => reply.then(String, ({ message }) => message)

const refusedBeforePause = async (redis: Redis, options: SwitchoverOptions = {}): Promise<unknown> => {
  const steps: string[] = []
  const error = await rejection(redis.switchover({ ...options, onProgress: ({ type }) => steps.push(type) }))
  expect(codeOf(error)).toBe('SWITCHOVER_REFUSED')
  expect(steps).not.toContain('paused')
  return (error as { reason: unknown }).reason
}

it('refuses before the pause: a writable master, a missing or wrong masterauth, too little time', async () => {
  await using redis = clientOf()
  const { master } = cluster
  const [replica] = cluster.replicas as [LocalNode]
  await command(master, 'CONFIG', 'SET', 'replica-read-only', 'no')
  expect(await refusedBeforePause(redis)).toBe('writable-replica')
  await command(master, 'CONFIG', 'SET', 'replica-read-only', 'yes')

  await command(master, 'CONFIG', 'SET', 'masterauth', 'wrong')
  expect(await refusedBeforePause(redis)).toBe('masterauth')
  await command(master, 'CONFIG', 'SET', 'masterauth', '')

  await using withPassword = clientOf({ password: 'secret' })
  using admin = await direct(replica)
  await admin.config('SET', 'requirepass', 'secret')
  const reason = await refusedBeforePause(withPassword).finally(() => admin.config('SET', 'requirepass', ''))
  expect(reason).toBe('masterauth')

  await admin.call('CLIENT', 'PAUSE', '5000', 'WRITE')
  await redis.set('not-yet-replicated', '1')
  expect(await refusedBeforePause(redis, { timeoutMs: 1000 })).toBe('too-little-time')
  await admin.call('CLIENT', 'UNPAUSE')
})

it('starts no paused script, keeps scripts loaded, and works on a master at maxmemory', async () => {
  await using redis = clientOf()
  const old = cluster.master
  using publisher = await direct(old)
  using careless = await direct(old)
  const sha = String(await redis.script('LOAD', 'return 7'))
  await command(old, 'CONFIG', 'SET', 'maxmemory', '1')
  await expect(redis.set('full', '1')).rejects.toThrow('OOM')
  const replies: Promise<string>[] = []
  let ours: Promise<unknown> | undefined
  const done = await redis.switchover({
    onProgress: ({ type }) => {
      if (type !== 'paused') return
      replies.push(outcomeOf(publisher.eval("return redis.call('publish', 'news', 'x')", 0)))
      replies.push(outcomeOf(careless.eval("redis.pcall('set', 'careless', '1') return 'done'", 0)))
      ours = redis.eval("redis.pcall('incr', 'ours') return 'done'", 0)
    },
  })
  await command(old, 'CONFIG', 'SET', 'maxmemory', '0')
  expect(done).toMatchObject({ sealed: true, left: [] })
  expect(await Promise.all(replies)).toEqual(['Connection is closed.', 'Connection is closed.'])
  expect(await ours).toBe('done')
  expect(await redis.get('ours')).toBe('1')
  expect(await redis.evalsha(sha, 0)).toBe(7)
  expect(await command(old, 'INFO', 'replication')).toContain(`master_port:${done.to.port}`)
})

it('a user without CONFIG GET switches over, and a writable old master still acknowledges nothing', async () => {
  for (const node of cluster.nodes) {
    await command(node, 'ACL', 'SETUSER', 'operator', 'on', '>secret', ...WITHOUT_CONFIG_GET.split(' '))
  }
  await using redis = clientOf({ username: 'operator', password: 'secret', lazyConnect: true })
  const old = cluster.master
  using writer = await direct(old)
  await command(old, 'CONFIG', 'SET', 'replica-read-only', 'no')
  let reply: Promise<string> | undefined
  const done = await redis.switchover({
    onProgress: ({ type }) => {
      if (type === 'paused') reply = outcomeOf(writer.set('paused', '1'))
    },
  })
  await command(old, 'CONFIG', 'SET', 'replica-read-only', 'yes')
  expect(done).toMatchObject({ sealed: true, left: [] })
  expect(await reply).toBe('Connection is closed.')
  expect(await command(old, 'GET', 'paused')).toBeNull()
})

it('keeps the master paused past timeoutMs while the candidate is frozen, and finishes when it thaws', async () => {
  await using redis = clientOf()
  const [candidate] = cluster.replicas as [LocalNode]
  using writer = await direct(cluster.master)
  const steps: SwitchoverProgress['type'][] = []
  let reply: Promise<string> | undefined
  const switching = redis.switchover({
    timeoutMs: 4000,
    onProgress: ({ type }) => {
      steps.push(type)
      if (type !== 'caught-up') return
      process.kill(candidate.pid as number, 'SIGSTOP')
      reply = outcomeOf(writer.set('paused', '1'))
    },
  })
  const error = await rejection(switching, 10_000).finally(() => process.kill(candidate.pid as number, 'SIGCONT'))
  expect(codeOf(error)).toBe('SWITCHOVER_TIMEOUT')
  expect(await reply).toBe('Connection is closed.')
  await until(() => steps.includes('confirmed') || undefined, { timeoutMs: 10_000, what: 'the switchover to finish' })
  expect(await cluster.findMaster()).toBe(candidate)
})

it('lifts the pause once the leader has dropped its failover', async () => {
  await using redis = clientOf()
  const { master } = cluster
  const [candidate] = cluster.replicas as [LocalNode]
  // The leader promotes with SLAVEOF, so this keeps the candidate a replica until the reset.
  await command(candidate, 'ACL', 'SETUSER', 'default', '-slaveof')
  const steps: SwitchoverProgress['type'][] = []
  const switching = redis.switchover({
    onProgress: (step) => {
      steps.push(step.type)
      if (step.type !== 'accepted') return
      const leader = cluster.sentinels.find(({ host, port }) => `${host}:${port}` === step.sentinel) as LocalNode
      void command(leader, 'SENTINEL', 'RESET', cluster.masterName)
    },
  })
  const error = await rejection(switching, 10_000)
  await command(candidate, 'ACL', 'SETUSER', 'default', '+@all')
  expect(error).toMatchObject({ code: 'SWITCHOVER_TIMEOUT', message: expect.stringContaining('no data was lost') })
  expect(steps.at(-1)).toBe('undone')
  expect(await command(master, 'SET', 'after', '1')).toBe('OK')
})

it('promotes the candidate itself where the leader cannot', async () => {
  await using redis = clientOf()
  const [candidate] = cluster.replicas as [LocalNode]
  await command(candidate, 'ACL', 'SETUSER', 'default', '-slaveof')
  const done = await redis.switchover().finally(() => command(candidate, 'ACL', 'SETUSER', 'default', '+@all'))
  expect(done).toMatchObject({ to: placeOf(candidate), sealed: true })
})

it('refuses a hidden replica that could be promoted, and a renamed command, each for its own reason', async () => {
  await using renamed = await startLocal({
    replicas: 0,
    sentinels: 1,
    config: { 'rename-command': 'REPLICAOF hidden' },
  })
  await using other = new Redis(optionsFor(renamed))
  expect(await refusedBeforePause(other)).toBe('unsupported')

  await using redis = clientOf()
  await command(cluster.replicas[0] as LocalNode, 'CONFIG', 'SET', 'replica-announced', 'no')
  for (const sentinel of cluster.sentinels) {
    // Before Redis 7.0 a sentinel cannot be hurried, and takes ten seconds.
    await cluster.command(sentinel, 'SENTINEL', 'DEBUG', 'INFO-PERIOD', '100').catch(() => {})
    const isHidden = async () =>
      ((await command(sentinel, 'SENTINEL', 'REPLICAS', cluster.masterName)) as unknown[]).length === 0 || undefined
    await until(isHidden, { timeoutMs: 15_000, what: 'the replica to be hidden' })
  }
  expect(await refusedBeforePause(redis)).toBe('hidden-replica')
})
