// These faults need minutes of waiting or an exact order, so they run on the virtual clock.
import { expect, it, vi } from 'vitest'
import { run } from './run.js'

vi.setConfig({ testTimeout: 300_000 })

const withClient = (servers: object, client: object, body: string) =>
  run(`
    const cluster = await startSimulated(harness, ${JSON.stringify(servers)})
    const { master, replicas, sentinels, masterName: name } = cluster
    const place = await cluster.place('app')
    const options = { name, sentinels: sentinels.map(({ host, port }) => ({ host, port })), ...${JSON.stringify(client)} }
    const redis = place.run(() => new (clientLibrary().Redis)(options).on('error', () => {}))
    await redis.incr('n')
    await sleep(2000)
    ${body}`)

it('a durable write keeps waiting for a long resync through a reconnect', () => {
  const body = `
    await cluster.command(master, 'CONFIG', 'SET', 'repl-diskless-sync', 'yes', 'repl-diskless-sync-delay', 100)
    for (const replica of replicas) {
      await cluster.command(replica, 'REPLICAOF', 'NO', 'ONE')
      await cluster.command(replica, 'REPLICAOF', master.host, master.port)
    }
    const reply = redis.incr('n')
    await sleep(35_000)
    const heal = await cluster.isolate(place, { from: master, how: 'reset' })
    await sleep(3000)
    heal()
    await sleep(6000)
    await cluster.command(master, 'CONFIG', 'SET', 'repl-diskless-sync', 'no')
    return reply`
  expect(withClient({}, { durable: true }, body)).toBe(2)
})

it.each([
  ['waits for a live replica that follows late', {}, 'heal()', 2],
  ['that is not durable waits for it too', { durable: false }, 'heal()', 2],
  [
    'that is not durable is rejected once no replica is left',
    { durable: false },
    'await cluster.kill(replicas[1])',
    'NOREPLICAS',
  ],
])('after a crash, a write %s', (_, client, then, expected) => {
  const body = `
    await cluster.command(replicas[0], 'CONFIG', 'SET', 'replica-priority', 1)
    const heal = await cluster.isolate(replicas[0], { from: replicas[1] })
    await cluster.kill(master)
    await sleep(500)
    const reply = redis.incr('n').catch(({ message }) => message.split(' ')[0])
    await sleep(8000)
    ${then}
    return Promise.race([reply, sleep(10_000)])`
  expect(withClient({ downAfterMs: 2500, config: { 'min-replicas-to-write': '1' } }, client, body)).toBe(expected)
})

it("one replica confirms a process's first durable write long after a restart of the master", () => {
  const body = `
    await cluster.kill(master)
    await cluster.start(master)
    await sleep(60_000)
    await cluster.pause(replicas[1])
    return redis.durable({ replicas: 1, timeoutMs: 1000 }).incr('n')`
  expect(withClient({ downAfterMs: 5000, config: { appendonly: 'yes' } }, {}, body)).toBe(2)
})

const timeToWriteAfterPartition = (seconds: number, delayMs = 0) => {
  const body = `
    const heal = await cluster.isolate(place, { from: [...sentinels, ...replicas], how: 'reset' })
    await sleep(${seconds * 1000})
    await cluster.command(sentinels[0], 'SENTINEL', 'FAILOVER', name)
    // Sentinel closes the old master's connections when it demotes it.
    await new Promise((resolve) => redis.once('close', resolve))
    if (${delayMs}) await cluster.delay(sentinels, place, ${delayMs})
    heal()
    const healedAt = performance.now()
    await Promise.race([redis.incr('n'), sleep(60_000)])
    return performance.now() - healedAt`
  return withClient({}, { maxRetriesPerRequest: null }, body)
}

// The partition ends at several points of the backoff, because one may happen to be just before the next attempt.
it.each([20, 21, 22, 23])('a client without sentinels for %i s reconnects once its master is demoted', (seconds) => {
  expect(timeToWriteAfterPartition(seconds)).toBeLessThan(500)
})

it('a client whose master is demoted completes a slow handshake with the sentinels', () => {
  expect(timeToWriteAfterPartition(20, 1200)).toBeLessThan(10_000)
})

it.each(['early', 'confirmed'])(
  "with promote: '%s', a reset of the leader loses no write once it has told the others",
  (promote) => {
    const body = `
    const [leader, other] = sentinels
    await cluster.delay(sentinels.slice(1), place, 50)
    let acknowledged = 1
    const writing = place.run(async () => {
      for (; acknowledged < 1000; acknowledged++) await Promise.all([redis.incr('n'), sleep(5)])
    })
    await cluster.command(leader, 'SENTINEL', 'FAILOVER', name)
    const reportsOld = async () => (await cluster.command(other, 'SENTINEL', 'GET-MASTER-ADDR-BY-NAME', name))[1] == master.port
    for (let tries = 0; tries < 2000 && (await reportsOld()); tries++) await sleep(2)
    await cluster.command(leader, 'SENTINEL', 'RESET', name)
    await writing
    await sleep(30_000)
    return redis.get('n')`
    expect(withClient({}, { failover: { promote } }, body)).toBe('1000')
  },
)

it('a client that is closed while most sentinels name its previous master reports no certain loss', () => {
  const body = `
    const [leader, ...others] = sentinels
    await cluster.isolate([leader, ...replicas], { from: [master, ...others] })
    for (let count = 0; count < 10; count++) await Promise.all([redis.incr('n'), sleep(100)])
    await cluster.command(leader, 'SENTINEL', 'FAILOVER', name)
    await sleep(2500)
    const [[report]] = await Promise.all([once(redis, 'writes-lost'), redis.quit()])
    return report`
  const report = withClient({ downAfterMs: 20_000 }, { failover: { isolation: 'serve' } }, body)
  expect(report).toMatchObject({ atLeast: 0, reason: 'unconfirmed-master' })
})
