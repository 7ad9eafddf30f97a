import { expect } from 'vitest'
import { until } from '../../../../e2e/src/base/wait.js'
import { moveMaster } from '../../../../e2e/src/clusters/kind/machines.js'
import { amidWrites, masterDeleted, masterKilled, replacePod } from '../../../../e2e/src/clusters/kind/under-writers.js'
import { isPromotion, type KindCluster, published } from '../../../../e2e/src/kind.js'
import { sharedCluster, test } from '../../../../e2e/test/kind/kind.js'
import { eachRound, rounds } from '../../../../e2e/test/rounds.js'
import { fill, kept, mastersOf, nobodySpins } from './state.js'
import { underWriters } from './under-writers.js'

const cluster = sharedCluster('the master in trouble', { hint: 'master' })

const DELETIONS = rounds(1, 10)
const KILLS = rounds(2, 30)

/** It takes about a second; a plain `SENTINEL FAILOVER`, whose old master is told last, takes ten. */
const MAX_GAP_MS = 5_000

/** The kubelet starts the container again, or else down-after is over, and a failover: the worst that was seen is 3.5 s. */
const MAX_KILL_GAP_MS = 10_000

/** The same where the kubelet lets a container wait that has died before, for ten seconds the first time. */
const MAX_BACK_OFF_GAP_MS = 30_000

/** What the replicas had not got yet when the process ended, and what was in flight. */
const OF_A_KILL = { maxLost: 20, maxUncertain: 20 }

/** Somebody may find no replica to promote at first. That a failover was given up is not the end of it. */
const promotedInTheEnd = (since: number): void => {
  const givenUp = published('-failover-abort-no-good-slave')
  const ends = cluster().events.all.filter((event) => event.at > since && (isPromotion(event) || givenUp(event)))
  expect(ends.at(-1)).toMatchObject({ channel: expect.not.stringContaining('no-good-slave') })
}

test('the master is moved to a pod by name: nothing is lost', async () => {
  const elsewhere = cluster().nodes.find((node) => node !== cluster().master && node.name !== 'redis-0')
  const first = elsewhere?.name ?? 'redis-1'
  for (const [to, from] of [
    [first, first],
    ['redis-0', 'sentinel-1'],
  ] as const) {
    await underWriters(cluster(), {
      scenario: `switchover to ${to}`,
      expected: { maxLost: 0, switches: 1 },
      doing: (it) => moveMaster(it, to, from),
    })
    expect((await cluster().findMaster()).name).toBe(to)
  }
})

test("the master's pod is deleted: nothing is lost, and nobody waits long", {
  timeout: DELETIONS * 120_000,
}, async () => {
  for (let round = 1; round <= DELETIONS; round++) {
    await underWriters(cluster(), {
      scenario: `pod of the master deleted, ${round}`,
      expected: { maxLost: 0, switches: 1, maxGapMs: MAX_GAP_MS },
      doing: masterDeleted,
    })
    await nobodySpins(cluster())
  }
})

test('the process of the master is killed, again and again: each time there is another one soon', {
  timeout: KILLS * 120_000,
}, async () => {
  for (let round = 1; round <= KILLS; round++) {
    const since = performance.now()
    const old = cluster().master
    await underWriters(cluster(), {
      scenario: `process of the master killed, ${round}`,
      expected: { ...OF_A_KILL, maxGapMs: MAX_KILL_GAP_MS },
      doing: masterKilled,
    })
    promotedInTheEnd(since)
    if (KILLS > cluster().nodes.length) await replacePod(cluster(), old)
  }
})

// At night: the kubelet takes its time.
test.for(eachRound(0, 2))(
  'the process of the master is killed twice in the same pod: both times there is another (%i)',
  {
    timeout: 400_000,
  },
  async () => {
    const old = cluster().master
    for (const maxGapMs of [MAX_KILL_GAP_MS, MAX_BACK_OFF_GAP_MS]) {
      await moveMaster(cluster(), old.name)
      await cluster().waitHealthy()
      const since = performance.now()
      await underWriters(cluster(), {
        scenario: 'process of the master killed in the same pod',
        expected: { ...OF_A_KILL, maxGapMs },
        doing: masterKilled,
      })
      promotedInTheEnd(since)
    }
    await replacePod(cluster(), old)
  },
)

/** A script that wants more than the container may have: what Lua takes, `maxmemory` does not count. */
const killedForMemory = async (it: KindCluster): Promise<void> => {
  const old = it.master
  const containers = () => old.pod?.status?.containerStatuses ?? []
  const killed = () => containers().some(({ lastState }) => lastState?.terminated?.reason === 'OOMKilled') || undefined
  await it.command(old, 'EVAL', "return #string.rep('x', 2^30)", 0).catch(() => {})
  await until(killed, { timeoutMs: 60_000, what: `Kubernetes to say that ${old.name} was killed for its memory` })
  await it.start(old)
}

test.for(eachRound(0, 2))(
  'the master is killed for its memory: there is another, or itself again, soon (%i)',
  {
    timeout: 400_000,
  },
  async () => {
    const old = cluster().master
    await underWriters(cluster(), {
      scenario: 'master killed for its memory',
      expected: { ...OF_A_KILL, maxGapMs: MAX_KILL_GAP_MS },
      doing: killedForMemory,
    })
    await replacePod(cluster(), old)
  },
)

test.for(eachRound(1, 5))('pod and volume of the master are deleted: the data stays (%i)', async () => {
  await fill(cluster(), 1_000)
  const old = cluster().master
  await cluster().faults.deletePods(old, { volumes: true, graceSeconds: 0 })
  await cluster().start(old)
  await cluster().waitHealthy()
  expect(cluster().master.name).not.toBe(old.name)
  expect(await kept(cluster(), 1_000)).toBe(1_000)
  expect(await mastersOf(cluster())).toEqual([cluster().master.name])
})

test.for(eachRound(0, 1))(
  'pod and volume of a replica are deleted: it copies, and is promotable only then',
  async () => {
    const [replica = cluster().master] = cluster().replicas
    await cluster().faults.deletePods(replica, { volumes: true })
    await cluster().start(replica)
    await cluster().waitHealthy()
    expect(await cluster().command(replica, 'DBSIZE')).toBe(await cluster().command(cluster().master, 'DBSIZE'))
  },
)

/** min-replicas-max-lag, one second for the server to look at it, and two for the harness to cut the pods off. */
const ACCEPTED_MS = 3_000 + 1_000 + 2_000

test('the master and a client are cut off from all others: what it accepts and loses is bounded', {
  timeout: 400_000,
}, async () => {
  const it = cluster()
  const old = it.master
  const client = await it.client()
  // A master that is cut off gets no write of the default acknowledged, so the servers' own bound would not show.
  const env = { REDIS_SENTINEL_SERVICE_HOST: '', REDIS_URL: 'redis+sentinel://redis-sentinel?durable=false' }
  const writers = await client.write({ key: 'cut-off', env })
  let [cut, promoted] = [0, 0]
  const cutOff = async () => {
    const begun = performance.now()
    await it.faults.isolate([old, client])
    cut = performance.now()
    promoted = (await it.events.waitFor(isPromotion, { since: begun, timeoutMs: 60_000 })).at
    await it.faults.heal()
  }
  const since = await amidWrites(writers, cutOff, 60_000)
  const { ops } = await writers.stop()
  await it.waitHealthy()
  const survivors = new Set((await it.command(await it.findMaster(), 'LRANGE', 'cut-off', 0, -1)) as string[])
  const lost = ops.filter(({ id, outcome }) => outcome === 'ok' && !survivors.has(id))
  const last = Math.max(0, ...lost.map(({ tDone }) => tDone - since))
  console.log(
    `master and client cut off: promoted after ${Math.round(promoted - since)} ms, ${lost.length} acknowledged writes lost, the last after ${Math.round(last)} ms`,
  )
  // Nobody but the master that was cut off can have acknowledged those.
  const alone = ops.filter(({ outcome, tDone }) => outcome === 'ok' && tDone > cut && tDone < promoted)
  expect(alone.length).toBeGreaterThan(0)
  expect(last).toBeLessThan(ACCEPTED_MS)
  expect(await mastersOf(it)).toEqual([it.master.name])
})

test.for(eachRound(0, 1))(
  'the same with writes that wait for a replica: none is lost',
  { timeout: 400_000 },
  async () => {
    await underWriters(cluster(), {
      scenario: 'master cut off, durable writes',
      client: 'switchmaster-durable',
      expected: { maxLost: 0 },
      doing: async (it) => {
        const since = performance.now()
        await it.faults.isolate([it.master, await it.client()])
        await it.events.waitFor(isPromotion, { since, timeoutMs: 60_000 })
        await it.faults.heal()
      },
    })
  },
)
