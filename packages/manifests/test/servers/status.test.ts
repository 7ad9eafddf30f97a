import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest'
import { Link } from '../../../e2e/src/clusters/link.js'
import { type Outcome, runScript } from './run-script.js'
import { BASE, SCRIPTS, ScriptedCluster } from './scripted-cluster.js'
import type { ScriptedPod } from './scripted-pod.js'
import { logged } from './waiting.js'

const PASSWORD = 'status-secret'
const PROBE_KEY = '__switchmaster__:probe'
const SOON = { timeout: 20_000 }

/** No failover repairs the faults of these tests. */
const PATIENT = { 'down-after-ms': '120000', 'cure-after-seconds': '120' }

const problemsIn = ({ output }: Outcome): string[] => output.match(/(?<=^PROBLEM: ).*/gm) ?? []

/** Runs what the pod of `helm test` runs, without retries. */
const helmTest = ({ config, auth, sentinels }: ScriptedCluster): Promise<Outcome> => {
  const script = join(config, 'helm-test.sh')
  const parts = [join(SCRIPTS, 'write-probe.sh'), join(BASE, '../../chart-source/files/test.sh')]
  writeFileSync(script, parts.map((part) => readFileSync(part, 'utf8')).join(''))
  const sentinel = { SENTINEL_HOST: '127.0.0.1', PORT_OF_SENTINELS: String(sentinels[0]?.port) }
  return runScript(script, [], { ...sentinel, AUTH_DIR: auth, MASTER_NAME: 'mymaster', WAIT_SECONDS: '0' })
}

describe('status and the Helm test', () => {
  let cluster: ScriptedCluster
  let master: ScriptedPod
  let replicas: [ScriptedPod, ScriptedPod]
  let sentinel: ScriptedPod
  beforeAll(async () => {
    cluster = await ScriptedCluster.prepare(PATIENT, PASSWORD)
    for (const pod of cluster.pods)
      pod.start({
        SWITCHMASTER_NODE_NAME: 'laptop',
        SWITCHMASTER_CPU_MILLICORES: pod.name.endsWith('-1') ? '100' : '2000',
      })
    master = await cluster.healthy()
    replicas = cluster.nodes.filter((node) => node !== master) as typeof replicas
    sentinel = cluster.sentinels[0] as ScriptedPod
  })
  afterAll(async () => {
    await cluster?.[Symbol.asyncDispose]()
  })

  const status = (pod = sentinel): Promise<Outcome> => pod.run('switchmaster.sh', 'status')

  /** Changes a setting until the test ends. */
  const configure = async (pod: ScriptedPod, name: string, value: string | number): Promise<void> => {
    const [, before] = (await pod.ask('CONFIG', 'GET', name)) as [string, string]
    await pod.ask('CONFIG', 'SET', name, value)
    onTestFinished(async () => void (await pod.ask('CONFIG', 'SET', name, before)))
  }

  const bothPass = async (): Promise<void> => {
    expect(await Promise.all([status(), status(master), helmTest(cluster)])).toEqual([
      { code: 0, output: expect.stringContaining(`master: ${master.name} `) },
      { code: 0, output: expect.stringContaining(`master: ${master.name} `) },
      { code: 0, output: expect.stringContaining('writes: accepted') },
    ])
  }

  const bothFail = async (reason: string): Promise<void> => {
    expect(await Promise.all([status(), helmTest(cluster)])).toEqual([
      {
        code: 1,
        output: expect.stringContaining(`PROBLEM: the master ${master.name} does not accept writes: ${reason}`),
      },
      { code: 1, output: expect.stringContaining(`writes: ${reason}`) },
    ])
  }

  test('pass in a healthy cluster and change nothing, even if the key of the probe exists', async () => {
    await bothPass()
    expect(await master.ask('DBSIZE')).toBe(0)
    for (const command of ['SET', 'LPUSH']) {
      await master.ask(command, PROBE_KEY, 'mine')
      const changes = await master.info('rdb_changes_since_last_save')
      await bothPass()
      expect(await master.info('rdb_changes_since_last_save')).toBe(changes)
      await master.ask('DEL', PROBE_KEY)
    }
  })

  test('status knows the node and the CPU limit of every pod', async () => {
    expect((await status()).output.match(/(?<=^WARNING: )[^:,]*/gm)).toEqual([
      'the CPU limit of redis-1 sentinel-1 is 100m',
      'redis-0 redis-1 redis-2 share the node laptop',
      'sentinel-0 sentinel-1 sentinel-2 share the node laptop',
    ])
    const warned = cluster.pods.filter((pod) => pod.output().includes('WARNING: the CPU limit'))
    expect(warned.map(({ name }) => name)).toEqual(['redis-1', 'sentinel-1'])
  })

  test('status fails if a replica cannot be promoted', async () => {
    await configure(replicas[0], 'replica-priority', 0)
    expect(problemsIn(await status())).toEqual([`${replicas[0].name} cannot be promoted: its replica-priority is 0`])
  })

  test('fail if the master is out of memory', async () => {
    await configure(master, 'maxmemory', 1)
    await bothFail('OOM')
  })

  test('fail if the master has room for the probe but for no value, and pass if it can evict', async () => {
    await configure(master, 'appendonly', 'no')
    await master.ask('SETRANGE', 'large', 60_000_000, 'x')
    onTestFinished(async () => void (await master.ask('DEL', 'large')))
    const used = Number(await master.info('used_memory')) - Number(await master.info('mem_not_counted_for_evict'))
    await configure(master, 'maxmemory', used + 400_000)
    await expect(master.ask('SET', 'value', 'x'.repeat(1_000_000))).rejects.toThrow('OOM')
    await bothFail('OOM')
    await configure(master, 'maxmemory-policy', 'allkeys-lru')
    await bothPass()
  })

  test('fail if the master has too few replicas', async () => {
    await configure(master, 'min-replicas-to-write', 3)
    await bothFail('NOREPLICAS')
  })

  test('fail if the master cannot save', async () => {
    await configure(master, 'save', '3600 1')
    const file = join(master.data, 'dump.rdb')
    rmSync(file, { force: true })
    mkdirSync(file)
    onTestFinished(async () => {
      rmSync(file, { recursive: true })
      await master.ask('SAVE')
    })
    await master.ask('BGSAVE', 'SCHEDULE')
    await expect.poll(() => master.info('rdb_last_bgsave_status'), SOON).toBe('err')
    await bothFail('MISCONF')
  })

  test('fail if writes are paused', async () => {
    await master.ask('CLIENT', 'PAUSE', 60_000, 'WRITE')
    onTestFinished(async () => void (await master.ask('CLIENT', 'UNPAUSE')))
    await bothFail('no reply')
  })

  test('fail if a script keeps the master busy', async () => {
    await configure(master, 'lua-time-limit', 10)
    const link = new Link({ host: master.host, port: master.port, password: PASSWORD })
    const script = link.ask('EVAL', 'while true do end', 0).catch(() => {})
    await expect.poll(() => master.ask('PING').catch(String), SOON).toContain('BUSY')
    try {
      await bothFail('BUSY')
    } finally {
      await master.ask('SCRIPT', 'KILL')
      await script
      link.drop()
      await expect.poll(() => master.ask('PING').catch(String), SOON).toBe('PONG')
    }
  })

  test('status fails if a replica follows another replica, or none', async () => {
    const [first, second] = replicas
    await first.ask('REPLICAOF', second.host, second.port)
    await expect
      .poll(async () => problemsIn(await status()), SOON)
      .toEqual([`${first.name} replicates from ${second.host}:${second.port} instead of the master`])
    await first.ask('REPLICAOF', first.host, first.port)
    expect(problemsIn(await status())).toEqual([expect.stringContaining(`${first.name} does not replicate`)])
    await first.ask('REPLICAOF', master.host, master.port)
    await expect.poll(async () => problemsIn(await status()), SOON).toEqual([])
  })

  test('status fails if a pod does not reply', async () => {
    // The replica stays stopped for longer than min-replicas-max-lag, and the next test needs it as the only good one.
    onTestFinished(() => expect.poll(() => master.ask('INFO', 'replication'), SOON).not.toMatch(/lag=(?![01]\r)/))
    using _stopped = replicas[0].stop()
    expect(await status()).toEqual({ code: 1, output: expect.stringContaining(`${replicas[0].name} does not reply`) })
  })

  test('status reports a fenced pod, in that pod as in the others', async () => {
    const fenced = cluster.nodes[2] as ScriptedPod
    await fenced.run('switchmaster.sh', 'fence')
    await fenced.ended()
    fenced.start()
    await logged(fenced, 'FENCED')
    for (const pod of [sentinel, fenced])
      expect(problemsIn(await status(pod))).toEqual([expect.stringMatching(/^redis-2 runs no server: .*fenced/)])
  })

  test('status expects the number of pods that the plugin passes, which the pods learn later', async () => {
    await cluster.nodes[2]?.kill()
    expect(await status()).toMatchObject({ code: 1 })
    expect(await sentinel.runWith({ EXPECTED_REDIS_PODS: '2' }, 'switchmaster.sh', 'status')).toMatchObject({ code: 0 })
  })

  test('pass with two pods and with one', async () => {
    for (const count of [2, 1]) {
      writeFileSync(join(cluster.config, 'redis-pods'), String(count))
      await cluster.nodes[count]?.kill()
      await expect.poll(() => master.ask('CONFIG', 'GET', 'min-replicas-to-write'), SOON).toContain('0')
      await bothPass()
    }
  })

  test('fail if the sentinels report a replica as the master', async () => {
    await master.ask('REPLICAOF', master.host, master.port)
    await bothFail('READONLY')
  })

  test('fail if the sentinels report a pod that is gone as the master', async () => {
    await master.kill()
    await bothFail('Could not connect')
  })
})

test('status fails for pods that share one of several nodes, and for a sentinel that has lost its peers', async () => {
  await using cluster = await ScriptedCluster.prepare(PATIENT, PASSWORD)
  for (const [index, pod] of cluster.pods.entries()) pod.start({ SWITCHMASTER_NODE_NAME: 'abbabc'.charAt(index) })
  const master = await cluster.healthy()
  const status = () => master.run('switchmaster.sh', 'status')
  const stacked = 'redis-1 redis-2 share the node b: its loss would leave no master with a replica'
  expect(await status()).toEqual({ code: 1, output: expect.stringContaining(`PROBLEM: ${stacked}`) })

  const sentinel = cluster.sentinels[2] as ScriptedPod
  await sentinel.ask('SENTINEL', 'SET', 'mymaster', 'auth-pass', 'outdated')
  // Its peers would introduce themselves again.
  await sentinel.ask('ACL', 'SETUSER', 'default', '-publish')
  await sentinel.ask('SENTINEL', 'RESET', 'mymaster')
  expect(problemsIn(await status())).toEqual([
    stacked,
    'redis-1 cannot be promoted by sentinel-2, which does not know or reach it',
    'redis-2 cannot be promoted by sentinel-2, which does not know or reach it',
    'sentinel-2 reaches only 1 of the 3 running sentinels',
  ])
})
