import { describe, expect, it } from 'vitest'
import { internalCommand } from '../../../src/delivery/history.js'
import type { Item, Sendable } from '../../../src/ioredis/command.js'
import { deliver, noReplicas, readonly, resultsOf } from './deliver.js'
import { outcomeOf } from './fake.js'

const XREAD = 'xread BLOCK 0 STREAMS in 0-0'

describe('a blocking read', () => {
  it('does not overtake a held write, which would then wait for as long as the read blocks', () => {
    const client = deliver()
    client.fence()
    client.issue('set out 1', XREAD)
    expect(client.written()).toEqual([])
    client.fence(false)
    expect(client.written()).toEqual(['set out 1', XREAD])
  })

  it('does not put off the retry of a write that was refused ahead of it', async () => {
    const client = deliver({ resend: 'none' })
    client.issue('set out 1', XREAD)
    await client.reply(noReplicas())
    expect(client.connector.drops).toBe(1)
    await client.lose()
    client.written()
    client.reconnect()
    expect(client.written()).toEqual(['set out 1', XREAD])
  })

  it('does not withhold the error of a function ahead of it, whose refusal the node would have to confirm', async () => {
    const client = deliver()
    const commands = client.issue('fcall f 0', XREAD)
    await client.reply(noReplicas())
    expect(client.connector.drops).toBe(1)
    await client.lose()
    client.written()
    client.reconnect()
    expect(client.written()).toEqual([XREAD])
    expect(await resultsOf(commands)).toEqual(['NOREPLICAS', 'pending'])
  })
})

it('an internal command behind a refused write is rejected instead of retried, so that its sender does not wait', async () => {
  const client = deliver()
  client.issue('set a 1')
  const ping = internalCommand('ping')
  client.redis.adapter.sendCommand(ping)
  await client.reply(noReplicas(), 'PONG')
  expect(await resultsOf([ping])).toEqual(['Not'])
})

describe('a transaction', () => {
  it('that may have been executed stays uncertain if its retry is lost', async () => {
    const client = deliver({ resend: 'all' })
    const [multi, ...rest] = client.pipeline('multi', 'incr a', 'exec')
    await client.lose()
    multi?.reject(new Error('Command timed out'))
    client.reconnect()
    for (const command of rest) expect(await outcomeOf(command)).toMatchObject({ outcome: 'unknown' })
  })

  it('does not execute a command that was rejected with a refusal', async () => {
    const client = deliver()
    client.redis.options.reconnectOnError = () => true
    const [, incr] = client.issue('multi', 'incr a')
    await client.reply('OK', readonly())
    expect(await outcomeOf(incr as Sendable)).toMatchObject({ outcome: 'not-executed' })
    await client.lose()
    client.written()
    client.reconnect()
    expect(await resultsOf(client.issue('exec'))).toEqual(['TRANSACTION_LOST'])
    expect(client.written()).toEqual(['multi', 'discard'])
  })

  it('does not take in an earlier command that reconnectOnError sends again', async () => {
    const client = deliver()
    client.issue('incr a', 'multi')
    const item = client.redis.commandQueue.shift() as Item
    client.written()
    client.delivery.reply(item, new Error('OOM command not allowed'), () =>
      client.redis.adapter.sendCommand(item.command),
    )
    expect(client.written()).toEqual(['discard', 'incr a'])
  })
})

it('the error of a node check does not reach ioredis, whose reconnectOnError could resend it', async () => {
  const client = deliver()
  client.issue('eval script 0')
  await client.reply(noReplicas())
  const probe = client.redis.commandQueue.peekFront() as Item
  await client.reply(noReplicas())
  expect([await resultsOf([probe.command]), client.redis.failed]).toEqual([['NOREPLICAS'], []])
})

it('a script waits for the replicas on Redis 6.2, which knows no script flags', async () => {
  const client = deliver()
  const commands = client.issue('eval script 0')
  await client.reply(noReplicas())
  await client.reply(new Error("ERR Error compiling script (new function): user_script:1: unexpected symbol near '#'"))
  expect(client.written().at(-1)).toBe('setrange __switchmaster__:probe 0 ')
  await client.reply(noReplicas())
  expect(await resultsOf(commands)).toEqual(['pending'])
})
