import { setTimeout as sleep } from 'node:timers/promises'
import type { Redis } from '@switchmaster/client'
import { type ConnectionOptions, Queue, Worker } from 'bullmq'
import { monotonicNow } from '../../../base/clock.js'
import { hostNameOf } from '../../../clusters/local/network/resolver.js'
import type { HistoryLine } from '../../../recording/format.js'
import { reportLosses, reportTopology } from '../../../workloads/mixed/client-events.js'
import { openResources } from '../../../workloads/mixed/leaks.js'
import { Ledger } from '../../../workloads/mixed/ledger.js'
import { runWorkers } from '../../../workloads/mixed/workers/run.js'
import { hasDurable } from '../record.js'
import { openClient } from './clients.js'
import { watchDisconnects } from './disconnects.js'
import { DURABLE_WORKERS } from './durable-traffic.js'
import type { Monitor } from './monitor.js'
import type { AppSettings } from './protocol.js'
import { type AppWorkerContext, moveLargeValue, WORKERS } from './traffic.js'

/** Commands that are under way when the traffic ends have this long to settle. */
const SETTLE_MS = 20_000

/** Node.js frees a socket only when the server has closed its side too, which takes a round trip. */
const FREE_MS = 1000

/** One process of the application, with its clients and its traffic. */
export class Application {
  readonly #write: (line: HistoryLine) => void
  readonly #monitor: Monitor
  readonly #stop = new AbortController()
  readonly #clients: Redis[] = []
  readonly #context: AppWorkerContext
  readonly #worker: Worker
  readonly #traffic: Promise<void>

  constructor(settings: AppSettings, monitor: Monitor, write: (line: HistoryLine) => void) {
    this.#write = write
    this.#monitor = monitor
    // The judge knows the servers by their announced names.
    const server = (address: string): string => address.replace(/^[^:]+/, hostNameOf)
    const redis = this.#adopt(openClient(settings, 'main'))
    const connection = (purpose: 'producer' | 'worker'): { connection: ConnectionOptions } => {
      const client = this.#adopt(openClient(settings, purpose))
      if (purpose === 'worker') watchDisconnects(client, monitor)
      return { connection: client as ConnectionOptions }
    }
    const onError = ({ message }: Error): void => monitor.incident('error', message)
    this.#worker = new Worker('mail', async () => monitor.succeeded('job'), { ...connection('worker'), concurrency: 4 })
    this.#worker.on('error', onError)
    this.#context = {
      redis,
      pages: this.#adopt(openClient(settings, 'pages')),
      queue: new Queue('mail', connection('producer')).on('error', onError),
      ledger: new Ledger((line) => this.#record(line), server),
      channel: `news:${settings.role}`,
      pauses: new Set(),
      monitor,
      stop: this.#stop.signal,
      isDurable: settings.role !== 'ioredis' && hasDurable(settings.options),
      open: () => this.#adopt(redis.duplicate() as Redis),
      hear: (message) => this.#record({ kind: 'message', at: monotonicNow(), ...message }),
    }
    if (settings.role !== 'ioredis') {
      reportTopology(redis.topology, write)
      reportLosses(write)
    }
    const workers = this.#context.isDurable ? [...WORKERS, ...DURABLE_WORKERS] : WORKERS
    this.#traffic = runWorkers(workers, this.#context, this.#stop.signal)
  }

  moveLargeValue(): Promise<void> {
    return moveLargeValue(this.#context)
  }

  /** Ends the traffic, closes every client, and records what is left open. The baseline is killed instead. */
  async close(): Promise<void> {
    this.#stop.abort()
    await Promise.race([this.#traffic, sleep(SETTLE_MS, undefined, { ref: false })])
    const issuedAt = monotonicNow()
    await Promise.all([this.#worker.close(), this.#context.queue.close()])
    await Promise.all(this.#clients.map((client) => client.close()))
    const at = monotonicNow()
    await sleep(FREE_MS)
    this.#context.ledger.close()
    // The monitor's own look-up may be under way.
    const resources = openResources().filter((name) => name !== 'GetAddrInfoReqWrap')
    this.#write({ kind: 'closed', issuedAt, at, resources, listeners: [] })
  }

  #adopt(client: Redis): Redis {
    client.on('error', ({ message }: Error) => this.#monitor.incident('error', message))
    this.#clients.push(client)
    return client
  }

  #record(line: HistoryLine): void {
    this.#write(line)
    if (line.kind === 'message') this.#monitor.succeeded('message')
    if (line.kind !== 'call') return
    if (line.settled.how === 'acknowledged') this.#monitor.succeeded(line.traffic)
    if (line.settled.how === 'rejected') this.#monitor.failed(line.traffic, line.settled, line.issuedAt)
  }
}
