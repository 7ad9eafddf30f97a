import { type Address, sameAddress } from '../base/address.js'
import { type MasterAnswer, neededToLead } from '../sentinels/answer.js'
import type { Contact } from '../sentinels/link.js'
import { SPREAD_MS, trustMs } from './unseen-failover.js'

interface Report {
  /** `undefined` if the sentinels that it does not reach could run a failover. */
  readonly contact: Contact | undefined
  /** The replicas that it has held down for longer than a failover stays unknown, by their announced addresses. */
  readonly down: readonly Address[]
}

/**
 * Follows each sentinel's contact with its peers. A sentinel that reaches enough of them is not on the minority side of a
 * partition, which a process that reaches only this sentinel cannot find out by itself.
 */
export class PeerContacts {
  readonly #reports = new Map<string, Report>()

  heard(sentinel: string, answer: MasterAnswer, now: number): void {
    const { peerSilencesMs = [], downAfterMs, replicas } = answer
    const silent = peerSilencesMs.filter((ms) => ms > trustMs(downAfterMs)).length
    const before = this.#reports.get(sentinel)
    // A new process must not wait for every replica that is down. A sentinel that it reaches later may have been cut off.
    const since = this.#reports.size === 0 ? -Infinity : (before?.contact?.since ?? now)
    const down = replicas.filter(({ record }) => Number(record['s-down-time']) >= SPREAD_MS)
    this.#reports.set(sentinel, {
      contact: silent < neededToLead(answer) ? { since, until: now } : undefined,
      down: down.map(({ record }) => ({ host: String(record.ip), port: Number(record.port) })),
    })
  }

  keepOnly(isKnown: (sentinel: string) => boolean): void {
    for (const sentinel of this.#reports.keys()) if (!isKnown(sentinel)) this.#reports.delete(sentinel)
  }

  of(sentinel: string): Contact | undefined {
    return this.#reports.get(sentinel)?.contact
  }

  /** Whether a sentinel holds this replica down although it has been in contact with its peers, so that no partition hides it. */
  holdsDown(sentinel: string, replica: Address): boolean {
    const { contact, down = [] } = this.#reports.get(sentinel) ?? {}
    if (contact === undefined || contact.until - contact.since < SPREAD_MS) return false
    return down.some((one) => sameAddress(one, replica))
  }
}
