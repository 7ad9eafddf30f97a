import { deepEqual, ok } from 'node:assert'
import { trace } from '@opentelemetry/api'
import Redis from 'ioredis'

// Run under `register`. With the argument `traced`, each command must have exactly one span.

const warnings = []
process.on('warning', ({ name, message }) => name === 'SwitchmasterWarning' && warnings.push(message))

const address = { host: '127.0.0.1', port: 1 }
const replaced = new Redis({ sentinels: [address], name: 'mymaster', lazyConnect: true })
const plain = new Redis({ ...address, port: 2, lazyConnect: true, retryStrategy: null })
ok(replaced instanceof Redis)
ok(replaced instanceof (await import('@switchmaster/client')).Redis)
ok(!('topology' in plain))

for (const redis of [replaced, plain]) redis.on('error', () => {})
await trace.getTracer('program').startActiveSpan('request', async (request) => {
  await Promise.allSettled([replaced.get('key'), plain.del('key'), replaced.close()])
  request.end()
})
if (process.argv[2] === 'traced') {
  const { exporter } = (await import('./tracing.cjs')).default
  const names = exporter.getFinishedSpans().map(({ name }) => name)
  deepEqual(names.filter((name) => name !== 'connect').sort(), ['del', 'get', 'quit', 'request'])
}
deepEqual(warnings, [])
