import { subscribe, unsubscribe } from 'node:diagnostics_channel'
import { expect, it, vi } from 'vitest'
import * as clock from '../../../src/base/clock.js'
import { Announcer } from '../../../src/topology/announcer.js'
import { NOTHING_KNOWN } from '../../../src/topology/snapshot.js'
import { Topology } from '../../../src/topology/topology.js'
import { claim } from './world.js'

it('a listener that throws is reported like any uncaught error, and stops nothing of ours', () => {
  const later: Array<() => void> = []
  using _queue = vi.spyOn(clock, 'queueMicrotask').mockImplementation((task) => void later.push(task))
  const topology = new Topology('mymaster')
  const announcer = new Announcer(topology, clock.systemClock)
  topology.on('discovered', () => {
    throw new Error('the listener is broken')
  })
  expect(() => announcer.tell({ type: 'discovered', claim: claim(1, 1) }, NOTHING_KNOWN, 'test')).not.toThrow()
  expect(later).toHaveLength(1)
  expect(later[0]).toThrow('the listener is broken')
})

it('whoever watches the process hears of it as well, without having a client', () => {
  const heard: unknown[] = []
  const listener = (message: unknown) => heard.push(message)
  subscribe('switchmaster:discovered', listener)
  new Announcer(new Topology('mymaster'), clock.systemClock).tell(
    { type: 'discovered', claim: claim(1, 1) },
    NOTHING_KNOWN,
    'test',
  )
  unsubscribe('switchmaster:discovered', listener)
  expect(heard).toEqual([expect.objectContaining({ masterName: 'mymaster', master: claim(1, 1).address })])
})

it('does not report that all sentinels are back while some are still being tried', () => {
  const restored = vi.fn()
  const announcer = new Announcer(new Topology('mymaster').on('forewarning-restored', restored), clock.systemClock)
  announcer.unheard({ ...NOTHING_KNOWN, unheard: [{ host: 'a', port: 1, reason: 'unreachable' }] }, true)
  announcer.unheard(NOTHING_KNOWN, false)
  expect(restored).not.toHaveBeenCalled()
  announcer.unheard(NOTHING_KNOWN, true)
  expect(restored).toHaveBeenCalledOnce()
})
