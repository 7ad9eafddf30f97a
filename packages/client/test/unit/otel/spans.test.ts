import { channel } from 'node:diagnostics_channel'
import { context, ROOT_CONTEXT, type Span, type Tracer, trace } from '@opentelemetry/api'
import { afterEach, expect, it } from 'vitest'
import { recordSpans } from '../../../src/otel/index.js'

afterEach(() => context.disable())

/** A span that keeps what it is told. */
const span = (name: string) => {
  const told: Record<string, unknown> = {}
  const self = {
    told,
    spanContext: () => ({ traceId: name, spanId: name, traceFlags: 1 }),
    setAttribute: (key: string, value: unknown) => self.setAttributes({ [key]: value }),
    setAttributes: (attributes: object) => Object.assign(self, { told: Object.assign(told, attributes) }),
    addLink: (link: { context: { traceId: string } }) => {
      told.links = [...((told.links as string[]) ?? []), link.context.traceId]
    },
    end: () => void Object.assign(told, { ended: true }),
  }
  return self
}

it('a fence is a span of its own, and the requests that have to wait for it are linked to it, once', () => {
  const request = span('request')
  const active = trace.setSpan(ROOT_CONTEXT, request as unknown as Span)
  context.setGlobalContextManager({ active: () => active, disable: () => {} } as never)
  const fences: Array<ReturnType<typeof span>> = []
  const startSpan = (name: string, { attributes }: { attributes: object }) => {
    const fence = span(name)
    fence.setAttributes(attributes)
    fences.push(fence)
    return fence
  }
  const base = { masterName: 'mymaster', epoch: 2, at: 0, cause: '+selected-slave' }
  const held = { masterName: 'mymaster', command: 'set' }

  const stop = recordSpans({ startSpan } as unknown as Tracer)
  channel('switchmaster:command-held').publish(held)
  channel('switchmaster:fenced').publish(base)
  channel('switchmaster:command-held').publish(held)
  channel('switchmaster:command-held').publish(held)
  channel('switchmaster:switched').publish({ ...base, to: { host: 'redis-1', port: 6379 } })
  channel('switchmaster:released').publish({ ...base, reason: 'switched', tookMs: 104 })
  stop()
  channel('switchmaster:fenced').publish(base)

  expect(request.told).toEqual({ links: ['fence'] })
  expect(fences.map(({ told }) => told)).toEqual([
    {
      'db.system.name': 'redis',
      'switchmaster.master_name': 'mymaster',
      'switchmaster.cause': '+selected-slave',
      'server.address': 'redis-1',
      'server.port': 6379,
      'switchmaster.reason': 'switched',
      ended: true,
    },
  ])
})

it('overlapping holds for the lease are one span, to which only requests with a held command are linked', () => {
  const [first, second, bystander] = [span('first'), span('second'), span('bystander')]
  let request = first
  const active = () => trace.setSpan(ROOT_CONTEXT, request as unknown as Span)
  context.setGlobalContextManager({ active, disable: () => {} } as never)
  const holds: Array<ReturnType<typeof span>> = []
  const startSpan = (name: string) => holds[holds.push(span(name)) - 1]
  const publish = (name: string, tookMs?: number) =>
    channel(`switchmaster:${name}`).publish({ masterName: 'mymaster', at: 0, tookMs, wasWaived: tookMs === 0 })

  const stop = recordSpans({ startSpan } as unknown as Tracer)
  publish('command-held')
  publish('lease-expired')
  request = second
  publish('command-held')
  publish('lease-expired')
  publish('command-held')
  publish('lease-renewed', 300)
  const afterFirstHold = { ...holds[0]?.told }
  publish('lease-waived', 15_000)
  publish('lease-renewed', 0)
  request = bystander
  publish('lease-expired')
  publish('lease-renewed', 300)
  stop()

  expect(afterFirstHold).toEqual({})
  expect([first.told, second.told, bystander.told]).toEqual([{ links: ['lease'] }, { links: ['lease'] }, {}])
  expect(holds.map(({ told }) => told)).toEqual([
    { 'switchmaster.reason': 'waived', ended: true },
    { 'switchmaster.reason': 'renewed', ended: true },
  ])
})
