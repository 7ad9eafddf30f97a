import { tracingChannel } from 'node:diagnostics_channel'
import { Command, Redis as IORedis, Pipeline } from 'ioredis'
import { expect, it, onTestFinished, vi } from 'vitest'
import { isOriginal, isPipelinePatched, isTraced } from '../../../src/ioredis/patches.js'

const original = IORedis.prototype.sendCommand

it("recognizes the installed ioredis' own methods", () => {
  const { get, pipeline, multi } = IORedis.prototype
  expect([isTraced(), isPipelinePatched()]).toEqual([false, false])
  expect([isOriginal(get, 'commandMethod'), isOriginal(pipeline, 'pipeline'), isOriginal(multi, 'multi')]).toEqual([
    true,
    true,
    true,
  ])
})

it.each(['Command.toWritable', 'Command.initPromise', 'Pipeline.exec', 'Pipeline.multi', 'Pipeline.sendCommand'])(
  'notices a patch of %s that is older than the module',
  async (member) => {
    const [owner, name] = member.split('.')
    const { prototype } = { Command, Pipeline }[owner]
    const method = prototype[name]
    onTestFinished(() => {
      prototype[name] = method
    })
    prototype[name] = function (...args) {
      return method.apply(this, args)
    }
    vi.resetModules()
    expect((await import('../../../src/ioredis/patches.js')).isPipelinePatched()).toBe(true)
  },
)

it.each([
  ['a Proxy', new Proxy(original, {})],
  ['a wrapper that shows the source of the original', Object.assign(() => {}, { toString: () => String(original) })],
  ['a method whose source was rewritten', { sendCommand: (command) => [command].map(original) }.sendCommand],
])('notices %s, and its removal', (_, patch) => {
  onTestFinished(() => {
    IORedis.prototype.sendCommand = original
  })
  IORedis.prototype.sendCommand = patch
  expect(isTraced()).toBe(true)
  IORedis.prototype.sendCommand = original
  expect(isTraced()).toBe(false)
})

it('notices a subscriber of the diagnostics channel', () => {
  const handlers = { end() {} }
  tracingChannel('ioredis:command').subscribe(handlers)
  expect(isTraced()).toBe(true)
  tracingChannel('ioredis:command').unsubscribe(handlers)
  expect(isTraced()).toBe(false)
})
