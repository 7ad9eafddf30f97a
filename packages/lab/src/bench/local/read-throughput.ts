import { type ChildProcess, fork } from 'node:child_process'
import { fileURLToPath } from 'node:url'
import type { ClientAdapter, LocalCluster } from '@switchmaster/e2e'
import type { Sample } from '../benchmark.js'
import { READERS, READS } from './metrics.js'
import { limitProcessors } from './processor-share.js'
import { placeOf } from './readers.js'
import type { Reading } from './reading-process.js'
import { startCluster } from './target.js'

const PROCESS = fileURLToPath(new URL('./reading-process.js', import.meta.url))
const KEY = 'bits'
/** A tenth of a millisecond or so to count. */
const BYTES = 500_000

const done = (child: ChildProcess): Promise<unknown> =>
  new Promise((resolve, reject) => {
    child.once('message', resolve)
    child.once('exit', (code) => reject(new Error(`A reader process exited with status ${code}.`)))
  })

/** By several processes at once, so that no client is the limit. The first time is for getting ready. */
const measure = async (client: string, cluster: LocalCluster): Promise<number> => {
  const children = Array.from({ length: READERS.processes }, () => fork(PROCESS))
  const readAll = (message: Reading | 'again') =>
    Promise.all(
      children.map((child) => {
        child.send(message)
        return done(child)
      }),
    )
  try {
    const reads = READS / READERS.processes
    await readAll({ client, cluster: placeOf(cluster), key: KEY, reads, callers: READERS.callers })
    const since = performance.now()
    await readAll('again')
    return performance.now() - since
  } finally {
    for (const child of children) child.kill('SIGKILL')
  }
}

/** The time that many reads take where one, two and three nodes can answer them. */
export const measureReads = async (clients: readonly ClientAdapter[]): Promise<readonly Sample[]> => {
  const samples: Sample[] = []
  for (const nodes of [1, 2, 3]) {
    await using cluster = await startCluster({ replicas: nodes - 1 })
    await cluster.command(cluster.master, 'SETBIT', KEY, BYTES * 8 - 1, 1)
    await cluster.command(cluster.master, 'WAIT', nodes - 1, 5_000)
    await using _limits = limitProcessors(cluster)
    for (const { name } of clients) {
      samples.push({ metric: `reads-${nodes}`, client: name, value: await measure(name, cluster) })
    }
  }
  return samples
}
