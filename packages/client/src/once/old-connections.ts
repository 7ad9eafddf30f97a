import { encode } from './marker.js'
import type { Wire } from './wire.js'

/**
 * Ends the lost connections on which a write outside a batch, such as a blocking pop, could still run. The marker cannot
 * stop those. It takes CLIENT KILL, so it has no effect for a user without that permission.
 */
export class OldConnections {
  /** The filters of CLIENT KILL that match the current connection. An ID alone is used again after a restart. */
  #current: readonly string[] | undefined
  readonly #lost = new Set<readonly string[]>()

  opened(wire: Wire): void {
    this.#current = undefined
    wire.add(encode('client', 'info'))
    wire.expect(1, ([reply]) => {
      const [, id, address] = /^id=(\d+) addr=(\S+)/.exec(String(reply)) ?? []
      this.#current = id && address ? ['id', id, 'addr', address] : undefined
    })
    for (const filters of this.#lost) {
      wire.add(encode('client', 'kill', ...filters))
      wire.expect(1, () => this.#lost.delete(filters))
    }
  }

  /** The current connection is lost while such a write has no reply. */
  lost(): void {
    if (this.#current) this.#lost.add(this.#current)
  }
}
