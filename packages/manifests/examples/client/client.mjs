// Writes a number every few milliseconds, and logs failover events, acknowledged writes and the highest latency.
import { Redis } from '@switchmaster/client'

// The addresses and passwords come from the environment of the pod. A cluster without passwords has no users either.
const users = process.env.REDIS_PASSWORD ? { username: 'program', sentinelUsername: 'listener' } : {}
const redis = new Redis(users)
redis.on('error', (error) => console.log(`error: ${error.message}`))

const { topology } = redis
topology.on('discovered', ({ master }) => console.log(`the master is ${master.host}:${master.port}`))
topology.on('candidate-selected', ({ candidate }) => console.log(`failover: promoting ${candidate.host}`))
topology.on('fenced', () => console.log('writes paused'))
topology.on('switched', ({ from, to }) => console.log(`switched from ${from.host} to ${to.host}`))

let acknowledged = 0
let longest = 0
setInterval(() => {
  console.log(`${acknowledged} writes acknowledged, max latency ${Math.round(longest)} ms`)
  longest = 0
}, 1_000).unref()

const stopped = new AbortController()
process.once('SIGTERM', () => stopped.abort())
while (!stopped.signal.aborted) {
  const since = performance.now()
  try {
    await redis.rpush('numbers', acknowledged)
    acknowledged++
  } catch (error) {
    console.log(`write ${acknowledged}: ${error.code ?? error.name}: ${error.message}`)
  }
  longest = Math.max(longest, performance.now() - since)
  await new Promise((resolve) => setTimeout(resolve, 5))
}
await redis.close()
