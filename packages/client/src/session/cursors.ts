import { createHash } from 'node:crypto'
import { formatAddress } from '../base/address.js'
import { SwitchmasterError } from '../base/errors.js'
import type { Adapter } from '../ioredis/adapter.js'
import type { Sendable } from '../ioredis/command.js'
import { observePage, type PageObserver, type PageReader } from '../ioredis/scan.js'
import { type ServerDescription as Server, serverOf } from '../server/description.js'
import { isSameProcess, type OpenScans } from '../server/open-scans.js'
import { membershipOf } from './transactions.js'

const START = '0'

const cursorIndex = (name: string): number => (name.toLowerCase() === 'scan' ? 0 : 1)

/** Identifies a scan by its key and filters. COUNT may vary from page to page. */
const scanId = ({ name, args }: Sendable): string => {
  const at = cursorIndex(name)
  const options = args.slice(at + 1).map(String)
  const option = (wanted: string) => options.find((_, i) => options[i - 1]?.toLowerCase() === wanted)
  const parts = [name.toLowerCase(), args.slice(0, at).map(String), option('match'), option('type')]
  // The digest keeps an entry small however long its key is.
  return createHash('sha256').update(JSON.stringify(parts)).digest('base64')
}

const cursorInvalid = (name: string, issuer: Server): SwitchmasterError =>
  new SwitchmasterError(
    'CURSOR_INVALID',
    `the ${name.toUpperCase()} cursor came from the server at ${formatAddress(issuer.address)}, which has since been ` +
      'replaced or restarted: start again from cursor 0, or use a scan stream, which does that itself',
  )

/** ioredis does not pass the reply to EXEC on to the commands of a transaction that is not a pipeline. */
const observeInExec = (command: Sendable, observer: PageObserver): void => {
  const membership = membershipOf(command)
  if (membership === undefined) return
  const { transaction, position } = membership
  transaction.onExecuted ??= []
  transaction.onExecuted.push((replies) => {
    // A command that the server did not queue, such as a nested WATCH, shifts the later replies.
    const isComplete = Array.isArray(replies) && replies.length === transaction.commands.length - 2
    const reply: unknown = isComplete ? replies[position - 1] : undefined
    if (Array.isArray(reply)) observer.received(reply)
  })
}

export interface ScanSettings {
  readonly open: OpenScans
  /** The option `failover.restartScans`. */
  readonly restarts: boolean
  /** Whether the marker of `resend: 'once'` can supply the reply of a server whose connection was lost. */
  readonly storesReplies: boolean
}

/** Checks the scan cursors of one client. A server would accept the cursor of another, and skip keys. */
export class Cursors {
  readonly #redis: Adapter
  readonly #settings: ScanSettings | undefined
  readonly #pages = new WeakMap<object, Server>()

  /** A client without sentinels has no `settings`, because it does not know its servers. */
  constructor(redis: Adapter, settings: ScanSettings | undefined) {
    this.#redis = redis
    this.#settings = settings
  }

  /** Keeps a scan command from continuing on a server other than the issuer of its cursor. */
  guard(command: Sendable, isInPipeline: boolean): void {
    const settings = this.#settings
    // The server rejects a command without a cursor.
    if (settings === undefined || command.args.length <= cursorIndex(command.name)) return
    const observer = settings.restarts ? this.#restarter(command, settings) : this.#rejecter(command, settings)
    observePage(command, observer)
    if (settings.restarts && !isInPipeline) observeInExec(command, observer)
  }

  #rejecter(command: Sendable, { open, storesReplies }: ScanSettings): PageObserver {
    const [scan, given] = [scanId(command), String(command.args[cursorIndex(command.name)])]
    let server: Server | undefined
    let firstServer: Server | undefined
    return {
      sending: () => {
        server = serverOf(this.#redis.socket)
        if (this.#redis.isWritable) firstServer ??= server
      },
      received: ([next]) => {
        // A first page may be the stored reply of the earlier server. A later page has that server's cursor, and is rejected.
        if (storesReplies && given === START) server = firstServer ?? server
        if (server === undefined) return
        const issuer = given === START ? server : open.redeem(scan, given, server)
        if (issuer && !isSameProcess(issuer, server)) throw cursorInvalid(command.name, issuer)
        if (issuer && String(next) !== START) open.add(scan, String(next), server)
      },
      decoded: (page) => this.#remember(page, server),
    }
  }

  /** The cursor is chosen each time that the command is written, so a page inside a transaction needs no second request. */
  #restarter(command: Sendable, { open, storesReplies }: ScanSettings): PageObserver {
    const at = cursorIndex(command.name)
    const [scan, given] = [scanId(command), command.args[at]]
    let server: Server | undefined
    let firstServer: Server | undefined
    return {
      sending: (args) => {
        server = serverOf(this.#redis.socket)
        if (this.#redis.isWritable) firstServer ??= server
        args[at] = server && open.isStale(scan, String(given), server) ? START : given
      },
      received: (reply) => {
        // A stored reply looks like any other. If the page is the new server's after all, the scan only restarts once more.
        if (storesReplies) server = firstServer ?? server
        if (server === undefined) return
        open.use(scan, String(given), server)
        if (String(reply[0]) === START) return
        const next = open.addDistinct(scan, String(reply[0]), server)
        reply[0] = Buffer.isBuffer(reply[0]) ? Buffer.from(next) : next
      },
      decoded: (page) => this.#remember(page, server),
    }
  }

  #remember(page: unknown, server: Server | undefined): void {
    if (server && page instanceof Object) this.#pages.set(page, server)
  }

  /** Makes one scan stream start again when its server changes, even if its cursor has been forgotten here. */
  restarting(read: PageReader, name: string): PageReader {
    const at = cursorIndex(name)
    let issuer: Server | undefined
    const readPage: PageReader = (args, callback) =>
      read(args, (error, page) => {
        const server = this.#pages.get(page as object)
        const isRejected = error instanceof SwitchmasterError && error.code === 'CURSOR_INVALID'
        const isStale = isRejected || (issuer && server && !isSameProcess(issuer, server))
        if (isStale && args[at] !== START) return readPage(args.with(at, START), callback)
        issuer = server ?? issuer
        callback(error, page)
      })
    return readPage
  }
}
