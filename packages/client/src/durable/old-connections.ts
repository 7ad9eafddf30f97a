import { isBusy } from '../server/exchange.js'
import type { UserPermissions } from '../server/permissions.js'
import { encode, type Marker } from './marker.js'
import type { PopEvidence } from './pop-evidence.js'
import type { Wire } from './wire.js'

/** A connection as the server knows it. An ID alone is used again after a restart. */
interface Identity {
  readonly id: string
  readonly address: string
  readonly runId: string | undefined
}

interface NewConnection {
  readonly wire: Wire
  readonly marker: Marker
  readonly permissions: UserPermissions
  /** The replication ID of its master. */
  readonly history: string | undefined
  /** The run ID of its server, if the user may read that. */
  readonly runId: string | undefined
  /** Whether the application's WATCH stands on it. */
  readonly isWatching: boolean
}

type Killer = Pick<NewConnection, 'wire' | 'permissions' | 'runId'>

const killOn = ({ wire, permissions, runId }: Killer, old: Identity, onBusy?: (error: unknown) => void): void => {
  // Another server has no such connection, and the shipped user would leave a denial in its ACL LOG.
  if (!permissions.allows('client|kill') || (runId && old.runId && runId !== old.runId)) return
  wire.request(encode('client', 'kill', 'id', old.id, 'addr', old.address), 1, ([reply]) => {
    permissions.note('client|kill', reply)
    if (isBusy(reply)) onBusy?.(reply)
  })
}

/**
 * Ends the lost connections on which a write outside a batch, such as a blocking pop, or a batch in MULTI could still run. The
 * marker cannot always stop those. That takes CLIENT KILL. A user who may only call CLIENT UNBLOCK still ends the wait of a pop.
 */
export class OldConnections {
  #current: Identity | undefined
  readonly #lost = new Map<Identity, PopEvidence | undefined>()
  /** Those with an unanswered batch, which the next reset of the marker fences. */
  readonly #unfenced = new Set<Identity>()

  /** The server's ID for the current connection, if the user may ask for it. */
  get currentId(): string | undefined {
    return this.#current?.id
  }

  /** After `onBusy`, this has to be called again. */
  opened(
    { wire, marker, permissions, history, runId, isWatching }: NewConnection,
    onBusy: (error: Error) => void,
  ): void {
    this.#current = undefined
    if (!permissions.allows('client|info')) return
    const lost = [...this.#lost]
    let busy: unknown
    for (const [identity, pop] of lost) {
      const { id } = identity
      const kill = (): void =>
        killOn({ wire, permissions, runId }, identity, (error) => {
          busy = error
        })
      // Only the history shows that the ID is one of this server. The transaction would end the application's WATCH.
      if (history !== undefined && pop?.history === history && !isWatching)
        pop.unblock(wire, id, marker, (refusal) => {
          busy = refusal
        })
      if (pop && pop.history === history) pop.collect(wire, id, marker, kill)
      else kill()
    }
    wire.request(encode('client', 'info'), 1, ([reply]) => {
      permissions.note('client|info', reply)
      const [, id, address] = /^id=(\d+) addr=(\S+)/.exec(String(reply)) ?? []
      this.#current = id && address ? { id, address, runId } : undefined
      if (isBusy(reply)) busy = reply
      if (busy) onBusy(busy as Error)
      else for (const [identity] of lost) this.#lost.delete(identity)
    })
  }

  /** The current connection is lost while a batch has no reply. */
  lostWithBatch(): void {
    if (this.#current) this.#unfenced.add(this.#current)
  }

  /** The marker has been reset. */
  fenced(): void {
    this.#unfenced.clear()
  }

  /** The server has refused the reset, and writes are about to go on without it. */
  endUnfenced(connection: Killer): void {
    for (const identity of this.#unfenced) killOn(connection, identity)
    this.#unfenced.clear()
  }

  /** The current connection is lost while such a write has no reply. */
  lost(pop: PopEvidence | undefined): void {
    if (this.#current) this.#lost.set(this.#current, pop ?? this.#lost.get(this.#current))
  }
}
