import { execFileSync, spawnSync } from 'node:child_process'
import { mkdtemp, readFile, rm, symlink, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { delimiter, join } from 'node:path'
import { loadAllYaml } from '@kubernetes/client-node'
import { outcomeOf } from '@switchmaster/client'
import { afterAll, beforeAll, beforeEach, describe, expect, it, vi } from 'vitest'
import { Relays } from '../../../client/test/servers/relay.js'
import { next, reached, within } from '../../../client/test/servers/support.js'
import { type LocalCluster, startLocal } from '../../src/index.js'
import { ROOT } from './installed.js'
import { blockWith } from './typed.js'

const PAGE = 'docs/recipes.md'
const [HELM = 'helm'] = process.env.SWITCHMASTER_HELMS?.split(delimiter) ?? []
const helmMissing = spawnSync(HELM, ['version']).status !== 0
vi.setConfig({ maxConcurrency: 6 })
const SOON = { timeout: 15_000 }

const text = await readFile(join(ROOT, PAGE), 'utf8')
const blockOf = (heading: string, language: string): string =>
  new RegExp(`^## ${heading}\n.*?^\`\`\`${language}\n(.*?)^\`\`\``, 'ms').exec(text)?.[1] ?? ''

/** What the page's Helm command makes of the values under a heading. */
const render = (heading: string) => {
  const args = blockWith(PAGE, 'helm install').replace('helm install', 'template').replace('values.yaml', '-')
  const options = { cwd: ROOT, input: blockOf(heading, 'yaml'), encoding: 'utf8' } as const
  const objects = loadAllYaml(execFileSync(HELM, [...args.trim().split(' '), '--kube-version', 'v1.34.0'], options))
  const find = (kind: string, name: string) =>
    objects.find((object) => object?.kind === kind && object.metadata.name.startsWith(name))
  const { data } = find('ConfigMap', 'shop-redis-config')
  const lines = `${data['defaults.conf']}\n${data['redis.conf'] ?? ''}`.matchAll(/^([a-z-]+) (.*)$/gm)
  // Redis 6.2 does not know some of the other directives.
  const relevant = [...lines].filter(([line]) => /^(append|maxmemory|min-replicas)/.test(line))
  const { spec } = find('StatefulSet', 'shop-redis')
  const { containers, affinity } = spec.template.spec
  return {
    find,
    config: Object.fromEntries(relevant.map(([, name, value]) => [name, value])),
    downAfterMs: Number(data['down-after-ms']),
    pods: spec.replicas,
    memory: containers.find(({ name }: { name: string }) => name === 'redis').resources.limits.memory,
    hasVolumes: spec.volumeClaimTemplates !== undefined,
    hasExporter: JSON.stringify(containers).includes('redis_exporter'),
    needsOwnNodes: 'requiredDuringSchedulingIgnoredDuringExecution' in affinity.podAntiAffinity,
  }
}

const releases = new Map<string, ReturnType<typeof render>>()
const releaseOf = (heading: string) => {
  const release = releases.get(heading) ?? render(heading)
  releases.set(heading, release)
  return release
}

let folder: string
let turn: Promise<unknown> = Promise.resolve()

/** Runs the code under a heading, unchanged, on servers with the settings of its values. */
const start = async (heading: string) => {
  const { pods, config, downAfterMs } = releaseOf(heading)
  // The short failover timeout repeats a split vote before the page's timeouts pass.
  const cluster = await startLocal({ replicas: pods - 1, config, downAfterMs, failoverTimeoutMs: 2000 })
  const relays = await Relays.before(cluster)
  const natMap = Object.entries(relays.natMap).map(([from, { host, port }]) => `${from}=${host}:${port}`)
  const file = join(folder, `${cluster.master.port}.mts`)
  await writeFile(file, blockOf(heading, 'ts'))
  // Clients and their duplicates read the environment, so the concurrent tests take turns to create them.
  const inEnvironment = <T>(create: () => T): Promise<T> => {
    const created = turn.then(() => {
      for (const [name, value] of Object.entries({ ...cluster.env, REDIS_NAT_MAP: natMap.join() }))
        vi.stubEnv(name, value)
      return create()
    })
    turn = created.catch(() => {})
    return created
  }
  const page = await inEnvironment(() => import(file))
  return {
    cluster,
    relays,
    page,
    inEnvironment,
    async [Symbol.asyncDispose]() {
      for (const client of [page.redis, page.producer, page.consumer]) client?.disconnect()
      await relays[Symbol.asyncDispose]()
      await cluster.close()
    },
  }
}

const replicasOf = (cluster: LocalCluster) => cluster.nodes.filter((node) => node !== cluster.master)

const replicated = async (cluster: LocalCluster, key: string): Promise<void> => {
  for (const node of replicasOf(cluster))
    await vi.waitUntil(async () => (await cluster.command(node, 'EXISTS', key)) === 1, SOON)
}

beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'configurations-'))
  await symlink(join(ROOT, 'neighbours/node_modules'), join(folder, 'node_modules'))
  for (const level of ['info', 'warn', 'error'] as const) vi.spyOn(console, level).mockImplementation(() => {})
})
beforeEach(({ skip }) => skip(helmMissing, 'needs Helm'))
afterAll(() => rm(folder, { recursive: true }))

describe('the Helm values', () => {
  const kept = { pods: 3, hasVolumes: true, hasExporter: true, needsOwnNodes: true, downAfterMs: 2500 }
  const safe = { 'maxmemory-policy': 'noeviction', 'min-replicas-to-write': '1', appendonly: 'yes' }

  it('of the cache evict, and need neither volumes nor a replica', () => {
    const config = { 'maxmemory-policy': 'allkeys-lru', 'min-replicas-to-write': '0' }
    expect(releaseOf('Cache')).toMatchObject({ pods: 2, memory: '1Gi', hasVolumes: false, config })
  })

  it('of the queue keep every key on three nodes, behind the Service that the page names', () => {
    const release = releaseOf('Job queue')
    expect(release).toMatchObject({ ...kept, memory: '1Gi', config: { ...safe, appendfsync: 'always' } })
    expect(release.find('Service', String(/REDIS_SENTINELS=([\w-]+)/.exec(text)?.[1]))).toBeDefined()
  })

  it('of the data sync every write, and take nightly backups that a restore has the memory for', () => {
    const release = releaseOf('Data that must not be lost')
    expect(release).toMatchObject({ ...kept, memory: '2Gi', config: { ...safe, appendfsync: 'always' } })
    expect(release.find('CronJob', 'shop-redis-backup').spec.schedule).toMatch(/^\d+ \d+ \* \* \*$/)
    const [restore] = release.find('CronJob', 'shop-redis-restore').spec.jobTemplate.spec.template.spec.containers
    expect(restore.resources.limits.memory).toBe(release.memory)
  })
})

// These tests mostly wait for the page's own timeouts.
describe.concurrent('the code', () => {
  it('of the data reports a write as not stored if no master replies within its timeout', async () => {
    await using fixture = await start('Data that must not be lost')
    const { cluster, page } = fixture
    await page.credit('ada', 'p-1', 1)
    await Promise.all([next(page.redis, 'close'), ...cluster.nodes.map((node) => cluster.kill(node))])
    expect(await within(20_000, 'the timeout', page.saveOrder('1', '{}'))).toBe('not-executed')
  })

  it('of the cache answers from the source while there is no master, and caches again afterwards', async () => {
    await using fixture = await start('Cache')
    const { cluster, page } = fixture
    const lookUp = (source: string) => page.cached('product:1', async () => source)
    await reached(page.redis, 'ready')
    expect(await lookUp('first')).toBe('first')
    await replicated(cluster, 'product:1')
    await vi.waitUntil(async () => (await lookUp('first')) && page.redis.stats().cache.hits > 0, SOON)

    await Promise.all([next(page.redis, 'close'), cluster.kill(cluster.master)])
    expect(await within(2000, 'the fallback', lookUp('second'))).toBe('second')
    await page.invalidate('product:1')

    await reached(page.redis, 'ready', SOON.timeout)
    expect(await lookUp('third')).toBe('first')
    await page.invalidate('product:1')
    expect([await lookUp('fourth'), await lookUp('fifth')]).toEqual(['fourth', 'fourth'])
    expect(await page.redis.ttl('product:1')).toBeGreaterThan(0)
  })

  it('of the queue accepts a job whose reply a crash has lost, and its worker continues', async () => {
    await using fixture = await start('Job queue')
    const { cluster, relays, page } = fixture
    const done = new Set<string>()
    const send = async ({ id }: { id: string }) => void done.add(id)
    const worker = await fixture.inEnvironment(() => page.startWorker(send))
    try {
      const clients = async () => String(await cluster.command(cluster.master, 'CLIENT', 'LIST'))
      await vi.waitUntil(async () => (await clients()).includes('cmd=bzpopmin'), SOON)
      relays.of(cluster.master).deafenAt(/during/)
      const during = page.enqueue('during', {})
      await replicated(cluster, 'bull:mail:during')
      await cluster.kill(cluster.master)
      expect([await during, await page.enqueue('after', {})]).toMatchObject([{ id: 'during' }, { id: 'after' }])
      await vi.waitFor(() => expect([...done]).toEqual(['during', 'after']), SOON)
    } finally {
      await worker.close(true)
    }
  })

  it('of the queue accepts no job without a replica, adds a retried job once, and throws if Redis is full', async () => {
    await using fixture = await start('Job queue')
    const { cluster, page } = fixture
    await page.enqueue('first', {})
    for (const node of replicasOf(cluster)) await cluster.pause(node)
    await expect(page.enqueue('second', {})).rejects.toThrow('timed out')
    for (const node of replicasOf(cluster)) await cluster.resume(node)
    await page.enqueue('second', {})
    expect(await page.queue.getWaitingCount()).toBe(2)

    await cluster.command(cluster.master, 'CONFIG', 'SET', 'maxmemory', 1)
    await expect(page.enqueue('third', {})).rejects.toThrow('OOM')
  })

  it('of the data stores each write once through a crash, also if its reply cannot be kept', async () => {
    await using fixture = await start('Data that must not be lost')
    const { cluster, relays, page } = fixture
    expect(await page.credit('ada', 'p-1', 500)).toBe('500')
    relays.of(cluster.master).deafen()
    const writes = Promise.all([
      page.credit('ada', 'p-2', 100),
      page.saveOrder('1', '{}'),
      page.redis.incr('order:id'),
      page.redis.rpush('long', Array(7000).fill('x')).catch(outcomeOf),
    ])
    await replicated(cluster, 'long')
    await cluster.kill(cluster.master)
    expect(await writes).toEqual(['600', 'executed', 1, 'executed'])
    expect([await page.redis.get('order:id'), await page.redis.llen('long')]).toEqual(['1', 7000])
  })

  it('of the data tells an unconfirmed write from an unsent one, and credits both once when they are repeated', async () => {
    await using fixture = await start('Data that must not be lost')
    const { cluster, page } = fixture
    const onMaster = async (...command: [string, string]) => String(await cluster.command(cluster.master, ...command))
    await page.credit('ada', 'p-1', 1)
    for (const node of replicasOf(cluster)) await cluster.pause(node)
    const sent = page.credit('ada', 'p-2', 10).catch(outcomeOf)
    await vi.waitUntil(async () => (await onMaster('INFO', 'replication')).includes('good_slaves:0'), SOON)
    expect(await page.credit('ada', 'p-3', 100).catch(outcomeOf)).toBe('not-executed')
    expect(await sent).toBe('unknown')
    expect(await onMaster('GET', 'balance:ada')).toBe('11')

    for (const node of replicasOf(cluster)) await cluster.resume(node)
    expect(await page.credit('ada', 'p-2', 10)).toBe('11')
    expect(await page.credit('ada', 'p-3', 100)).toBe('111')
  })
})
