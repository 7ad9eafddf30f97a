import type { Socket } from 'node:net'
import type { Call } from '../commands/spec.js'
import type { Adapter } from '../ioredis/adapter.js'
import type { FollowUp } from '../ioredis/command.js'
import type { Data } from '../ioredis/stage.js'
import { encodeWord } from '../server/exchange.js'

const FULL = 4096

/** What waits in the socket can no longer be withdrawn when its caller gives up. */
const CONGESTED = 2 * 1024 * 1024

/** Takes the next replies of a connection. */
export interface Receiver {
  /** Whether the strings of its next reply may be decoded as text, which is quicker than a Buffer for each. */
  wantsText(): boolean
  /** Returns whether that was its last reply. */
  add(reply: unknown): boolean
  /** Is called after its last reply. */
  end(): void
}

type Done = (replies: readonly unknown[]) => void

const never = (): boolean => false

class Request implements Receiver {
  readonly wantsText: () => boolean
  readonly #count: number
  readonly #done: Done | undefined
  readonly #replies: unknown[] = []

  constructor(count: number, done: Done | undefined, wantsText: () => boolean) {
    this.#count = count
    this.#done = done
    this.wantsText = wantsText
  }

  add(reply: unknown): boolean {
    return this.#replies.push(reply) === this.#count
  }

  end(): void {
    this.#done?.(this.#replies)
  }
}

/** Writes to one socket in place of ioredis, and collects the replies to what it has requested. */
export class Wire {
  /** How many replies are outstanding. */
  owed = 0
  readonly #socket: Socket
  readonly #write: (data: Data) => void
  readonly #receivers: Receiver[] = []
  #text = ''
  /** Those of the commands that are being added. They all ask for the offset, so a batch needs one query. */
  readonly followUps: FollowUp[] = []

  constructor(redis: Adapter, onReplies: () => void) {
    const socket = redis.socket as Socket
    const write = redis.takeSocket()
    this.#socket = socket
    // A reply can cause another request after the application has ended the socket.
    this.#write = (data) => this.#isOpen && write(data)
    // ioredis has put its decoder first, so this runs after the replies of each packet.
    this.#socket.on('data', onReplies)
  }

  get isWritable(): boolean {
    return this.#isOpen && !this.#socket.readableEnded
  }

  /** `writable` cannot tell, because `disconnect()` turns that off for ioredis while the last commands are still sent. */
  get #isOpen(): boolean {
    return !this.#socket.writableEnded && !this.#socket.destroyed
  }

  /** Whether the client has ended the connection, and the server has not, so that it may still run what it has received. */
  get isAbandoned(): boolean {
    return this.#socket.writableEnded && !this.#socket.readableEnded && !this.#socket.errored
  }

  get isEndedByServer(): boolean {
    return this.#socket.readableEnded
  }

  /** Whether enough has been added to keep the server busy while more is being prepared. */
  get isFull(): boolean {
    return this.#text.length >= FULL
  }

  /** Whether the server is not reading what has been sent. */
  get isCongested(): boolean {
    return this.owed > 0 && this.#socket.writableLength > CONGESTED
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

  addCommand({ name, args }: Call): void {
    this.#text += `*${args.length + 1}\r\n`
    this.addWords([name, ...args])
  }

  /** Adds the arguments of a command, as ioredis has prepared them. */
  addWords(words: readonly unknown[]): void {
    for (const word of words) {
      if (!Buffer.isBuffer(word)) this.#text += encodeWord(String(word))
      else {
        this.#text += `$${word.length}\r\n`
        this.add(word)
        this.#text += '\r\n'
      }
    }
  }

  /** Adds `data`, and calls `done` with the next `count` replies that no earlier request has claimed. */
  request(data: Data, count: number, done?: Done, wantsText: () => boolean = never): void {
    this.add(data)
    this.expect(new Request(count, done, wantsText), count)
  }

  expect(receiver: Receiver, count: number): void {
    this.owed += count
    this.#receivers.push(receiver)
  }

  wantsText(): boolean {
    return this.#receivers[0]?.wantsText() === true
  }

  addFollowUps(): void {
    if (this.followUps.length === 0) return
    const followUps = this.followUps.splice(0)
    const [query] = followUps.map((followUp) => followUp.encode(this.#socket))
    const receivers = followUps.map(({ receive }) => receive)
    if (query === undefined) return
    this.request(query, 1, ([reply]) => {
      for (const receive of receivers) receive?.(reply)
    })
  }

  flush(): void {
    this.addFollowUps()
    this.#writeText()
    if (this.#socket.writableCorked) this.#socket.uncork()
  }

  /** Returns whether the reply belongs to a request. Any other is that of a direct command, or a message. */
  receive(reply: unknown): boolean {
    const receiver = this.#receivers[0]
    if (receiver === undefined) return false
    this.owed--
    if (receiver.add(reply)) this.#receivers.shift()?.end()
    return true
  }

  #writeText(): void {
    if (this.#text !== '') this.#write(this.#text)
    this.#text = ''
  }
}
