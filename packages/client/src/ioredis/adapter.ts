import { Socket } from 'node:net'
import { Readable } from 'node:stream'
import { Command, Redis as IORedis, type RedisOptions } from 'ioredis'
import DataHandler from 'ioredis/built/DataHandler.js'
import createDebug from 'ioredis/built/utils/debug.js'
import { nameClient } from '../base/client-name.js'
import { nextTick, queueMicrotask } from '../base/clock.js'
import { commandTimedOut } from '../base/errors.js'
import { explainWait, type WaitFacts } from '../base/wait-reason.js'
import { blocks } from '../commands/blocking.js'
import { specOf } from '../commands/spec.js'
import {
  type FollowUp,
  type Item,
  inside,
  keepBytes,
  prepareWrite,
  type Sendable,
  WrittenItem,
  wantsText,
} from './command.js'
import { type DecoderOptions, decodingListener } from './decoder.js'
import { hasLoadedData, isCompletePush, readDirectly } from './input.js'
import type { Auth, Internals, ReplyHandler } from './internals.js'
import { isTraced } from './patches.js'
import { Queues } from './queues.js'
import { isReplyError, onResult } from './results.js'
import type { Data, Deliver, Input, Send, Stage, Status } from './stage.js'

type Patched =
  | 'silentEmit'
  | 'sendCommand'
  | 'setStatus'
  | 'handleReconnection'
  | 'flushQueue'
  | 'flushOfflineQueue'
  | 'commitHandoff'
  | 'setSocketTimeout'
  | '_readyCheck'

type With<Method extends keyof Stage> = Stage & Required<Pick<Stage, Method>>

/** ioredis logs each command that it writes if this is enabled, as by `DEBUG=ioredis:*`. */
const debug = createDebug('redis') as unknown as { readonly enabled: boolean }

const ioredisClient = IORedis.prototype as unknown as Internals
const ioredisHandler = DataHandler.prototype as unknown as ReplyHandler

export const connectionClosed = (): Error => new Error('Connection is closed.')

const isHandshakeCommand = ({ name }: Sendable): boolean =>
  Command.checkFlag('HANDSHAKE_COMMANDS', name) || name === 'himport'

const throwLater = (error: unknown): void =>
  nextTick(() => {
    throw error
  })

/** As in ioredis, an exception of the application's listener becomes an uncaught one, and does not stop the decoder. */
const isolated =
  (handle: (value: unknown) => void) =>
  (value: unknown): void => {
    try {
      handle(value)
    } catch (error) {
      throwLater(error)
    }
  }

/**
 * The only way into one ioredis client. It installs each patch once, passes commands and replies through a list of stages,
 * and offers what they need of ioredis' state. Its methods use the client itself, also if that is called through a Proxy.
 */
export class Adapter {
  /** What logs, events and metrics call this client. */
  readonly name: string
  readonly queues: Queues
  /** Whether a stage limits the time of ioredis' handshake, which `commandTimeout` then does not. */
  hasHandshakeLimit = false
  readonly #client: Internals
  readonly #isMonitor: boolean
  readonly #sendCommand: Send
  readonly #handleError: Internals['handleReconnection']
  #stages: readonly Stage[] = []
  #issue: Send = () => {}
  #send: Send = () => {}
  #reply: Deliver = () => {}
  #diverter: With<'divert'> | undefined
  #messageStages: readonly With<'message'>[] = []
  /** After `ready`, ioredis resends its queues and selects the database that it began with, all without a pause. */
  #phase: 'steady' | 'restoring' | 'last-select' = 'steady'
  #restoredDatabase = 0
  #handshake: readonly Item[] | undefined
  /** The first SELECT of the handshake, which ioredis starts over if the server does not speak RESP3. */
  #firstSelect: { readonly protocol: number | undefined; readonly command: Sendable } | undefined
  /** The stage that writes to the current socket in place of ioredis. */
  #writer: With<'write'> | undefined

  /** Whether ioredis' `sendCommand()` has work to do for every command on the current connection. */
  #needsIORedis = true

  /** `sendCommand` replaces that of ioredis, for a client that is simulated. */
  constructor(client: object, sendCommand?: Send) {
    this.#client = client as Internals
    this.name = nameClient(this.options.connectionName)
    this.queues = new Queues(this.#client)
    this.#isMonitor = Boolean(this.options.monitor)
    this.#sendCommand = sendCommand ?? this.#sendTraced
    this.#handleError = this.#patch('handleReconnection', (_, error, item) => this.#reply(item, error))
    this.#patch('setStatus', (base, status, argument) => this.#setStatus(status, () => base(status, argument)))
    this.#patch('flushOfflineQueue', (base) => this.#restore(base))
    this.#patch('flushQueue', (base, error, options) => {
      const queues = { inFlight: options?.commandQueue ?? true, queued: options?.offlineQueue ?? true }
      for (const stage of this.#stages) stage.flush?.(error, queues)
      base(error, options)
    })
    this.#patch('silentEmit', (base, event, error) => {
      const listeners = this.#client.rawListeners(event)
      if (!(error instanceof Error) || this.#stages.every((stage) => stage.error?.(error, listeners) ?? true))
        base(event, error)
    })
    // A maintenance handoff brings another client's socket and handler, without a change of status.
    this.#patch('commitHandoff', (base, ...args) => {
      base(...args)
      this.#patchHandler()
    })
    // ioredis would time the commands in its queue, although their replies may have arrived at the writing stage.
    this.#patch('setSocketTimeout', (base) => this.#writer ?? base())
    // The ready check asks for all of INFO, which is the most expensive part of a handshake for both sides.
    this.#patch('_readyCheck', (base, callback) => (hasLoadedData(this.socket) ? callback(null, {}) : base(callback)))
  }

  /** Sets the list of stages. It must be called once, before the first command. */
  use(stages: readonly Stage[]): void {
    this.#stages = stages
    this.#diverter = this.#with('divert')[0]
    this.#messageStages = this.#with('message')
    this.#send = this.#with('send').reduceRight<Send>(
      (next, stage) => (command, stream) => stage.send(command, stream, next),
      this.transmit,
    )
    this.#issue = this.#with('issue').reduceRight<Send>(
      (next, stage) => (command, stream) => stage.issue(command, stream, next),
      this.#send,
    )
    this.#reply = this.#with('reply').reduceRight<Deliver>(
      (next, stage) => (item, reply) => stage.reply(item, reply, next),
      this.settle,
    )
  }

  /** From now on, the client's commands are its own and pass no tracer, apart from those that are given to {@link issue}. */
  becomeSideConnection(): void {
    this.#patch('sendCommand', (_, command, stream) => {
      if (!command.isIssued) command.isOwn = true
      return this.sendCommand(command, stream)
    })
  }

  // Commands

  /** Takes the place of ioredis' `sendCommand()`, which the application and ioredis itself both call. */
  sendCommand(command: Sendable, stream?: unknown): unknown {
    if (command.isIssued) return this.#send(command, stream)
    if (this.#phase === 'steady') return this.issue(command, stream)
    if (this.#phase === 'last-select') this.#phase = 'steady'
    command.isIssued = true
    keepBytes(command)
    return this.#send(command, stream)
  }

  /** Starts a command at the first stage, as if the application issued it now. */
  issue(command: Sendable, stream?: unknown): unknown {
    command.isIssued = true
    keepBytes(command)
    return this.#issue(command, stream)
  }

  /** Sends one of the client's own commands behind those that have been issued, and returns its reply. */
  send(command: Sendable): Promise<unknown> {
    this.#send(command, undefined)
    return command.promise
  }

  /** The end of the path, at which a command is written, queued for the next connection, or rejected. */
  readonly transmit: Send = (command, stream) => {
    const send = command.isOwn ? this.#sendUntraced : this.#sendCommand
    this.startTimeout(command)
    if (this.#writer === undefined) return send(command, stream)
    const next = prepareWrite(command)
    next.writer = this.#writer
    const result = send(command, stream)
    next.writer = undefined
    return result
  }

  /** Starts the timer of `commandTimeout` unless it is running. ioredis would start one whose error has no outcome. */
  startTimeout(command: Sendable): void {
    const { commandTimeout } = this.#client.options
    if (typeof commandTimeout === 'number' && !command.isOwn) this.#limitTime(command, commandTimeout)
  }

  #limitTime(command: Sendable, ms: number): void {
    const isOpening = this.status === 'connect' && this.#handshake === undefined && isHandshakeCommand(command)
    if (isOpening && this.hasHandshakeLimit) command.setTimeout = () => {}
    command.setTimeout?.(ms, () => this.#timeoutError(command))
  }

  #timeoutError(command: Sendable): Error {
    const error = this.#with('timeout')[0]?.timeout(command)
    if (error) return error
    const { host, port, path } = this.options
    const node = host && port && !path ? { host, port } : undefined
    return commandTimedOut('unknown', explainWait({ ...this.waitFacts, node }))
  }

  /** What ioredis' own state shows of why a command waits. */
  get waitFacts(): Pick<WaitFacts, 'isConnected' | 'blockedBy'> {
    const first = this.queues.inFlight.peekFront()?.command
    return { isConnected: this.isWritable, blockedBy: first && blocks(first) ? first.name : undefined }
  }

  /** Calls ioredis' `sendCommand()` if a tracer observes it, or if it has more to do than to write the command. */
  readonly #sendTraced: Send = (command, stream) => {
    const client = this.#client
    const { mayBlock, name } = specOf(command)
    const isSpecial = mayBlock || name === 'select' || name === 'quit'
    if (isSpecial || this.#needsIORedis || !this.isWritable || this.isResp2Subscriber || isTraced())
      return ioredisClient.sendCommand.call(client, command, stream)
    command.setReplyContext?.(client.condition)
    this.#write(command, stream)
    return command.promise
  }

  #write(command: Sendable, stream: unknown): void {
    const client = this.#client
    const socket = client.stream as Socket
    ;((stream as Socket | undefined) ?? socket).write(inside(command).toWritable(socket))
    client.commandQueue.push(new WrittenItem(command, stream, this.database))
    if (client.options.socketTimeout !== undefined && client.socketTimeoutTimer === undefined) client.setSocketTimeout()
  }

  /** Does what ioredis' `sendCommand()` does. Tracers wrap that method, and no wrapper can be told to skip a command. */
  readonly #sendUntraced: Send = (command, stream) => {
    const client = this.#client
    const { status, socket, options, database: select } = this
    const isOpen = status === 'ready' || (status === 'connect' && !stream && isHandshakeCommand(command))
    const isWritable = isOpen && socket?.writable === true && !client.maintenanceManager?.isWritePaused()
    const error = this.#reasonToReject(command, isWritable)
    command.setReplyContext?.(client.condition ?? options)
    if (error) command.reject(error)
    else if (!isWritable) client.offlineQueue.push({ command, stream, select })
    else this.#write(command, stream)
    if (!error && command.name === 'select') this.#selecting(command, select)
    return command.promise
  }

  #reasonToReject({ name }: Sendable, isWritable: boolean): Error | undefined {
    if (this.status === 'end') return connectionClosed()
    if (this.isResp2Subscriber && !Command.checkFlag('VALID_IN_SUBSCRIBER_MODE', name))
      return new Error('Connection in subscriber mode, only subscriber commands may be used')
    if (isWritable || this.options.enableOfflineQueue) return undefined
    return new Error("Stream isn't writeable and enableOfflineQueue options is false")
  }

  #selecting(select: Sendable, previous: number): void {
    const index = Number(select.args[0])
    this.database = index
    onResult(select, (error) => {
      if (isReplyError(error) && this.database === index) this.database = previous
    })
  }

  /**
   * Whether ioredis writes a command as part of its handshake. The application's INFO, AUTH and CLIENT look the same, and do
   * no harm there. Its SELECT would, but ioredis selects first, unless the database is 0.
   */
  isHandshake(command: Sendable, stream: unknown): boolean {
    const { status, condition } = this.#client
    if (status !== 'connect' || !condition?.handshake || stream !== undefined) return false
    if (specOf(command).name !== 'select') return isHandshakeCommand(command)
    const { protocol, select } = condition
    if (!this.#firstSelect || this.#firstSelect.protocol !== protocol) this.#firstSelect = { protocol, command }
    return this.#firstSelect.command === command && select !== 0 && Number(command.args[0]) === select
  }

  /** The commands with which ioredis has opened the current connection. */
  get handshake(): readonly Item[] | undefined {
    return this.#handshake
  }

  // Replies

  /** Matches a reply to the first command in flight, and passes both through the stages. */
  deliver(reply: unknown): void {
    const handler = this.#client.dataHandler as ReplyHandler
    const item = this.#client.commandQueue.peekFront()
    // ioredis adds the command to an error, and then calls `handleReconnection()`.
    if (reply instanceof Error) ioredisHandler.returnError.call(handler, reply)
    else if (this.isResp2Subscriber) {
      if (this.#diverter?.divert(reply)) return
      this.#message(reply)
      ioredisHandler.returnReply.call(handler, reply)
    } else if (item === undefined || this.#isMonitor || specOf(item.command).subscription)
      ioredisHandler.returnReply.call(handler, reply)
    else this.#reply(handler.shiftCommand(reply) as Item, reply)
  }

  /** The same for a result that does not come from the server. */
  conclude(result: unknown): void {
    const item = this.#client.commandQueue.shift()
    if (item) this.#reply(item, result)
  }

  /** The end of the path, at which a reply goes to its caller. An error of the application first passes `reconnectOnError`. */
  readonly settle: Deliver = (item, reply) => {
    if (!(reply instanceof Error)) item.command.resolve(reply)
    else if (item.command.isOwn) item.command.reject(reply)
    else this.#handleError(reply, item)
  }

  /** Resolves a command that has not been sent, with a reply as the server would send it. */
  answer(command: Sendable, reply: unknown): void {
    command.setReplyContext?.(this.#client.condition)
    command.resolve(reply)
  }

  /** Emits a message that a stage has diverted or has read elsewhere, whatever the state of the current connection. */
  readonly emitMessage: (message: unknown) => void = isolated((message) => {
    const client = this.#client
    const redis = {
      condition: { subscriber: true },
      emit: client.emit.bind(client),
      listeners: client.listeners.bind(client),
    }
    this.#message(message)
    ioredisHandler.handleSubscriberReply.call({ redis }, message)
  })

  /** From now on, `receive` gets the replies and pushes of the current socket. The decoder stays, with its partial input. */
  redirectInput(receive: (data: unknown) => void): void {
    const handler = this.#client.dataHandler as ReplyHandler
    const socket = this.socket as Socket
    handler.returnReply = handler.returnPush = receive
    handler.wantsText = () => false
    handler.returnFatalError = () => socket.destroy()
    socket.removeAllListeners('data').on('data', handler.onData)
  }

  // The connection

  get status(): string {
    return this.#client.status
  }

  get options(): RedisOptions {
    return this.#client.options
  }

  get connector(): unknown {
    return this.#client.connector
  }

  get socket(): Socket | undefined {
    return this.#client.stream
  }

  /** Whether a command that reaches ioredis now is written at once. */
  get isWritable(): boolean {
    return this.status === 'ready' && this.socket?.writable === true
  }

  get protocol(): number | undefined {
    return this.#client.condition?.protocol
  }

  /** The database that ioredis takes for selected, and selects on the next connection. */
  get database(): number {
    return this.#client.condition?.select ?? 0
  }

  set database(index: number) {
    if (this.#client.condition) this.#client.condition.select = index
  }

  /** What the connection has authenticated with, or is about to. */
  get auth(): Auth {
    return this.#client.condition?.auth
  }

  set auth(auth: Auth) {
    if (this.#client.condition) this.#client.condition.auth = auth
  }

  /** Whether the server has confirmed a subscription, on this connection or on one that is being replaced. */
  get isSubscriber(): boolean {
    return Boolean(this.#client.condition?.subscriber || this.#client.prevCondition?.subscriber)
  }

  /** The commands that would restore the confirmed subscriptions of this connection. */
  get subscriptions(): Array<{ readonly name: string; readonly args: readonly string[] }> {
    const subscriber = this.#client.condition?.subscriber
    return ['subscribe', 'psubscribe', 'ssubscribe']
      .map((name) => ({ name, args: subscriber ? subscriber.channels(name) : [] }))
      .filter(({ args }) => args.length > 0)
  }

  /** Such a connection gets messages in place of replies, and accepts no ordinary command. */
  get isResp2Subscriber(): boolean {
    const { condition } = this.#client
    return Boolean(condition?.subscriber) && condition?.protocol !== 3
  }

  /** Whether the next `close` ends the client. `disconnect()` sets it, and so does writing QUIT. */
  get isEnding(): boolean {
    return this.#client.manuallyClosing
  }

  set isEnding(isEnding: boolean) {
    this.#client.manuallyClosing = isEnding
  }

  emit(event: string, ...args: unknown[]): void {
    this.#client.emit(event, ...args)
  }

  /** Emits `error`, and prints the error if there is no listener. */
  emitError(error: unknown): void {
    this.#client.silentEmit('error', error)
  }

  /** Until the connection closes, the stage with `write` gets what ioredis writes. Returns the socket's own `write()`. */
  takeSocket(): (data: Data) => void {
    const client = this.#client
    const socket = client.stream as Socket
    const write = socket.write.bind(socket)
    const mute = (): unknown => Object.assign(socket, { write: () => true })
    this.#writer = this.#with('write')[0]
    mute()
    // Node.js replaces `write` when the other side ends the connection.
    socket.once('end', mute)
    if (this.options.socketTimeout === undefined) return write
    socket.prependListener('data', () => {
      clearTimeout(client.socketTimeoutTimer)
      client.socketTimeoutTimer = undefined
    })
    return write
  }

  /** Starts the timer of `socketTimeout` for a socket that was taken. Data from the server stops it. */
  expectData(): void {
    const client = this.#client
    if (this.options.socketTimeout !== undefined && client.socketTimeoutTimer === undefined) client.armSocketTimeout()
  }

  /** Frees the socket at once. The connector has it a moment before the client does. */
  destroySocket(): void {
    this.socket?.destroy()
    this.#client.connector.stream?.destroy()
  }

  // Reconnecting

  get isWaitingToReconnect(): boolean {
    return this.status === 'reconnecting' && this.#client.reconnectTimeout !== null
  }

  /** Must precede an attempt that comes sooner: ioredis forgets its timer then, which fires even after the end. */
  cancelReconnect(): void {
    const client = this.#client
    if (client.reconnectTimeout !== null) clearTimeout(client.reconnectTimeout)
    client.reconnectTimeout = null
  }

  /** Ends the wait for the next attempt, if there is one. */
  reconnectNow(): void {
    if (this.isWaitingToReconnect) this.#client.connect().catch(() => {})
  }

  disconnect(): void {
    this.#client.disconnect()
  }

  /** Rejects the waiting commands with the error, emits it, and tries another connection. */
  refuseConnection(error: Error): void {
    this.#client.recoverFromFatalError(error, error)
  }

  /** The failed attempts so far no longer count toward `maxRetriesPerRequest`. */
  forgetAttempts(): void {
    this.#client.retryAttempts = 0
  }

  /** At `close`: the next call of `retryStrategy` goes to `strategy`, and the failed attempts so far do not count. */
  retryOnceBy(strategy: NonNullable<RedisOptions['retryStrategy']>): void {
    const { options } = this
    const { retryStrategy } = options
    options.retryStrategy = (times) => {
      Object.assign(options, { retryStrategy })
      // ioredis would conclude from 0 that `maxRetriesPerRequest` is reached.
      this.#client.retryAttempts = 1
      return strategy(times)
    }
  }

  /**
   * At `ready`: ioredis is about to resubscribe, and then remembers only what the server confirms. If one of the commands
   * that `restoring` returns fails, the subscriptions are kept for the next connection.
   */
  keepSubscriptions(restoring: () => readonly Item[]): void {
    const client = this.#client
    const subscriber = client.prevCondition?.subscriber
    if (!subscriber) return
    const restoreAgain = (): void => {
      if (client.prevCondition) client.prevCondition.subscriber = subscriber
    }
    queueMicrotask(() => {
      for (const { command } of restoring()) command.promise.catch(restoreAgain)
    })
  }

  // Patches

  /** Puts `around` in the place of a method of this client, and returns the original. */
  #patch<Name extends Patched>(
    name: Name,
    around: (base: Internals[Name], ...args: Parameters<Internals[Name]>) => unknown,
  ): Internals[Name] {
    const base = this.#client[name]?.bind(this.#client) as Internals[Name]
    const value = (...args: Parameters<Internals[Name]>) => around(base, ...args)
    Object.defineProperty(this.#client, name, { value, configurable: true, writable: true })
    return base
  }

  #setStatus(status: string, enter: () => void): void {
    this.#phase = 'steady'
    if (status === 'connect') this.#opened()
    if (status === 'close') {
      this.#writer = undefined
      this.#announce('closing')
    }
    enter()
    this.#announce(status as Status)
    if (status === 'ready' && !this.#isMonitor) this.#phase = 'restoring'
    this.#restoredDatabase = this.database
  }

  #restore(flushOfflineQueue: () => void): void {
    const isAfterReady = this.#phase === 'restoring'
    this.#phase = 'restoring'
    try {
      flushOfflineQueue()
    } finally {
      this.#phase = 'steady'
    }
    if (!isAfterReady) return
    this.#announce('restored')
    if (this.database !== this.#restoredDatabase) this.#phase = 'last-select'
  }

  #opened(): void {
    const { socket } = this
    this.#handshake = this.#firstSelect = undefined
    this.#needsIORedis = Boolean(this.#client.maintenanceManager || this.options.himportFieldsets) || debug.enabled
    // ioredis creates the handler and writes the handshake right after it has set the status.
    nextTick(() => {
      this.#handshake = this.queues.in('in-flight')
      this.#patchHandler()
      this.#replaceDecoder()
    })
    if (!(socket instanceof Readable)) return
    const push = socket.push.bind(socket)
    const last: Input = socket instanceof Socket ? readDirectly(socket, push) : push
    socket.push = this.#with('input').reduceRight((next, stage) => stage.input(socket, next), last)
  }

  #patchHandler(): void {
    const handler = this.#client.dataHandler
    if (handler === undefined) return
    const [receiver] = this.#with('receive')
    const listeners = this.#with('push')
    handler.wantsText = this.#wantsText
    let followUp: FollowUp['receive']
    handler.returnReply = handler.returnError = (reply) => {
      if (followUp) {
        followUp(reply)
        followUp = undefined
      } else if (!receiver?.receive(reply)) {
        // A stage that has taken the socket sends the follow-ups itself.
        if (!this.#writer) followUp = this.queues.inFlight.peekFront()?.command.followUp?.receive
        this.deliver(reply)
      }
    }
    handler.returnPush = (push) => {
      if (!isCompletePush(push) || listeners.some((stage) => stage.push(push)) || this.#diverter?.divert(push)) return
      this.#message(push)
      ioredisHandler.returnPush.call(handler, push)
    }
  }

  /** The decoder refers only to the handler, because a maintenance handoff gives that to another client. */
  #replaceDecoder(): void {
    const { dataHandler: handler, stream: socket, condition } = this.#client
    if (handler === undefined || socket === undefined) return
    const options: DecoderOptions = {
      replyMapping: condition?.replyMapping,
      stringNumbers: this.options.stringNumbers,
      wantsText: () => handler.wantsText(),
      onReply: isolated((reply) => handler.returnReply(reply)),
      onPush: isolated((push) => handler.returnPush(push)),
    }
    socket.off('data', handler.onData)
    handler.onData = decodingListener(options, (error) => handler.returnFatalError(error))
    socket.prependListener('data', handler.onData)
  }

  /** A stage that writes to the socket matches the replies itself, and ioredis expects Buffers in a subscription. */
  readonly #wantsText = (): boolean => {
    if (this.#writer) return this.#writer.wantsText?.() === true
    const command = this.#client.commandQueue.peekFront()?.command
    if (command === undefined || this.#isMonitor || this.isResp2Subscriber) return false
    return wantsText(command) && !specOf(command).subscription
  }

  #message(data: unknown): void {
    for (const stage of this.#messageStages) stage.message(data)
  }

  #announce(status: Status): void {
    for (const stage of this.#stages) stage.status?.(status)
  }

  #with<Method extends keyof Stage>(method: Method): With<Method>[] {
    return this.#stages.filter((stage): stage is With<Method> => stage[method] !== undefined)
  }
}
