import { setTimeout as sleep } from 'node:timers/promises'
import { abortable } from '../../../base/wait.js'
import { QUEUE } from '../../../clients/program/protocol.js'
import type { Cluster } from '../../../clusters/cluster.js'
import type { Job } from '../../../workloads/writers/history.js'
import type { LatestMaster } from './latest-master.js'

const EVERY_MS = 50

/**
 * Puts numbered jobs in a queue on the master while a client waits for them, one after the other, and ends with when it
 * got each of them. What the master has not taken was not queued.
 */
export const queueUntil = async (
  cluster: Cluster,
  master: LatestMaster,
  take: () => Promise<number>,
  over: AbortSignal,
): Promise<readonly Job[]> => {
  const jobs = new Map<number, Job>()
  const work = async (): Promise<void> => {
    while (!over.aborted) {
      const number = await abortable(take(), over).catch(() => undefined)
      const job = number === undefined ? undefined : jobs.get(number)
      const now = performance.now()
      if (number !== undefined && job) {
        jobs.set(number, job.takenAt === undefined ? { ...job, takenAt: now } : { ...job, takenAgainAt: now })
      }
      if (number === undefined) await sleep(EVERY_MS, undefined, { signal: over }).catch(() => {})
    }
  }
  const working = work()
  for (let number = 1; !over.aborted; number++) {
    jobs.set(number, { at: performance.now() })
    await cluster.command(master.among(cluster), 'RPUSH', QUEUE, number).catch(() => jobs.delete(number))
    await sleep(EVERY_MS, undefined, { signal: over }).catch(() => {})
  }
  await working
  return [...jobs.values()]
}
