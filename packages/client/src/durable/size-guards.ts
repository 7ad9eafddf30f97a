import { mayReturnMuch } from '../commands/reply-size.js'
import { specOf } from '../commands/spec.js'
import type { UserPermissions } from '../server/permissions.js'
import type { Entry } from './entry.js'
import { MAX_READ_BYTES } from './lua.js'
import { encode } from './marker.js'
import type { Wire } from './wire.js'

const MAX_EXEMPT = 1000

/** A reply counts as small up to this size. */
const SMALL_BYTES = MAX_READ_BYTES / 8

/** What is left of `bytes` after a reply. It stops counting below 0. */
const leftAfter = (reply: unknown, bytes: number): number => {
  if (typeof reply === 'string' || Buffer.isBuffer(reply)) return bytes - reply.length - 8
  let left = bytes - 8
  for (const part of typeof reply === 'object' ? Object.values(reply ?? {}) : [])
    if (left >= 0) left = leftAfter(part, left)
  return left
}

const identityOf = ({ call }: Entry): string => `${specOf(call).name} ${call.args[0]}`

/** Decides before which commands a batch measures the keys, and stops if they are large. */
export class SizeGuards {
  #isPermitted: boolean | undefined
  /** The commands that have returned little of a large key. Each stop costs a round trip, so these are not stopped again. */
  readonly #exempt = new Set<string>()

  /** Each denial in a batch would be one more in the server's ACL LOG. */
  checkPermission(wire: Wire, permissions: UserPermissions, key: string): void {
    if (this.#isPermitted !== undefined) return
    this.#isPermitted = permissions.allows('memory|usage')
    if (!this.#isPermitted) return
    wire.request(encode('memory', 'usage', key), 1, ([reply]) => {
      permissions.note('memory|usage', reply)
      this.#isPermitted = permissions.allows('memory|usage')
    })
  }

  appliesTo(entry: Entry): boolean {
    const { kind, call } = entry
    if (!this.#isPermitted || (kind !== 'read' && kind !== 'write') || !mayReturnMuch(call)) return false
    return this.#exempt.size === 0 || !this.#exempt.has(identityOf(entry))
  }

  /** Takes the reply of a read before which a batch has stopped. */
  noteReply(read: Entry, reply: unknown): void {
    if (leftAfter(reply, SMALL_BYTES) < 0) return
    if (this.#exempt.size === MAX_EXEMPT) this.#exempt.clear()
    this.#exempt.add(identityOf(read))
  }

  /** Takes the size of a batch's replies. */
  noteBatch(bytes: number): void {
    if (bytes > MAX_READ_BYTES) this.#exempt.clear()
  }
}
