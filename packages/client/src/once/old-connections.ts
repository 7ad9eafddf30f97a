import { isBusy } from '../server/exchange.js'
import type { UserPermissions } from '../server/permissions.js'
import { encode } from './marker.js'
import type { PopEvidence } from './pop-evidence.js'
import type { Wire } from './wire.js'

/** A connection as the server knows it. An ID alone is used again after a restart. */
interface Identity {
  readonly id: string
  readonly address: string
}

/**
 * Ends the lost connections on which a write outside a batch, such as a blocking pop, or a batch in MULTI could still run. The
 * marker cannot always stop those. It takes CLIENT KILL, so it has no effect for a user without that permission.
 */
export class OldConnections {
  #current: Identity | undefined
  readonly #lost = new Map<Identity, PopEvidence | undefined>()

  /** `history` is the replication ID of the new connection's master. After `onBusy`, this has to be called again. */
  opened(wire: Wire, permissions: UserPermissions, history: string | undefined, onBusy: (error: Error) => void): void {
    this.#current = undefined
    if (!permissions.allows('client|info')) return
    const lost = [...this.#lost]
    let busy: unknown
    for (const [{ id, address }, pop] of lost) {
      const kill = (): void => {
        if (!permissions.allows('client|kill')) return
        const command = encode('client', 'kill', 'id', id, 'addr', address)
        wire.request(command, 1, ([reply]) => {
          permissions.note('client|kill', reply)
          if (isBusy(reply)) busy = reply
        })
      }
      if (pop && pop.history === history) pop.collect(wire, id, kill)
      else kill()
    }
    wire.request(encode('client', 'info'), 1, ([reply]) => {
      permissions.note('client|info', reply)
      const [, id, address] = /^id=(\d+) addr=(\S+)/.exec(String(reply)) ?? []
      this.#current = id && address ? { id, address } : undefined
      if (isBusy(reply)) busy = reply
      if (busy) onBusy(busy as Error)
      else for (const [identity] of lost) this.#lost.delete(identity)
    })
  }

  /** The current connection is lost while such a write has no reply. */
  lost(pop: PopEvidence | undefined): void {
    if (this.#current) this.#lost.set(this.#current, pop ?? this.#lost.get(this.#current))
  }
}
