import { Buffer } from 'node:buffer'
import type { Readable } from 'node:stream'

/**
 * Emits what a flowing socket receives straight to its `data` listeners. `Readable.push()` does that too, but then
 * schedules a `read(0)`, which runs before the promises of the replies and so delays the application's next command. A
 * socket keeps reading without it. In every other state, the stream's own buffering and backpressure apply.
 */
export const readDirectly = (socket: Readable): void => {
  const push = socket.push.bind(socket)
  socket.push = (chunk, encoding) => {
    const isPassedOn = socket.readableFlowing && socket.readableLength === 0 && socket.readableEncoding === null
    if (!isPassedOn || !Buffer.isBuffer(chunk)) return push(chunk, encoding)
    socket.emit('data', chunk)
    return true
  }
}
