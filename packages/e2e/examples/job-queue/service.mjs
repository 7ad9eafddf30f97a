import { once } from 'node:events'
import { createServer } from 'node:http'
import { hostname } from 'node:os'
import { logTo } from '@switchmaster/client'
import { JobQueue } from './job-queue.mjs'
import { redis } from './redis.mjs'

const { LISTEN_ADDRESS = '127.0.0.1', PORT = 8080, WORKER_NAME = hostname() } = process.env

// In an outage, this log says what writes are waiting for.
logTo({ info: console.error, warn: console.error })
redis.on('error', (error) => console.error(`redis: ${error.message}`))
const queue = new JobQueue(redis)

const server = createServer(async ({ method, url }, response) => {
  const reply = (status, body) =>
    response.writeHead(status, { 'content-type': 'application/json' }).end(JSON.stringify(body))
  const job = /^\/jobs\/([\w-]+)$/.exec(url)?.[1]
  try {
    if (method === 'GET' && url === '/done') return reply(200, await queue.done())
    if (method !== 'POST' || !job) return reply(404, { error: 'Use POST /jobs/NAME or GET /done.' })
    await queue.add(job)
    reply(202, { accepted: job })
  } catch (error) {
    // The outcome tells the caller whether a second request could add the job twice.
    reply(503, { error: error.message, waitingFor: error.waitingFor, outcome: error.outcome })
  }
})
await once(server.listen(PORT, LISTEN_ADDRESS), 'listening')
console.log(`http://${LISTEN_ADDRESS}:${server.address().port}`)

const stopping = new AbortController()
for (const signal of ['SIGINT', 'SIGTERM']) process.once(signal, () => stopping.abort())
await queue.work(WORKER_NAME, (job) => console.log(`running ${job}`), stopping.signal)
await once(server.close(), 'close')
redis.disconnect()
