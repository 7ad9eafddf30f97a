import { setTimeout as sleep } from 'node:timers/promises'
import type { TrafficClient } from '@switchmaster/e2e'
import type { Emitter } from '@switchmaster/e2e/internal'
import { serveRpc } from '@switchmaster/e2e/internal/child'
import { clientCalled } from '../setup/clients.js'

// Only the clients run in this process, because the event log of the cluster would look like a leak.

/** The resources that the process holds after a garbage collection. */
export interface Footprint {
  readonly heapUsed: number
  readonly rss: number
  /** Buffers and the like, outside of the heap. */
  readonly external: number
  readonly sockets: number
  /** On the clients, and on what they consist of. */
  readonly listeners: number
}

export type SoakApi = {
  start(client: string, env: Readonly<Record<string, string>>): void
  /** Resolves only after every client has completed a write. */
  measure(): Promise<Footprint>
}

const CLIENTS = 3
const REST_MS = 20
const clients: TrafficClient[] = []

const listenersOf = (emitter: Emitter): number =>
  emitter.eventNames().reduce((sum, name) => sum + emitter.listenerCount(name), 0)

const keepWriting = async (client: TrafficClient): Promise<never> => {
  for (let n = 0; ; n++) {
    await client.write(String(n)).catch(() => {})
    await sleep(REST_MS)
  }
}

const writeOnce = async (client: TrafficClient): Promise<void> => {
  while (
    !(await client.write('measured').then(
      () => true,
      () => false,
    ))
  )
    await sleep(REST_MS)
}

const measure = async (): Promise<Footprint> => {
  await Promise.all(clients.map(writeOnce))
  for (let round = 0; round < 3; round++) {
    globalThis.gc?.()
    await sleep(REST_MS)
  }
  const { heapUsed, rss, external } = process.memoryUsage()
  const emitters = clients.flatMap((client) => client.emitters?.() ?? [])
  return {
    heapUsed,
    rss,
    external,
    sockets: process.getActiveResourcesInfo().filter((name) => name.startsWith('TCPSocketWrap')).length,
    listeners: emitters.reduce((sum, emitter) => sum + listenersOf(emitter), 0),
  }
}

process.on('unhandledRejection', () => {})

serveRpc({
  start(name, env) {
    const adapter = clientCalled(name)
    for (let n = 0; n < CLIENTS; n++) clients.push(adapter.open({ env, key: `soak:${name}:${n}` }))
    for (const client of clients) void keepWriting(client)
  },
  measure,
} satisfies SoakApi)
