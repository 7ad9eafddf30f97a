import { EMPTY_SCRIPT } from '../commands/scripts.js'
import { encode, isRefusal } from './marker.js'
import type { ConnectionParts } from './parts.js'

const PROBE = encode('eval', EMPTY_SCRIPT, 0)

/**
 * Finds out whether a master accepts the writes that go without the marker. A retry cannot repair every refusal: a script can
 * catch it, and a new master that gets its replica in the middle of a pipeline runs only the later writes.
 */
export class WriteProbe {
  readonly #parts: ConnectionParts
  readonly #onRefused: (error: Error) => void
  #isAccepted = false

  constructor(parts: ConnectionParts, onRefused: (error: Error) => void) {
    this.#parts = parts
    this.#onRefused = onRefused
  }

  /** The encoded probe; empty if the user may not run it. */
  get command(): string {
    return this.#parts.connector.permissions.allows('eval') ? PROBE : ''
  }

  /** Whether writes have to wait for a probe: on a new connection, and after one that was refused. */
  get isDue(): boolean {
    return !this.#isAccepted && this.command !== ''
  }

  /** Takes the reply to a probe, and returns whether the master accepts writes. */
  read(reply: unknown): boolean {
    const { connector, obstacles } = this.#parts
    connector.permissions.note('eval', reply)
    this.#isAccepted = !isRefusal(reply)
    if (isRefusal(reply)) this.#onRefused(reply)
    else obstacles.setRefusal(undefined)
    return this.#isAccepted
  }
}
