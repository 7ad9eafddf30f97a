import type { Socket } from 'node:net'
import { idleMs, nextTick, setImmediate, systemClock } from '../base/clock.js'
import { reading } from '../base/reading.js'
import type { Data } from '../ioredis/stage.js'
import { flushAtExit, flushIfExiting } from './flush-at-exit.js'
import { ReplyDeadline } from './reply-deadline.js'

/**
 * What is joined: nothing; what is written in one tick; or, for programs whose commands come one by one from many callbacks
 * (`enableAutoPipelining`), in one turn of the event loop.
 */
export type Joining = 'nothing' | 'tick' | 'turn'

/** The most that is joined, in characters or bytes. Measured: less costs more system calls, more costs copies. */
const PORTION = 65_536

/**
 * How many writes are joined, by the number that is expected: half of them, so that the server has something to do while the
 * rest is written. Measured: fewer than 16 are not worth a system call of their own, and more than 128 keep the server waiting.
 */
const mostJoined = (expected: number): number => (expected >= 32 && expected < 256 ? Math.ceil(expected / 2) : 128)

/** Node.js reads this much at once. After a read of this size, it reads again in the same turn of the event loop. */
const FULL_READ = 65_536

/** Copying a Buffer of this size costs more than a separate call of the socket's `write()`. */
const LARGE_BUFFER = 4096

const isLargeBuffer = (data: Data): boolean => typeof data !== 'string' && data.length >= LARGE_BUFFER

/** The system's buffers take about this much for a server that does not read. */
const SYSTEM_BUFFERS = 4 * 1024 * 1024

const RESOLVED = Promise.resolve()

type Write = (this: Socket, data: Data, callback?: () => void) => boolean

/** Returns the text to send behind the writes so far, if any. Without `hasRoom`, it is not sent. */
export type Trailer = (hasRoom: boolean) => string | undefined

interface Guard {
  /** Whether the master is being replaced. */
  isReplaced(): boolean
  /** Gets the number of writes that will never leave, counted as in {@link JoinedWrites.unsentWrites}. */
  takenBack(writes: number): void
  /** Whether this many of the last writes have to wait for an overdue reply. */
  mustAwaitReply(writes: number): boolean
}

/**
 * Joins what is written to a socket in one tick, by `write` and `end` of its own on this one socket. It keeps its own
 * buffer instead of using `cork()`, because unsent commands must be taken back when a failover starts.
 *
 * - A tick is expected to write as much as the one before. If that was one write, its first leaves at once.
 *   Others leave in one at the end of the tick, or as soon as there are enough of them ({@link mostJoined}), or 64 kB.
 * - Everything leaves in the order of the calls, strings and binary data alike. A write with an encoding or a callback
 *   is passed on as it is, behind everything before it, and so is one that the socket refuses, by an error thrown or
 *   emitted.
 * - `end()` sends what waits first, so do `destroySoon()` and `process.exit()`. After `destroy()` nothing leaves, nor when
 *   the other side has ended the connection: whoever has done that reads no more.
 * - While the system accepts no more, what is written waits here, and goes on in portions of 64 kB. `write()`,
 *   `writableLength`, `bytesWritten` and `writableNeedDrain` count what waits; `'drain'` may come early, when the
 *   socket itself is through, but always comes.
 * - Once there is a {@link guard}, what is written waits here, too, until the news has been read.
 * - While a reply is overdue, a command that changes data waits here with everything behind it, so that it has certainly not
 *   run if the master is dead. A server that is only slow would not have reached it yet either.
 */
export class JoinedWrites implements Readings {
  readonly #socket: Socket
  readonly #joining: Joining
  readonly #write: Write
  readonly #highWaterMark: number
  readonly #outbox = new Outbox()
  readonly #deadline: ReplyDeadline
  readonly #inSocket: () => number
  readonly #bytesWritten: () => number
  readonly #needsDrain: () => boolean
  #isAwaited = false
  #writesOfTick = 0
  #expected = 1
  /** How many writes of this tick leave at once. */
  #unjoined = 1
  /** Whether more replies are about to be read, whose callers will write too. */
  #hasMoreToRead = false
  #owesDrain = false
  #guard: Guard | undefined
  /** Whether what is written waits until the process has read the sentinels' messages. */
  #isReading = false
  /** Whether what is written waits until anything arrives. */
  #awaitsReply = false
  #isPaused = false
  #wasReplaced = false
  #trailer: Trailer | undefined
  /** Whether a write that would have left at once waits for the trailer. */
  #awaitsTrailer = false

  /** With `'nothing'` it writes one by one, as the socket itself does, and merely knows what has not left. */
  constructor(socket: Socket, joining: Joining = 'tick', now: () => number = systemClock.now) {
    this.#deadline = new ReplyDeadline({ now, idleMs })
    this.#socket = socket
    this.#joining = joining
    this.#write = socket.write
    this.#highWaterMark = socket.writableHighWaterMark
    this.#inSocket = nativeReading(socket, 'writableLength')
    this.#bytesWritten = nativeReading(socket, 'bytesWritten')
    this.#needsDrain = nativeReading(socket, 'writableNeedDrain')
    const { end } = socket
    const ownEnd = (...args: Parameters<Socket['end']>): Socket => {
      this.#passAllOn()
      return Reflect.apply(end, socket, args)
    }
    Object.assign(socket, { write: this.#accept, end: ownEnd })
    // The socket has just put another one there, by which nobody would know that what is written now never leaves.
    socket.once('end', () => Object.assign(socket, { write: this.#accept }))
    showReadings(socket, this)
    // Unlike `on()`, this does not make the socket flow.
    socket.prependListener('data', this.#noteRead)
    // One that was reset while it was being opened will not say again that it is closed.
    if (!socket.closed)
      socket.once(
        'close',
        flushAtExit(() => {
          this.#passAllOn()
          return []
        }),
      )
  }

  get writableLength(): number {
    return this.#inSocket() + this.#outbox.size
  }

  get bytesWritten(): number {
    return this.#bytesWritten() + this.#outbox.bytes
  }

  get writableNeedDrain(): boolean {
    return this.#owesDrain || this.#needsDrain()
  }

  /**
   * How many of the last calls of `write()` have certainly not been sent, not even in part: ioredis makes one call for
   * each command, and one for each pipeline. Stays what it was when the connection was lost.
   */
  get unsentWrites(): number {
    return this.#outbox.writes
  }

  /** The {@link unsentWrites} that may be dropped. As with ioredis, a slow server still gets what the system would buffer. */
  get droppableWrites(): number {
    return this.#awaitsReply && this.#outbox.size < SYSTEM_BUFFERS ? 0 : this.#outbox.writes
  }

  /** Takes one mark for each of the {@link droppableWrites}, and discards those that are marked. */
  dropUnsent(marks: readonly boolean[]): void {
    for (const [index, data] of this.#outbox.clear().entries()) if (!marks[index]) this.#outbox.add(data)
  }

  /**
   * From now on, nothing leaves before a process that has stalled has read the sentinels' messages. If the master is being
   * replaced, what has not left is taken back. What a lost connection has not sent stays for the owner to count.
   */
  guard(guard: Guard): void {
    this.#guard = guard
  }

  /** The topology has changed. Only what waits when a failover begins is taken back, because later reads may still go here. */
  heard(): void {
    const wasReplaced = this.#wasReplaced
    this.#wasReplaced = this.#guard?.isReplaced() ?? false
    if (this.#wasReplaced && (this.#isReading || !wasReplaced)) this.#stopReading()
  }

  /** What is written from now on waits until {@link resume}, or until the socket is ended. */
  pause(): void {
    this.#flush()
    this.#isPaused = true
  }

  resume(): void {
    this.#isPaused = false
    this.#advance()
  }

  /** Gives what has not left back to the guard. */
  takeBack(): void {
    this.#awaitsReply = false
    if (this.#outbox.writes > 0 && !this.#isOver) this.#guard?.takenBack(this.#outbox.clear().length)
  }

  /** `trailer` is called at the end of the next tick with a write. Its text counts as a part of the last write. */
  planTrailer(trailer: Trailer): void {
    this.#trailer = trailer
  }

  /** Sends what has waited only for the trailer, without waiting for the end of the tick. */
  releaseUnjoined(): void {
    if (!this.#awaitsTrailer) return
    this.#addTrailer()
    this.#flush()
  }

  #addTrailer(): void {
    const trailer = this.#trailer
    this.#trailer = undefined
    this.#awaitsTrailer = false
    // Joining it to a large write would copy that.
    const hasRoom = !this.#isOver && this.#outbox.size < PORTION
    const text = trailer?.(hasRoom)
    if (text === undefined) return
    if (this.#outbox.writes > 0) this.#outbox.extendLast(text)
    else this.#write.call(this.#socket, text)
  }

  #mustRead(): boolean {
    if (this.#guard && !this.#isReading && !reading.isRecent) {
      this.#isReading = true
      reading.whenRecent(() => this.#isReading && this.#stopReading())
    }
    return this.#isReading
  }

  #stopReading(): void {
    this.#isReading = false
    if (this.#guard?.isReplaced()) this.takeBack()
    this.#advance()
  }

  readonly #accept = (data: Data, encoding?: unknown, callback?: unknown): boolean => {
    const isPlain = (typeof data === 'string' || data instanceof Uint8Array) && !encoding && !callback
    if (!isPlain || this.#socket.writableEnded) {
      this.#passAllOn()
      return Reflect.apply(this.#write, this.#socket, [data, encoding, callback])
    }
    if (this.#writesOfTick++ === 0) this.#awaitEndOfTick()
    const leavesAtOnce = this.#writesOfTick <= this.#unjoined || this.#joining === 'nothing'
    if (leavesAtOnce && this.#outbox.writes === 0 && this.#mayWrite && !this.#deadline.isOverdue) {
      if (this.#trailer === undefined) return this.#send(data)
      this.#awaitsTrailer = true
    }
    if (this.#outbox.size + data.length > PORTION) this.#flush()
    this.#outbox.add(data)
    flushIfExiting()
    if (this.#outbox.size >= PORTION || this.#outbox.writes >= mostJoined(this.#expected)) this.#flush()
    if (this.#outbox.size + this.#inSocket() < this.#highWaterMark) return true
    this.#owesDrain = true
    return false
  }

  readonly #noteRead = ({ length }: Buffer): void => {
    this.#deadline.received()
    if (this.#awaitsReply) {
      this.#awaitsReply = false
      this.#advance()
    }
    if (this.#joining === 'nothing') return
    // Waiting for the reply after a very large one would leave the server idle.
    this.#hasMoreToRead = length >= FULL_READ && this.#expected > 1
    if (this.#hasMoreToRead) this.#unjoined = 0
  }

  #awaitEndOfTick(): void {
    if (this.#joining === 'turn' || this.#hasMoreToRead) setImmediate(this.#endTick)
    else if (this.#unjoined === 0) nextTick(this.#endTick)
    // Where there is probably nothing to join, a microtask ends the tick: it costs less.
    else void RESOLVED.then(this.#endTick)
  }

  readonly #endTick = (): void => {
    this.#expected = this.#writesOfTick
    this.#unjoined = this.#expected === 1 ? 1 : 0
    this.#writesOfTick = 0
    this.#hasMoreToRead = false
    if (this.#trailer) this.#addTrailer()
    this.#advance()
  }

  #advance(): void {
    this.#flush()
    this.#flushPastDeadline()
    if ((this.#outbox.writes === 0 && !this.#owesDrain) || this.#isOver) return
    if (this.#isBusy()) {
      this.#awaitSocket()
    } else if (this.#outbox.writes === 0) {
      this.#owesDrain = false
      this.#socket.emit('drain')
    }
  }

  #flush(): void {
    // What has been given to the socket may have been sent, in part: only one portion at a time is in that state.
    while (this.#outbox.writes > 0 && this.#mayWrite && !this.#deadline.isOverdue) this.#writePortion()
  }

  /** The guard cannot be asked during `write()`, because ioredis queues a command only after it has written it. */
  #flushPastDeadline(): void {
    if (this.#outbox.writes === 0 || !this.#mayWrite) return
    this.#awaitsReply = this.#deadline.isOverdue && this.#guard?.mustAwaitReply(this.#outbox.writes) === true
    while (this.#outbox.writes > 0 && this.#mayWrite) this.#writePortion()
  }

  #send(data: Data): boolean {
    const hasRoom = this.#write.call(this.#socket, data)
    if (data.length > 0) this.#deadline.sent()
    return hasRoom
  }

  #writePortion(): void {
    const socket = this.#socket
    const writes = this.#outbox.take()
    if (writes.length === 1 || !writes.some(isLargeBuffer)) {
      this.#send(joined(writes))
      return
    }
    // A corked socket passes all of them to the system in one call, without a copy.
    socket.cork()
    for (const data of writes) this.#send(data)
    socket.uncork()
  }

  get #mayWrite(): boolean {
    return !this.#isPaused && !this.#awaitsReply && !this.#isBusy() && !this.#mustRead()
  }

  #isBusy(): boolean {
    return this.#inSocket() > 0 || this.#isOver
  }

  get #isOver(): boolean {
    return this.#socket.readableEnded || !this.#socket.writable
  }

  /** By a write of nothing. A callback with each of the others would cost them a turn of the tick queue. */
  #awaitSocket(): void {
    if (this.#isAwaited) return
    this.#isAwaited = true
    this.#write.call(this.#socket, '', () => {
      this.#isAwaited = false
      this.#advance()
    })
  }

  /** Leaves the order of what waits, and of what follows, to the socket's own queue. */
  #passAllOn(): void {
    while (this.#outbox.writes > 0 && !this.#isOver) this.#writePortion()
  }
}

/** What has been written and not been sent, in order. */
class Outbox {
  /** In characters where it is text, as a socket counts its own. */
  size = 0
  #writes: Data[] = []

  /** How many calls of `write()` are in it. */
  get writes(): number {
    return this.#writes.length
  }

  get bytes(): number {
    return this.#writes.reduce((sum, data) => sum + Buffer.byteLength(data), 0)
  }

  add(data: Data): void {
    this.#writes.push(data)
    this.size += data.length
  }

  /** There has to be a write. */
  extendLast(text: string): void {
    this.#writes.push(joined([this.#writes.pop() as Data, text]))
    this.size += text.length
  }

  /** Removes what leaves together: the first write, and as many more as fit into a portion. There has to be one. */
  take(): Data[] {
    let count = 0
    let size = 0
    for (const { length } of this.#writes) {
      if (count > 0 && size + length > PORTION) break
      count++
      size += length
    }
    this.size -= size
    return this.#writes.splice(0, count)
  }

  /** Removes everything. */
  clear(): Data[] {
    const writes = this.#writes
    this.#writes = []
    this.size = 0
    return writes
  }
}

const joined = (writes: readonly Data[]): Data => {
  const [only] = writes
  if (only !== undefined && writes.length === 1) return only
  // Faster than to add each to a growing text.
  if (writes.every((data) => typeof data === 'string')) return writes.join('')
  return Buffer.concat(writes.map((data) => (typeof data === 'string' ? Buffer.from(data) : data)))
}

/** What a socket says of what was written to it. */
interface Readings {
  readonly writableLength: number
  readonly bytesWritten: number
  readonly writableNeedDrain: boolean
}

/** Reads what a socket says by itself, below {@link showReadings}. */
const nativeReading = <Name extends keyof Readings>(socket: Socket, name: Name): (() => Socket[Name]) => {
  let holder: object = socket
  while (!Object.hasOwn(holder, name)) holder = Object.getPrototypeOf(holder)
  const { get } = Object.getOwnPropertyDescriptor(holder, name) as { get(): Socket[Name] }
  return get.bind(socket)
}

const SOURCE = Symbol('readings')

type Shown = Socket & { readonly [SOURCE]: Readings }

const getter = (get: (this: Shown) => unknown): PropertyDescriptor => ({ get, configurable: true })

// The same functions for all sockets: with some of its own V8 would make a hash table of each socket but the first.
const PROPERTIES: PropertyDescriptorMap = {
  writableLength: getter(function () {
    return this[SOURCE].writableLength
  }),
  bytesWritten: getter(function () {
    return this[SOURCE].bytesWritten
  }),
  writableNeedDrain: getter(function () {
    return this[SOURCE].writableNeedDrain
  }),
}

/** Lets a socket say what `source` says. */
const showReadings = (socket: Socket, source: Readings): void => {
  Object.assign(socket, { [SOURCE]: source })
  Object.defineProperties(socket, PROPERTIES)
}
