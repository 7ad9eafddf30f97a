import { once } from 'node:events'
import { type AddressInfo, connect, createServer } from 'node:net'
import { type Options, Redis } from '@switchmaster/client'
import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest'
import { type LocalCluster, startLocal } from '../../../../e2e/src/index.js'
import { errorsOf, optionsFor } from '../support.js'

let cluster: LocalCluster
beforeAll(async () => {
  cluster = await startLocal({ replicas: 1, sentinels: 1 })
})
afterAll(() => cluster?.close())

const encode = (...words: string[]): string =>
  `*${words.length}\r\n${words.map((word) => `$${word.length}\r\n${word}\r\n`).join('')}`

/** In real time, no script can be made to run during just one command of a handshake. */
const BUSY = encode('eval', "return redis.error_reply('BUSY Redis is busy running a script.')", '0')

/** A client that gets BUSY for this command once, after `spared` others like it, and what it sends on that connection afterwards. */
const clientWithBusy = async (words: string[], options: Options, spared = 0) => {
  const { host, port } = cluster.master
  let seen = 0
  let later: string[] | undefined
  const server = createServer((from) => {
    const to = connect({ host, port })
    let sent: string[] = []
    from.setEncoding('latin1').on('data', (data: string) => {
      const passed = data.replaceAll(encode(...words), (command) => (seen++ === spared ? BUSY : command))
      sent.push(data)
      if (passed !== data) later = sent = []
      to.write(passed, 'latin1')
    })
    to.on('error', () => from.destroy()).pipe(from)
    from.on('error', () => {}).on('close', () => to.destroy())
  }).listen(0, host)
  await once(server, 'listening')
  await cluster.command(cluster.master, 'FLUSHALL')
  const natMap = { [`${host}:${port}`]: { host, port: (server.address() as AddressInfo).port } }
  const redis = new Redis(optionsFor(cluster, { ...options, natMap }))
  errorsOf(redis)
  onTestFinished(() => redis.close().then(() => void server.close()))
  return { redis, sentLater: () => later?.join('') }
}

const keysIn = (database: number): Promise<unknown> =>
  cluster.command(cluster.master, 'EVAL', `redis.call('select', ${database}) return redis.call('keys', '?')`, 0)

it.each([false, true])(
  "BUSY for the handshake's SELECT does not change the database (durable: %s)",
  async (durable) => {
    const { redis, sentLater } = await clientWithBusy(['select', '1'], { db: 1, durable })
    expect(await redis.incr('a')).toBe(1)
    expect([await keysIn(0), await keysIn(1)]).toEqual([[], ['a']])
    expect(sentLater()).not.toContain('incr')
  },
)

it('BUSY for the SELECT before a queued durable write does not change its database', async () => {
  const { redis, sentLater } = await clientWithBusy(['select', '0'], { durable: true })
  await Promise.all([redis.incr('a'), redis.select(1), redis.incr('b')])
  expect([await keysIn(0), await keysIn(1)]).toEqual([['a'], ['b']])
  expect(sentLater()).not.toContain('incr')
})

it('a refused SELECT has no effect, although the handshake has anticipated it', async () => {
  const { redis } = await clientWithBusy(['select', '1'], { durable: true }, 1)
  const [select] = await Promise.allSettled([redis.select(1), redis.incr('a')])
  await redis.incr('b')
  expect(select).toMatchObject({ reason: { message: expect.stringMatching(/^BUSY/) } })
  expect(await keysIn(1)).toEqual([])
})

it('a connection whose INFO gets BUSY is not used, because its writes would have no lease', async () => {
  const { redis, sentLater } = await clientWithBusy(['INFO', 'replication'], {})
  expect(await redis.incr('a')).toBe(1)
  expect(sentLater()).toBe('')
})
