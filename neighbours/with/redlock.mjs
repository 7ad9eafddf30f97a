import { setTimeout as sleep } from 'node:timers/promises'

const TTL_MS = 1000
const SHARED = 'held by two'

/** One lock that several want at the same time. The guarantee for a lock ends with its TTL, which a failover can outlast. */
export const start = async ({ library, connect, prefix }) => {
  const Redlock = library.Redlock ?? library.default
  const locks = new Redlock([connect()], { retryCount: 100, retryDelay: 20 })
  const done = []
  const holders = new Set()
  const unmetConditions = []
  const refusedAt = new WeakMap()
  let shared = 0
  let clientErrors = 0
  // The libraries name the event differently, and one also emits it for a lock that is taken or gone.
  for (const event of ['error', 'clientError']) {
    locks.on(event, (error) => {
      if (error.name === 'ResourceLockedError') refusedAt.set(error, Date.now())
      else clientErrors++
    })
  }

  const recordIfExpired = (symptom, expiration, at = Date.now()) => {
    const overdueMs = at - expiration
    if (overdueMs > 0)
      unmetConditions.push({ symptom, proof: `a lock was ${overdueMs} ms past its TTL of ${TTL_MS} ms` })
  }

  const hold = async (lock) => {
    holders.add(lock)
    if (holders.size > 1) {
      shared++
      const [, secondLatest] = [...holders].map(({ expiration }) => expiration).sort((a, b) => b - a)
      recordIfExpired(SHARED, secondLatest)
    }
    await sleep(5)
    holders.delete(lock)
  }

  const release = async (lock) => {
    // The library resets this when the release begins.
    const { expiration } = lock
    const errorsBefore = clientErrors
    try {
      await locks.release(lock)
    } catch (error) {
      // One library retries until any lock has expired, so the time of its first attempt decides.
      const [refusal] = (await error.attempts?.[0])?.votesAgainst.values() ?? []
      if (clientErrors === errorsBefore) recordIfExpired(error.message, expiration, refusedAt.get(refusal))
      throw error
    }
  }

  return {
    work: async (id) => {
      const lock = await locks.acquire([prefix], TTL_MS)
      await hold(lock)
      await release(lock)
      done.push(id)
    },
    found: () => done,
    defects: () => ({ [SHARED]: shared }),
    unmetConditions,
  }
}
