import { describe, expect, it } from 'vitest'
import { findSimulatedServer } from '../../../src/clusters/simulated/simulator.js'
import { run } from './run.js'

it('says what it needs on another system', () => {
  expect(() => findSimulatedServer('darwin', process.env)).toThrow('The simulation needs Linux and a C compiler (cc).')
})

describe('the simulator', { timeout: 300_000 }, () => {
  it('says that it needs a compiler', () => {
    const env = { PATH: '', REDIS_SERVER_BIN: findSimulatedServer(process.platform, process.env) }
    expect(run('', env).error).toContain('needs a C compiler as cc on the PATH for the simulation')
  })

  it.for([
    ['an unhandled rejection', `Promise.reject(new Error('planted')); await sleep(10)`, 'planted'],
    ['an exception in a timer', `setTimeout(() => { throw new Error('planted') }); await sleep(10)`, 'planted'],
    ['a hang', 'await new Promise(() => {})', 'never happens'],
  ])('fails a run with %s', ([, body, message]) => {
    expect(run(body).error).toContain(message)
  })

  it('lets other processes run while one computes, and then runs its timers before it reads', () => {
    const events = run(`
      const cluster = await startSimulated(harness, { replicas: 0, sentinels: 1 })
      const [events, began] = [[], performance.now()]
      const note = (what) => events.push(what + ' ' + Math.round((performance.now() - began) / 100))
      new SimulatedProcess(harness.world, 'other', {}).post(async () => {
        const socket = connect(cluster.master.port).on('data', () => note('reply'))
        await once(socket, 'connect')
        socket.write('SET a 1\\r\\n')
        setTimeout(() => note('timer'), 300)
        while (performance.now() < began + 500);
      })
      await sleep(200)
      note('read ' + (await cluster.command(cluster.master, 'GET', 'a')))
      await sleep(1000)
      return events`)
    expect(events).toEqual(['read 1 2', 'timer 5', 'reply 5'])
  })

  it("moves the servers' clocks, and keeps their files through a restart", () => {
    const values = run(`
      const cluster = await startSimulated(harness, { replicas: 0, sentinels: 1, config: { appendonly: 'yes' } })
      const { master } = cluster
      await cluster.command(master, 'SET', 'short', 1, 'EX', 9)
      await cluster.command(master, 'SET', 'long', 1, 'EX', 11)
      await cluster.kill(master)
      await sleep(10_000)
      await cluster.start(master)
      return cluster.command(master, 'MGET', 'short', 'long')`)
    expect(values).toEqual([null, '1'])
  })

  it('pauses and demotes the old master with the model of the hook, so that no node needs a full resync', () => {
    const [role, stats] = run(`
      const cluster = await startSimulated(harness, { hooks: true })
      const { master } = cluster
      setInterval(() => cluster.command(master, 'INCR', 'n').catch(() => {}), 10)
      await cluster.failover()
      await sleep(4000)
      return [await cluster.command(master, 'ROLE'), await cluster.command(cluster.master, 'INFO', 'stats')]`)
    expect(role[0]).toBe('slave')
    expect(stats).toMatch(/sync_full:0\r\nsync_partial_ok:2/)
  })
})
