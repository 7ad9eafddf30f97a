import { Redis } from '@switchmaster/client'
import { Redis as IORedis } from 'ioredis'
import { expect, it } from 'vitest'
import { type LocalCluster, startLocal, startWriters } from '../../../../../e2e/src/index.js'
import { placeOf } from '../../support.js'
import { BOTH_OPTIONS, describeOutcomes, killMaster, noOutcomes, outcomeOf, TIMINGS } from './faults.js'

const KILLS = 50
const WRITERS = 20

/** Each writer has a counter of its own, so that one writer's lost write cannot hide another's repeated one. */
const count = (cluster: LocalCluster, name: string, redis: Pick<IORedis, 'incr'>) => {
  const outcomes = noOutcomes()
  const expected: number[] = Array(WRITERS).fill(0)
  const writers = startWriters({
    count: WRITERS,
    restMs: 0,
    write: async (_, worker) => {
      const outcome = await outcomeOf(redis.incr(`${name}:${worker}`))
      outcomes[outcome]++
      if (outcome !== 'succeeded' && outcome !== 'executed') throw new Error(outcome)
      expected[worker] = (expected[worker] ?? 0) + 1
      return undefined
    },
  })
  const finish = async () => {
    await writers.stop({ drainMs: 30_000 })
    const keys = expected.map((_, worker) => `${name}:${worker}`)
    const counters = ((await cluster.command(cluster.master, 'MGET', ...keys)) as string[]).map(Number)
    const errors = counters.map((counter, worker) => counter - (expected[worker] ?? 0))
    console.log(
      `${name}, ${KILLS} kills: ${describeOutcomes(outcomes)}; the counters add up to ${counters.reduce((a, b) => a + b)}, ` +
        `${errors.filter((error) => error > 0).length} of ${WRITERS} are too high and ${errors.filter((error) => error < 0).length} too low`,
    )
    return { counters, expected, outcomes }
  }
  return { writers, finish }
}

it(`counters equal the INCR calls that succeeded or were executed, through ${KILLS} kills of the master`, {
  timeout: 900_000,
}, async ({ signal }) => {
  // With a shorter down-after, a kill can cause a second failover, which would account for most of what ioredis loses.
  await using cluster = await startLocal({ ...TIMINGS, downAfterMs: 1500 })
  const address = { sentinels: cluster.sentinels.map(placeOf), name: cluster.masterName }
  await using redis = new Redis({ ...address, ...BOTH_OPTIONS })
  const plain = new IORedis(address)
  for (const client of [redis, plain]) client.on('error', () => {})
  const [ours, theirs] = [count(cluster, 'switchmaster', redis), count(cluster, 'ioredis', plain)]
  await using _ = {
    [Symbol.asyncDispose]: async () => {
      await Promise.all([ours, theirs].map(({ writers }) => writers.stop({ drainMs: 0 })))
      plain.disconnect()
    },
  }
  const bothWrite = () => Promise.all([ours, theirs].map(({ writers }) => writers.acknowledge(200)))
  for (let kill = 0; kill < KILLS; kill++) {
    await bothWrite()
    await killMaster(cluster, bothWrite, signal)
  }
  await bothWrite()
  const [{ counters, expected, outcomes }] = await Promise.all([ours.finish(), theirs.finish()])
  const { resent } = redis.stats()
  console.log(`switchmaster resent ${resent} writes`)
  expect(resent + outcomes.executed, 'writes that a kill caught in flight').toBeGreaterThan(0)
  expect(counters).toEqual(expected)
  expect(outcomes.unknown).toBe(0)
})
