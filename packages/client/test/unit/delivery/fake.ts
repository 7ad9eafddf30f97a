import { Redis as IORedis, type RedisOptions } from 'ioredis'
import type { CommandKind, CommandTable } from '../../../src/commands/command-table.js'
import { Adapter } from '../../../src/ioredis/adapter.js'
import type { Item, Sendable } from '../../../src/ioredis/command.js'
import type { Condition, Queue } from '../../../src/ioredis/internals.js'

const KINDS: Readonly<Record<string, CommandKind>> = {
  get: 'read',
  scan: 'read',
  ping: 'other',
  subscribe: 'other',
  multi: 'other',
  watch: 'other',
  exec: 'other',
  discard: 'other',
  unwatch: 'other',
  wait: 'other',
  xread: 'read',
  select: 'other',
  info: 'other',
  quit: 'other',
  auth: 'other',
  shutdown: 'admin',
}

export const table: CommandTable = { kindOf: (name) => KINDS[name.toLowerCase()] ?? 'write' }

/** A command of ioredis, whose rejection is nobody's fault. */
export const command = (line: string): Sendable => {
  const [name = '', ...args] = line.split(' ')
  const made = new IORedis.Command(name, args) as unknown as Sendable
  made.promise.catch(() => {})
  return made
}

export const lineOf = ({ name, args }: Sendable): string => [name, ...args].join(' ')

/** `resolved`, `pending`, or the error. */
export const outcomeOf = async (sendable: Sendable): Promise<unknown> => {
  const pending = Symbol('pending')
  const outcome = await Promise.race([
    sendable.promise.then(
      () => 'resolved',
      (error: unknown) => error,
    ),
    new Promise((resolve) => setImmediate(resolve, pending)),
  ])
  return outcome === pending ? 'pending' : outcome
}

export class FakeQueue implements Queue {
  readonly items: Item[] = []
  get length(): number {
    return this.items.length
  }
  peekFront(): Item | undefined {
    return this.items[0]
  }
  peekBack(): Item | undefined {
    return this.items.at(-1)
  }
  peekAt(index: number): Item | undefined {
    return this.items[index]
  }
  shift(): Item | undefined {
    return this.items.shift()
  }
  pop(): Item | undefined {
    return this.items.pop()
  }
  push(item: Item): void {
    this.items.push(item)
  }
  toArray(): Item[] {
    return [...this.items]
  }
}

export const takeAll = (queue: Queue): Item[] => Array.from({ length: queue.length }, () => queue.shift() as Item)

/** What ioredis keeps, to be set as a test needs it. */
export class FakeRedis {
  status = 'ready'
  options: RedisOptions = { maxRetriesPerRequest: 20, autoResendUnfulfilledCommands: true, enableOfflineQueue: true }
  stream = this.newSocket()
  commandQueue = new FakeQueue()
  offlineQueue = new FakeQueue()
  condition: Condition = { select: 0, handshake: false }
  prevCommandQueue: FakeQueue | null = null
  manuallyClosing = false
  readonly sent: Sendable[] = []
  /** What the server has selected for this connection, whatever ioredis believes. */
  database = 0
  readonly adapter = new Adapter(this, (sendable, stream) => this.#send(sendable, stream))

  constructor() {
    // The adapter writes the client's own commands to the socket or pipeline, and then puts them into the queue.
    this.newQueue()
  }

  newSocket() {
    return { bytesRead: 0, writable: true, write: () => {} }
  }

  newQueue(): void {
    const queue = new FakeQueue()
    const { push } = queue
    this.commandQueue = queue
    queue.push = (item) => {
      push.call(queue, item)
      if (item.command.isOwn && queue === this.commandQueue && !this.isClosing) this.#written(item.command)
    }
  }

  /** Set while the connection is lost, when commands are put back into the queue without being written. */
  isClosing = false

  emit(): void {}

  setStatus(status: string): void {
    this.status = status
  }

  /** The commands whose errors `reconnectOnError` would have seen. */
  readonly failed: Sendable[] = []

  handleReconnection(error: Error, item: Item): void {
    this.failed.push(item.command)
    item.command.reject(error)
  }

  /** The end of ioredis' `readyHandler`. */
  flushOfflineQueue(): void {
    this.resend(this.offlineQueue)
  }

  resend(queue: Queue): void {
    for (const item of takeAll(queue)) {
      if (item.select !== this.condition.select && item.command.name !== 'select')
        this.adapter.sendCommand(command(`select ${item.select}`))
      this.adapter.sendCommand(item.command, item.stream)
    }
  }

  /** Follows the order of ioredis' `readyHandler`. */
  becomeReady(): void {
    this.database = this.condition.select
    this.condition = { ...this.condition, handshake: false }
    this.setStatus('ready')
    const last = this.condition.select
    if (this.prevCommandQueue) this.resend(this.prevCommandQueue)
    this.flushOfflineQueue()
    if (this.condition.select !== last) this.adapter.sendCommand(command(`select ${last}`))
  }

  #written(sendable: Sendable): void {
    this.sent.push(sendable)
    if (sendable.name.toLowerCase() === 'select' && /^\d+$/.test(String(sendable.args[0])))
      this.database = Number(sendable.args[0])
  }

  #send(sendable: Sendable, stream: unknown): unknown {
    const item = { command: sendable, stream, select: this.condition.select }
    const isWritten = this.status === 'ready' || this.status === 'connect'
    ;(isWritten ? this.commandQueue : this.offlineQueue).push(item)
    if (isWritten) this.#written(sendable)
    if (isWritten && sendable.name === 'quit') this.manuallyClosing = true
    if (sendable.name.toLowerCase() === 'select' && /^\d+$/.test(String(sendable.args[0])))
      this.condition.select = Number(sendable.args[0])
    return sendable.promise
  }
}

/** What the commands of one pipeline share. */
export const pipelineStream = (): object => ({ write: () => {} })
