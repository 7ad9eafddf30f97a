import { describe, expect, it } from 'vitest'
import { mayHaveRun } from '../../../src/delivery/history.js'
import { hasSurvived } from '../../../src/replication/lineage.js'
import type { ReplicationInfo } from '../../../src/server/replication.js'
import { deliver, readonly, resultsOf, settle } from './deliver.js'
import { ManualClock } from './manual-clock.js'

const node = (info: Partial<ReplicationInfo>): ReplicationInfo => ({
  role: 'master',
  priority: 100,
  linked: false,
  history: 'old',
  offset: 100,
  formerHistory: '',
  formerEnd: -1,
  ...info,
})
const OLD = node({})
const promotedAt = (offset: number) => node({ history: 'new', formerHistory: 'old', formerEnd: offset + 1 })
const replicaAt = (offset: number) => node({ role: 'slave', linked: true, offset })

it.each([
  ['a replica that has caught up', OLD, replicaAt(100), true],
  ['a replica that is behind', OLD, replicaAt(99), undefined],
  ['a replica of another history', OLD, node({ role: 'slave', history: 'other', offset: 500 }), undefined],
  ['a node that does not reply', OLD, undefined, undefined],
  ['a node promoted with everything', OLD, promotedAt(100), true],
  ['a node promoted one byte short', OLD, promotedAt(99), false],
  ['a master of another history', OLD, node({ history: 'new', formerHistory: 'other', formerEnd: 500 }), false],
  ['a demoted master after a partial resync', node({ role: 'slave', linked: true, formerEnd: 101 }), undefined, true],
  ['a demoted master after a full resync', node({ role: 'slave', linked: true }), promotedAt(100), false],
  ['a demoted master before its resync', node({ role: 'slave', formerEnd: 50 }), promotedAt(100), true],
  ['a demoted master that is ahead', node({ role: 'slave', formerEnd: 50 }), promotedAt(99), undefined],
  ['a demoted master during a full resync', node({ role: 'slave', offset: 1 }), promotedAt(99), undefined],
])('survival of the writes, judged by %s', (_, old, next, expected) => {
  expect(hasSurvived(old, next)).toBe(expected)
})

const failingOver = (candidate: ReplicationInfo | undefined, settings: Parameters<typeof deliver>[0] = {}) => {
  const clock = new ManualClock()
  const rig = deliver({ clock, ...settings })
  rig.connector.replication = { master: OLD, ...(candidate && { candidate }) }
  const elapse = async (ms: number) => {
    for (let left = ms; left > 0; left -= 5) {
      clock.advance(5)
      await settle()
    }
  }
  return { ...rig, elapse }
}

describe('a reply to a write during the fence', () => {
  it('is delivered without a proof if it arrives before the promotion can have happened', async () => {
    const { issue, fence, reply, elapse } = failingOver(undefined)
    const commands = issue('incr a')
    fence()
    await elapse(35)
    await reply(1)
    expect(await resultsOf(commands)).toEqual([1])
  })

  it.each([
    ['it is late', {}, 1, 40],
    ['the process has read the fence late', { unreadMs: 53 }, 1, 0],
    ['it is late together with the time for which the fence was unread', { unreadMs: 25 }, 1, 28],
    ['the replica may lag behind a large batch', {}, 1001, 0],
  ])('waits until the candidate has the write if %s', async (_, settings, count, ms) => {
    const { connector, issue, fence, reply, elapse } = failingOver(replicaAt(99), settings)
    const commands = issue(...Array(count).fill('incr a')).slice(0, 1)
    fence()
    await elapse(ms)
    await reply(1)
    expect(await resultsOf(commands)).toEqual(['pending'])
    connector.replication.candidate = replicaAt(100)
    await elapse(10)
    expect(await resultsOf(commands)).toEqual([1])
  })

  it('needs a proof at once if the fence begins with the promotion, as after a frozen leader', async () => {
    const { connector, issue, fence, reply } = failingOver(replicaAt(99))
    const commands = issue('incr a')
    connector.watch.isChoiceFresh = false
    fence()
    await reply(1)
    expect(await resultsOf(commands)).toEqual(['pending'])
  })

  it('does not wait for a command that blocks behind it, and lets reads continue', async () => {
    const { issue, fence, reply, written } = failingOver(replicaAt(100), { unreadMs: 65 })
    const commands = issue('incr a', 'blpop queue 0')
    fence()
    await reply(1)
    expect(await resultsOf(commands)).toEqual([1, 'pending'])
    issue('get b')
    expect(written()).toEqual(['incr a', 'blpop queue 0', 'get b'])
  })

  it('is delivered when the failover is called off', async () => {
    const { issue, fence, reply, elapse } = failingOver(undefined, { unreadMs: 65 })
    const commands = issue('incr a')
    fence()
    await reply(1)
    fence(false)
    await elapse(10)
    expect(await resultsOf(commands)).toEqual([1])
  })

  it('is uncertain, and not retried on the same node, once the failover is overdue', async () => {
    const rig = failingOver(promotedAt(99), { unreadMs: 65, resend: 'all' })
    const commands = rig.issue('incr a', 'blpop queue 0')
    rig.fence()
    await rig.reply(1)
    await rig.elapse(100)
    expect(await resultsOf(commands)).toEqual(['pending', 'pending'])
    rig.connector.watch.isOverdue = true
    rig.topologyChanged()
    await rig.elapse(10)
    expect(rig.connector.drops).toBe(1)
    await rig.lose()
    expect((await resultsOf(commands))[0]).toBe('UNCERTAIN_WRITE')
    expect(rig.connector.watch.listeners.size).toBe(0)
  })

  it('is delivered when an overdue failover is called off, although a later write has no reply yet', async () => {
    const rig = failingOver(undefined, { unreadMs: 65 })
    const commands = rig.issue('incr a', 'incr b')
    rig.fence()
    await rig.reply(1)
    rig.connector.watch.isOverdue = true
    rig.topologyChanged()
    await rig.elapse(10)
    expect(await resultsOf(commands)).toEqual(['pending', 'pending'])
    rig.connector.watch.isOverdue = false
    rig.fence(false)
    await rig.elapse(10)
    expect(await resultsOf(commands)).toEqual([1, 'pending'])
  })

  it('is uncertain once the client has ended, even if the old master is frozen', async () => {
    const { connector, delivery, redis, issue, fence, reply, lose } = failingOver(undefined, { unreadMs: 65 })
    const commands = issue('incr a')
    connector.frozen = 'master'
    fence()
    await reply(1)
    redis.manuallyClosing = true
    Object.assign(connector, { isDisconnecting: true })
    await lose()
    delivery.status('end')
    await settle()
    expect(await resultsOf(commands)).toEqual(['UNCERTAIN_WRITE'])
    expect(connector.watch.listeners.size).toBe(0)
  })

  it('is uncertain if the new master gives no proof within half of fenceTimeoutMs', async () => {
    const { issue, replace, reply, elapse } = failingOver(undefined, { failover: { fenceTimeoutMs: 100 } })
    const commands = issue('incr a')
    replace()
    await reply(1)
    await elapse(60)
    expect(await resultsOf(commands)).toEqual(['UNCERTAIN_WRITE'])
  })
})

describe('replies of a replaced master', () => {
  it('are delivered if the new master has everything, even when the connection ends at once', async () => {
    const { issue, replace, reply, lose } = failingOver(promotedAt(100))
    const commands = issue('incr a', 'get a')
    replace()
    await Promise.all([reply(1, '1'), lose()])
    expect(await resultsOf(commands)).toEqual([1, '1'])
  })

  it('are treated as lost replies otherwise, and the reads behind them are retried', async () => {
    const { issue, replace, reply, lose, reconnect, written } = failingOver(promotedAt(99))
    const commands = issue('get z', 'set a 1', 'incr b', 'get b', 'set c 1', 'incr c', 'blpop queue 0')
    written()
    replace()
    await reply('z', 'OK', 1, '1', 'OK', 2, ['queue', 'job'])
    issue('set a 2')
    await lose()
    reconnect()
    expect(written()).toEqual(['set a 1', 'get b', 'set a 2'])
    await reply('OK', null)
    const uncertain = 'UNCERTAIN_WRITE'
    expect(await resultsOf(commands)).toEqual(['z', 'OK', uncertain, null, uncertain, uncertain, uncertain])
    expect(mayHaveRun(commands[1] as never)).toBe(true)
  })

  it('are retried in the database that they were issued for', async () => {
    const { issue, replace, reply, lose, reconnect, written } = failingOver(promotedAt(99))
    issue('set a 1', 'select 1', 'set b 1')
    written()
    replace()
    await reply('OK', 'OK', 'OK')
    await lose()
    reconnect()
    expect(written()).toEqual(['select 0', 'set a 1', 'select 1', 'set b 1'])
  })

  it('share one error for each command name', async () => {
    const { issue, replace, reply } = failingOver(promotedAt(99))
    const commands = issue('incr a', 'decr b', 'incr c')
    replace()
    await reply(1, -1, 1)
    const [a, b, c] = await Promise.all(commands.map(({ promise }) => promise.catch((error) => error)))
    expect([a, b].map(String)).toEqual([expect.stringContaining('INCR'), expect.stringContaining('DECR')])
    expect(c).toBe(a)
  })

  it('are not retried because a message ahead of them found no subscriber before the demotion', async () => {
    const { connector, issue, replace, reply, lose, reconnect, written } = failingOver(undefined)
    connector.role = 'slave'
    connector.replication.master = node({ role: 'slave', linked: true, formerEnd: 101 })
    const commands = issue('publish news 1', 'incr a', 'incr b')
    written()
    replace()
    await reply(0, 1)
    await lose()
    reconnect()
    expect(written()).toEqual(['publish news 1'])
    expect(await resultsOf(commands)).toEqual(['pending', 1, 'UNCERTAIN_WRITE'])
  })

  it('need no proof if they acknowledge no write', async () => {
    const { issue, replace, reply } = failingOver(promotedAt(99))
    const commands = issue('blpop queue 1', 'get a', 'publish news 1', 'incr text')
    replace()
    await reply(null, 'a', 1, new Error('WRONGTYPE'))
    expect(await resultsOf(commands)).toEqual([null, 'a', 1, 'WRONGTYPE'])
  })

  it.each([
    ['safe', [], 'UNCERTAIN_WRITE'],
    ['all', ['multi', 'incr a', 'exec'], 'pending'],
  ] as const)('with resend %s decide on a transaction as a whole', async (resend, again, result) => {
    const { issue, replace, reply, lose, reconnect, written } = failingOver(promotedAt(99), { resend })
    const commands = issue('multi', 'incr a', 'exec')
    written()
    await reply('OK', 'QUEUED')
    replace()
    await reply([1])
    await lose()
    reconnect()
    expect(written()).toEqual(again)
    expect(await resultsOf(commands)).toEqual(['OK', 'QUEUED', result])
  })

  it('do not keep a refused write behind them from being retried', async () => {
    const { issue, replace, reply, lose, reconnect, written } = failingOver(promotedAt(99))
    const commands = issue('incr a', 'incr b')
    written()
    replace()
    await reply(1, readonly())
    await lose()
    reconnect()
    expect(written()).toEqual(['incr b'])
    expect(await resultsOf(commands)).toEqual(['UNCERTAIN_WRITE', 'pending'])
  })
})
