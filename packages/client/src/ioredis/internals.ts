import type { EventEmitter } from 'node:events'
import type { Socket } from 'node:net'
import { Command, Redis as IORedis, Pipeline, type RedisOptions, ScanStream } from 'ioredis'
import {
  executeWithAutoPipelining,
  notAllowedAutoPipelineCommands,
  shouldUseAutoPipelining,
} from 'ioredis/built/autoPipelining.js'
import DataHandler from 'ioredis/built/DataHandler.js'
import * as eventHandlers from 'ioredis/built/redis/event_handler.js'
import { BlobError, SimpleError } from 'ioredis/built/resp/errors.js'
import Script from 'ioredis/built/Script.js'
import { traceBatch } from 'ioredis/built/tracing.js'
import { addTransactionSupport } from 'ioredis/built/transaction.js'
import { optimizeErrorStack, toArg } from 'ioredis/built/utils/index.js'
import { SwitchmasterError } from '../base/errors.js'
import type { Item, Sendable } from './command.js'

/** The versions of ioredis that have every member in {@link MEMBERS}. It is the range in package.json. */
export const SUPPORTED_VERSIONS = '~6.2.0'

export const NEVER_AUTO_PIPELINED: readonly string[] = notAllowedAutoPipelineCommands

export interface Queue {
  readonly length: number
  peekFront(): Item | undefined
  peekBack(): Item | undefined
  peekAt(index: number): Item | undefined
  shift(): Item | undefined
  pop(): Item | undefined
  push(item: Item): void
  unshift(item: Item): void
  toArray(): Item[]
}

/** A password, or a user name and a password. */
export type Auth = string | readonly [username: string, password: string | undefined] | undefined

/** What ioredis records about one connection. */
export interface Condition {
  select: number
  auth?: Auth
  /** Whether the handshake or the ready check is still under way. */
  readonly handshake: boolean
  readonly protocol?: number
  readonly replyMapping?: 'legacy' | 'resp3'
  subscriber?: false | { channels(command: string): string[] }
}

/** Matches the replies of one connection to their commands. */
export interface ReplyHandler {
  /** The socket's `data` listener. */
  onData(data: Buffer): void
  /** The adapter adds this method for its decoder. */
  wantsText(): boolean
  /** Rejects the commands in flight, and reconnects. */
  returnFatalError(error: Error): void
  returnReply(reply: unknown): void
  returnError(error: Error): void
  returnPush(push: unknown): void
  handleSubscriberReply(reply: unknown): boolean
  shiftCommand(reply: unknown): Item | null
}

/** An ioredis client as the adapter sees it. */
export interface Internals extends Pick<EventEmitter, 'emit' | 'listeners'> {
  readonly status: string
  readonly options: RedisOptions
  readonly connector: { readonly stream?: Socket }
  readonly stream: Socket | undefined
  readonly dataHandler?: ReplyHandler
  readonly commandQueue: Queue
  readonly offlineQueue: Queue
  /** What was in flight on an earlier connection, until the next one is ready. */
  readonly prevCommandQueue?: Queue | null
  readonly condition?: Condition
  /** The condition of an earlier connection until the next one is ready. It lists the channels to resubscribe. */
  readonly prevCondition?: Condition | null
  readonly maintenanceManager?: { isWritePaused(): boolean } | null
  /** ioredis sets it just after `setStatus('reconnecting')`. */
  reconnectTimeout: NodeJS.Timeout | null
  retryAttempts: number
  manuallyClosing: boolean
  socketTimeoutTimer?: NodeJS.Timeout | undefined
  sendCommand(command: Sendable, stream?: unknown): unknown
  connect(): Promise<void>
  disconnect(): void
  rawListeners(event: string): object[]
  silentEmit(event: 'error', error: unknown): void
  setStatus(status: string, argument?: unknown): void
  handleReconnection(error: Error, item: Item): void
  flushQueue(error: Error, options?: { readonly offlineQueue?: boolean; readonly commandQueue?: boolean }): void
  flushOfflineQueue(): void
  commitHandoff(...args: unknown[]): void
  setSocketTimeout(): void
  armSocketTimeout(): void
  recoverFromFatalError(commandError: Error, error: Error): void
  /** `connect()` without tracing. */
  _connect(): Promise<void>
  /** Sends INFO until the server has loaded its data. */
  _readyCheck(callback: (error: Error | null, info?: object) => void): void
}

/** The undocumented members of ioredis that this package uses, by the class or module that declares them. */
export const MEMBERS: Readonly<Record<string, { readonly methods?: string; readonly fields?: string }>> = {
  Redis: {
    methods: `sendCommand setStatus handleReconnection flushQueue flushOfflineQueue commitHandoff setSocketTimeout
      armSocketTimeout silentEmit recoverFromFatalError _connect _readyCheck _buildBatchContext`,
    fields: `connector stream dataHandler commandQueue offlineQueue condition select auth handshake protocol subscriber
      maintenanceManager isWritePaused reconnectTimeout retryAttempts manuallyClosing socketTimeoutTimer firstError`,
  },
  Commander: { fields: 'scriptsSet addedBuiltinSet' },
  Command: {
    methods: `toWritable transformReply initPromise setReplyContext setTimeout extendTimeout setBlockingTimeout getKeys
      _iterateKeys _clearTimers`,
    fields: `isSettled isResolved isReadOnly inTransaction replyEncoding replyMapping errorStack bufferMode callback checkFlag
      HANDSHAKE_COMMANDS VALID_IN_SUBSCRIBER_MODE _transformer _commandTimeoutTimer _blockingTimeoutTimer`,
  },
  DataHandler: {
    methods: 'returnReply returnError returnPush returnFatalError shiftCommand handleSubscriberReply',
    fields: 'onData redis',
  },
  Pipeline: {
    methods: 'fillResult addBatch',
    fields: 'redis isPipeline isCluster pipelineIndex replyPending _queue _result _transactions',
  },
  ScanStream: { fields: 'opt' },
  Script: { fields: 'lua sha numberOfKeys keyPrefix readOnly Command' },
  addTransactionSupport: { fields: 'nodeifiedPromise' },
  closeHandler: { fields: 'prevCondition prevCommandQueue' },
}

export const owners = (): Record<string, unknown> => ({
  Redis: IORedis,
  Commander: Object.getPrototypeOf(IORedis),
  Command,
  DataHandler,
  Pipeline,
  ScanStream,
  Script,
  addTransactionSupport,
  closeHandler: eventHandlers.closeHandler,
})

/** The other exports of ioredis' inner modules that this package uses. */
export const EXPORTS: Readonly<Record<string, unknown>> = {
  notAllowedAutoPipelineCommands,
  shouldUseAutoPipelining,
  executeWithAutoPipelining,
  SimpleError,
  BlobError,
  traceBatch,
  toArg,
  optimizeErrorStack,
}

export const namesIn = (list = ''): string[] => list.match(/\w+/g) ?? []

/** Only a test checks the fields, by the source of their owner, because a bundler can move them out of it. */
const missingMethods = (): string[] =>
  Object.entries(owners()).flatMap(([name, owner]) => {
    if (typeof owner !== 'function') return name
    return namesIn(MEMBERS[name]?.methods)
      .filter((method) => !(method in owner.prototype))
      .map((method) => `${name}.${method}`)
  })

let missing: readonly string[] | undefined

/** Throws `IOREDIS_INCOMPATIBLE` if the loaded ioredis lacks a method or an export, without which the client would fail silently. */
export const checkIoredis = (): void => {
  missing ??= [...missingMethods(), ...Object.keys(EXPORTS).filter((name) => EXPORTS[name] === undefined)]
  if (missing.length === 0) return
  throw new SwitchmasterError(
    'IOREDIS_INCOMPATIBLE',
    `the installed ioredis lacks ${missing.join(', ')}, which @switchmaster/client needs: it works with ioredis ` +
      `${SUPPORTED_VERSIONS}, so remove any override or patch that changes its ioredis`,
  )
}
