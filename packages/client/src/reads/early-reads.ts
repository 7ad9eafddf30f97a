import type { Clock } from '../base/clock.js'
import type { Ledger } from '../delivery/ledger.js'
import type { Internals, Sendable } from '../ioredis/internals.js'
import type { Database } from '../session/database.js'
import type { Session } from '../session/session.js'
import type { SideConnections } from '../session/shutdown.js'
import type { Demand } from './choose.js'
import type { ReadRouter } from './read-router.js'

/** A healthy master is connected within this time, so a normal start opens no other connection. */
const PATIENCE_MS = 250
const LOOK_INTERVAL_MS = 20

/** One command, or the commands of one pipeline. */
interface Batch {
  readonly commands: readonly Sendable[]
  readonly demand: Demand
  readonly database: Database
}

interface EarlyReadsParts {
  readonly redis: Pick<Internals, 'status'>
  readonly session: Session
  readonly ledger: Ledger
  readonly router: ReadRouter
  readonly clock: Clock
  /** Whether the last attempt to connect to the master has failed. */
  readonly hasFailed: () => boolean
  /** `undefined` while no server has said what its commands do. */
  readonly isReadable: (command: Sendable) => boolean | undefined
}

/**
 * Commands that were issued before any connection. They wait for the master in their order, because only a server can
 * tell reads from writes. If the master stays away, a replica tells that, and the reads move to replicas.
 */
export class EarlyReads implements SideConnections {
  /** The commands belong to the main connection until they move. */
  readonly isIdle = true
  readonly #parts: EarlyReadsParts
  #batches: Batch[] = []
  #cancel: (() => void) | undefined

  constructor(parts: EarlyReadsParts) {
    this.#parts = parts
    parts.session.shutdown.attach(this)
  }

  add(commands: readonly Sendable[], demand: Demand): void {
    const { session, clock } = this.#parts
    this.#batches.push({ commands, demand, database: session.database })
    if (!this.#cancel) this.#wait(clock.now() + PATIENCE_MS)
  }

  async end(): Promise<void> {
    this.#cancel?.()
    this.#cancel = undefined
    this.#batches = []
  }

  #wait(patientUntil: number): void {
    const { redis, session, clock, hasFailed } = this.#parts
    this.#cancel = clock.after(LOOK_INTERVAL_MS, () => {
      this.#cancel = undefined
      if (redis.status === 'ready' || !session.isOpen) this.#batches = []
      else if (hasFailed() || clock.now() >= patientUntil) this.#look()
      if (this.#batches.length > 0) this.#wait(patientUntil)
    })
  }

  #look(): void {
    const { router, hasFailed, isReadable } = this.#parts
    router.connect()
    const mayBeRead = (command: Sendable) => !command.isSettled && isReadable(command) !== false
    this.#batches = this.#batches.filter(({ commands }) => commands.every(mayBeRead))
    if (!hasFailed() && router.isMasterExpected) return
    const ready = this.#batches.filter(
      ({ commands, demand }) => commands.every(isReadable) && router.hasReplica(demand),
    )
    if (ready.length > 0) this.#move(ready)
  }

  /** Takes batches out of the offline queue. One that a failover holds is not there yet, and stays for a later look. */
  #move(batches: readonly Batch[]): void {
    const { ledger, router } = this.#parts
    const items = ledger.take('queued')
    const queued = new Set(items.map(({ command }) => command))
    const moving = new Set(batches.filter(({ commands }) => commands.every((command) => queued.has(command))))
    const leaving = new Set([...moving].flatMap(({ commands }) => commands))
    const staying = items.filter(({ command }) => !leaving.has(command))
    ledger.put('queued', staying)
    this.#batches = this.#batches.filter((batch) => !moving.has(batch))
    for (const { commands, demand, database } of moving) {
      for (const command of commands) {
        ledger.written(command)
        command.isRouted = false
        command.pipelineIndex = undefined
        router.send(command, demand, database)
      }
    }
  }
}
