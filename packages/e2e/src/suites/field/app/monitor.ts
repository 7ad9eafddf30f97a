import { subscribe } from 'node:diagnostics_channel'
import { lookup } from 'node:dns'
import type { Socket } from 'node:net'
import { getHeapSpaceStatistics, setFlagsFromString } from 'node:v8'
import { runInNewContext } from 'node:vm'
import { logTo } from '@switchmaster/client'
import { monotonicNow } from '../../../base/clock.js'
import { messageOf } from '../../../base/errors.js'
import { percentile } from '../../../base/percentile.js'
import { hostNameOf } from '../../../clusters/local/network/resolver.js'
import { watchForStalls } from '../../../workloads/mixed/stalls.js'
import type { Incident, Observation } from '../record.js'
import { countTimers } from './timers.js'

const SAMPLE_MS = 2000
const LOOKUP_MS = 1000

/**
 * A sample has the median of many counts. Several timers of each client restart with its next command, so the lowest count
 * would depend on how many of them happen to be between two commands at once.
 */
const TIMER_COUNT_MS = 50

/** Stands for another service that the application calls. Nothing connects to it. */
const OWN_NAME = hostNameOf('127.0.0.1')

setFlagsFromString('--expose-gc')
// Otherwise V8 frees dead buffers after the collection has returned, and they would count as memory in use.
setFlagsFromString('--no-concurrent-array-buffer-sweeping')
const collectGarbage: () => void = runInNewContext('gc')

/** V8 keeps machine code and bytecode in these spaces. They grow by megabytes as it compiles the paths of each fault. */
const compiledBytes = (): number =>
  getHeapSpaceStatistics()
    .filter(({ space_name }) => /^(code|trusted)_/.test(space_name))
    .reduce((sum, { space_used_size }) => sum + space_used_size, 0)

/** Records what a process of the application does and holds. */
export class Monitor {
  readonly #write: (observation: Observation) => void
  readonly #disconnected = new WeakSet<Socket>()
  readonly #timerCounts: number[] = []
  #sockets = 0
  #unsettledBytes = 0
  #lookupSince: number | undefined

  constructor(write: (observation: Observation) => void) {
    this.#write = write
    subscribe('net.client.socket', (message) => this.#watchSocket((message as { socket: Socket }).socket))
    subscribe('switchmaster:lease-expired', () => this.incident('lease-expired', 'a write was held'))
    process.on('warning', ({ message }) => this.incident('warning', message))
    logTo({ info: () => {}, warn: (message) => this.incident('warning', message) })
  }

  /** Starts the periodic measurements. Their timers do not keep the process alive. */
  measure(): void {
    setInterval(() => this.#sample(), SAMPLE_MS).unref()
    setInterval(() => this.#countTimers(), TIMER_COUNT_MS).unref()
    setInterval(() => this.#lookUp(), LOOKUP_MS).unref()
    watchForStalls(this.#write)
  }

  incident(what: Incident['what'], detail: string): void {
    this.#write({ kind: 'incident', at: monotonicNow(), what, detail })
  }

  /** Notes that the application itself is closing this socket. */
  disconnecting(socket: Socket): void {
    this.#disconnected.add(socket)
  }

  wrongReply(detail: string): void {
    this.#write({ kind: 'wrong-reply', at: monotonicNow(), detail })
  }

  succeeded(traffic: string): void {
    this.#write({ kind: 'operation', at: monotonicNow(), traffic })
  }

  failed(traffic: string, error: unknown, issuedAt?: number): void {
    const { code } = error as { readonly code?: unknown }
    // The ledger uses an error's name where it has no code, and a name says too little.
    const isCode = typeof code === 'string' && !code.endsWith('Error')
    const { message = messageOf(error) } = error as { readonly message?: string }
    this.#write({
      kind: 'operation',
      at: monotonicNow(),
      traffic,
      error: isCode ? code : message.slice(0, 40),
      ...(issuedAt !== undefined && { issuedAt }),
    })
  }

  /** Records how a command with a value of this size settles. Resolves with `undefined` if it is rejected. */
  async track<Reply>(traffic: string, command: Promise<Reply>, bytes = 0): Promise<Reply | undefined> {
    const issuedAt = monotonicNow()
    this.#unsettledBytes += bytes
    try {
      const reply = await command
      this.succeeded(traffic)
      return reply
    } catch (error) {
      this.failed(traffic, error, issuedAt)
      return undefined
    } finally {
      this.#unsettledBytes -= bytes
    }
  }

  #watchSocket(socket: Socket): void {
    let peer = 'never connected'
    const openedAt = monotonicNow()
    this.#sockets++
    socket.once('connect', () => {
      peer = `${socket.remoteAddress}:${socket.remotePort}`
    })
    socket.once('close', () => {
      this.#sockets--
      const isRequested = this.#disconnected.has(socket)
      this.#write({ kind: 'incident', at: monotonicNow(), what: 'close', detail: peer, openedAt, isRequested })
    })
  }

  #countTimers(): void {
    this.#timerCounts.push(countTimers())
  }

  #sample(): void {
    this.#countTimers()
    const counts = this.#timerCounts.splice(0).sort((a, b) => a - b)
    const timers = percentile(counts, 0.5) as number
    collectGarbage()
    const { heapUsed, external } = process.memoryUsage()
    const lookups = process.getActiveResourcesInfo().filter((name) => name === 'GetAddrInfoReqWrap').length
    this.#write({
      kind: 'resources',
      at: monotonicNow(),
      heapBytes: heapUsed + external - compiledBytes(),
      unsettledBytes: this.#unsettledBytes,
      sockets: this.#sockets,
      timers,
      lookups: lookups - Number(this.#lookupSince !== undefined),
    })
  }

  #lookUp(): void {
    const since = this.#lookupSince ?? monotonicNow()
    const record = (): void => this.#write({ kind: 'lookup', at: monotonicNow(), tookMs: monotonicNow() - since })
    if (this.#lookupSince !== undefined) {
      record()
      return
    }
    this.#lookupSince = since
    lookup(OWN_NAME, () => {
      this.#lookupSince = undefined
      record()
    })
  }
}
