import { Command } from 'ioredis'
import { expect, it } from 'vitest'
import { blockingMs } from '../../../src/commands/blocking.js'
import { specOf } from '../../../src/commands/spec.js'

it('describes a command once, whatever the case of its name', () => {
  const spec = specOf({ name: 'MuLtI' })
  expect(spec).toMatchObject({ name: 'multi', control: 'multi', changesSession: true, cache: 'none', change: 'never' })
  specOf({ name: 'get' })
  expect(specOf({ name: 'MuLtI' })).toBe(spec)
})

it.each(['', ' ', 'constructor', 'get set', 'e'])('knows nothing about a command named %j', (name) => {
  const { name: _, givenName, effect, ...facts } = specOf({ name })
  expect([givenName, effect, Object.values(facts).filter(Boolean)]).toEqual([name, 'removes', []])
})

it('knows the same blocking commands and subscriptions as ioredis', () => {
  const { BLOCKING_COMMANDS, ENTER_SUBSCRIBER_MODE, EXIT_SUBSCRIBER_MODE } = Command.FLAGS
  expect(BLOCKING_COMMANDS.filter((name) => !specOf({ name }).mayBlock)).toEqual([])
  expect(ENTER_SUBSCRIBER_MODE.filter((name) => specOf({ name }).subscription !== 'subscribe')).toEqual([])
  expect(EXIT_SUBSCRIBER_MODE.filter((name) => specOf({ name }).subscription !== 'unsubscribe')).toEqual([])
})

it.each([
  ['get a', 0],
  ['blpop a b 1.5', 1500],
  ['blpop a 0', Number.POSITIVE_INFINITY],
  ['blpop a soon', 0],
  ['blpop a -1', 0],
  ['xread STREAMS a 0', 0],
  ['xread BLOCK 20 STREAMS a $', 20],
  ['wait 1 300', 300],
  ['waitaof 1 1 0', Number.POSITIVE_INFINITY],
])('%s may stay without a reply for %d ms', (line, ms) => {
  const [name = '', ...args] = line.split(' ')
  expect(blockingMs({ name, args })).toBe(ms)
})
