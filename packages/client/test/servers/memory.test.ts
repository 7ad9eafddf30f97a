import { setImmediate as nextTurn } from 'node:timers/promises'
import { setFlagsFromString } from 'node:v8'
import { runInNewContext } from 'node:vm'
import { type Options, Redis } from '@switchmaster/client'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { type LocalCluster, startLocal } from '../../../e2e/src/index.js'
import { ready } from './delivery/staged.js'
import { errorsOf, failOver, next, optionsFor, placeOf, reached } from './support.js'

setFlagsFromString('--expose-gc')
const collectGarbage = runInNewContext('gc') as () => void

/** Arguments and replies that only the client could keep alive. */
class Tracked {
  readonly #references: Array<{ readonly label: string; readonly reference: WeakRef<object> }> = []

  value(label: string): Buffer {
    const value = Buffer.alloc(5000, 'x')
    this.#references.push({ label, reference: new WeakRef(value) })
    return value
  }

  async result(label: string, result: Promise<unknown>): Promise<void> {
    const value = await result.catch((error: unknown) => error)
    if (value instanceof Object) this.#references.push({ label: `${label} result`, reference: new WeakRef(value) })
  }

  async survivors(): Promise<string[]> {
    // A WeakRef keeps its target until the end of the current task.
    await nextTurn()
    collectGarbage()
    return this.#references.filter(({ reference }) => reference.deref()).map(({ label }) => label)
  }
}

const openTransaction = async (redis: Redis, value: Buffer): Promise<void> => {
  await redis.multi({ pipeline: false })
  await redis.set('key', value)
}

const USES: Record<string, (redis: Redis, value: Buffer) => Promise<unknown>> = {
  command: (redis, value) => redis.set('key', value),
  read: (redis, value) => redis.smismember('set', value),
  pipeline: (redis, value) => redis.pipeline().set('key', value).get('key').exec(),
  script: (redis, value) => redis.eval('return ARGV', 0, value),
  transaction: (redis, value) => redis.multi().set('key', value).get('key').exec(),
  watched: (redis, value) => redis.watch(value).then(() => redis.multi().set('key', value).exec()),
  aborted: (redis, value) => redis.multi().set('key', value).call('unknown').exec(),
  unpipelined: (redis, value) => openTransaction(redis, value).then(() => redis.exec()),
  discarded: (redis, value) => openTransaction(redis, value).then(() => redis.discard()),
}

let cluster: LocalCluster
beforeAll(async () => {
  cluster = await startLocal({ replicas: 1, sentinels: 1 })
})
afterAll(() => cluster?.close())

it.each<[string, () => Options]>([
  ['default', () => optionsFor(cluster)],
  ['auto-pipelining', () => optionsFor(cluster, { enableAutoPipelining: true, commandTimeout: 60_000 })],
  ['caching', () => optionsFor(cluster, { cache: true })],
  ['replica-reading', () => optionsFor(cluster, { readFrom: 'replicaPreferred' })],
  ['master-preferring', () => optionsFor(cluster, { readFrom: 'masterPreferred' })],
  ['plain', () => placeOf(cluster.master)],
])('the %s client keeps no command or reply that its caller has', async (_, options) => {
  await using redis = new Redis(options())
  await reached(redis, 'ready')
  const tracked = new Tracked()
  for (const [label, use] of Object.entries(USES)) {
    await tracked.result(label, use(redis, tracked.value(label)))
    expect(await tracked.survivors()).toEqual([])
  }
})

it('keeps nothing of a transaction that has lost its connection', async () => {
  await using redis = new Redis(optionsFor(cluster))
  errorsOf(redis)
  const tracked = new Tracked()
  const id = await redis.client('ID')
  await openTransaction(redis, tracked.value('before'))
  const reconnected = next(redis, 'ready')
  await cluster.command(cluster.master, 'CLIENT', 'KILL', 'ID', id)
  await reconnected
  await tracked.result('after', redis.set('key', tracked.value('after')))
  await tracked.result('exec', redis.exec())
  expect(await tracked.survivors()).toEqual([])
})

it('after a failover, keeps no command that was in flight, and has reloaded the scripts in use', async () => {
  await ready(cluster)
  await using redis = new Redis(optionsFor(cluster))
  const tracked = new Tracked()
  const load = (source: string) => redis.script('LOAD', source) as Promise<string>
  const [inUse, unused] = [await load('return "in use"'), await load('return "unused"')]
  await Promise.all(Array.from({ length: 600 }, (_, i) => load(`return ${i}`)))
  await redis.evalsha(inUse, 0)
  await Promise.all(Array.from({ length: 600 }, (_, i) => load(`return -${i}`)))
  const blocked = tracked.result('blocked', redis.blpop('list', tracked.value('blocked'), 0))
  await failOver(cluster, redis)
  await cluster.command(cluster.master, 'RPUSH', 'list', 'element')
  await blocked
  expect(await redis.script('EXISTS', inUse, unused)).toEqual([1, 0])
  expect(await tracked.survivors()).toEqual([])
})
