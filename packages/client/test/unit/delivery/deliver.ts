import { once } from 'node:events'
import type { Address } from '../../../src/base/address.js'
import type { Clock } from '../../../src/base/clock.js'
import type { TopologyConnector } from '../../../src/connection/connector.js'
import { Delivery } from '../../../src/delivery/delivery.js'
import type { Item, Sendable } from '../../../src/ioredis/internals.js'
import { takeAll } from '../../../src/ioredis/waiting.js'
import { FAILOVER } from '../../../src/options/defaults.js'
import type { Failover, Resend } from '../../../src/options/types.js'
import type { ReplicationInfo } from '../../../src/server/replication.js'
import { command, FakeQueue, FakeRedis, lineOf, table } from './fake.js'
import { ManualClock } from './manual-clock.js'

const watchOf = () => ({
  master: { host: 'master', port: 6379 },
  candidate: { host: 'candidate', port: 6379 },
  isFenced: false,
  isIsolated: false,
  oldMasterAnswers: true,
  facts: { commands: table },
  isOverdue: false,
  isChoiceFresh: true,
  listeners: new Set<() => void>(),
  refresh: () => {},
  onChange(listener: () => void) {
    this.listeners.add(listener)
    return () => this.listeners.delete(listener)
  },
})

/** What a connector reports of its connection, to be set as a test needs it. */
class FakeConnector {
  readonly isForMaster = true
  readonly hasNews = false
  readonly isDisconnecting = false
  readonly target = { host: 'master', port: 6379 }
  readonly access = { settings: { roleTimeoutMs: 1000 } }
  leadsTo = 'right'
  /** What the node replies on a second connection. */
  role = 'master'
  /** What each host reports of its replication. */
  replication: Record<string, Partial<ReplicationInfo>> = {}
  unsentWrites = 0
  drops = 0
  halfCloses = 0
  watch = watchOf()
  takeBack(): void {}
  halfClose(): void {
    this.halfCloses++
  }
  drop(): void {
    this.drops++
  }
  /** The host that accepts a connection and never replies. */
  frozen: string | undefined
  async interview({ host }: Address, signal: AbortSignal) {
    if (host === this.frozen) {
      if (!signal.aborted) await once(signal, 'abort')
      throw signal.reason
    }
    const answer = { type: 'role', role: this.role, replication: this.replication[host] }
    return { askRoleAndIdentity: async () => answer, end: () => {} }
  }
}

interface Settings {
  readonly clock?: Clock
  readonly failover?: Partial<Failover>
  readonly resend?: Resend
  readonly behindMs?: number
  /** Another client of the same process. */
  readonly beside?: { readonly connector: FakeConnector }
}

export const settle = (): Promise<void> => new Promise((resolve) => setImmediate(resolve))

/** A client that is connected to the master, in which the test plays ioredis' queues and the server. */
export const deliver = ({
  clock = new ManualClock(),
  failover = {},
  resend = 'safe',
  behindMs = 0,
  beside,
}: Settings = {}) => {
  const connector = new FakeConnector()
  if (beside) connector.watch = beside.connector.watch
  const redis = new FakeRedis()
  const sent: Sendable[] = []
  const send = (sendable: Sendable, stream?: unknown): unknown => {
    const item = { command: sendable, stream, select: redis.condition?.select ?? 0 }
    if (redis.status === 'ready') {
      sent.push(sendable)
      redis.commandQueue.push(item)
      if (sendable.name === 'quit') redis.manuallyClosing = true
    } else redis.offlineQueue.push(item)
    if (sendable.name === 'select') redis.condition = { select: Number(sendable.args[0]), handshake: false }
    return sendable.promise
  }
  const delivery = new Delivery({
    redis,
    connector: connector as unknown as TopologyConnector,
    failover: FAILOVER.resolve(failover),
    resend,
    clock,
    send,
    fail: (error, item) => item.command.reject(error),
    waitedMs: () => 0,
    behindMs: () => behindMs,
    tellRejected: () => {},
  })
  const sendCommand = (sendable: Sendable, stream?: unknown): Sendable => {
    if (delivery.intercepts(sendable)) delivery.submit(sendable, stream)
    else send(sendable, stream)
    return sendable
  }
  const topologyChanged = (): void => {
    for (const listener of connector.watch.listeners) listener()
    delivery.changeover.reconsider()
  }
  return {
    topologyChanged,
    connector,
    redis,
    sent,
    delivery,
    issue: (...lines: string[]): Sendable[] => lines.map((line) => sendCommand(command(line))),
    pipeline: (...lines: string[]): Sendable[] => {
      const stream = {}
      return lines.map((line, pipelineIndex) => sendCommand(Object.assign(command(line), { pipelineIndex }), stream))
    },
    /** What was written since the last call. */
    written: (): string[] => sent.splice(0).map(lineOf),
    /** The server's next replies, in one packet. */
    reply: (...replies: unknown[]): Promise<void> => {
      for (const reply of replies) {
        const item = redis.commandQueue.shift() as Item
        if (!(reply instanceof Error)) item.command.resolve(reply)
        else if (!delivery.errorReply(reply, item)) item.command.reject(reply)
      }
      return settle()
    },
    fence: (isFenced = true): void => {
      connector.watch.isFenced = isFenced
      topologyChanged()
    },
    /** Another node has become the master. */
    replace: (): void => {
      connector.watch.isFenced = false
      connector.watch.master = connector.watch.candidate
      connector.leadsTo = 'wrong'
      topologyChanged()
    },
    lose: (): Promise<void> => {
      connector.leadsTo = 'none'
      delivery.lost()
      redis.status = redis.manuallyClosing ? 'end' : 'reconnecting'
      redis.prevCommandQueue = redis.commandQueue
      return settle()
    },
    /** Follows the order of ioredis' `readyHandler`. */
    reconnect: (): void => {
      connector.leadsTo = 'right'
      Object.assign(redis, { status: 'ready', commandQueue: new FakeQueue(), stream: { bytesRead: 0, writable: true } })
      delivery.ready()
      const queues = [redis.prevCommandQueue ?? new FakeQueue(), redis.offlineQueue]
      for (const item of queues.flatMap(takeAll)) {
        if (item.select !== redis.condition?.select && item.command.name !== 'select')
          sendCommand(command(`select ${item.select}`))
        sendCommand(item.command, item.stream)
      }
    },
  }
}

/** The reply, `pending`, or the error's code or first word. */
export const resultsOf = (commands: readonly Sendable[]): Promise<unknown[]> =>
  Promise.all(
    commands.map(({ promise }) =>
      Promise.race([
        promise.then(
          (value) => (Buffer.isBuffer(value) ? String(value) : value),
          (error) => error.code ?? error.message.split(' ')[0],
        ),
        settle().then(() => 'pending'),
      ]),
    ),
  )

export const readonly = (): Error => new Error("READONLY You can't write against a read only replica.")
export const noReplicas = (): Error => new Error('NOREPLICAS Not enough good replicas to write.')
export const execAbort = (): Error => new Error('EXECABORT Transaction discarded because of previous errors.')
