import { describe, expect, it } from 'vitest'
import { deliver, execAbort, noReplicas, readonly, resultsOf, settle, timersBesidesSampler } from './deliver.js'
import { ManualClock } from './manual-clock.js'

const LOST = 'TRANSACTION_LOST'

describe('a transaction of single commands in a planned failover', () => {
  it.each(['multi', 'MULTI'])(
    'that began with %s on the old master is executed whole on the new one',
    async (multi) => {
      const client = deliver()
      client.issue(multi, 'set a 1')
      await client.reply('OK', 'QUEUED')
      client.written()
      client.fence()
      const rest = client.issue('get a', 'exec', 'get b')
      expect(client.written()).toEqual([])
      client.replace()
      await client.lose()
      client.reconnect()
      expect(client.written()).toEqual([multi, 'set a 1', 'get a', 'exec', 'get b'])
      await client.reply('OK', 'QUEUED', 'QUEUED', ['OK', '1'], null)
      expect(await resultsOf(rest)).toEqual(['QUEUED', ['OK', '1'], null])
    },
  )

  it('goes on where it is if the failover is aborted', async () => {
    const client = deliver()
    client.issue('watch a', 'multi')
    client.fence()
    client.issue('set a 1', 'exec')
    client.fence(false)
    expect(client.written()).toEqual(['watch a', 'multi', 'set a 1', 'exec'])
  })

  it('whose MULTI is held has not begun, and is not lost with the connection', async () => {
    const client = deliver()
    client.fence()
    client.issue('multi', 'set a 1', 'get b')
    client.replace()
    await client.lose()
    client.reconnect()
    client.issue('exec')
    expect(client.written()).toEqual(['multi', 'set a 1', 'get b', 'exec'])
  })

  it.each([1, 2, 3, 4, 5])('is executed once if its last %i commands are taken back', async (unsent) => {
    const client = deliver()
    const lines = ['set b 1', 'multi', 'set a 1', 'set a 2', 'exec']
    client.issue(...lines)
    client.fence()
    client.delivery.changeover.takenBack(unsent)
    await client.reply(...['OK', 'OK', 'QUEUED', 'QUEUED'].slice(0, lines.length - unsent))
    client.written()
    client.replace()
    await client.lose()
    client.reconnect()
    expect(client.written()).toEqual(lines.slice(unsent === 5 ? 0 : 1))
  })

  it('repeats a command that the server could not queue, so that EXEC fails as it would have', async () => {
    const client = deliver()
    client.issue('multi', 'nosuch')
    await client.reply('OK', new Error('ERR unknown command'))
    client.replace()
    await client.lose()
    client.written()
    client.reconnect()
    client.issue('exec')
    expect(client.written()).toEqual(['multi', 'nosuch', 'exec'])
  })

  it('starts over in the database of its MULTI', async () => {
    const client = deliver()
    client.issue('select 2', 'multi', 'set a 1', 'select 3', 'set a 2', 'exec')
    await client.reply('OK', 'OK', readonly(), 'QUEUED', readonly(), execAbort())
    client.written()
    await client.lose()
    client.reconnect()
    expect(client.written()).toEqual(['select 2', 'multi', 'set a 1', 'select 3', 'set a 2', 'exec'])
  })
})

describe('a transaction of single commands whose connection is lost unexpectedly', () => {
  const broken = async () => {
    const clock = new ManualClock()
    const client = deliver({ clock })
    const [, inFlight] = client.issue('multi', 'set a 1')
    await client.reply('OK')
    await client.lose()
    client.reconnect()
    client.written()
    expect(await resultsOf([inFlight as never])).toEqual([LOST])
    return { ...client, clock }
  }

  it.each([
    ['exec', LOST],
    ['discard', 'OK'],
  ])('executes none of its writes, and ends with %s', async (end, result) => {
    const client = await broken()
    const commands = [...client.issue('set a 2'), ...client.pipeline('set a 3'), ...client.issue(end)]
    expect(await resultsOf(commands)).toEqual([LOST, LOST, result])
    client.issue('set b 1')
    expect(client.written().filter((line) => line !== 'ping')).toEqual(['set b 1'])
    expect(timersBesidesSampler(client)).toBe(0)
  })

  it('lets reads pass once the application has been told, and writes after fenceTimeoutMs', async () => {
    const client = await broken()
    client.issue('get b')
    client.pipeline('set b 1')
    expect(client.written()).toEqual(['get b'])
    client.clock.advance(2000)
    client.issue('set c 1')
    expect(client.written()).toEqual(['set b 1', 'set c 1'])
  })

  it('can be started again at once', async () => {
    const client = await broken()
    client.issue('multi', 'set a 1', 'exec')
    expect(client.written()).toEqual(['multi', 'set a 1', 'exec'])
    expect(timersBesidesSampler(client)).toBe(0)
  })

  it('waits without a limit for an application that has not been told', async () => {
    const clock = new ManualClock()
    const client = deliver({ clock })
    client.issue('multi')
    await client.reply('OK')
    await client.lose()
    client.reconnect()
    clock.advance(60_000)
    expect(await resultsOf(client.issue('set a 1', 'get a', 'exec'))).toEqual([LOST, LOST, LOST])
    expect(client.written()).toEqual(['multi'])
  })

  it('is sent again whole if its EXEC was issued and had not left', async () => {
    const client = deliver()
    client.issue('multi', 'set a 1', 'set a 2', 'exec', 'set b 1')
    await client.reply('OK')
    client.connector.unsentWrites = 2
    await client.lose()
    client.written()
    client.reconnect()
    expect(client.written()).toEqual(['multi', 'set a 1', 'set a 2', 'exec', 'set b 1'])
  })

  it('is uncertain if its EXEC has left', async () => {
    const client = deliver()
    const commands = client.issue('multi', 'set a 1', 'exec')
    await client.reply('OK')
    await client.lose()
    expect(await resultsOf(commands)).toEqual(['OK', 'UNCERTAIN_WRITE', 'UNCERTAIN_WRITE'])
  })
})

describe('a transaction of which one command is not sent', () => {
  it.each([1, 2])('is discarded: command %i', async (position) => {
    const client = deliver()
    client.fence()
    const commands = client.issue('multi', 'set a 1', 'set a 2', 'exec', 'get b')
    expect(client.delivery.giveUp(commands[position]?.promise as never, new Error('Aborted'))).toBe(true)
    client.fence(false)
    expect(client.written()).toEqual(['multi', ...(position === 2 ? ['set a 1'] : []), 'discard', 'get b'])
    expect((await resultsOf(commands))[3]).toBe(LOST)
  })

  it('executes nothing by itself if that is its MULTI', async () => {
    const client = deliver({ failover: { maxHeldCommands: 1 } })
    client.fence()
    client.issue('set b 1')
    const [multi] = client.issue('multi')
    client.fence(false)
    const rest = client.issue('set a 1', 'exec')
    expect(await resultsOf([multi as never, ...rest])).toEqual(['HELD_TOO_MUCH', LOST, LOST])
    expect(client.written()).toEqual(['set b 1'])
  })

  it('is over for an application that has seen its MULTI fail', async () => {
    const client = deliver()
    client.issue('multi')
    await client.reply(new Error('NOPERM'))
    expect(client.session.transactions.isUnderWay).toBe(false)
  })

  it('leaves no open MULTI behind if that is its EXEC', async () => {
    const client = deliver()
    client.issue('multi', 'set a 1')
    client.fence()
    client.issue('exec')[0]?.reject(new Error('Command timed out'))
    client.fence(false)
    client.issue('set b 1')
    expect(client.written()).toEqual(['multi', 'set a 1', 'discard', 'set b 1'])
  })
})

describe('WATCH', () => {
  const forms = ['issue', 'pipeline'] as const

  it.each(forms)('on a connection that is gone makes EXEC return null: %s', async (form) => {
    const client = deliver()
    client.issue('WATCH a')
    await client.reply('OK')
    await client.lose()
    client.reconnect()
    const commands = client[form]('multi', 'set a 1', 'exec')
    expect(client.written()).toEqual(['WATCH a', 'multi', 'set a 1', 'discard'])
    expect((await resultsOf(commands))[2]).toBeNull()
  })

  it('that was issued without a connection guards the transaction on the next one', async () => {
    const client = deliver()
    await client.lose()
    client.issue('watch a')
    client.pipeline('multi', 'set a 1', 'exec')
    client.reconnect()
    expect(client.written()).toEqual(['watch a', 'multi', 'set a 1', 'exec'])
  })

  it.each([['unwatch'], ['multi', 'exec'], ['multi', 'discard']])('ends with %s in a pipeline', async (...end) => {
    const client = deliver()
    client.issue('watch a')
    client.pipeline(...end)
    await client.reply('OK', ...end.map(() => 'OK'))
    await client.lose()
    client.reconnect()
    client.pipeline('multi', 'set b 1', 'exec')
    expect(client.written().at(-1)).toBe('exec')
  })

  it('that is retried with its transaction guards it again', async () => {
    const client = deliver()
    client.issue('set a 0', 'watch a', 'multi', 'set a 1', 'exec')
    await client.reply(readonly(), 'OK', 'OK', readonly(), execAbort())
    await client.lose()
    client.written()
    client.reconnect()
    expect(client.written()).toEqual(['unwatch', 'set a 0', 'watch a', 'multi', 'set a 1', 'exec'])
  })

  it('ends with EXECABORT, so that a refused transaction returns null on the same connection too', async () => {
    const clock = new ManualClock()
    const client = deliver({ clock })
    const commands = client.issue('watch a', 'multi', 'set a 1', 'exec')
    await client.reply('OK', 'OK', noReplicas(), execAbort())
    client.written()
    clock.advance(50)
    await settle()
    expect(client.written()).toEqual(['multi', 'set a 1', 'discard'])
    expect((await resultsOf(commands))[3]).toBeNull()
  })
})
