import { expect, test } from 'vitest'
import { type LocalNode, published } from '../../../../e2e/src/index.js'
import { atNight } from '../../../../e2e/test/rounds.js'
import { logOf, runHook, SOON, start, successorOf } from './cluster.js'

test.for([{}, ...atNight({ tls: true, sentinelPassword: 'secret' })])(
  'a tied election is repeated once a majority can vote, and has one winner: %j',
  async (options) => {
    // With a quorum of 1, two sentinels that cannot reach each other both vote for themselves.
    const timing = { quorum: 1, downAfterMs: 2000, failoverTimeoutMs: 180_000 }
    await using cluster = await start({ network: 'proxied', ...timing, ...options })
    const old = cluster.master
    const [gone, ...voters] = cluster.sentinels as [LocalNode, LocalNode, LocalNode]
    const eventsOn = (channel: string) => cluster.events.all.filter(published(channel))
    await cluster.isolate(voters[0], { from: voters[1], how: 'reset' })
    for (const server of [gone, old]) await cluster.killWithScripts(server)
    for (const voter of voters) await expect.poll(() => voter.log(), SOON).toContain('fewer than a majority')
    expect(eventsOn('+elected-leader')).toEqual([])

    await cluster.heal()
    const next = await successorOf(cluster, old)
    await expect.poll(() => cluster.command(next, 'SET', 'key', 'value'), SOON).toBe('OK')
    for (const voter of voters)
      await runHook(cluster, voter, '-failover-abort-not-elected', `master mymaster ${old.host} ${old.port}`)
    expect((await logOf(voters)).match(/won the repeated election/g)).toHaveLength(1)
    expect(eventsOn('+elected-leader')).toHaveLength(1)
    expect(eventsOn('+set')).toEqual([])
  },
)
