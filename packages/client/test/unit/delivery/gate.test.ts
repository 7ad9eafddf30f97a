import { describe, expect, it } from 'vitest'
import { UncertainWriteError } from '../../../src/base/errors.js'
import { record } from '../../../src/delivery/history.js'
import type { Failover } from '../../../src/options/types.js'
import { command, outcomeOf } from './fake.js'
import { CALM, codeOf, FENCED, NOT_READY, Place } from './place.js'

describe("fence: 'writes'", () => {
  it('holds writes, lets reads and what is harmless go on, and keeps the order in the end', () => {
    const place = new Place()
    place.issue('set a 0')
    place.gate.update(FENCED)
    for (const line of ['ping', 'get a', 'set a 1', 'get b', 'eval x 1 c', 'incr a']) place.issue(line)
    expect(place.sent).toEqual(['set a 0', 'ping', 'get a', 'get b'])
    place.gate.update(CALM)
    expect(place.sent.slice(4)).toEqual(['set a 1', 'eval x 1 c', 'incr a'])
    expect(place.gate.isClosed).toBe(false)
    expect(place.clock.timers).toBe(0)
  })

  it('a read waits behind a held write of the same key, and only there', () => {
    const place = new Place()
    place.gate.update(FENCED)
    for (const line of ['mset a 1 b 1', 'get a', 'get b', 'get c']) place.issue(line)
    expect(place.sent).toEqual(['get c'])
  })

  it('a read whose keys nobody can tell waits behind any write, and every read behind such a write', () => {
    const place = new Place()
    place.gate.update(FENCED)
    for (const line of ['scan 0', 'set a 1', 'scan 0', 'get b', 'flushall', 'get c']) place.issue(line)
    expect(place.sent).toEqual(['scan 0', 'get b'])
  })

  it.each(['fcall f 1 a', 'evalsha unknown 1 a', 'watch a', 'auth user secret'])(
    'no read overtakes a held %s',
    (held) => {
      const place = new Place()
      place.gate.update(FENCED)
      for (const line of ['set a 1', held, 'get b']) place.issue(line)
      expect(place.sent).toEqual([])
    },
  )

  it('without an offline queue, a read waits if the old connection has ended before the promotion is known', () => {
    const place = new Place()
    place.redis.options.enableOfflineQueue = false
    place.gate.update(FENCED)
    place.issue('get a')
    place.redis.status = 'connecting'
    place.gate.update({ ...FENCED, connection: 'none' })
    for (const line of ['get b', 'ping']) place.issue(line)
    expect(place.sent).toEqual(['get a'])
    expect(place.ready(CALM)).toEqual(['0: get b', '0: ping'])
  })

  it('a held SORT holds up the reads of its destination, and no read of a key that its pattern may match', () => {
    const place = new Place()
    place.gate.update(FENCED)
    for (const line of ['sort l BY weight:* STORE to', 'get weight:1', 'llen to']) place.issue(line)
    expect(place.sent).toEqual(['get weight:1'])
  })

  it('PUBLISH holds up no read', () => {
    const place = new Place()
    place.gate.update(FENCED)
    for (const line of ['publish c m', 'get a', 'scan 0']) place.issue(line)
    expect(place.sent).toEqual(['get a', 'scan 0'])
  })

  it('what is harmless does not overtake what is held', () => {
    const place = new Place()
    place.gate.update(FENCED)
    for (const line of ['set a 1', 'ping', 'get b', 'select 3']) place.issue(line)
    expect(place.sent).toEqual(['get b'])
    place.gate.update(CALM)
    expect(place.sent).toEqual(['get b', 'set a 1', 'ping', 'select 3'])
  })

  it('a transaction that begins is held from its first command on', () => {
    const place = new Place()
    place.gate.update(FENCED)
    for (const line of ['watch a', 'get a', 'multi', 'get b', 'exec']) place.issue(line)
    expect(place.sent).toEqual([])
    place.gate.update(CALM)
    expect(place.sent).toEqual(['watch a', 'get a', 'multi', 'get b', 'exec'])
  })

  it('a RESP2 subscriber holds nothing: ioredis rejects at once what cannot be sent', () => {
    const place = new Place()
    place.redis.condition = { select: 0, handshake: false, protocol: 2, subscriber: {} }
    place.gate.update(FENCED)
    place.issue('set a 1')
    place.redis.condition = { select: 0, handshake: false, protocol: 3, subscriber: {} }
    place.issue('set a 2')
    expect(place.sent).toEqual(['set a 1'])
  })

  it('a pipeline is held whole, reads and all', () => {
    const place = new Place()
    place.gate.update(FENCED)
    place.pipeline('get a', 'set b 1', 'get c')
    expect(place.sent).toEqual([])
    place.gate.update(CALM)
    expect(place.sent).toEqual(['get a', 'set b 1', 'get c'])
  })
})

it("fence: 'all' holds everything, 'off' nothing", () => {
  const all = new Place({ fence: 'all' })
  all.gate.update(FENCED)
  for (const line of ['get a', 'ping', 'set a 1']) all.issue(line)
  expect(all.sent).toEqual([])
  all.gate.update(NOT_READY)
  all.issue('get b')
  expect(all.sent).toEqual([])

  const off = new Place({ fence: 'off' })
  off.gate.update(FENCED)
  off.gate.update(NOT_READY)
  expect(off.gate.isClosed).toBe(false)
})

describe('a switch', () => {
  const moving = (policy: Partial<Failover> = {}): Place => {
    const place = new Place(policy)
    place.gate.update(FENCED)
    place.issue('set a 1')
    place.redis.status = 'reconnecting'
    place.gate.update(NOT_READY)
    place.issue('set a 2')
    return place
  }

  it('hands what is held to the queue of ioredis when the new connection is ready, behind what is there', () => {
    const place = moving()
    place.redis.offlineQueue.push({ command: command('set a 0'), select: 0 })
    expect(place.ready(CALM)).toEqual(['0: set a 0', '0: set a 1', '0: set a 2'])
    expect(place.gate.isClosed).toBe(false)
    expect(place.clock.timers).toBe(0)
  })

  it('does so without an offline queue as well', () => {
    const place = moving()
    place.redis.options.enableOfflineQueue = false
    expect(place.ready(CALM)).toEqual(['0: set a 1', '0: set a 2'])
  })

  it('a command of the program that is issued during the handshake does not overtake; the handshake does', () => {
    const place = moving()
    place.redis.status = 'connect'
    place.redis.condition = { select: 4, handshake: true }
    for (const line of ['set a 3', 'info', 'HELLO 3', 'select 4', 'ping']) place.issue(line)
    place.pipeline('info', 'set a 4')
    expect(place.sent).toEqual(['info', 'HELLO 3', 'select 4'])
    expect(place.ready(CALM)).toEqual(['4: set a 1', '4: set a 2', '4: set a 3', '4: ping', '4: info', '4: set a 4'])
  })

  it('stays closed while the next failover is on, and then everything comes back in order', () => {
    const place = moving()
    place.redis.offlineQueue.push({ command: command('set a 0'), select: 0 })
    expect(place.ready(FENCED)).toEqual([])
    expect(place.gate.isClosed).toBe(true)
    place.gate.update(CALM)
    expect(place.sent).toEqual(['set a 0', 'set a 1', 'set a 2'])
    expect(place.waited).toEqual(['set a 1', 'set a 2', 'set a 0'])
  })

  it('does not open for a node that is not the right one any more', () => {
    const place = moving()
    place.gate.ready(NOT_READY)
    expect(place.gate.isClosed).toBe(true)
  })

  it('closes for a client that connects while a failover is on', () => {
    const place = new Place()
    place.gate.ready(FENCED)
    expect(place.gate.isClosed).toBe(true)
  })

  it('lets everything into the offline queue when it takes too long', async () => {
    const place = moving()
    place.clock.advance(1999)
    expect(place.sent).toEqual([])
    place.clock.advance(1)
    expect(place.sent).toEqual(['set a 1', 'set a 2'])
    expect(place.gate.isClosed).toBe(false)
  })

  it('rejects everything when it takes too long and there is no offline queue', async () => {
    const place = moving({ fenceTimeoutMs: 500 })
    place.redis.options.enableOfflineQueue = false
    const late = place.issue('set b 1')
    const again = place.issue('set c 1')
    record(again, { mayHaveRun: true })
    place.clock.advance(500)
    expect(codeOf(await outcomeOf(late))).toBe('FENCE_TIMEOUT')
    expect(await outcomeOf(again)).toBeInstanceOf(UncertainWriteError)
    expect(place.sent).toEqual([])
  })
})

it.each(['writes', 'all'] as const)('subscriptions are restored during a stalled failover, with fence %s', (fence) => {
  const place = new Place({ fence })
  place.gate.update(FENCED)
  place.issue('subscribe resent')
  place.issue('set a 1')
  place.gate.ready(FENCED)
  place.issue('subscribe restored')
  place.gate.restored()
  place.issue('subscribe behind-the-write')
  expect(place.sent).toEqual(['subscribe resent', 'subscribe restored'])
})
