import { describe, expect, it } from 'vitest'
import { record } from '../../../src/delivery/history.js'
import { deliver, execAbort, noReplicas, readonly, resultsOf, settle, timersBesidesSampler } from './deliver.js'
import { outcomeOf } from './fake.js'
import { ManualClock } from './manual-clock.js'

const demoted = () =>
  new Error('UNBLOCKED force unblock from blocking operation, instance state changed (master -> replica?)')

/** Moves the client to its next connection, and returns what it writes there. */
const moved = async (client: ReturnType<typeof deliver>): Promise<string[]> => {
  await client.lose()
  client.written()
  client.reconnect()
  return client.written()
}

describe('behind a refusal of a demoted master', () => {
  it('no reply is seen before everything has been retried in order', async () => {
    const client = deliver()
    const lines = ['get a', 'set a new', 'get a', 'publish news x', 'wait 1 0', 'incr b']
    const commands = client.issue(...lines)
    await client.reply('old', readonly(), 'old', 0)
    client.issue('get c')
    await client.reply(new Error('ERR WAIT cannot be used with replica instances.'), readonly())
    expect(await resultsOf(commands)).toEqual(['old', ...Array(5).fill('pending')])
    expect(client.connector.drops).toBe(1)
    expect(await moved(client)).toEqual([...lines.slice(1), 'get c'])
  })

  it('a message that has reached a subscriber is not published again', async () => {
    const client = deliver()
    client.issue('set a 1', 'publish news heard', 'publish news unheard')
    await client.reply(readonly(), 1, 0)
    expect(await moved(client)).toEqual(['set a 1', 'publish news unheard'])
  })

  it('a transaction is retried whole, also if the connection is lost before EXECABORT', async () => {
    const client = deliver()
    const lines = ['multi', 'get c', 'incr a', 'incr b', 'exec']
    client.pipeline(...lines)
    await client.reply('OK', 'QUEUED', readonly())
    expect(await moved(client)).toEqual(lines)
  })

  it('commands without a reply are retried if the node was replaced, and are uncertain otherwise', async () => {
    for (const isReplaced of [true, false]) {
      const client = deliver()
      const commands = client.issue('incr a', 'incr b')
      await client.reply(readonly())
      if (isReplaced) client.replace()
      expect(await moved(client)).toEqual(isReplaced ? ['incr a', 'incr b'] : ['incr a'])
      expect((await resultsOf(commands))[1]).toBe(isReplaced ? 'pending' : 'UNCERTAIN_WRITE')
    }
  })

  it('what was behind a blocked command has not been executed', async () => {
    const client = deliver({ resend: 'none' })
    client.issue('blpop a 0', 'incr b')
    await client.reply(demoted())
    expect(await moved(client)).toEqual(['blpop a 0', 'incr b'])
  })

  it('QUIT ends the client only after the retry', async () => {
    const client = deliver()
    client.issue('incr a', 'quit')
    await client.reply(readonly(), 'OK')
    expect(client.redis.manuallyClosing).toBe(false)
    expect(await moved(client)).toEqual(['incr a', 'quit'])
  })

  it('a command is retried maxRetriesPerRequest times', async () => {
    const client = deliver()
    client.redis.options.maxRetriesPerRequest = 2
    const [write] = client.issue('incr a')
    for (let retries = 0; retries < 2; retries++) {
      await client.reply(readonly())
      expect(await moved(client)).toEqual(['incr a'])
    }
    await client.reply(readonly())
    expect(await outcomeOf(write as never)).toMatchObject({ message: readonly().message, outcome: 'not-executed' })
  })
})

describe('a reply that a master could give as well', () => {
  const cases: Array<[string[], unknown[]]> = [
    [['eval x 0'], [readonly()]],
    [['FCALL f 0'], [readonly()]],
    [
      ['multi', 'eval x 0', 'exec'],
      ['OK', 'QUEUED', [readonly()]],
    ],
    [['publish news x'], [0]],
  ]

  it.each(cases)('is a refusal only if the node is a replica: %s', async (lines, replies) => {
    for (const role of ['master', 'slave']) {
      const client = deliver()
      client.connector.role = role
      const commands = client.issue(...lines, 'get a')
      client.fence()
      await client.reply(...replies, 'old')
      client.fence(false)
      expect((await resultsOf(commands)).at(-1)).toBe(role === 'master' ? 'old' : 'pending')
      expect(await moved(client)).toEqual(role === 'master' ? [] : [...lines, 'get a'])
    }
  })

  it('has no outcome if it is the error of the script itself', async () => {
    const client = deliver()
    const [script] = client.issue('eval x 0')
    await client.reply(readonly())
    expect(await outcomeOf(script as never)).not.toHaveProperty('outcome')
  })
})

describe('NOREPLICAS', () => {
  const refusing = () => {
    const clock = new ManualClock()
    const client = deliver({ clock })
    const later = async (ms = 50): Promise<string[]> => {
      client.written()
      clock.advance(ms)
      await settle()
      return client.written()
    }
    return { ...client, clock, later }
  }

  it('only the first write is tried until it succeeds; reads of other keys go on', async () => {
    const client = refusing()
    client.issue('set a 1', 'get a', 'get b', 'set c 1')
    client.written()
    await client.reply(noReplicas(), null, null, noReplicas())
    client.issue('set d 1')
    expect(client.written()).toEqual(['get b'])
    await client.reply(null)
    for (const reply of [noReplicas(), noReplicas(), 'OK']) {
      expect(await client.later()).toEqual(['set a 1', 'get a'])
      await client.reply(reply, null)
    }
    expect(client.written()).toEqual(['set c 1', 'set d 1'])
    expect(timersBesidesSampler(client)).toBe(0)
  })

  it('a script is not started again before the node accepts writes', async () => {
    const client = refusing()
    client.issue('eval x 0')
    await client.reply(noReplicas())
    await client.reply(noReplicas())
    for (const reply of [noReplicas(), 0]) {
      expect(await client.later()).toEqual([expect.stringMatching(/^eval #!lua/)])
      await client.reply(reply)
    }
    expect(client.written()).toEqual(['eval x 0'])
  })

  it('a check of the node that a failover takes back does not hold the writes for ever', async () => {
    const client = refusing()
    client.issue('eval x 0')
    await client.reply(noReplicas())
    await client.reply(noReplicas())
    expect(await client.later()).toEqual([expect.stringMatching(/^eval #!lua/)])
    client.fence()
    client.delivery.changeover.takenBack(1)
    await settle()
    client.fence(false)
    expect(client.written()).toEqual(['eval x 0'])
  })

  it('a check of the node that a failover takes back does not withhold the replies for ever', async () => {
    const client = refusing()
    const commands = client.issue('set a 1', 'eval x 0')
    await client.reply(noReplicas(), 7)
    expect(client.written().at(-1)).toMatch(/^eval #!lua/)
    client.fence()
    client.delivery.changeover.takenBack(1)
    await settle()
    expect(await resultsOf(commands)).toEqual(['NOREPLICAS', 7])
  })

  it('nothing is tried during a failover', async () => {
    const client = refusing()
    client.issue('set a 1')
    await client.reply(noReplicas())
    client.fence()
    expect(await client.later(500)).toEqual([])
    client.fence(false)
    expect(await client.later()).toEqual(['set a 1'])
  })

  it('a write that a later write of its key has overtaken is rejected, with a true outcome', async () => {
    const client = refusing()
    const [first, , third] = client.issue('set a 1', 'set b 1', 'incr c', 'set a 2', 'set c 9')
    record(third as never, { mayHaveRun: true })
    await client.reply(noReplicas(), noReplicas(), noReplicas(), 'OK', 'OK')
    await client.reply(0)
    expect(await outcomeOf(first as never)).toMatchObject({ message: noReplicas().message, outcome: 'not-executed' })
    expect(await outcomeOf(third as never)).toMatchObject({ message: noReplicas().message, outcome: 'unknown' })
    expect(await client.later()).toEqual(['set b 1'])
  })

  it('so is a transaction', async () => {
    const client = refusing()
    const exec = client.pipeline('multi', 'set a 1', 'set b 1', 'exec').at(-1)
    client.issue('set b 2')
    await client.reply('OK', noReplicas(), noReplicas(), execAbort(), 'OK')
    await client.reply(0)
    expect(await outcomeOf(exec as never)).toMatchObject({ cause: noReplicas(), outcome: 'not-executed' })
    expect(await client.later()).toEqual([])
  })

  it('so is a write whose key a later script may have written without declaring it', async () => {
    const client = refusing()
    const [first] = client.issue('set a 1', 'set b 1', "eval redis.call('del','a') 1 c")
    await client.reply(noReplicas(), 'OK', 1)
    await client.reply(0)
    expect(await outcomeOf(first as never)).toMatchObject({ outcome: 'not-executed' })
  })

  it('each write is retried in its own database', async () => {
    const client = refusing()
    client.issue('set a 1', 'select 3', 'set a 2')
    await client.reply(noReplicas(), 'OK', noReplicas())
    expect(await client.later()).toEqual(['select 0', 'set a 1'])
    await client.reply('OK', 'OK')
    expect(client.written()).toEqual(['select 3', 'set a 2'])
  })

  it('a lost connection leaves no timer, and what was given up is not sent', async () => {
    const client = refusing()
    const [first] = client.issue('set a 1', 'set b 1')
    await client.reply(noReplicas(), noReplicas())
    first?.reject(new Error('Command timed out'))
    expect(await moved(client)).toEqual(['set b 1'])
    expect(timersBesidesSampler(client)).toBe(0)
  })
})

describe('a lost connection', () => {
  it('rejects a command that ends one connection after the other, and spares those behind it', async () => {
    const client = deliver()
    client.redis.options.maxRetriesPerRequest = 2
    const commands = client.issue('get big', 'get small')
    expect([await moved(client), await moved(client), await moved(client)].map((lines) => lines.length)).toEqual([
      2, 2, 1,
    ])
    expect(await resultsOf(commands)).toEqual(['REPLY_LOST', 'pending'])
  })

  it('makes a retried EXPIRE uncertain if it finds no key', async () => {
    const client = deliver()
    const commands = client.issue('pexpire a 5', 'pexpire b 5000')
    await moved(client)
    await client.reply(0, 1)
    expect(await resultsOf(commands)).toEqual(['UNCERTAIN_WRITE', 1])
  })

  it('resumes XREAD $ at the ID that was the last when it began', async () => {
    const client = deliver()
    client.issue('xread BLOCK 0 STREAMS a b c $ 5-0 $')
    expect(client.written().slice(0, 2)).toEqual(['xrevrange a + - COUNT 1', 'xrevrange c + - COUNT 1'])
    await client.reply([['7-1', []]], [])
    expect(await moved(client)).toEqual(['xread BLOCK 0 STREAMS a b c 7-1 5-0 0-0'])
  })

  it('does not resume XREAD $ if that ID is not known', async () => {
    const client = deliver()
    const commands = client.issue('xread BLOCK 0 STREAMS a $')
    await client.reply(new Error('NOPERM'))
    expect(await moved(client)).toEqual([])
    expect(await resultsOf(commands)).toEqual(['REPLY_LOST'])
  })

  it.each([true, false])(
    'has executed nothing behind a blocked command if the server closed it silently: %s',
    async (isOrderly) => {
      const client = deliver()
      const commands = client.issue('blpop a 0', 'incr b')
      client.replace()
      expect(client.connector.halfCloses).toBe(1)
      Object.assign(client.redis.stream ?? {}, { readableEnded: isOrderly })
      expect(await moved(client)).toEqual(isOrderly ? ['blpop a 0', 'incr b'] : ['blpop a 0'])
      expect((await resultsOf(commands))[1]).toBe(isOrderly ? 'pending' : 'UNCERTAIN_WRITE')
    },
  )
})

it('a SELECT that is taken back applies to the commands behind it, and to no others', async () => {
  const client = deliver()
  client.issue('set a 0', 'select 3', 'set a 3')
  client.fence()
  client.delivery.changeover.takenBack(3)
  client.issue('set b 3')
  client.written()
  client.fence(false)
  expect(client.written()).toEqual(['set a 0', 'select 3', 'set a 3', 'set b 3'])
})

it('held writes wait for the subscribers of the process, for 250 ms at most', async () => {
  for (const arrives of [true, false]) {
    const clock = new ManualClock()
    const publisher = deliver({ clock })
    const subscriber = deliver({ clock, beside: publisher })
    subscriber.redis.condition = { select: 0, handshake: false, protocol: 3, subscriber: {} }
    publisher.fence()
    publisher.issue('publish news x')
    for (const client of [publisher, subscriber]) client.replace()
    await subscriber.lose()
    expect(await moved(publisher)).toEqual([])
    if (arrives) subscriber.reconnect()
    else clock.advance(250)
    await settle()
    expect(publisher.written()).toEqual(['publish news x'])
  }
})
