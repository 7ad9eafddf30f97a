import Module from 'node:module'
import { type Clock, systemClock } from '../../../../src/base/clock.js'
import { reading } from '../../../../src/base/reading.js'
import { CommandTables, commandTables } from '../../../../src/commands/command-table.js'
import * as exactlyOnce from '../../../../src/once/exactly-once.js'
import type { SentinelClient } from '../../../../src/sentinels/client.js'
import { observe } from '../../../../src/topology/observe.js'
import * as registry from '../../../../src/topology/registry.js'
import { Watcher } from '../../../../src/topology/watcher.js'
import { REPLICA } from './peer/server.js'

export const SENTINEL = { host: '127.0.0.1', port: 3 } as const

const MASTER = [
  'ip',
  '127.0.0.1',
  'port',
  '1',
  'runid',
  'master',
  'flags',
  'master',
  'config-epoch',
  '0',
  'quorum',
  '1',
]

/** The only sentinel always names the same master, with one replica. */
const sentinel: SentinelClient = {
  onFailure: () => {},
  onMessage: () => {},
  open: async () => ({ runId: 'sentinel', isSubscribed: true }),
  ping: async () => {},
  ask: async () => [
    [null, ['127.0.0.1', '1']],
    [null, [...MASTER, 'down-after-milliseconds', '5000']],
    [null, []],
    [
      null,
      [['ip', REPLICA.host, 'port', `${REPLICA.port}`, 'runid', 'replica', 'flags', 'slave', 'slave-priority', '100']],
    ],
  ],
  destroy: () => {},
}

/** Puts the real client and ioredis on this clock, and gives them the sentinel above. The returned function undoes that. */
export const replaceSurroundings = (clock: Clock): (() => void) => {
  const restores: Array<() => void> = []
  // A spy would keep the arguments of its calls alive.
  const replace = (target: object, name: string, value: unknown): void => {
    const before = Object.getOwnPropertyDescriptor(target, name)
    Object.defineProperty(target, name, { value, configurable: true, writable: true })
    restores.push(() => (before ? Object.defineProperty(target, name, before) : Reflect.deleteProperty(target, name)))
  }
  replace(systemClock, 'now', () => clock.now())
  replace(systemClock, 'after', (ms: number, task: () => void) => clock.after(ms, task))
  replace(globalThis, 'setTimeout', (task: () => void, ms: number) => ({ cancel: clock.after(ms, task) }))
  replace(globalThis, 'clearTimeout', (timer?: { cancel?: () => void }) => timer?.cancel?.())
  replace(reading, 'isRecent', true)
  // A table that an earlier program has learned would change the course of this one.
  const tables = new CommandTables()
  replace(commandTables, 'of', tables.of.bind(tables))
  replace(commandTables, 'learn', tables.learn.bind(tables))
  // The client loads this feature with `require`, which cannot find a TypeScript source.
  const { require } = Module.prototype
  replace(Module.prototype, 'require', function (this: Module, id: string) {
    return id === './once/exactly-once.js' ? exactlyOnce : require.call(this, id)
  })
  replace(registry, 'watcherOf', (({ seeds, timing, readSecrets }) => {
    const settings = {
      seeds,
      timing,
      readSecrets,
      family: 0,
      learn: true,
      natMap: undefined,
      sentinelCredentials: undefined,
    }
    const names = { resolve: async (host: string) => [host], refreshName: () => {} }
    return new Watcher(settings, { ...names, clock, random: () => 0.5, reading, observe, createClient: () => sentinel })
  }) satisfies typeof registry.watcherOf)
  return () => {
    for (const restore of restores) restore()
  }
}
