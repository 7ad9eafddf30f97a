import type { Socket } from 'node:net'
import { decodingListener } from '../ioredis/decoder.js'
import { encodeText } from '../ioredis/encoder.js'

/** The connection ended before all replies had arrived. */
export class ClosedError extends Error {
  constructor() {
    super('the connection was closed')
  }
}

/** Commands that are sent in one write. */
export type Commands = ReadonlyArray<readonly string[]>

/** The server reads this at any time, also from a client that is blocked or inside MULTI, and sends no reply. */
export const EMPTY_COMMAND = '*0\r\n'

export const encodeWord = (word: string): string => `$${Buffer.byteLength(word)}\r\n${word}\r\n`

export const encodeCommand = ([name = '', ...args]: readonly string[]): string => encodeText(name, args)

/** Returns a `data` listener for a socket that ioredis does not own. It decodes strings as text. */
export const replyReader = (
  onReply: (reply: unknown) => void,
  onFatal: (error: Error) => void,
): ((data: Buffer) => void) => decodingListener({ wantsText: () => true, onReply, onPush: onReply }, onFatal)

/**
 * Sends commands in one write on a socket that nobody else uses yet, and resolves with as many replies, error replies
 * among them as `Error`s. RESP2, which is what every connection speaks before HELLO. The socket is left paused, as it
 * was found, for its next owner.
 */
export const exchange = (socket: Socket, commands: Commands, signal: AbortSignal): Promise<unknown[]> =>
  new Promise((resolve, reject) => {
    signal.throwIfAborted()
    if (socket.destroyed) throw new ClosedError()
    const replies: unknown[] = []
    const collect = (reply: unknown) => {
      if (replies.push(reply) < commands.length) return
      settle()
      resolve(replies)
    }
    const fail = (error: Error) => {
      settle()
      socket.destroy()
      reject(error)
    }
    const onData = replyReader(collect, fail)
    // A server that turns a connection away (`-DENIED`, `-ERR max number of clients reached`) says so, and hangs up.
    const lost = (error: Error) => fail(replies.length === 1 && replies[0] instanceof Error ? replies[0] : error)
    const onClose = () => lost(new ClosedError())
    const onAbort = () => fail(signal.reason)
    const settle = () => {
      signal.removeEventListener('abort', onAbort)
      socket.off('data', onData)
      socket.off('error', lost)
      socket.off('close', onClose)
      socket.pause()
    }
    signal.addEventListener('abort', onAbort)
    socket.on('data', onData)
    socket.on('error', lost)
    socket.on('close', onClose)
    // An earlier exchange has left it paused, and then a listener alone does not make it flow.
    socket.resume()
    socket.write(commands.map(encodeCommand).join(''))
  })

/** A server replies this to every command while a script or a module keeps it busy beyond its threshold. */
export const isBusy = (reply: unknown): boolean => reply instanceof Error && reply.message.startsWith('BUSY ')

/** Whether a command is not available to this user. */
export const isDenied = ({ message }: Error): boolean => /^(?:NOPERM|ERR unknown command)/.test(message)
