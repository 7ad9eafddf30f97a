import { once } from 'node:events'
import type { Address } from '../../../src/base/address.js'
import type { Clock } from '../../../src/base/clock.js'
import type { TopologyConnector } from '../../../src/connection/connector.js'
import { SecretsKeeper } from '../../../src/credentials/secrets-keeper.js'
import { Delivery } from '../../../src/delivery/delivery.js'
import { type RetryPolicy, UNTRACKED } from '../../../src/delivery/options.js'
import type { Sendable } from '../../../src/ioredis/command.js'
import { FAILOVER } from '../../../src/options/defaults.js'
import type { Failover, Resend } from '../../../src/options/types.js'
import { Resync } from '../../../src/replication/resync.js'
import { LoadedScripts } from '../../../src/server/loaded-scripts.js'
import { UserPermissions } from '../../../src/server/permissions.js'
import type { ReplicationInfo } from '../../../src/server/replication.js'
import { Session } from '../../../src/session/session.js'
import { TailRetries } from '../../../src/unmarked/retries.js'
import { command, FakeRedis, lineOf, pipelineStream, table } from './fake.js'
import { ManualClock } from './manual-clock.js'

const watchOf = () => ({
  master: { host: 'master', port: 6379 },
  candidate: { host: 'candidate', port: 6379 },
  isFenced: false,
  isIsolated: false,
  oldMasterAnswers: true,
  facts: { commands: table, scripts: new LoadedScripts() },
  isOverdue: false,
  replicas: [],
  topology: { quorum: { reachable: 3, known: 3 } },
  lease: { status: 'valid', held: () => {}, waive: () => {} },
  replication: {
    resync: new Resync({ resyncTimeoutMs: 0, clock: new ManualClock(), withLatency: (ms: number) => ms }),
  },
  isChoiceFresh: true,
  inspector: { ask: async ({ role }: { role: string }) => ({ replies: [[role]] }) },
  listeners: new Set<() => void>(),
  refresh: () => {},
  withLatency: (ms: number) => ms,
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
  readonly permissions = new UserPermissions()
  endpoint() {
    return { role: this.role }
  }
  ready(): void {}
  takeBack(): void {}
  dropUnsent(): void {}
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
  readonly policy?: Partial<RetryPolicy>
  readonly unreadMs?: number
  readonly reading?: { isRecent: boolean; whenRecent(done: () => void): void }
  /** Another client of the same process. */
  readonly beside?: { readonly connector: FakeConnector }
}

export const settle = (): Promise<void> => new Promise((resolve) => setImmediate(resolve))

/** A client that is connected to the master, in which the test plays ioredis' queues and the server. */
export const deliver = ({
  clock = new ManualClock(),
  failover = {},
  resend = 'safe',
  policy,
  unreadMs = 0,
  reading = { isRecent: true, whenRecent: (done) => done() },
  beside,
}: Settings = {}) => {
  const connector = new FakeConnector()
  if (beside) connector.watch = beside.connector.watch
  const redis = new FakeRedis()
  const { sent, adapter } = redis
  const restored = { scripts: new LoadedScripts(), secrets: new SecretsKeeper(() => ({})) }
  const session = new Session({ redis: adapter, clock, commands: () => table, restored })
  const delivery = new Delivery(
    {
      redis: adapter,
      session,
      connector: connector as unknown as TopologyConnector,
      policy: { ...UNTRACKED, ...policy },
      failover: FAILOVER.resolve(failover),
      resend,
      clock,
      reading: Object.assign(reading, { unreadMs }),
      waitedMs: () => 0,
    },
    (parts) => new TailRetries(parts),
  )
  adapter.use([session, delivery])
  const sendCommand = (sendable: Sendable, stream?: unknown): Sendable => {
    adapter.sendCommand(sendable, stream)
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
    session,
    delivery,
    issue: (...lines: string[]): Sendable[] => lines.map((line) => sendCommand(command(line))),
    pipeline: (...lines: string[]): Sendable[] => {
      const stream = pipelineStream()
      return lines.map((line, pipelineIndex) => sendCommand(Object.assign(command(line), { pipelineIndex }), stream))
    },
    /** What was written since the last call. */
    written: (): string[] => sent.splice(0).map(lineOf),
    /** The server's next replies, in one packet. */
    reply: (...replies: unknown[]): Promise<void> => {
      for (const reply of replies) adapter.conclude(reply)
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
      redis.isClosing = true
      redis.setStatus('close')
      redis.isClosing = false
      redis.status = redis.manuallyClosing ? 'end' : 'reconnecting'
      redis.prevCommandQueue = redis.commandQueue
      return settle()
    },
    reconnect: (): void => {
      connector.leadsTo = 'right'
      redis.stream = redis.newSocket()
      redis.newQueue()
      redis.becomeReady()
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

/** The wait monitor rightly has a timer while commands are in flight, so it is stopped before the count. */
export const timersBesidesSampler = ({ delivery, clock }: ReturnType<typeof deliver>): number => {
  delivery.waits.ended()
  return (clock as ManualClock).timers
}
