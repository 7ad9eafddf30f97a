import { ROOT_CONTEXT, type Span, type Tracer, trace } from '@opentelemetry/api'
import { listen } from '../listen.js'
import { attributesOf } from './attributes.js'

/**
 * Records each write pause as a root span named `fence`. The active span of each paused command links to it, so a trace
 * shows why a request was slow. Returns a function that stops recording.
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
  /** One link to a fence is enough, however many commands of a request wait. */
  const linked = new WeakMap<Span, Span>()

  return listen({
    fenced(event) {
      fences.get(event.masterName)?.end()
      const attributes = { ...attributesOf(event), 'switchmaster.cause': event.cause }
      fences.set(event.masterName, tracer.startSpan('fence', { attributes }, ROOT_CONTEXT))
    },
    'command-held'({ masterName }) {
      const fence = fences.get(masterName)
      const waiting = trace.getActiveSpan()
      if (!fence || !waiting || linked.get(waiting) === fence) return
      linked.set(waiting, fence)
      waiting.addLink({ context: fence.spanContext() })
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
