import { describe, expect, it, vi } from 'vitest'
import type { TopologyConnector } from '../../../src/connection/connector.js'
import { checkLiveness, judgeListed, type Silence } from '../../../src/connection/liveness.js'
import { hasProgressed, SilenceGuard } from '../../../src/connection/silence-guard.js'
import { FAILOVER, TIMING } from '../../../src/options/defaults.js'
import { UserPermissions } from '../../../src/server/permissions.js'
import { MasterFacts } from '../../../src/topology/master-facts.js'
import { settle } from '../delivery/deliver.js'
import { command, FakeRedis } from '../delivery/fake.js'
import { ManualClock } from '../delivery/manual-clock.js'

describe('progress on a connection', () => {
  const before = { received: 10, unsent: 0 }

  it.each([
    ['nothing has changed', before, {}, false],
    ['a part of a reply has arrived', before, { received: 20 }, true],
    ['a part of a large command has left', { ...before, unsent: 900 }, { unsent: 500 }, true],
    ['a large command is stuck', { ...before, unsent: 900 }, {}, false],
    ['the application has filled the buffer of a dead connection', before, { unsent: 900 }, false],
  ])('%s', (_, sample, change, expected) => {
    expect(hasProgressed(sample, { ...sample, ...change })).toBe(expected)
  })
})

const SILENCE: Silence = {
  runId: 'a',
  clientId: '7',
  awaits: 'reply',
  bytes: 10,
  silentMs: 10_000,
  sinceKeepaliveMs: 5000,
}

describe("the server's view of a silent connection", () => {
  const line = (fields: object) =>
    Object.entries({ id: 7, idle: 5, flags: 'N', qbuf: 0, 'qbuf-free': 99, 'argv-mem': 0, ...fields })
      .map((field) => field.join('='))
      .join(' ')

  it.each([
    ['it is gone', '', 'unblocking', 'dead'],
    ['the keepalive has not arrived', line({ idle: 10, flags: 'b' }), 'unblocking', 'dead'],
    ['it is blocked', line({ flags: 'b' }), 'unblocking', 'alive'],
    ['it is paused', line({ flags: 'b' }), 'reply', 'alive'],
    ['an upload is arriving', line({ idle: 0, qbuf: 4000 }), 'reply', 'alive'],
    ['an upload is stuck', line({ idle: 12, qbuf: 4000 }), 'reply', 'dead'],
    ['the reply was lost', line({}), 'reply', 'dead'],
    ['the reply to a blocking command was lost', line({}), 'unblocking', 'dead'],
    ['it monitors', line({ flags: 'O' }), 'nothing', 'alive'],
  ] as const)('%s', (_, listed, awaits, verdict) => {
    expect(judgeListed(listed, { ...SILENCE, awaits }, 0)).toBe(verdict)
  })

  it('is unknown while a script keeps the server busy', async () => {
    const ask = async () => ({ runId: 'a', replies: [new Error('BUSY Redis is busy running a script.')] })
    expect(await checkLiveness(SILENCE, ask, () => 0, new UserPermissions())).toBe('unknown')
  })

  it('counts for nothing if another server has taken the address', async () => {
    const ask = async () => ({ runId: 'b', replies: [line({ flags: 'b' })] })
    expect(await checkLiveness(SILENCE, ask, () => 0, new UserPermissions())).toBe('dead')
  })
})

it.each([
  ['is replaced if the server answers another one', { replies: [0] }, 1],
  ['is kept if the server is frozen', undefined, 0],
])('a connection without a reply gets a keepalive, and %s', async (_, inspection, drops) => {
  const [clock, redis, timing] = [new ManualClock(), new FakeRedis(), TIMING.resolve(undefined)]
  const facts = new MasterFacts(FAILOVER.resolve(undefined), clock)
  const watch = { facts, inspector: { ask: async () => inspection }, refresh() {}, withLatency: (ms: number) => ms }
  const spies = { drop: vi.fn(), writeDirectly: vi.fn() }
  const fake = { ...spies, watch, access: { watch, settings: {} }, target: { host: 'master', port: 6379 } }
  const connector = fake as unknown as TopologyConnector
  new SilenceGuard({ redis: redis.adapter, connector, timing, clock, ping: () => false }).status('connect')
  redis.commandQueue.push({ command: command('incr a') })
  const elapse = async (ms: number): Promise<void> => {
    for (let left = ms; left > 0; left -= 100) await settle().then(() => clock.advance(100))
  }
  await elapse(timing.silenceTimeoutMs)
  expect([spies.writeDirectly.mock.calls.length, spies.drop.mock.calls.length]).toEqual([1, 0])
  await elapse(3 * timing.heartbeatIntervalMs)
  expect(spies.drop).toHaveBeenCalledTimes(drops)
})
