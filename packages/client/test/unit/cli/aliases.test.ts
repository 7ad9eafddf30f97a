import { expect, it } from 'vitest'
import { withoutAliases } from '../../../cli/cluster/gather.js'
import { HOST, sentinelAt, unreached } from './observations.js'

const known = [26379, 26380, 26381].map((port) => sentinelAt(port))
const shown = (...more: Parameters<typeof withoutAliases>[0]): string[] =>
  withoutAliases([...more, ...known]).map(({ host, port }) => `${host}:${port}`)
const usual = known.map(({ host, port }) => `${host}:${port}`)

it('a sentinel behind the address of a Service is shown once, where the others know it', () => {
  const service = { ...sentinelAt(26380), host: 'redis-sentinel', port: 1, seed: 'redis-sentinel:1' }
  expect(shown(service)).toEqual(usual)
})

it('an address that leads nowhere is shown, unless the same name has led to another', () => {
  const dead = { host: HOST, port: 1, seen: unreached('route'), seed: `${HOST}:1` }
  expect(shown(dead)).toEqual([`${HOST}:1`, ...usual])
  const local = { ...sentinelAt(26380), host: '127.0.0.1', seed: 'localhost:26380' }
  expect(shown({ host: '::1', port: 26380, seen: unreached('route'), seed: 'localhost:26380' }, local)).toEqual(usual)
})
