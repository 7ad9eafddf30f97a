import { probeFor, refusalInProbe } from '../delivery/refusal-probe.js'
import { encodeCommand } from '../server/exchange.js'
import type { ConnectionParts } from './parts.js'

interface PendingProbe {
  readonly data: string
  /** Takes its reply, and returns whether the master refuses writes. */
  read(reply: unknown): boolean
}

/**
 * Finds out whether a master accepts the writes that go without the marker. A retry cannot repair every refusal: a script can
 * catch it, and a new master that gets its replica in the middle of a pipeline runs only the later writes.
 */
export class WriteProbe {
  /** Whether the last probe on this connection has shown that the master accepts writes. */
  isAccepted = false
  readonly #parts: ConnectionParts
  readonly #onRefused: (error: Error) => void

  constructor(parts: ConnectionParts, onRefused: (error: Error) => void) {
    this.#parts = parts
    this.#onRefused = onRefused
  }

  /** `undefined` if the user may run no probe. */
  next(): PendingProbe | undefined {
    const { connector, redis, obstacles } = this.#parts
    const probe = probeFor(connector.permissions, redis.socket)
    if (!probe) return undefined
    const read = (reply: unknown): boolean => {
      const refusal = refusalInProbe(reply)
      this.isAccepted = !connector.permissions.note(probe[0], reply) && !refusal
      if (refusal) this.#onRefused(refusal)
      else obstacles.setRefusal(undefined)
      return refusal !== undefined
    }
    return { data: encodeCommand(probe), read }
  }
}
