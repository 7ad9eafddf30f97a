import { once } from 'node:events'
import { type AddressInfo, createServer } from 'node:net'
import { Redis } from 'ioredis'
import { expect, it, onTestFinished } from 'vitest'
import { Ledger } from '../../../src/workloads/mixed/ledger.js'

/** Connects to a new server that replies OK to every command. */
const connect = async (): Promise<{ redis: Redis; address: string }> => {
  const server = createServer((socket) => {
    socket.on('error', () => {})
    socket.on('data', (data) => socket.write('+OK\r\n'.repeat(String(data).match(/^\*\d+/gm)?.length ?? 0)))
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  const { port } = server.address() as AddressInfo
  const redis = new Redis({ host: '127.0.0.1', port, protocol: 2, enableReadyCheck: false })
  onTestFinished(() => {
    redis.disconnect()
    server.close()
  })
  return { redis, address: `127.0.0.1:${port}` }
}

const setUp = async () => {
  const servers: string[] = []
  const ledger = new Ledger((line) => {
    if (line.kind === 'call' && line.settled.how === 'acknowledged') servers.push(line.settled.server)
  })
  onTestFinished(() => ledger.close())
  return { ledger, servers, first: await connect(), second: await connect() }
}

type Withhold = <T>(reply: Promise<T>) => Promise<T>

it.each<[string, (ledger: Ledger, redis: Redis, withhold: Withhold) => Promise<unknown>]>([
  ['RPUSH', (ledger, redis, withhold) => ledger.write('burst', 'list', (id) => withhold(redis.rpush('list', id)))],
  ['INCR', (ledger, redis, withhold) => ledger.writeApart('incr', 'count', (key) => withhold(redis.incr(key)))],
  ['GET', (ledger, redis, withhold) => ledger.ask('read', 'own:0', () => withhold(redis.get('own:0')))],
  ['BLPOP', (ledger, redis, withhold) => ledger.ask('blpop', 'list', () => withhold(redis.blpop('list', 5)))],
  [
    'a pipeline',
    (ledger, redis, withhold) =>
      ledger.writeTogether('pipeline', 'list', 1, (ids) =>
        withhold(
          redis
            .pipeline()
            .rpush('list', ...ids)
            .exec(),
        ),
      ),
  ],
])('credits a withheld reply to %s to the server that sent it', async (_, issue) => {
  const { ledger, servers, first, second } = await setUp()
  await issue(ledger, first.redis, (reply) =>
    reply.finally(() => ledger.write('burst', 'list', (id) => second.redis.rpush('list', id))),
  )
  expect(servers).toEqual([second.address, first.address])
})

it('credits a retried write to the server that replied last', async () => {
  const { ledger, servers, first, second } = await setUp()
  await ledger.write('burst', 'list', async (id) => {
    await first.redis.rpush('list', id)
    await second.redis.rpush('list', id)
    await first.redis.wait(1, id)
  })
  expect(servers).toEqual([second.address])
})

it('credits a cached read to the server of the call before it', async () => {
  const { ledger, servers, first, second } = await setUp()
  await ledger.write('overwrite', 'own:0', (id) => first.redis.set('own:0', id))
  await second.redis.ping()
  await ledger.ask('read', 'own:0', async () => '1')
  expect(servers).toEqual([first.address, first.address])
})
