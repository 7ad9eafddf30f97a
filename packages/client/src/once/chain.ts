import type { Acknowledgements } from './acknowledgements.js'
import type { Progress } from './doubt.js'
import { encode, type Marker, readProgress } from './marker.js'
import type { OldConnections } from './old-connections.js'
import { isError } from './outcome.js'
import type { Wire } from './wire.js'

export type ChainState =
  /** No batch may be sent. If `isDue`, the marker is reset even though no write waits. */
  | { readonly type: 'broken'; readonly isDue: boolean }
  /** No batch may follow yet: if the network delayed both, the reset would let that batch run after its retry. */
  | { readonly type: 'resetting' }
  /** `ticket` covers everything that `progress` shows. */
  | { readonly type: 'linked'; readonly progress: Progress; readonly ticket: number }

export interface ChainParts {
  readonly wire: Wire
  readonly marker: Marker
  readonly acknowledgements: Acknowledgements
  readonly oldConnections: OldConnections
  readonly isDurable: boolean
  /** Called after each reset, with the first error among its replies. */
  readonly onReset: (error: Error | undefined) => void
}

/** Knows whether the marker on this connection's server has the link that the next batch expects. */
export class Chain {
  state: ChainState = { type: 'broken', isDue: true }
  readonly #parts: ChainParts
  #isPermitted = false
  #isFirstReset = true

  constructor(parts: ChainParts) {
    this.#parts = parts
  }

  break(isDue = false): void {
    this.state = { type: 'broken', isDue }
  }

  /** Starts a new chain. The check of permissions ends a WATCH, so it is left out while the application is watching. */
  reset(isWatching: boolean): void {
    const { wire, marker, acknowledgements, oldConnections, onReset } = this.#parts
    if (this.#isFirstReset) oldConnections.opened(wire)
    this.#isFirstReset = false
    const checks = this.#isPermitted || isWatching ? [] : this.#permissionChecks()
    const commands = [...checks, ...marker.reset()]
    const resetting: ChainState = { type: 'resetting' }
    const ticket = acknowledgements.issue()
    this.state = resetting
    // A marker that the next master lacks would leave the first batch in doubt.
    acknowledgements.raiseBarrier()
    wire.add(commands.join(''))
    wire.expect(commands.length, (replies) => {
      const error = replies.find(isError)
      this.#isPermitted ||= checks.length > 0 && !error
      if (this.state !== resetting) return
      if (error) this.break()
      else this.state = { type: 'linked', progress: readProgress(replies.at(-1)), ticket }
      onReset(error)
    })
  }

  #permissionChecks(): string[] {
    const { marker, isDurable } = this.#parts
    const wait = isDurable ? [encode('wait', 0, 1)] : []
    return [encode('watch', marker.key), encode('multi'), encode('exec'), ...wait]
  }
}
