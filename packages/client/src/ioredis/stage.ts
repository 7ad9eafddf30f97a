import type { Readable } from 'node:stream'
import type { Data, Item, Sendable } from './command.js'

/** Passes a command on, and returns what `sendCommand()` returns. `stream` identifies the command's pipeline. */
export type Send = (command: Sendable, stream?: unknown) => unknown

/** Passes on the reply to a command, before its transformer. Its strings are text or Buffers. An error reply is an `Error`. */
export type Deliver = (item: Item, reply: unknown) => void

/** Passes on bytes from the server, or `null` at their end. */
export type Input = (chunk: Buffer | null) => boolean

export type { Data }

/**
 * A status that ioredis has just entered, or one of two moments between them:
 *
 * - `closing`: the connection is lost or an attempt has failed. The status and the queues are still unchanged.
 * - `restored`: after `ready`, ioredis has resubscribed and sent its queues.
 */
export type Status = 'connecting' | 'connect' | 'ready' | 'restored' | 'closing' | 'close' | 'reconnecting' | 'end'

/**
 * One feature's part in the path of commands and replies. The adapter calls each method of all stages in the order of
 * their list. A stage that does not call `next` has taken over the command or reply.
 */
export interface Stage {
  /** Gets each command of the application once, in the order of issue. */
  issue?(command: Sendable, stream: unknown, next: Send): unknown
  /** Gets every command after that, and again whenever ioredis resends it. The client's own commands start here. */
  send?(command: Sendable, stream: unknown, next: Send): unknown
  /** Gets the bytes of each command in place of the socket, after `Adapter.takeSocket()`. */
  write?(command: Sendable, data: Data): void
  /** For the stage with `write`: whether it wants the strings of the next reply as text. */
  wantsText?(): boolean
  /** Returns a filter for the bytes that arrive on a new socket. */
  input?(socket: Readable, next: Input): Input
  /** Gets each reply before it is matched to a command. Returns whether it has taken the reply. */
  receive?(reply: unknown): boolean
  /** Gets each reply with its command, which has left the queue. Subscriptions are confirmed past this method. */
  reply?(item: Item, reply: unknown, next: Deliver): void
  /** Gets each RESP3 push. Returns whether it has taken the push. */
  push?(push: readonly unknown[]): boolean
  /** Gets everything that may be a published message, in either protocol. Returns whether it has taken the message. */
  divert?(data: unknown): boolean
  /** Gets the same just before ioredis emits it. */
  message?(data: unknown): void
  /** Is called before ioredis acts on the status. Its events would come a tick too late for that. */
  status?(status: Status): void
  /** Is called when `commandTimeout` ends a command. Returns what the error reports. Only one stage has this method. */
  timeout?(command: Sendable): Error
  /** The client is about to emit an `error` event. Returns whether it should. */
  error?(error: Error, listeners: readonly object[]): boolean
  /** Is called before ioredis rejects the commands that are in flight, the queued ones, or both. */
  flush?(error: Error, queues: { readonly inFlight: boolean; readonly queued: boolean }): void
}
