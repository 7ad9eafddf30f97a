import { Buffer } from 'node:buffer'
import type { Readable } from 'node:stream'
import type { Input } from './stage.js'

/**
 * Emits what a flowing socket receives straight to its `data` listeners. Its own `push()` does that too, but then
 * schedules a `read(0)`, which runs before the promises of the replies and so delays the application's next command. A
 * socket keeps reading without it. In every other state, the stream's own buffering and backpressure apply.
 */
export const readDirectly =
  (socket: Readable, push: Input): Input =>
  (chunk) => {
    const isPassedOn = socket.readableFlowing && socket.readableLength === 0 && socket.readableEncoding === null
    if (!isPassedOn || !Buffer.isBuffer(chunk)) return push(chunk)
    socket.emit('data', chunk)
    return true
  }

/** How many elements of a push ioredis reads without checking that they are there. */
const ELEMENTS_READ: Readonly<Record<string, number>> = {
  message: 2,
  smessage: 2,
  pmessage: 4,
  subscribe: 2,
  psubscribe: 2,
  ssubscribe: 2,
}

/** ioredis throws over an incomplete push in a tick of its own, so one faulty server could end the process. */
export const isCompletePush = (push: unknown): push is readonly unknown[] => {
  if (!Array.isArray(push) || push[0] == null) return false
  const read = ELEMENTS_READ[String(push[0])] ?? 1
  return push.length >= read && push.slice(0, read).every((element) => element != null)
}

/** A published message: its kind, the pattern if one has matched, the channel and the payload. */
export type Message = readonly unknown[]

/** Whether a push, or a reply to a RESP2 subscriber, is a published message. */
export const isMessage = (data: unknown): data is Message =>
  Array.isArray(data) && /^[ps]?message$/.test(String(data[0]))

const loaded = new WeakSet<object>()

/** Records that the server of a socket has said that it is not loading its data, so that ioredis need not ask. */
export const markLoaded = (socket: object): void => {
  loaded.add(socket)
}

export const hasLoadedData = (socket: object | undefined): boolean => socket !== undefined && loaded.has(socket)
