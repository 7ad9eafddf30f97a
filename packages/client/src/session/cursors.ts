import { createHash } from 'node:crypto'
import { formatAddress, sameAddress } from '../base/address.js'
import { SwitchmasterError } from '../base/errors.js'
import type { Sendable } from '../ioredis/command.js'
import { observePage, type PageReader } from '../ioredis/scan.js'
import type { ServerDescription as Server } from '../server/description.js'

/** The oldest cursors are forgotten beyond this number, and then pass unchecked. */
export const MAX_CURSORS = 1000

/** So many identical scans at the same cursor are told apart. */
const MAX_HOLDERS = 8

const START = '0'

/** A cursor depends on the hash seed of the server process. A user who may not call INFO knows only the address. */
const isSameProcess = (a: Server, b: Server): boolean =>
  a.runId && b.runId ? a.runId === b.runId : sameAddress(a.address, b.address)

const cursorIndex = (name: string): number => (name.toLowerCase() === 'scan' ? 0 : 1)

/** Cursors are small numbers that recur, so the key and the filters are part of their identity. COUNT may vary. */
const cursorId = ({ name, args }: Sendable, cursor: string): string => {
  const at = cursorIndex(name)
  const options = args.slice(at + 1).map(String)
  const option = (wanted: string) => options.find((_, i) => options[i - 1]?.toLowerCase() === wanted)
  const parts = [name.toLowerCase(), args.slice(0, at).map(String), option('match'), option('type'), cursor]
  // The digest keeps an entry small however long its key is.
  return createHash('sha256').update(JSON.stringify(parts)).digest('base64')
}

const cursorInvalid = (name: string, issuer: Server): SwitchmasterError =>
  new SwitchmasterError(
    'CURSOR_INVALID',
    `the ${name.toUpperCase()} cursor came from the server at ${formatAddress(issuer.address)}, which has since been ` +
      'replaced or restarted: start again from cursor 0, or use a scan stream, which does that itself',
  )

const setBounded = <V>(map: Map<string, V>, id: string, value: V): void => {
  map.delete(id)
  map.set(id, value)
  if (map.size > MAX_CURSORS) map.delete(map.keys().next().value as string)
}

/** Remembers which server issued each scan cursor of one client. Another server would accept it, and skip keys. */
export class Cursors {
  readonly #server: () => Server | undefined
  /** The server that issued each cursor last. */
  readonly #issuers = new Map<string, Server>()
  /**
   * The issuers of cursors that have not been passed back yet, newest last. A scan that waits with an old cursor is still
   * recognized after a newer scan has passed the same number, and a long scan does not push it out.
   */
  readonly #unused = new Map<string, Server[]>()
  readonly #pages = new WeakMap<object, Server>()

  /** `server` returns the server of the current connection. */
  constructor(server: () => Server | undefined) {
    this.#server = server
  }

  /** Makes a scan command reject if a server other than the issuer of its cursor answers it. */
  guard(command: Sendable): void {
    const issuer = this.#takeIssuer(cursorId(command, String(command.args[cursorIndex(command.name)])))
    let server: Server | undefined
    observePage(command, {
      sending: () => {
        server = this.#server()
      },
      received: (cursor, page) => {
        if (server === undefined) return
        if (issuer && !isSameProcess(issuer, server)) throw cursorInvalid(command.name, issuer)
        if (page instanceof Object) this.#pages.set(page, server)
        if (cursor !== START) this.#remember(cursorId(command, cursor), server)
      },
    })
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

  #remember(id: string, server: Server): void {
    setBounded(this.#issuers, id, server)
    setBounded(this.#unused, id, [...(this.#unused.get(id) ?? []), server].slice(-MAX_HOLDERS))
  }

  #takeIssuer(id: string): Server | undefined {
    const holders = this.#unused.get(id)
    const issuer = holders?.pop() ?? this.#issuers.get(id)
    if (holders?.length === 0) this.#unused.delete(id)
    return issuer
  }
}
