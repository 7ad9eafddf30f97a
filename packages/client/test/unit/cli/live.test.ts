import { EventEmitter } from 'node:events'
import { describe, expect, it } from 'vitest'
import { openDisplay } from '../../../cli/live/display.js'
import { type Happening, onHappening } from '../../../cli/live/happening.js'
import { nodeChanges } from '../../../cli/live/node-changes.js'
import { picture, type Scene, sparkline } from '../../../cli/live/picture.js'
import { report } from '../../../cli/status/report.js'
import type { Topology } from '../../../src/topology/topology.js'
import { ManualClock } from '../delivery/manual-clock.js'
import { HOST, masterAt, observed, recorded, replicaAt, unreached } from './observations.js'

const at = new Date(2026, 0, 1, 3, 4, 5).getTime()

const happening = (text: string): Happening => ({
  event: 'aborted',
  at,
  text,
  payload: { masterName: 'main', epoch: 4, at, cause: '' },
})

const HERE = [26379, 26380].map((port) => ({ host: HOST, port }))
const lost = { host: HOST, port: 6381, seen: unreached('route') }
const scene: Scene = {
  name: 'main',
  at,
  seen: report(observed(lost, ...recorded(6381, { flags: 's_down', 's-down-time': '90000' })), {
    host: HOST,
    port: 6379,
  }),
  roundTrips: [1, 2, undefined, 8],
  happenings: [happening('first'), happening('second')],
}

describe('a sparkline', () => {
  it('shows the latest samples, and where there was no answer', () => {
    expect(sparkline([1, 2, undefined, 8], 10)).toBe('▂▃×█')
    expect(sparkline([1, 2, undefined, 8], 2)).toBe('×█')
    expect(sparkline([], 10)).toBe('')
    expect(sparkline([0, undefined], 10)).toBe('▁×')
    expect(sparkline([1], 0)).toBe('')
  })
})

describe('the picture that watch draws', () => {
  it('has the state first, then what happened', () => {
    expect(picture(scene, { columns: 80, rows: 24 }).map(({ text }) => text)).toEqual([
      '03:04:05  main  epoch 4',
      'round trip 8.0 ms ▂▃×█',
      '',
      'master    10.0.0.1:6379   up',
      'replica   10.0.0.1:6380   up  100 B',
      'replica   10.0.0.1:6381   unreachable  1.5 min',
      'sentinel  10.0.0.1:26379  up',
      'sentinel  10.0.0.1:26380  up',
      'sentinel  10.0.0.1:26381  up',
      '',
      '03:04:05  first',
      '03:04:05  second',
    ])
  })

  it('has the latest of several lists of replicas alone', () => {
    const changes = ['one up', 'two up', 'all up'].map(
      (text) => ({ ...happening(text), event: 'replicas-changed' }) as const,
    )
    const happenings = [...changes.slice(0, 2), happening('else'), ...changes]
    const texts = picture({ ...scene, happenings }, { columns: 80, rows: 24 }).map(({ text }) => text.slice(10))
    expect(texts.slice(-3)).toEqual(['two up', 'else', 'all up'])
  })

  it.each([
    { columns: 40, rows: 24 },
    { columns: 20, rows: 5 },
    { columns: 1, rows: 1 },
  ])('fits into $columns columns and $rows rows', (size) => {
    const lines = picture(scene, size)
    expect(lines.length).toBeLessThanOrEqual(size.rows)
    expect(lines.filter(({ text }) => text.length > size.columns)).toEqual([])
  })
})

const ESC = '\x1b['

describe('what watch prints', () => {
  const shown = (hasColours: boolean): string => {
    let printed = ''
    const screen = { size: () => ({ columns: 40, rows: 20 }), hasColours, onResize: () => () => {} }
    const display = openDisplay({ screen, stdout: (text) => (printed += text) })
    display.show(scene)
    display.close()
    return printed
  }

  it('leaves the terminal as it was, without colours where none are wanted', () => {
    const [enter, leave] = [`${ESC}?1049h${ESC}?25l`, `${ESC}?25h${ESC}?1049l`]
    for (const printed of [shown(true), shown(false)]) {
      expect(printed.startsWith(enter)).toBe(true)
      expect(printed.endsWith(leave)).toBe(true)
    }
    expect(shown(true)).toContain(`${ESC}31m`)
    expect(shown(false)).not.toContain(`${ESC}31m`)
  })

  it('is one line for each change where there is no terminal', () => {
    let printed = ''
    const display = openDisplay({ screen: undefined, stdout: (text) => (printed += text) })
    display.show({ ...scene, happenings: [] })
    display.show(scene)
    display.show({ ...scene, happenings: [...scene.happenings, happening('third')] })
    expect(printed.split('\n')).toEqual([
      '03:04:05  master 10.0.0.1:6379 up, 1 of 2 replicas up, 3 of 3 sentinels reachable',
      '03:04:05  first',
      '03:04:05  second',
      '03:04:05  third',
      '',
    ])
  })
})

describe('what happens', () => {
  const textOf = (event: string, payload: object): string | undefined => {
    const topology = new EventEmitter()
    const told: string[] = []
    onHappening(topology as unknown as Topology, ({ text }) => told.push(text), new ManualClock())
    topology.emit(event, { at, ...payload })
    return told[0]
  }

  it('calls a replica down only if the sentinels hold it down', () => {
    const replicas = ['slave,disconnected', 's_down,slave,disconnected'].map((flags, index) => ({
      host: HOST,
      port: 6380 + index,
      status: 'down',
      record: { flags },
    }))
    expect(textOf('replicas-changed', { replicas })).toMatch(/:6380 not yet checked, \S+:6381 down$/)
  })

  it("does not pass its own wait off as the clients' pause", () => {
    expect(textOf('released', { reason: 'switched', tookMs: 897 })).not.toContain('897')
  })

  it('includes what the nodes themselves show', () => {
    const master = { host: HOST, port: 6379 }
    const healthy = report(observed(), master)
    const crashed = report(observed({ ...master, seen: unreached('route', 'refused') }), master)
    const switched = report(observed(replicaAt(6379), masterAt(6380)), { host: HOST, port: 6380 })
    expect(nodeChanges(healthy, healthy)).toEqual([])
    expect(nodeChanges(healthy, crashed)).toEqual(['master 10.0.0.1:6379 is unreachable (refused)'])
    expect(nodeChanges(healthy, switched)).toEqual(['10.0.0.1:6380 is now a master', '10.0.0.1:6379 is now a replica'])
    expect(nodeChanges(crashed, switched)).toContain('10.0.0.1:6379 is reachable again, as a replica')
  })

  it('is told as it comes, but for the sentinels that are only just being found', () => {
    const clock = new ManualClock()
    const topology = new EventEmitter()
    const told: string[] = []
    const end = onHappening(topology as unknown as Topology, ({ text }) => told.push(text), clock)
    const sentinels = (...status: string[]) =>
      topology.emit('sentinels-changed', {
        at,
        sentinels: status.map((one, index) => ({ ...HERE[index], status: one })),
      })
    sentinels('down', 'down')
    sentinels('up', 'down')
    topology.emit('discovered', { at, master: { host: HOST, port: 6379 } })
    sentinels('up', 'up')
    clock.advance(1000)
    sentinels('up', 'down')
    end()
    sentinels('down', 'down')
    expect(told).toEqual([
      'the master is 10.0.0.1:6379',
      'sentinels: 10.0.0.1:26379 up, 10.0.0.1:26380 up',
      'sentinels: 10.0.0.1:26379 up, 10.0.0.1:26380 down',
    ])
  })
})
