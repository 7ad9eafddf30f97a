import { AsyncLocalStorage } from 'node:async_hooks'
import { tracingChannel } from 'node:diagnostics_channel'
import { Redis } from '@switchmaster/client'
import { Command } from 'ioredis'
import { afterAll, beforeAll, expect, it, vi } from 'vitest'
import { until } from '../../../../e2e/src/base/wait.js'
import { type LocalCluster, startLocal } from '../../../../e2e/src/index.js'
import { Relay } from '../relay.js'
import { errorsOf, optionsFor, placeOf, reached } from '../support.js'

let cluster: LocalCluster
beforeAll(async () => {
  cluster = await startLocal({ replicas: 0, sentinels: 1 })
})
afterAll(() => cluster?.close())

const timing = { pollIntervalMs: 50, heartbeatIntervalMs: 50 }

it('a master name that no client uses any more is not asked about', async () => {
  await using relay = await Relay.to(...cluster.sentinels.map(placeOf))
  const make = (name: string): Redis => {
    const redis = new Redis({ sentinels: [relay.place], updateSentinels: false, name, timing })
    errorsOf(redis)
    return redis
  }
  const polls = (name: string, times: number) =>
    until(() => relay.sent.split(name).length > times || undefined, {
      timeoutMs: 10_000,
      what: `questions about ${name}`,
    })
  await using redis = make(cluster.masterName)
  await reached(redis, 'ready')
  const others = Array.from({ length: 20 }, (_, i) => make(`other-${i}`))
  await polls('other-19', 1)
  await Promise.all(others.map((other) => other.close()))
  for (const _ of ['what was under way', 'from then on']) {
    relay.sent = ''
    await polls(cluster.masterName, 20)
  }
  expect(relay.sent).not.toContain('other-')
})

it('what goes on for all clients is no part of the request in which one of them was made, and is not traced', async () => {
  const requests = new AsyncLocalStorage<string>()
  const contexts: Array<string | undefined> = []
  const traced: string[] = []
  const listener = { start: ({ command }: { readonly command: string }) => void traced.push(command) }
  await using redis = await requests.run('a request', async () => {
    const made = new Redis(optionsFor(cluster, { timing }))
    await made.set('key', '1')
    return made
  })
  const commands = tracingChannel('ioredis:command')
  commands.subscribe(listener as never)
  const { toWritable } = Command.prototype
  const sent = vi.spyOn(Command.prototype, 'toWritable').mockImplementation(function (this: Command, ...args) {
    contexts.push(requests.getStore())
    return toWritable.apply(this, args)
  })
  await until(() => contexts.length >= 30 || undefined, { timeoutMs: 10_000, what: 'commands to the sentinel' })
  sent.mockRestore()
  expect(new Set(contexts)).toEqual(new Set([undefined]))
  expect(await redis.get('key')).toBe('1')
  commands.unsubscribe(listener as never)
  expect(traced).toEqual(['get'])
})
