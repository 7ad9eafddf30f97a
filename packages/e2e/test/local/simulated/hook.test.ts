import { expect, it, vi } from 'vitest'
import { run } from './run.js'

vi.setConfig({ testTimeout: 300_000 })

/** The master dies with one sentinel. The other two wake together, and each votes for itself before the other's request arrives. */
const afterTie = (hooks: boolean, then = '') =>
  run(`
    const cluster = await startSimulated(harness, { hooks: ${hooks}, downAfterMs: 2500, failoverTimeoutMs: 10_000 })
    const [gone, a, b] = cluster.sentinels
    const published = (name) => cluster.events.all.filter(({ channel }) => channel === name)
    await Promise.all([cluster.delay(a, b, 200), cluster.delay(b, a, 200), cluster.kill(cluster.master), cluster.kill(gone)])
    await sleep(1800)
    await Promise.all([cluster.pause(a), cluster.pause(b)])
    await sleep(1400)
    await Promise.all([cluster.resume(a), cluster.resume(b)])
    await sleep(1500)
    await cluster.heal()
    const tied = published('+try-failover')
    ${then}
    await sleep(60_000)
    const leaders = published('+elected-leader')
    return { tied: tied.length, leaders: leaders.length, costMs: leaders[0]?.at - tied[0].at }`)

it('a tie costs about 3 s with the hook and 20 s without it, and ends with one leader', () => {
  const [hooked, plain] = [afterTie(true), afterTie(false)]
  for (const result of [hooked, plain]) expect(result).toMatchObject({ tied: 2, leaders: 1 })
  expect(hooked.costMs).toBeLessThan(3500)
  expect(plain.costMs).toBeGreaterThan(20_000)
})

it('the hook ends no tie without a majority', () => {
  expect(afterTie(true, 'await cluster.isolate(a, { from: b })')).toMatchObject({ tied: 2, leaders: 0 })
})
