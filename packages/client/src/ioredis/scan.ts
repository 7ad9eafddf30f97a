import { inside, type Sendable } from './command.js'

export interface PageObserver {
  /**
   * ioredis is about to queue or write the command with `args`, which this may change. The last call before the reply is
   * for the connection that replies.
   */
  sending(args: unknown[]): void
  /** The server has returned `reply`, which this may change. An error that this throws replaces the page. */
  received(reply: unknown[]): void
  /** The caller gets `page` for that reply. */
  decoded(page: unknown): void
}

/** Observes a SCAN, HSCAN, SSCAN or ZSCAN, also where its page arrives inside the reply to a pipeline's EXEC. */
export const observePage = (scan: Sendable, observer: PageObserver): void => {
  const command = inside(scan)
  const { setReplyContext, transformReply } = command
  command.setReplyContext = function (context) {
    observer.sending(this.args as unknown[])
    setReplyContext?.call(this, context)
  }
  command.transformReply = function (reply) {
    if (!Array.isArray(reply)) return transformReply.call(this, reply)
    observer.received(reply)
    const page = transformReply.call(this, reply)
    observer.decoded(page)
    return page
  }
}

/** Gets one page for a scan stream. `args` are those of the command, with the stream's cursor among them. */
export type PageReader = (args: readonly unknown[], callback: (error: Error | null, page?: unknown) => void) => void

interface ScanStream {
  readonly opt: { redis: Record<string, PageReader>; readonly command: string }
}

/** Lets a new scan stream of ioredis get its pages from the reader that `wrap` makes of the usual one. */
export const wrapPageReader = (stream: unknown, wrap: (read: PageReader, name: string) => PageReader): void => {
  const { opt } = stream as ScanStream
  const { redis, command } = opt
  const read: PageReader = (args, callback) => redis[command]?.(args, callback)
  opt.redis = { [command]: wrap(read, command.replace(/Buffer$/, '')) }
}
