import { tracingChannel } from 'node:diagnostics_channel'
import { Redis as IORedis } from 'ioredis'
import { expect, it, onTestFinished } from 'vitest'
import { isObserved } from '../../../src/ioredis/observers.js'

const original = IORedis.prototype.sendCommand

it("recognizes the installed ioredis' own sendCommand()", () => {
  expect(isObserved()).toBe(false)
})

it.each([
  ['a Proxy', new Proxy(original, {})],
  ['a wrapper that shows the source of the original', Object.assign(() => {}, { toString: () => String(original) })],
  ['a method whose source was rewritten', { sendCommand: (command) => [command].map(original) }.sendCommand],
])('notices %s, and its removal', (_, patch) => {
  onTestFinished(() => {
    IORedis.prototype.sendCommand = original
  })
  IORedis.prototype.sendCommand = patch
  expect(isObserved()).toBe(true)
  IORedis.prototype.sendCommand = original
  expect(isObserved()).toBe(false)
})

it('notices a subscriber of the diagnostics channel', () => {
  const handlers = { end() {} }
  tracingChannel('ioredis:command').subscribe(handlers)
  expect(isObserved()).toBe(true)
  tracingChannel('ioredis:command').unsubscribe(handlers)
  expect(isObserved()).toBe(false)
})
