import { ROOT_CONTEXT, type Span, type Tracer, trace } from '@opentelemetry/api'
import { listen } from '../listen.js'
import { attributesOf } from './attributes.js'
import { LeaseCounter } from './lease-counter.js'

/**
 * Records each write pause as a root span, named `fence` for a failover and `lease` for an expired write lease. The active
 * span of each paused command links to it, so a trace shows why a request was slow. Returns a function that stops recording.
 *
 * @param tracer Default: the global provider's tracer `@switchmaster/client`.
 *
 * @example
 * ```ts
 * import { recordSpans } from '@switchmaster/client/otel'
 * const stop = recordSpans()
 * ```
 */
export const recordSpans = (tracer: Tracer = trace.getTracer('@switchmaster/client')): (() => void) => {
  /** By the name of the master that is being replaced. */
  const fences = new Map<string, Span>()
  /** By master name. Holds that overlap share a span. */
  const holds = new Map<string, Span>()
  /** The pauses that a request with a held command links to. One link is enough, however many of its commands wait. */
  const linked = new WeakMap<Span, Set<Span>>()

  const link = (waiting: Span | undefined, pause: Span | undefined): void => {
    const pauses = waiting && linked.get(waiting)
    if (!pause || !pauses || pauses.has(pause)) return
    pauses.add(pause)
    waiting.addLink({ context: pause.spanContext() })
  }
  const leases = new LeaseCounter((transition) => {
    const { masterName, before, after, hold } = transition
    if (before.expired === 0 && after.expired > 0) {
      holds.set(masterName, tracer.startSpan('lease', { attributes: attributesOf(transition) }, ROOT_CONTEXT))
      // The first command is reported as held before the hold is.
      link(trace.getActiveSpan(), holds.get(masterName))
    } else if (hold && after.expired === 0) {
      holds.get(masterName)?.setAttribute('switchmaster.reason', hold.reason).end()
      holds.delete(masterName)
    }
  })

  return listen({
    ...leases.listeners,
    fenced(event) {
      fences.get(event.masterName)?.end()
      const attributes = { ...attributesOf(event), 'switchmaster.cause': event.cause }
      fences.set(event.masterName, tracer.startSpan('fence', { attributes }, ROOT_CONTEXT))
    },
    'command-held'({ masterName }) {
      const waiting = trace.getActiveSpan()
      if (waiting && !linked.has(waiting)) linked.set(waiting, new Set())
      link(waiting, fences.get(masterName))
      link(waiting, holds.get(masterName))
    },
    switched({ masterName, to }) {
      fences.get(masterName)?.setAttributes({ 'server.address': to.host, 'server.port': to.port })
    },
    released({ masterName, reason }) {
      fences.get(masterName)?.setAttribute('switchmaster.reason', reason).end()
      fences.delete(masterName)
    },
  })
}
