import { once } from 'node:events'
import { type AddressInfo, createServer, type Socket } from 'node:net'
import { setTimeout as delay } from 'node:timers/promises'
import { expect, it, onTestFinished } from 'vitest'
import { systemClock } from '../../../src/base/clock.js'
import { nodeEndpoint } from '../../../src/connection/connect-to.js'
import type { Sample } from '../../../src/replication/sample.js'
import { Sampler, type Subscriber } from '../../../src/replication/sampler.js'
import { dial } from '../../../src/server/dial.js'
import { encodeWord } from '../../../src/server/exchange.js'
import { UserPermissions } from '../../../src/server/permissions.js'
import type { Sighting } from '../../../src/server/sightings.js'

const REPLY = encodeWord('role:master\r\nslave0:ip=a,port=1,state=online,offset=5,lag=0\r\nmaster_repl_offset:9\r\n')

/** Requests one sample from a mock server that replies in these chunks, and waits for the sampler to hang up. */
const sampleFrom = async (chunks: readonly string[], runId = 'abc'): Promise<Sample | 'failed'> => {
  const server = createServer((peer) => {
    peer.on('error', () => {})
    peer.on('data', async (data) => {
      for (const chunk of String(data).includes('server')
        ? [encodeWord(`run_id:${runId}\r\n`)]
        : [encodeWord(''), ...chunks]) {
        peer.write(chunk)
        await delay(5)
      }
    })
  }).listen(0, '127.0.0.1')
  onTestFinished(() => void server.close())
  await once(server, 'listening')
  const closed = once(server, 'connection').then(([peer]: Socket[]) => new Promise((done) => peer?.on('close', done)))
  const { promise, resolve } = Promise.withResolvers<Sample | 'failed'>()
  const subscriber: Subscriber = {
    address: { host: '127.0.0.1', port: (server.address() as AddressInfo).port },
    client: {
      permissions: new UserPermissions(),
      endpoint: (address) => nodeEndpoint(address, { dial, family: 4, secrets: () => ({}) }),
    },
    mayDefer: false,
    sampling: () => {},
    coverWith: () => {},
    sampled: resolve,
    seal: () => resolve('failed'),
  }
  const sampler = Sampler.join({ runId: 'abc', replication: { history: '' } } as Sighting, subscriber, systemClock)
  sampler.request(subscriber)
  const result = await promise.finally(() => sampler.leave(subscriber))
  await closed
  return result
}

it('reads a sample that arrives in pieces', async () => {
  const sample = await sampleFrom([REPLY.slice(0, 2), REPLY.slice(2, 30), REPLY.slice(30)])
  expect(sample).toMatchObject({ position: { role: 'master' }, offset: 9, replicas: [{ offset: 5 }] })
})

it('takes no sample from another server at the same address', async () => {
  expect(await sampleFrom([REPLY], 'other')).toBe('failed')
})

it.each([
  ['an error', '-NOPERM\r\n'],
  ['a reply without an offset', encodeWord('role:master\r\n')],
  ['bytes that are not RESP', 'hello\r\n'],
  ['an impossible array', '*99999999999\r\n'],
  ['an oversized reply', `$9999999\r\n${'x'.repeat(1_100_000)}`],
])('fails without waiting for the time limit on %s', { timeout: 3000 }, async (_, reply) => {
  expect(await sampleFrom([reply])).toBe('failed')
})
