import type { Socket } from 'node:net'
import type { Internals, ReplyHandler, Sendable } from '../ioredis/internals.js'
import type { Data } from './entry.js'
import { isError } from './outcome.js'

interface Request {
  readonly count: number
  readonly replies: unknown[]
  readonly done: (replies: readonly unknown[]) => void
}

/**
 * Stands between ioredis and one socket. What ioredis writes goes to `onCommand`, and the replies to what is sent here
 * stay here until they are passed on. Any other reply goes straight to ioredis.
 */
export class Wire {
  /** How many replies are outstanding. */
  owed = 0
  readonly #redis: Internals
  readonly #socket: Socket
  readonly #write: (data: Data) => void
  readonly #ioredis: Omit<ReplyHandler, 'returnPush'>
  readonly #requests: Request[] = []
  #text = ''

  constructor(redis: Internals, onCommand: (data: Data) => void, onReplies: () => void) {
    const socket = redis.stream as Socket
    const handler = redis.dataHandler as ReplyHandler
    this.#redis = redis
    this.#socket = socket
    this.#write = socket.write.bind(socket)
    this.#ioredis = { returnReply: handler.returnReply.bind(handler), returnError: handler.returnError.bind(handler) }
    const receive = (reply: unknown): void => this.#receive(reply)
    Object.assign(handler, { returnReply: receive, returnError: receive })
    Object.assign(socket, { write: onCommand })
    // Node.js replaces `write` when the other side ends the connection.
    socket.once('end', () => Object.assign(socket, { write: onCommand }))
    // ioredis has put its decoder first, so this runs after the replies of each packet.
    socket.on('data', onReplies)
  }

  get isWritable(): boolean {
    return this.#socket.writable && !this.#socket.readableEnded
  }

  /** Adds to what the next {@link flush} sends. */
  add(data: Data): void {
    if (typeof data === 'string') this.#text += data
    else {
      if (!this.#socket.writableCorked) this.#socket.cork()
      this.#writeText()
      this.#write(data)
    }
  }

  /** Calls `done` with the next `count` replies that no earlier call has claimed. */
  expect(count: number, done: Request['done'] = () => {}): void {
    this.owed += count
    this.#requests.push({ count, replies: [], done })
  }

  flush(): void {
    this.#writeText()
    if (this.#socket.writableCorked) this.#socket.uncork()
  }

  /** Gives ioredis the reply to its first command. */
  deliver(command: Sendable, reply: unknown): void {
    if (this.#isFirst(command)) this.#passOn(reply)
  }

  /** Takes the first command out of ioredis' queue without a reply. */
  remove(command: Sendable): void {
    if (this.#isFirst(command)) this.#redis.commandQueue.shift()
  }

  /** ioredis empties its queue after a protocol error, before the connection has ended. */
  #isFirst(command: Sendable): boolean {
    return this.#redis.commandQueue.peekFront()?.command === command
  }

  #passOn(reply: unknown): void {
    if (isError(reply)) this.#ioredis.returnError(reply)
    else this.#ioredis.returnReply(reply)
  }

  #writeText(): void {
    if (this.#text !== '') this.#write(this.#text)
    this.#text = ''
  }

  #receive(reply: unknown): void {
    const request = this.#requests[0]
    if (request === undefined) this.#passOn(reply)
    else {
      this.owed--
      if (request.replies.push(reply) < request.count) return
      this.#requests.shift()
      request.done(request.replies)
    }
  }
}
