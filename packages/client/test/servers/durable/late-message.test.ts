import { Redis } from '@switchmaster/client'
import { expect, it, onTestFinished } from 'vitest'
import { ready } from '../delivery/staged.js'
import { piped, results, Stage, UNKNOWN } from './stage.js'

it('a message that a slow master has not answered in a planned failover is not published again', async () => {
  const stage = await Stage.start(2, { downAfterMs: 30_000 })
  onTestFinished(() => stage.close())
  const { cluster } = stage
  const { master } = cluster
  await ready(cluster)
  const options = { durable: true, natMap: undefined }
  const patient = await stage.client(options)
  const impatient = await stage.client({ ...options, failover: { fenceTimeoutMs: 400 } })
  // Only the old master has a subscriber, so a second PUBLISH would reply 0.
  await stage.adopt(new Redis({ host: master.host, port: master.port })).subscribe('news')
  await Promise.all([patient.incr('n'), impatient.incr('n')])

  await cluster.pause(master)
  const writes = [patient, impatient].map(({ stream }) => ({ stream, before: stream.bytesWritten }))
  const awaited = results([patient.publish('news', 'a'), piped(patient.multi().publish('news', 'b'))])
  const givenUp = results([impatient.publish('news', 'c')])
  await stage.until('the messages to be sent', () => writes.every(({ stream, before }) => stream.bytesWritten > before))
  await cluster.failover()
  expect(await givenUp).toEqual([UNKNOWN])
  await cluster.resume(master)
  expect(await awaited).toEqual([1, [1]])
})
