// The client's switchover without the hook. Times are virtual, so they do not depend on the machine.
import { expect, it, vi } from 'vitest'
import { run } from './run.js'

vi.setConfig({ testTimeout: 300_000 })

/** A durable client writes throughout. `body` calls `move()`, and its result is added to the summary. */
const scenario = (body: string, servers: object = {}) =>
  run(`
    const cluster = await startSimulated(harness, ${JSON.stringify({ downAfterMs: 5000, failoverTimeoutMs: 60_000, ...servers })})
    const { master, replicas, nodes, sentinels, masterName: name } = cluster
    const grant = (servers, ...rules) => Promise.all(servers.map((one) => cluster.command(one, 'ACL', 'SETUSER', 'op', ...rules)))
    await grant([...nodes, ...sentinels], 'on', '>secret', '&*', '+@all')
    const options = { name, sentinels: sentinels.map(({ host, port }) => ({ host, port })) }
    const connect = async (place, more) =>
      (await cluster.place(place)).run(() => new (clientLibrary().Redis)({ ...options, ...more }).on('error', () => {}))
    const login = { username: 'op', password: 'secret', sentinelUsername: 'op', sentinelPassword: 'secret' }
    const [operator, app] = [await connect('operator', login), await connect('app', { durable: true })]
    await sleep(3000)
    let [count, gapMs, isOver, leader, done] = [0, 0, false]
    const writing = (async () => {
      for (; !isOver; count++, await sleep(20)) {
        const since = performance.now()
        await app.incr('n')
        gapMs = Math.max(gapMs, performance.now() - since)
      }
    })()
    const move = async (on = {}, to) => {
      const onProgress = (step) => {
        if (step.type === 'accepted') leader = sentinels.find(({ host, port }) => host + ':' + port === step.sentinel)
        on[step.type]?.(step)
      }
      done = await operator.switchover({ onProgress, to })
    }
    const more = await (async () => { ${body} })()
    isOver = true
    await Promise.all([writing, sleep(3000)])
    const events = (name) => cluster.events.all.filter(({ channel }) => channel === name).length
    const next = nodes.find(({ host, port }) => host === done.to.host && port === done.to.port)
    return {
      ...done, ...more, gapMs,
      lost: count - (await app.get('n')),
      followers: (await cluster.command(next, 'ROLE'))[2].length,
      failovers: events('+try-failover'),
      byLeader: events('+promoted-slave'),
    }`)

const CLEAN = { sealed: true, left: [], lost: 0, followers: 2, failovers: 1 }
const MAY_NOT_ANNOUNCE = "await grant(sentinels, '-publish');"

it.each([1, 2])('two switchovers in direct succession announce their promotions, with %i replicas', (replicas) => {
  const result = scenario('await move(); await move({}, master)', { replicas })
  expect(result).toMatchObject({ ...CLEAN, followers: replicas, failovers: 2, byLeader: 0 })
  expect(Math.max(result.gapMs, result.pausedMs)).toBeLessThan(500)
})

it('a user who may not announce waits for Sentinel', () => {
  const result = scenario(`${MAY_NOT_ANNOUNCE} await move(); await move()`)
  expect(result).toMatchObject({ ...CLEAN, failovers: 2, byLeader: 2 })
  expect(result.gapMs).toBeLessThan(1600)
})

it('that wait ends before the pause would start a second failover', () => {
  const result = scenario(`${MAY_NOT_ANNOUNCE} await move()`, { downAfterMs: 1000 })
  expect(result).toMatchObject({ ...CLEAN, byLeader: 1 })
  expect(result.pausedMs).toBeLessThan(1000)
})

it('a replica that the user may not repoint is left to the leader', () => {
  const result = scenario("await grant([replicas[1]], '-replicaof'); await move({}, replicas[0])")
  expect(result).toMatchObject({ ...CLEAN, byLeader: 1 })
})

it('the next failover ends the wait for a stalled client, and loses nothing by promoting the old master', () => {
  const result = scenario(`
    await cluster.command(master, 'CONFIG', 'SET', 'replica-priority', 10)
    await cluster.command(master, 'CLIENT', 'SETNAME', 'switchmaster-client')
    await move({ promoted: () => sleep(400).then(() => cluster.command(leader, 'SENTINEL', 'FAILOVER', name)) })
    await sleep(15_000)`)
  expect(result).toMatchObject({ lost: 0, failovers: 2 })
  expect(result.pausedMs).toBeGreaterThan(500)
})

it('a hidden replica is repointed', () => {
  const result = scenario(`
    await cluster.command(replicas[1], 'CONFIG', 'SET', 'replica-priority', 0)
    await cluster.command(replicas[1], 'CONFIG', 'SET', 'replica-announced', 'no')
    await sleep(11_000)
    await move()`)
  expect(result).toMatchObject({ ...CLEAN, byLeader: 0 })
})

it('a sentinel that freezes does not prolong the pause by a timeout', () => {
  const result = scenario('await move({ accepted: () => cluster.pause(sentinels.find((one) => one !== leader)) })')
  expect(result).toMatchObject({ ...CLEAN, byLeader: 0 })
  expect(result.pausedMs).toBeLessThan(700)
})

it.each([
  ['with', 1, ''],
  ['without', 2, MAY_NOT_ANNOUNCE],
])('%s the permission to announce, a dead leader takes %i failovers', (_, failovers, setup) => {
  const result = scenario(`${setup} await move({ promoted: () => cluster.kill(leader) })`, { downAfterMs: 1000 })
  expect(result).toMatchObject({ ...CLEAN, failovers })
})

it('a node that another program has demoted and released is not paused again', () => {
  const result = scenario(`${MAY_NOT_ANNOUNCE}
    let stats
    const release = async ({ to }) => {
      const commands = [['REPLICAOF', to.host, to.port], ['CLIENT', 'KILL', 'TYPE', 'normal'], ['CLIENT', 'UNPAUSE'], ['CONFIG', 'RESETSTAT']]
      for (const command of commands) await cluster.command(master, ...command)
      await sleep(700)
      stats = await cluster.command(master, 'INFO', 'commandstats')
    }
    await move({ promoted: release })
    return { stats }`)
  expect(result).toMatchObject(CLEAN)
  expect(result.stats).not.toContain('client|pause')
})
