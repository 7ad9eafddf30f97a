import { fileURLToPath } from 'node:url'
import { expect, inject } from 'vitest'
import { run } from '../../../../e2e/src/clusters/kind/run-tool.js'
import { watchedBy } from '../../../../e2e/src/clusters/kind/watched-by.js'
import type { KindCluster, Ran } from '../../../../e2e/src/kind.js'
import { sharedCluster, test } from '../../../../e2e/test/kind/kind.js'
import { fill, kept } from '../hold/state.js'
import { underWriters } from '../hold/under-writers.js'
import { LOADER } from './loader-program.js'

/** Where the client is installed, for programs that are run here. */
const PROJECT = fileURLToPath(new URL('../../../../e2e', import.meta.url))
const cluster = sharedCluster('kubectl switchmaster', {
  hint: 'operator',
  overlays: ['kind', 'backup'],
  password: 'for-redis',
})

const MAX_GAP_MS = 5_000

/** `kubectl switchmaster`, however it ends. */
const asked = ({ namespace }: KindCluster, ...args: readonly string[]): Promise<Ran> => {
  const where = ['--kubeconfig', inject('kubeconfig'), '--namespace', namespace.name]
  return run(process.execPath, [LOADER, ...where, ...args], { cwd: PROJECT, timeoutMs: 400_000 })
}

/** The same, which has to succeed. */
const operator = async (it: KindCluster, ...args: readonly string[]): Promise<string> => {
  const { code, stdout, stderr } = await asked(it, ...args)
  expect({ args, code, stdout, stderr }).toEqual({ args, code: 0, stdout, stderr: '' })
  return stdout
}

test('status, logs and a switchover: no write is lost', async () => {
  expect(await operator(cluster(), 'status')).toMatch(/^master: redis-\d /m)
  expect(await operator(cluster(), 'logs', '5')).toMatch(/Z redis-\d\s+\S/)
  const to = cluster().nodes.find((node) => node !== cluster().master)?.name ?? ''
  expect(await operator(cluster(), 'switchover', to, '--dry-run')).toMatch(`would switch over from`)
  await underWriters(cluster(), {
    scenario: 'kubectl switchmaster switchover',
    expected: { maxLost: 0, switches: 1 },
    doing: (it) => operator(it, 'switchover', to),
  })
  expect((await cluster().findMaster()).name).toBe(to)
})

test('restart: every pod is a new one, with one switchover, and no write is lost', { timeout: 600_000 }, async () => {
  const it = cluster()
  const uids = () => [...it.nodes, ...it.sentinels].map(({ pod }) => pod?.metadata?.uid)
  await operator(it, 'switchover', 'redis-0')
  const before = uids()
  await underWriters(it, {
    scenario: 'kubectl switchmaster restart',
    expected: { maxLost: 0, switches: 1, maxGapMs: MAX_GAP_MS },
    doing: () => operator(it, 'restart'),
  })
  expect(uids().filter((uid) => before.includes(uid))).toEqual([])
})

test('scale and forget: five redis pods, and three again, and no write is lost', { timeout: 600_000 }, async () => {
  await underWriters(cluster(), {
    scenario: 'kubectl switchmaster scale 5, scale 3, forget',
    expected: { maxLost: 0, maxGapMs: MAX_GAP_MS },
    doing: async (it) => {
      await operator(it, 'scale', '5')
      expect(await operator(it, 'status')).toMatch(/^redis redis-4 \S+ serves slave .* up /m)
      await operator(it, 'scale', '3')
      await operator(it, 'forget')
    },
  })
  const [sentinel = cluster().master] = cluster().sentinels
  expect(await watchedBy(cluster(), sentinel)).toMatchObject({ 'num-slaves': '2', 'num-other-sentinels': '2' })
})

test('a pod is fenced and let in again, and the cluster hibernates and wakes with its data', {
  timeout: 600_000,
}, async () => {
  await fill(cluster(), 100)
  await operator(cluster(), 'fence', 'redis-1')
  await operator(cluster(), 'unfence', 'redis-1')
  await operator(cluster(), 'hibernate')
  expect(await cluster().namespace.pods('app.kubernetes.io/component in (redis, sentinel)')).toEqual([])
  await operator(cluster(), 'wake')
  await cluster().waitHealthy()
  expect(await kept(cluster(), 100)).toBe(100)
})

test('backup, restore and replace: what was there is there again, and nothing is overwritten unasked', {
  timeout: 600_000,
}, async () => {
  const it = cluster()
  await fill(it, 100)
  let said = ''
  await underWriters(it, {
    scenario: 'kubectl switchmaster backup',
    expected: { maxLost: 0, switches: 0, maxGapMs: MAX_GAP_MS },
    doing: async () => {
      said = await operator(it, 'backup')
    },
  })
  const [file = ''] = /redis-\w+\.rdb/.exec(said) ?? []
  expect(await asked(it, 'restore')).toMatchObject({ code: 1, stderr: expect.stringContaining('nothing restored') })
  await it.command(it.master, 'FLUSHALL')
  await operator(it, 'restore')
  expect(await kept(it, 100)).toBe(100)
  await it.command(it.master, 'SET', 'since', 'then')
  await it.command(it.master, 'DEL', 'key-0')
  await operator(it, 'replace', file)
  expect(await kept(it, 100)).toBe(100)
  expect(await it.command(it.master, 'EXISTS', 'since')).toBe(0)
})

/** Runs on this machine, outside of the cluster's network. */
const OUTSIDE = `
  import { Redis } from '@switchmaster/client'
  const redis = new Redis()
  redis.on('error', (error) => console.error(error.message))
  await redis.set('from', 'outside')
  const { host, port } = redis.topology.master
  await redis.switchover()
  await redis.set('after', 'it')
  console.log('moved', redis.topology.master.port !== port, await redis.get('from'))
  await redis.close()
`

test('forward: a program outside writes, and follows a switchover', async () => {
  const program = ['forward', '--admin', '--', process.execPath, '--input-type=module', '--eval', OUTSIDE]
  expect(await operator(cluster(), ...program)).toBe('moved true outside\n')
})

test("forward: a program gets the applications' users, which can write but not move the master", async () => {
  const script = `
    import { Redis } from '@switchmaster/client'
    const redis = new Redis({ durable: true })
    const moved = await redis.switchover().then(() => true, () => false)
    console.log(process.env.REDIS_USERNAME, process.env.REDIS_SENTINEL_USERNAME, await redis.set('as', 'application'), moved)
    await redis.close()
  `
  const program = ['forward', '--', process.execPath, '--input-type=module', '--eval', script]
  expect(await operator(cluster(), ...program)).toBe('program listener OK false\n')
})

test('doctor: nothing is wrong with a cluster that is well and has much to do', async () => {
  await underWriters(cluster(), {
    scenario: 'kubectl switchmaster doctor',
    expected: { maxLost: 0, switches: 0 },
    doing: async (it) => {
      expect(await operator(it, 'doctor')).toContain('No problems found: checked 3 sentinels and 3 data nodes.')
    },
  })
})
