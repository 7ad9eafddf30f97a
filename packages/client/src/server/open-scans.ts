import { sameAddress } from '../base/address.js'
import type { ServerDescription as Server } from './description.js'

/** Beyond these numbers the oldest are forgotten, and their cursors then pass unchecked. */
const MAX_CURSORS = 10_000
const MAX_CURSORS_PER_SCAN = 1000

/** Another process can pass the same number as a valid cursor, and its scan would otherwise restart there for ever. */
const MAX_RESTARTS_PER_CURSOR = 32

/** A server ignores the bits of a cursor that exceed the size of its hash table. Multiples of this stay safe integers. */
const ALIAS_STEP = 1n << 40n

/** A cursor depends on the hash seed of the server process. A user who may not call INFO knows only the address. */
export const isSameProcess = (a: Server, b: Server): boolean =>
  a.runId && b.runId ? a.runId === b.runId : sameAddress(a.address, b.address)

interface Issued {
  readonly cursor: string
  readonly server: Server
  /** It is the last one that was passed back. It stays, because the application may retry that page. */
  readonly isUsed?: boolean
  /** How often it has made a scan restart on another server. */
  restarts: number
}

/**
 * The cursors that the clients of one master have received and not used yet. Cursors are small numbers that recur,
 * so they are kept by scan, which is a command with its key and filters.
 */
export class OpenScans {
  readonly #scans = new Map<string, readonly Issued[]>()
  /** The scans whose cursors have all been used. They are forgotten first, so that they cannot displace a slow loop. */
  readonly #finished = new Set<string>()
  #size = 0

  add(scan: string, cursor: string, server: Server): void {
    this.#store(scan, [...this.#issued(scan), { cursor, server, restarts: 0 }].slice(-MAX_CURSORS_PER_SCAN))
    while (this.#size > MAX_CURSORS) {
      const [oldest = scan] = this.#finished.size > 0 ? this.#finished : this.#scans.keys()
      this.#store(oldest, [])
    }
  }

  /**
   * Adds a cursor and returns it. If another server has issued the same number, it takes an equivalent one instead, so that
   * a loop on this server can be told from one that still has to restart.
   */
  addDistinct(scan: string, cursor: string, server: Server): string {
    let distinct = cursor
    while (this.#stale(scan, distinct, server)) distinct = String(BigInt(distinct) + ALIAS_STEP)
    this.add(scan, distinct, server)
    return distinct
  }

  /** Whether a server other than `server` has issued this cursor. */
  isStale(scan: string, cursor: string, server: Server): boolean {
    return this.#stale(scan, cursor, server) !== undefined
  }

  /** `server` has answered a command that was given this cursor, with its first page if the cursor is stale. */
  use(scan: string, cursor: string, server: Server): void {
    const stale = this.#stale(scan, cursor, server)
    if (stale === undefined) this.#useOwn(scan, cursor, server)
    else if (++stale.restarts === MAX_RESTARTS_PER_CURSOR) {
      const others = this.#issued(scan).filter((each) => each !== stale)
      this.#store(scan, others)
    }
  }

  /**
   * `server` has been given a cursor. Returns the server that has issued it, or `undefined` if it came from outside this
   * process. Such a scan's cursors may leave this process too, and so its open ones no longer prove anything.
   */
  redeem(scan: string, cursor: string, server: Server): Server | undefined {
    const found =
      this.#useOwn(scan, cursor, server) ??
      this.#issued(scan).findLast((each) => each.cursor === cursor && !each.isUsed)
    if (found === undefined) this.#store(scan, [])
    return found?.server
  }

  #issued(scan: string): readonly Issued[] {
    return this.#scans.get(scan) ?? []
  }

  #stale(scan: string, cursor: string, server: Server): Issued | undefined {
    return this.#issued(scan).find((each) => each.cursor === cursor && !isSameProcess(each.server, server))
  }

  /** Marks the cursor as used and returns its record, if `server` has issued it. */
  #useOwn(scan: string, cursor: string, server: Server): Issued | undefined {
    const issued = this.#issued(scan)
    const own = issued.filter((each) => each.cursor === cursor && isSameProcess(each.server, server))
    const valid = own.findLast(({ isUsed }) => !isUsed) ?? own[0]
    if (valid)
      this.#store(scan, [...issued.filter((each) => each !== valid && !each.isUsed), { ...valid, isUsed: true }])
    return valid
  }

  #store(scan: string, issued: readonly Issued[]): void {
    this.#size += issued.length - this.#issued(scan).length
    this.#scans.delete(scan)
    this.#finished.delete(scan)
    if (issued.length === 0) return
    this.#scans.set(scan, issued)
    if (issued.every(({ isUsed }) => isUsed)) this.#finished.add(scan)
  }
}
