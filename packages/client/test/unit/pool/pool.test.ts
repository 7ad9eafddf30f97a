import { EventEmitter } from 'node:events'
import { expect, it, onTestFinished, vi } from 'vitest'
import { resolvePool } from '../../../src/options/pool.js'
import type { PooledRedis } from '../../../src/pool/connection.js'
import type { Handback } from '../../../src/pool/handover.js'
import { Pool } from '../../../src/pool/pool.js'
import { ManualClock } from '../delivery/manual-clock.js'

class FakeClient extends EventEmitter {
  status = 'ready'
  isFit = true
  handback: Handback = 'keep'
  verdict = (isAbandoned: boolean): Handback => (isAbandoned ? 'replace' : this.handback)
  connect = async (): Promise<void> => {}
  close = async (): Promise<void> => {}
  ping = vi.fn(async () => {})
  cut = vi.fn()
  disconnect(): void {}
  wipe(): void {}
  keepListeners(): void {}
}

/** A pool of one connection. */
const open = () => {
  const make = () => new FakeClient() as unknown as PooledRedis
  const pace = { clock: new ManualClock(), random: () => 0.5, withLatency: (ms: number) => ms }
  const pool = new Pool(resolvePool({ max: 1 }), { ...pace, template: make(), make })
  onTestFinished(() => pool.close({ drainMs: 0 }))
  const use = <T>(callback: (client: FakeClient) => T, signal?: AbortSignal) =>
    pool.use((redis) => callback(redis as unknown as FakeClient), signal && { signal })
  return { pool, use }
}

it('a connection has one borrower at a time, and passes over one who has given up', async () => {
  const { pool, use } = open()
  const [done, impatient] = [Promise.withResolvers<void>(), new AbortController()]
  const first = use((client) => done.promise.then(() => client))
  const [second, third] = [use(() => 'served', impatient.signal), use((client) => client)]
  impatient.abort(new Error('enough'))
  await expect(second).rejects.toThrow('enough')
  await vi.waitFor(() => expect(pool.stats).toMatchObject({ served: 1, borrowed: 1, waiting: 1 }))
  done.resolve()
  expect(await third).toBe(await first)
})

it.each([
  ['kept if it answers', true],
  ['replaced if it fails', false],
])('a connection with a command under way is %s', async (_, answers) => {
  const { use } = open()
  const first = await use((client) => {
    client.handback = 'ping'
    if (!answers) client.ping.mockRejectedValue(new Error('lost'))
    return client
  })
  expect((await use((client) => client)) === first).toBe(answers)
})

it('a connection is cut if its borrower is given up while it may still use it', async () => {
  const { use } = open()
  const client = await use((lent) => lent)
  const controller = new AbortController()
  const stuck = use(() => new Promise(() => controller.abort(new Error('enough'))), controller.signal)
  await expect(stuck).rejects.toThrow('enough')
  expect(client.cut).toHaveBeenCalled()
  expect(await use((lent) => lent)).not.toBe(client)
})
