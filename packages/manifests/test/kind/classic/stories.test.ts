import { afterAll, afterEach, beforeAll, expect, test } from 'vitest'
import { longestGap } from '../../../../e2e/src/checks/writers/unavailability.js'
import { wantsAll } from '../../../../e2e/test/rounds.js'
import { type Classic, startClassic } from './classic.js'

// The failure stories of the walkthrough, one after another on the same cluster: what the original's sentinels never
// forgot added up from story to story.
const KEYS = 50
let classic: Classic

beforeAll(async () => {
  classic = await startClassic()
  await classic.write(KEYS, 3)
})

afterEach(async ({ task }) => {
  if (task.result?.state === 'fail') await classic?.report(task.name)
})

afterAll(() => classic?.namespace.close())

test('a redis pod is deleted: its controller makes another, which becomes a replica of the same master', async () => {
  const { namespace } = classic
  const { pod: master } = await classic.master()
  const before = await namespace.pods('name=redis')
  const victim = before[0]?.metadata?.name ?? ''

  classic.tell(`deleting ${victim}, a replica`)
  await namespace.deletePod(victim)
  const [newcomer] = await classic.replacements('name=redis', before, 30_000)
  classic.tell(`${newcomer?.metadata?.name} takes its place`)
  const { redis, sentinels } = await classic.whole(3, 90_000, 1)
  classic.tell('one master, three replicas, three sentinels')

  expect(redis.find(({ role }) => role === 'master')?.pod).toBe(master)
  expect(redis.map(({ keys }) => keys)).toEqual(Array(4).fill(KEYS))
  // A known limit: the sentinels go on listing the address of the dead one.
  expect(sentinels.map(({ replicas, liveReplicas }) => [replicas, liveReplicas])).toEqual(Array(3).fill([4, 3]))
})

test('a sentinel pod is deleted: its controller makes another, which takes the dead one’s seat', async () => {
  const { namespace } = classic
  const before = await classic.sentinelPods()
  const victim = before.at(-1)?.metadata?.name ?? ''
  const seats = (await classic.look()).sentinels
  const seat = seats.find(({ pod }) => pod === victim)?.id

  classic.tell(`deleting ${victim}, a sentinel in the seat ${seat}`)
  await namespace.deletePod(victim)
  const [newcomer] = await classic.replacements('redis-sentinel=true', before, 30_000)
  const { sentinels } = await classic.whole(3, 90_000)
  classic.tell(`${newcomer?.metadata?.name} has taken the seat`)

  expect(sentinels.find(({ pod }) => pod === newcomer?.metadata?.name)?.id).toBe(seat)
  expect(sentinels.map(({ id }) => id).sort()).toEqual(seats.map(({ id }) => id).sort())
  expect(sentinels.map(({ others }) => others)).toEqual([2, 2, 2])
})

test('the master/sentinel pod is deleted: the new sentinel loops until the others have elected a master, then joins', async () => {
  const { namespace } = classic
  const before = await classic.sentinelPods()
  const old = await classic.master()
  expect(old.pod).toBe('redis-master')
  const seat = (await classic.look()).sentinels.find(({ pod }) => pod === 'redis-master')?.id
  const program = await classic.program()
  const writers = await program.write({ count: 5 })
  await writers.acknowledge(100)

  classic.tell('deleting redis-master, the master and a sentinel')
  await namespace.deletePod('redis-master')
  const [newcomer] = await classic.replacements('redis-sentinel=true', before, 30_000)
  const name = newcomer?.metadata?.name ?? ''
  classic.tell(`${name} takes the place of its sentinel; nothing takes the place of its redis, there are three`)
  const { redis, sentinels } = await classic.whole(2, 90_000)
  const master = redis.find(({ role }) => role === 'master')
  classic.tell(`${master?.pod} is the master, with two replicas and three sentinels`)

  const log = await namespace.logs(name)
  expect(log).toContain(`${old.address}:6379 does not reply as a master: waiting for a failover.`)
  // "no" where the two others had each voted for itself: then it joined to settle that.
  expect(log).toMatch(
    new RegExp(`Monitoring \\S+ \\(reachable: (yes|no)\\) with the ID of the failed sentinel ${seat}\\.`),
  )
  expect(sentinels.map(({ others }) => others)).toEqual([2, 2, 2])
  // A program with `new Redis()` goes on by itself.
  await writers.acknowledge(100, { timeoutMs: 30_000 })
  const { from, to } = longestGap(await writers.stop())
  await program.close()
  classic.tell(`writers in a pod got no answer for ${Math.round(to - from)} ms`)
  expect(redis.map(({ keys }) => keys)).toEqual(Array(3).fill(KEYS + 1))
})

// At night, until it has passed often: a replica that joined a moment before its master died stayed out of reach once.
if (wantsAll(process.env)) {
  test('after all that, the master and the youngest sentinel die at once: the two that are left still elect', async () => {
    const { namespace } = classic
    const before = await classic.sentinelPods()
    const youngest = before.at(-1)?.metadata?.name ?? ''
    const old = await classic.master()

    classic.tell(`killing ${old.pod}, the master, and ${youngest}, the youngest sentinel`)
    await Promise.all([old.pod, youngest].map((pod) => namespace.deletePod(pod, { graceSeconds: 0 })))
    const { redis, sentinels } = await classic.whole(2, 90_000)
    const master = redis.find(({ role }) => role === 'master')
    classic.tell(`${master?.pod} is the master, with two replicas and three sentinels`)

    expect(master?.address).not.toBe(old.address)
    expect(sentinels.map(({ others }) => others)).toEqual([2, 2, 2])
    expect(redis.map(({ keys }) => keys)).toEqual(Array(3).fill(KEYS + 1))
  })
}
