import { describe, expect, it } from 'vitest'
import { VirtualTime } from '../topology-model/world/virtual-time.js'
import { deliver, settle } from './deliver.js'
import { Write } from './write.js'

/** A client with one write in flight, on a connection to a node that is about to be left. */
const leaving = (fenceTimeoutMs = 2000) => {
  const clock = new VirtualTime()
  const { connector, redis, sent, delivery } = deliver({ clock, failover: { fenceTimeoutMs } })
  redis.commandQueue.push({ command: new Write(1, 'set') })
  const move = () => {
    connector.leadsTo = 'wrong'
    delivery.changeover.reconsider()
  }
  return { clock, connector, gate: delivery.gate, redis, sent, move, drops: () => connector.drops }
}

describe('while a replaced master answers what it was sent', () => {
  it('nothing more is sent to it, with a fence before or without', () => {
    const { gate, move, sent } = leaving()
    move()
    expect(gate.isClosed).toBe(true)
    gate.pass(new Write(2, 'set'), undefined)
    expect(sent).toEqual([])
  })

  it('it is left before a short bound lets go what is held', async () => {
    const { clock, move, sent, gate, drops } = leaving(60)
    move()
    gate.pass(new Write(2, 'set'), undefined)
    while (drops() === 0 && clock.step()) await Promise.resolve()
    expect(clock.now()).toBeLessThan(60)
    expect(drops()).toBe(1)
    expect(sent).toEqual([])
  })

  it.each([
    ['a replica, and silent', 'slave', 0, 0],
    ['a replica, and still replying', 'slave', 1, 500],
    ['still a master', 'master', 0, 500],
  ])('the wait for its replies is cut short only if it is paused: %s', async (_, role, bytes, waitedMs) => {
    const { clock, connector, redis, move } = leaving()
    let looks = 0
    Object.defineProperty(redis.stream, 'bytesRead', { get: () => bytes * looks++ })
    connector.role = role
    move()
    do await settle()
    while (connector.halfCloses === 0 && clock.step())
    expect(clock.now()).toBe(waitedMs)
  })

  it('the connection that has taken its place is kept', async () => {
    const { connector, redis, move, drops } = leaving()
    move()
    redis.stream = redis.newSocket()
    connector.leadsTo = 'right'
    redis.commandQueue.shift()
    await new Promise((resolve) => setImmediate(resolve))
    expect(drops()).toBe(0)
  })

  it('it is kept where it is the master again before it has answered all', async () => {
    const { connector, redis, move, drops } = leaving()
    move()
    connector.leadsTo = 'right'
    redis.commandQueue.shift()
    await new Promise((resolve) => setImmediate(resolve))
    expect(drops()).toBe(0)
  })

  it('it is left as soon as it has answered all', async () => {
    const { redis, move, drops } = leaving()
    move()
    redis.commandQueue.shift()
    await new Promise((resolve) => setImmediate(resolve))
    expect(drops()).toBe(1)
  })
})
