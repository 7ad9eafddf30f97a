import { Command } from 'ioredis'
import type { Sendable } from '../ioredis/internals.js'

export type Answered = (error: Error | undefined, reply?: unknown) => void

/** Sends a command of the cache's own behind those that have been issued. `args` are strings and Buffers. */
export type Ask = (name: string, args: readonly unknown[], done: Answered) => void

const SETTLED: Promise<unknown> = Promise.resolve()

const ignore = (): void => {}

/**
 * A command of the cache's own. Every miss sends one, and a Command of ioredis, with its promise and its timer, would cost
 * as much as the read itself.
 */
export class Question implements Sendable {
  readonly name: string
  readonly args: readonly unknown[]
  readonly promise: Promise<unknown> = SETTLED
  readonly bufferMode: boolean
  readonly isTraced = true
  isSettled = false
  isResolved = false
  readonly #done: Answered

  constructor(name: string, args: readonly unknown[], done: Answered) {
    this.name = name
    this.args = args
    this.bufferMode = args.some(Buffer.isBuffer)
    this.#done = done
  }

  // Instrumentation replaces these two, and calls the originals without `this`.
  resolve = (reply: unknown): void => this.#settle(undefined, reply)
  reject = (error: Error): void => this.#settle(error, undefined)

  toWritable(socket: object): string | Buffer {
    return Command.prototype.toWritable.call(this, socket)
  }

  getKeys(): Array<string | Buffer> {
    return this.name.endsWith('ttl') ? [this.args[0] as string | Buffer] : []
  }

  /** No caller waits for it, so it has no time limit. */
  readonly setTimeout: () => void = ignore
  readonly extendTimeout: () => void = ignore
  readonly setReplyContext: () => void = ignore

  #settle(error: Error | undefined, reply: unknown): void {
    if (this.isSettled) return
    this.isSettled = true
    this.isResolved = error === undefined
    this.#done(error, reply)
  }
}
