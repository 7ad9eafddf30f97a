import { serveRpc } from '@switchmaster/e2e/internal/child'
import { openReader, type Reader, type ReadersCluster } from './readers.js'

export type ReaderApi = {
  connect(client: string, cluster: ReadersCluster): Promise<void>
  /** The callers share the reads. Each waits for its reply before it reads again. */
  read(key: string, reads: number, callers: number): Promise<void>
}

let reader: Reader

serveRpc({
  async connect(client, cluster) {
    reader = await openReader(client, cluster)
  },
  async read(key, reads, callers) {
    let left = reads
    const caller = async (): Promise<void> => {
      while (left-- > 0) await reader.bitcount(key)
    }
    await Promise.all(Array.from({ length: callers }, caller))
  },
} satisfies ReaderApi)
