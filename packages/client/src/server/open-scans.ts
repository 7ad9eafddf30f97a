import { sameAddress } from '../base/address.js'
import type { ServerDescription as Server } from './description.js'

/** Beyond these numbers the oldest are forgotten, and their cursors then pass unchecked. */
const MAX_SCANS = 1000
const MAX_CURSORS_PER_SCAN = 64

/** A cursor depends on the hash seed of the server process. A user who may not call INFO knows only the address. */
export const isSameProcess = (a: Server, b: Server): boolean =>
  a.runId && b.runId ? a.runId === b.runId : sameAddress(a.address, b.address)

interface Issued {
  readonly cursor: string
  readonly server: Server
  /** It is the last one that was passed back. It stays, because the application may retry that page. */
  readonly isUsed?: boolean
}

/**
 * The cursors that the clients of one master have received and not used yet. Cursors are small numbers that recur,
 * so they are kept by scan, which is a command with its key and filters.
 */
export class OpenScans {
  readonly #scans = new Map<string, Issued[]>()

  add(scan: string, cursor: string, server: Server): void {
    const issued = [...(this.#scans.get(scan) ?? []), { cursor, server }].slice(-MAX_CURSORS_PER_SCAN)
    this.#scans.delete(scan)
    this.#scans.set(scan, issued)
    if (this.#scans.size > MAX_SCANS) this.#scans.delete(this.#scans.keys().next().value as string)
  }

  /**
   * `server` has been given a cursor. Returns the server that has issued it, or `undefined` if it came from outside this
   * process. Such a scan's cursors may leave this process too, and so its open ones no longer prove anything.
   */
  redeem(scan: string, cursor: string, server: Server): Server | undefined {
    const issued = this.#scans.get(scan) ?? []
    const equal = issued.filter((each) => each.cursor === cursor)
    const own = equal.filter((each) => isSameProcess(each.server, server))
    const valid = own.findLast(({ isUsed }) => !isUsed) ?? own[0]
    const found = valid ?? equal.findLast(({ isUsed }) => !isUsed)
    if (found === undefined) this.#scans.delete(scan)
    else if (valid)
      this.#scans.set(scan, [...issued.filter((each) => each !== valid && !each.isUsed), { ...valid, isUsed: true }])
    return found?.server
  }
}
