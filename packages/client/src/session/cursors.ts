import { createHash } from 'node:crypto'
import { formatAddress } from '../base/address.js'
import { SwitchmasterError } from '../base/errors.js'
import type { Sendable } from '../ioredis/command.js'
import { observePage, type PageReader } from '../ioredis/scan.js'
import type { ServerDescription as Server } from '../server/description.js'
import { isSameProcess, type OpenScans } from '../server/open-scans.js'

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

/** Checks the scan cursors of one client. A server would accept the cursor of another, and skip keys. */
export class Cursors {
  readonly #server: () => Server | undefined
  readonly #open: OpenScans | undefined
  readonly #pages = new WeakMap<object, Server>()

  /** `server` returns the server of the current connection. A client without sentinels knows neither. */
  constructor(server: () => Server | undefined, open: OpenScans | undefined) {
    this.#server = server
    this.#open = open
  }

  /** Makes a scan command reject if a server other than the issuer of its cursor answers it. */
  guard(command: Sendable): void {
    const open = this.#open
    if (open === undefined) return
    const [scan, given] = [scanId(command), String(command.args[cursorIndex(command.name)])]
    let server: Server | undefined
    observePage(command, {
      sending: () => {
        server = this.#server()
      },
      received: (cursor, page) => {
        if (server === undefined) return
        const issuer = given === START ? server : open.redeem(scan, given, server)
        if (issuer && !isSameProcess(issuer, server)) throw cursorInvalid(command.name, issuer)
        if (page instanceof Object) this.#pages.set(page, server)
        if (issuer && cursor !== START) open.add(scan, cursor, server)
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
}
