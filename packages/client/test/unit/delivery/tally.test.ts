import { subscribe, unsubscribe } from 'node:diagnostics_channel'
import { expect, it } from 'vitest'
import { Tally } from '../../../src/delivery/tally.js'
import type { MasterWatch } from '../../../src/topology/master-watch.js'
import { command } from './fake.js'

const watch = {
  name: 'mymaster',
  past: { failovers: 2, fencedMs: 210 },
  lease: { stats: { state: 'valid', heldMs: 7 } },
  topology: { sentinels: [{ status: 'up' }, { status: 'down' }] },
} as unknown as MasterWatch

it('counts what becomes of commands, and the first connection is no reconnect', () => {
  const tally = new Tally(watch)
  const held = command('incr visits')
  tally.connected()
  tally.count('held', held)
  tally.count('resent', held)
  tally.connected()
  expect(tally.stats).toEqual({
    held: 1,
    resent: 1,
    uncertain: 0,
    refused: 0,
    reconnects: 1,
    failovers: 2,
    fencedMs: 210,
    lease: { state: 'valid', heldMs: 7 },
    sentinelsHeard: 1,
  })
})

it('whoever listens hears which command it was', () => {
  const heard: unknown[] = []
  const listener = (message: unknown) => heard.push(message)
  subscribe('switchmaster:command-uncertain', listener)
  new Tally(watch).count('uncertain', command('INCR visits'))
  unsubscribe('switchmaster:command-uncertain', listener)
  expect(heard).toEqual([{ masterName: 'mymaster', command: 'incr' }])
})
