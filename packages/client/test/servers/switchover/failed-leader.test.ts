import { Redis } from '@switchmaster/client'
import { expect, it } from 'vitest'
import { type LocalNode, startLocal } from '../../../../e2e/src/index.js'
import { errorsOf, optionsFor, placeOf } from '../support.js'

it.each(['reset', 'killed'])(
  'a switchover whose leader is %s just after the promotion undoes nothing, and no loss is reported',
  async (fate) => {
    await using cluster = await startLocal({ replicas: 2, downAfterMs: 10_000, network: 'proxied' })
    const [candidate, other] = cluster.replicas as [LocalNode, LocalNode]
    await using redis = new Redis(optionsFor(cluster))
    errorsOf(redis)
    const events: string[] = []
    for (const name of ['switched', 'confirmed', 'rolled-back'] as const)
      redis.topology.on(name, () => events.push(name))
    redis.on('writes-lost', () => events.push('writes-lost'))
    await redis.incr('n')

    const switched = new Promise((resolve) => redis.topology.once('switched', resolve))
    const fail = async (leader: LocalNode) => {
      // The leader never sees its promotion, and a silent replica keeps the switchover from announcing it early.
      await Promise.all([cluster.isolate(candidate, { from: leader, direction: 'out' }), cluster.pause(other)])
      await switched
      await redis.incr('n')
      await (fate === 'killed'
        ? cluster.kill(leader)
        : cluster.command(leader, 'SENTINEL', 'RESET', cluster.masterName))
    }
    let failed: Promise<void> | undefined
    const done = await redis.switchover({
      to: placeOf(candidate),
      onProgress: (step) => {
        if (step.type === 'released') void cluster.resume(other)
        if (step.type !== 'accepted') return
        failed = fail(cluster.sentinels.find(({ host, port }) => `${host}:${port}` === step.sentinel) as LocalNode)
      },
    })
    await failed
    expect(done).toMatchObject({ to: placeOf(candidate), sealed: true })
    expect(await redis.incr('n')).toBe(3)
    expect(events).toEqual(['switched', 'confirmed'])
  },
)
