import { expect, it } from 'vitest'
import { type Evidence, whyNothingReplaced } from '../../../src/register/nothing-replaced.js'

const RUNNING: Evidence = {
  isExiting: false,
  isTool: false,
  copies: [],
  hasIoredisInstalled: false,
  hasPlainClient: false,
  unreplaceable: undefined,
  hasOptions: true,
}
const copies = ['ioredis 5.0.0']
const nodeRedis = { library: 'node-redis', file: 'socket.js' } as const

it.each<[string, Partial<Evidence>, RegExp]>([
  ['keeps running with options and without ioredis', {}, /has not loaded ioredis/],
  [
    'has only clients without sentinels, even as a package',
    { copies, hasPlainClient: true, isTool: true },
    /no client that uses/,
  ],
  ['exits without having used its ioredis', { copies, isExiting: true }, /no client that uses/],
  ['has loaded node-redis', { unreplaceable: nodeRedis, hasOptions: false }, /node-redis/],
])('warns of a process that %s', (_, evidence, reason) => {
  expect(whyNothingReplaced({ ...RUNNING, ...evidence })).toMatch(reason)
})

it.each<[string, Partial<Evidence>]>([
  ['is a tool', { isTool: true }],
  ['is a tool that has loaded the application', { isTool: true, copies, unreplaceable: nodeRedis, isExiting: true }],
  ['is a short script', { isExiting: true }],
  ['may still load ioredis', { hasIoredisInstalled: true }],
  ['has no options', { hasOptions: false }],
  ['may still make its first client', { copies, unreplaceable: nodeRedis }],
])('is silent in a process that %s', (_, evidence) => {
  expect(whyNothingReplaced({ ...RUNNING, ...evidence })).toBeUndefined()
})
