import { MeterProvider, MetricReader } from '@opentelemetry/sdk-metrics'
import { logTo, Redis } from '@switchmaster/client'
import { recordMetrics } from '@switchmaster/client/otel'
import { expect, it, onTestFinished, vi } from 'vitest'
import { startLocal } from '../../../../e2e/src/index.js'
import { deadPort, errorsOf, optionsFor, reached, told } from '../support.js'

class Reader extends MetricReader {
  async onShutdown() {}
  async onForceFlush() {}
}

it('a crash is logged and counted once, each of its errors once, and what concerns one client by its name', async () => {
  const [lines, reader] = [[] as string[], new Reader()]
  onTestFinished(logTo({ info: (line) => lines.push(line), warn: (line) => lines.push(line) }))
  onTestFinished(recordMetrics(new MeterProvider({ readers: [reader] }).getMeter('test')))
  const printed = vi.spyOn(console, 'error')
  onTestFinished(() => printed.mockRestore())
  await using cluster = await startLocal({ downAfterMs: 1500 })
  await using orders = new Redis(optionsFor(cluster, { connectionName: 'orders' }))
  await using cache = new Redis(optionsFor(cluster, { failover: { reportLoss: false, isolation: 'serve' } }))
  await using other = new Redis(optionsFor(cluster, { timing: { askBudgetMs: 900 } }))
  const clients = [orders, cache, other]
  const errors = errorsOf(other)
  let attempts = 0
  other.on('reconnecting', () => attempts++)
  await Promise.all(clients.map((redis) => redis.set('a', 1)))

  const switched = clients.map((redis) => told(redis, 'switched'))
  await cluster.kill(cluster.master)
  await Promise.all([...switched, ...clients.map((redis) => redis.set('a', 2))])

  const linesWith = (text: string) => lines.filter((line) => line.includes(text))
  expect(linesWith('master changed from')).toHaveLength(1)
  expect(linesWith('started (')).toHaveLength(1)
  expect(linesWith('writes resumed')).toContainEqual(expect.stringMatching(/\[client orders\]$/))
  // Only the clients without a listener have their errors logged.
  expect(linesWith('ECONNREFUSED').filter((line) => !line.includes('writes'))).toEqual([
    expect.stringMatching(/\[client (orders|#\d+)\]$/),
    expect.stringMatching(/\[client (orders|#\d+)\]$/),
  ])
  expect(printed).not.toHaveBeenCalled()
  expect(errors.length).toBe(new Set(errors.map(({ message }) => message)).size)
  expect(attempts).toBeGreaterThan(errors.length)

  const metrics = (await reader.collect()).resourceMetrics.scopeMetrics.flatMap((scope) => scope.metrics)
  const pointsOf = (name: string) => metrics.find(({ descriptor }) => descriptor.name === name).dataPoints
  expect(pointsOf('switchmaster.failovers').reduce((sum, { value }) => sum + value, 0)).toBe(1)
  const reconnects = pointsOf('switchmaster.reconnects').map(({ attributes, value }) => [
    attributes['switchmaster.client_name'],
    value,
  ])
  expect(new Map(reconnects)).toEqual(
    new Map([
      ['orders', 1],
      [undefined, 2],
    ]),
  )
})

it('two clusters of one name each have their own lines', async () => {
  const lines: string[] = []
  onTestFinished(logTo({ info: () => {}, warn: (line) => lines.push(line) }))
  const [one, other] = [await deadPort(), await deadPort()]
  await using first = new Redis({ sentinels: [{ host: '127.0.0.1', port: one }], name: 'twin' })
  await using second = new Redis({ sentinels: [{ host: '127.0.0.1', port: other }], name: 'twin' })
  await Promise.all([told(first, 'quorum-lost'), told(second, 'quorum-lost')])
  expect(lines.filter((line) => line.startsWith('twin: majority lost'))).toHaveLength(2)
})

it('a connection that breaks is an error, unless its master is being replaced', async () => {
  await using cluster = await startLocal({ replicas: 1, sentinels: 1 })
  await using redis = new Redis(optionsFor(cluster, { failover: { fence: 'off', promote: 'confirmed' } }))
  const errors = errorsOf(redis)
  // A real one needs a write in the moment between the server's close and its arrival.
  const breakPipe = (message: string) => redis.stream.destroy(Object.assign(new Error(message), { code: 'EPIPE' }))
  await redis.set('a', 1)
  breakPipe('healthy')
  await reached(redis, 'reconnecting')
  await redis.set('a', 2)

  const broken = told(redis, 'failover-detected').then(() => breakPipe('failing over'))
  const switched = told(redis, 'switched')
  await cluster.command(cluster.sentinels[0], 'SENTINEL', 'FAILOVER', cluster.masterName)
  await Promise.all([broken, switched])
  await redis.set('a', 3)
  expect(errors.map(({ message }) => message)).toEqual(['healthy'])
})
