import type { CommandInternals, Sendable } from './command.js'

export interface PageObserver {
  /** ioredis is about to queue or write the command. The last call before the reply is for the connection that replies. */
  sending(): void
  /** The server has returned `page`, which continues at `cursor`. An error that this throws replaces the page. */
  received(cursor: string, page: unknown): void
}

/** Observes a SCAN, HSCAN, SSCAN or ZSCAN, also where its page arrives inside the reply to a pipeline's EXEC. */
export const observePage = (scan: Sendable, observer: PageObserver): void => {
  const command = scan as CommandInternals
  const { setReplyContext, transformReply } = command
  command.setReplyContext = function (context) {
    observer.sending()
    setReplyContext?.call(this, context)
  }
  command.transformReply = function (reply) {
    const page = transformReply.call(this, reply)
    if (Array.isArray(reply)) observer.received(String(reply[0]), page)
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
