import { expect } from 'vitest'
import { test } from '../../../../e2e/test/kind/kind.js'
import { certificatesIn } from './certificates.js'

/** Far more than 64 MiB have room for, with TLS. */
const CONNECTIONS = 1_500

/** Opens connections, twenty at a time, and prints how many stay open. */
const PROGRAM = `
const [host, count] = process.argv.slice(1)
let open = 0
const one = () => new Promise((done) => {
  const socket = require('node:tls').connect({ host, port: 26379, rejectUnauthorized: false }, () => socket.write('PING\\r\\n'))
  const end = () => { open--; done() }
  socket.once('data', (answer) => { if (String(answer).startsWith('+PONG')) { open++; socket.once('close', end); done() } })
  socket.on('error', done).on('close', done)
})
const all = async () => { for (let n = 0; n < count; n += 20) await Promise.all(Array.from({ length: 20 }, one)) }
all().then(() => { console.log(open); process.exit() })`

test('tls: a sentinel that gets more connections than it has room for keeps those that it has', {
  timeout: 300_000,
}, async ({ start }) => {
  const cluster = await start({ hint: 'full', overlays: ['tls'], certificatesFor: certificatesIn('cluster.local') })
  const [sentinel = cluster.master] = cluster.sentinels
  const client = await cluster.client()
  const host = `sentinel-0.${cluster.namespace.name}.svc.cluster.local`
  const { stdout } = await client.exec(['node', '-e', PROGRAM, host, String(CONNECTIONS)], { timeoutMs: 120_000 })
  expect(Number(stdout)).toBeGreaterThan(500)
  expect(Number(stdout)).toBeLessThan(CONNECTIONS)
  const pod = await cluster.namespace.pod(sentinel.name)
  expect(pod?.status?.containerStatuses?.map(({ restartCount }) => restartCount)).toEqual([0])
  await cluster.waitHealthy()
})
