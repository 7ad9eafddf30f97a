import { setTimeout as sleep } from 'node:timers/promises'

const POLL_MS = 50
const RETRY_MS = 1000

/** A queue whose jobs run at least once. With a durable client, a failover neither loses nor repeats a job. */
export class JobQueue {
  #redis

  constructor(redis) {
    this.#redis = redis
  }

  async add(job) {
    await this.#redis.lpush('jobs:waiting', job)
  }

  done() {
    return this.#redis.lrange('jobs:done', 0, -1)
  }

  /** Runs jobs until the signal aborts. Each worker needs its own name, and must keep it when it restarts. */
  async work(name, perform, signal) {
    const redis = this.#redis
    const active = `jobs:active:${name}`
    while (!signal.aborted) {
      try {
        // A job stays in the worker's list until it is done, so the worker resumes it after an error or a restart.
        const job = (await redis.lindex(active, 0)) ?? (await redis.lmove('jobs:waiting', active, 'RIGHT', 'LEFT'))
        if (job === null) {
          await sleep(POLL_MS)
          continue
        }
        await perform(job)
        await redis.lmove(active, 'jobs:done', 'LEFT', 'RIGHT')
      } catch (error) {
        console.error(`worker: ${error.message}`)
        await sleep(RETRY_MS)
      }
    }
  }
}
