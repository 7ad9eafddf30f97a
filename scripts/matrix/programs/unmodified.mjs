import { deepEqual, ok } from 'node:assert'
import { once } from 'node:events'
import { createServer } from 'node:net'
import { trace } from '@opentelemetry/api'
import Redis from 'ioredis'

// Run under `register`. With the argument `traced`, each command must have exactly one span.

const warnings = []
process.on('warning', ({ name, message }) => name === 'SwitchmasterWarning' && warnings.push(message))

// Two servers that have stopped: a handshake would add spans of its own.
const servers = [0, 1].map(() => createServer().listen(0, '127.0.0.1'))
await Promise.all(servers.map((server) => once(server, 'listening')))
const [sentinel, node] = servers.map((server) => ({ host: '127.0.0.1', port: server.address().port }))
await Promise.all(servers.map((server) => once(server.close(), 'close')))

const replaced = new Redis({ sentinels: [sentinel], name: 'mymaster', lazyConnect: true })
const plain = new Redis({ ...node, lazyConnect: true, retryStrategy: null })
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
