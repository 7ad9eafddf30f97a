import { expect, test } from 'vitest'
import { fields } from '../../../../e2e/src/clusters/observe.js'
import { type LocalNode, published, type SentinelEvent } from '../../../../e2e/src/index.js'
import { atNight } from '../../../../e2e/test/rounds.js'
import { logOf, longestSilence, runHook, SOON, start, successorOf } from './cluster.js'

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

test('a leader drops its failover when the next one moves the master back', async () => {
  await using cluster = await start({
    failoverTimeoutMs: 180_000,
    sentinelConfig: { 'sentinel parallel-syncs': 'mymaster 1' },
  })
  const original = cluster.master
  const [first, second] = cluster.sentinels as [LocalNode, LocalNode]
  const frozen = cluster.replicas[0] as LocalNode
  const ask = (sentinel: LocalNode, command: string) => cluster.command(sentinel, 'SENTINEL', command, 'mymaster')
  // The first leader keeps waiting for this replica.
  await cluster.pause(frozen)
  await expect.poll(() => longestSilence(cluster, first), SOON).toBeGreaterThan(6000)
  await ask(first, 'FAILOVER')
  await expect.poll(() => logOf(cluster.sentinels), SOON).toContain('released its clients')
  expect(fields(await ask(first, 'MASTER')).flags).toContain('failover_in_progress')

  await expect.poll(() => ask(second, 'FAILOVER'), SOON).toBe('OK')
  for (const sentinel of cluster.sentinels) {
    await expect.poll(async () => fields(await ask(sentinel, 'MASTER'))['config-epoch'], SOON).toBe('2')
    await expect.poll(() => ask(sentinel, 'GET-MASTER-ADDR-BY-NAME'), SOON).toEqual([original.host, `${original.port}`])
  }
  await expect.poll(async () => fields(await ask(first, 'MASTER'))['num-other-sentinels'], SOON).toBe('2')
  const resets = cluster.events.all.filter(published('+reset-master')) as SentinelEvent[]
  expect(new Set(resets.map(({ sentinel }) => sentinel))).toEqual(new Set([first.name]))
})
