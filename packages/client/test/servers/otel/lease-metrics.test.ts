import { setTimeout as elapse } from 'node:timers/promises'
import { MeterProvider, MetricReader } from '@opentelemetry/sdk-metrics'
import { Redis } from '@switchmaster/client'
import { recordMetrics } from '@switchmaster/client/otel'
import { expect, it, onTestFinished, vi } from 'vitest'
import { until } from '../../../../e2e/src/base/wait.js'
import { startLocal } from '../../../../e2e/src/index.js'
import { errorsOf, optionsFor } from '../support.js'

class Reader extends MetricReader {
  protected async onForceFlush(): Promise<void> {}
  protected async onShutdown(): Promise<void> {}

  /** The leases by state, and the number of ended holds by reason. */
  async lease(): Promise<Record<string, number>> {
    const { resourceMetrics } = await this.collect()
    const figures: Record<string, number> = {}
    for (const { descriptor, dataPoints } of resourceMetrics.scopeMetrics.flatMap(({ metrics }) => metrics)) {
      if (!descriptor.name.startsWith('switchmaster.lease.')) continue
      for (const { attributes, value } of dataPoints) {
        if (typeof value === 'number') figures[String(attributes['switchmaster.state'])] = value
        else figures[`holds ${attributes['switchmaster.reason']}`] = value.count
      }
    }
    return figures
  }
}

it('the metrics show the leases of two clients of one master, until each client closes', async () => {
  await using cluster = await startLocal({ replicas: 1, sentinels: 1, downAfterMs: 20_000 })
  const warn = vi.spyOn(process, 'emitWarning').mockImplementation(() => {})
  onTestFinished(() => warn.mockRestore())
  const reader = new Reader()
  onTestFinished(recordMetrics(new MeterProvider({ readers: [reader] }).getMeter('test')))
  await using holding = new Redis(optionsFor(cluster))
  await using waiving = new Redis(optionsFor(cluster, { failover: { leaseTimeoutMs: 100 } }))
  for (const redis of [holding, waiving]) errorsOf(redis)
  await Promise.all([holding.get('n'), waiving.get('n')])
  await until(() => [holding, waiving].every((redis) => redis.stats().lease.state === 'valid') || undefined, {
    timeoutMs: 10_000,
    what: 'the replica to be known',
  })
  expect(await reader.lease()).toEqual({ expired: 0, waived: 0 })

  const witnesses = [...cluster.sentinels, ...cluster.replicas]
  for (const node of witnesses) await cluster.pause(node)
  while (waiving.stats().lease.state !== 'waived' || holding.stats().lease.heldMs === 0) {
    for (const redis of [holding, waiving]) redis.incr('n').catch(() => {})
    await elapse(10)
  }
  expect(await reader.lease()).toEqual({ expired: 1, waived: 1, 'holds waived': 1 })

  await holding.close({ drainMs: 0 })
  expect(await reader.lease()).toEqual({ expired: 0, waived: 1, 'holds waived': 1, 'holds renewed': 1 })
  await waiving.close({ drainMs: 0 })
  expect(await reader.lease()).toEqual({ expired: 0, waived: 0, 'holds waived': 1, 'holds renewed': 1 })
  for (const node of witnesses) await cluster.resume(node)
})
