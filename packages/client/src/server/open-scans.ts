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
}

/**
 * The cursors that the clients of one master have received and not passed back yet. Cursors are small numbers that recur,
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
    const at = issued.findLastIndex((each) => each.cursor === cursor && isSameProcess(each.server, server))
    const found = at >= 0 ? issued.splice(at, 1)[0] : issued.findLast((each) => each.cursor === cursor)
    if (found === undefined || issued.length === 0) this.#scans.delete(scan)
    return found?.server
  }
}
