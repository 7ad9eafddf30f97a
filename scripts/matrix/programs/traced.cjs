const { deepEqual } = require('node:assert')
const { trace } = require('@opentelemetry/api')
const { exporter } = require('./tracing.cjs')

/** `require` or `import`. */
const load = async () =>
  process.argv[2] === 'import' ? import('@switchmaster/client') : require('@switchmaster/client')

/** A command that is never answered has its span in the trace of the request, too, as has the QUIT of close(). */
const main = async () => {
  const { Redis } = await load()
  const redis = new Redis({ sentinels: [{ host: '127.0.0.1', port: 1 }], lazyConnect: true })
  redis.on('error', () => {})
  await trace.getTracer('program').startActiveSpan('request', async (request) => {
    const answer = redis.get('key').catch(() => {})
    await redis.close()
    await answer
    request.end()
  })
  const spans = exporter.getFinishedSpans()
  deepEqual(
    spans.map(({ name }) => name).filter((name) => name !== 'connect'),
    ['get', 'quit', 'request'],
  )
  deepEqual(new Set(spans.map((span) => span.spanContext().traceId)).size, 1)
}

void main()
