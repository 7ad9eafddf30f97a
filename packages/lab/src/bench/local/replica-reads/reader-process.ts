import { openReader, type ReadersCluster } from './readers.js'

/** What one of the processes that read at the same time has to do, each time that it is told to. */
export interface Reading {
  readonly client: string
  readonly cluster: ReadersCluster
  readonly key: string
  readonly reads: number
  /** Each waits for its answer before it asks again. */
  readonly callers: number
}

process.on('disconnect', () => process.exit(0))
process.once('message', async ({ client, cluster, key, reads, callers }: Reading) => {
  const reader = await openReader(client, cluster)
  const readAll = async (): Promise<void> => {
    let left = reads
    const caller = async (): Promise<void> => {
      while (left-- > 0) await reader.bitcount(key)
    }
    await Promise.all(Array.from({ length: callers }, caller))
    process.send?.('done')
  }
  process.on('message', readAll)
  await readAll()
})
