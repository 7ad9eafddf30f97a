import { channel } from 'node:diagnostics_channel'
import { expect, it } from 'vitest'
import { logTo } from '../../src/index.js'

const LOSS_PERIOD = 'between 1970-01-01T00:00:01.000Z and 1970-01-01T00:00:02.000Z'

it('a failover is told line by line, on the level that it deserves, until nobody wants to know', () => {
  const lines: string[] = []
  /** As pino: its methods work on itself alone. */
  const logger = {
    lines,
    info(message: string) {
      this.lines.push(`info ${message}`)
    },
    warn(message: string) {
      this.lines.push(`warn ${message}`)
    },
  }
  const [from, to] = [
    { host: '10.0.0.1', port: 6379 },
    { host: '::1', port: 6380 },
  ]
  const base = { masterName: 'mymaster', epoch: 2, at: 0, cause: '+selected-slave' }
  const tell = () => {
    channel('switchmaster:failover-detected').publish({ ...base, master: from })
    channel('switchmaster:switched').publish({ ...base, from, to, standing: 'provisional' })
    channel('switchmaster:released').publish({ ...base, reason: 'switched', tookMs: 104 })
    for (const outageMs of [3400, 3410, 20, undefined, 9000])
      channel('switchmaster:reconnected').publish({ masterName: 'mymaster', outageMs })
    channel('switchmaster:command-uncertain').publish({ masterName: 'mymaster', command: 'incr' })
  }

  const stop = logTo(logger)
  tell()
  stop()
  tell()

  expect(lines).toEqual([
    'warn mymaster: failover of 10.0.0.1:6379 started (+selected-slave)',
    'info mymaster: master changed from 10.0.0.1:6379 to [::1]:6380',
    'info mymaster: the write pause for the promotion lasted 104 ms (switched)',
    'info mymaster: reconnected to the master after 3400 ms without a reply',
    'info mymaster: reconnected to the master after 9000 ms without a reply',
    'warn mymaster: INCR may have been executed: its reply was lost',
  ])
})

it.each([
  [{ atLeast: 2, atMost: 2 }, 'data loss: 2 writes that a:1 acknowledged are lost on b:2 (marker)'],
  [{ atLeast: 2, atMost: 5 }, 'data loss: 2 to 5 writes that a:1 acknowledged are lost on b:2 (marker)'],
  [{ atLeast: 0, atMost: 5 }, 'b:2 may lack up to 5 writes that a:1 acknowledged (marker)'],
  [
    { atLeast: 0, atMost: 5, unreplicated: 3 },
    'b:2 may lack up to 5 writes that a:1 acknowledged; 3 did not reach it, but may have changed nothing (marker)',
  ],
])('only a certain loss is called one: %j', (bounds, line) => {
  const lines: string[] = []
  const stop = logTo({ info: () => {}, warn: (message) => void lines.push(message) })
  const places = { from: { host: 'a', port: 1 }, to: { host: 'b', port: 2 } }
  channel('switchmaster:writes-lost').publish({
    masterName: 'm',
    reason: 'marker',
    unreplicated: 0,
    since: 1000,
    until: 2000,
    ...places,
    ...bounds,
  })
  stop()
  expect(lines).toEqual([`m: ${line}; they were acknowledged ${LOSS_PERIOD}`])
})

it.each([
  ['lost', 'resumed'],
  ['resumed', 'lost'],
])('one line has an outage and its loss, and no later outage has that loss (%s, then %s)', (...order) => {
  const lines: string[] = []
  const stop = logTo({ info: (line) => void lines.push(line), warn: (line) => void lines.push(line) })
  const outage = { masterName: 'm', since: 3000, outageMs: 4700, message: 'waiting for replicas' }
  const loss = { masterName: 'm', atLeast: 1, atMost: 1, since: 1000, until: 2000 }
  for (const name of order) channel(`switchmaster:writes-${name}`).publish(name === 'lost' ? loss : outage)
  channel('switchmaster:writes-resumed').publish({ ...outage, since: Date.now() + 1 })
  stop()
  expect(lines[1]).toContain('4700 ms (from 1970-01-01T00:00:03.000Z, waiting for replicas)')
  expect(lines[1]).toContain(LOSS_PERIOD)
  expect(lines[2]).not.toContain(LOSS_PERIOD)
})

it('a long hold for the write lease, a waiver and its end are logged, and a short hold is not', () => {
  const lines: string[] = []
  const stop = logTo({
    info: (message) => void lines.push(`info ${message}`),
    warn: (message) => void lines.push(`warn ${message}`),
  })
  for (const [name, masterName, tookMs] of [
    ['expired', 'a', undefined],
    ['renewed', 'a', 249],
    ['renewed', 'a', 250],
    ['waived', 'a', 15_000],
    ['renewed', 'b', 3],
    ['renewed', 'a', 0],
  ])
    channel(`switchmaster:lease-${name}`).publish({ masterName, tookMs, wasWaived: tookMs === 0 })
  channel('switchmaster:lease-renewed').publish({ masterName: 'closed', tookMs: 0, wasWaived: true, reason: 'closed' })
  stop()
  expect(lines).toEqual([
    'warn a: writes waited 250 ms for the write lease',
    expect.stringMatching(
      /^warn a: after a pause of 15000 ms, writes continue without a lease, and a failover can lose/,
    ),
    'info a: the write lease is no longer waived',
  ])
})

it('refuses a missing logger at once', () => {
  expect(() => logTo(undefined as never)).toThrow('Expected the argument of logTo() to be a logger')
})
