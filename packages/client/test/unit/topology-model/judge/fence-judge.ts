import { formatAddress, sameAddress } from '../../../../src/base/address.js'
import type { TopologyState } from '../../../../src/topology/state.js'
import type { Client } from '../client/client.js'
import type { Report } from './belief-judge.js'
import type { Hearsay } from './hearsay.js'

/** The first heartbeats are on their way before anybody knows how close they have to be. */
const FIRST_BEAT_MS = 1500

/** The watch tells its clients in time when they must not write, and their wait has an end. */
export class FenceJudge {
  readonly #client: Client
  readonly #hearsay: Hearsay
  readonly #report: Report

  constructor(client: Client, hearsay: Hearsay, report: Report) {
    this.#client = client
    this.#hearsay = hearsay
    this.#report = report
  }

  observed({ fence: before, belief: was }: TopologyState): void {
    const { topology, process, settings } = this.#client
    const { fence, belief } = topology.state
    // Held writes would leave at once, before a process that has stalled reads what else has arrived.
    if (before.type === 'closed' && fence.type === 'open' && sameAddress(was?.claim.address, belief?.claim.address))
      this.#checkMaster()
    // One may end and the next begin in the same moment, and its end may be put off.
    if (fence.type === 'open' || (before.type === 'closed' && before.until === fence.until)) return
    // Timers that are due at the same moment come first.
    process.clock.after(settings.failover.fenceTimeoutMs + 1, () => {
      const { fence: now } = topology.state
      if (now.type === 'closed' && now.until === fence.until)
        this.#report('a fence ends', `closed since ${fence.since} ms`)
    })
  }

  /** Judges a moment at which a program could write. */
  sampled(): void {
    if (!this.#client.watch.isFenced) this.#checkMaster()
    if (!this.#client.watch.isIsolated) this.#checkMajority()
  }

  #checkMaster(): void {
    const { watch, settings, newestMaster } = this.#client
    const master = this.#client.nodeAt(watch.master)
    if (settings.hasFaults || master === undefined || master === newestMaster) return
    this.#report('a planned failover fences the old master', `${formatAddress(master.address)} is still open to writes`)
  }

  /** A client that has not been stalled meanwhile knows that it is cut off before anybody can have been promoted. */
  #checkMajority(): void {
    const { settings, process, watch, cutOffSince } = this.#client
    if (settings.failover.isolation !== 'fence' || watch.master === undefined) return
    if (this.#hearsay.isCutOff) this.#report('a client without a majority is isolated', 'it has lost most sentinels')
    const isLate = cutOffSince !== undefined && process.clock.now() > cutOffSince + settings.downAfterMs
    if (isLate && cutOffSince > FIRST_BEAT_MS && process.thawedAt < cutOffSince)
      this.#report('a client is isolated before others can promote', `cut off since ${cutOffSince} ms`)
  }
}
