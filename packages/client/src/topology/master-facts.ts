import { type Address, formatAddress, sameAddress } from '../base/address.js'
import type { Clock } from '../base/clock.js'
import { type CommandTable, commandTables } from '../commands/command-table.js'
import type { Failover } from '../options/types.js'
import { type Claim, type MasterAnswer, sameClaim } from '../sentinels/answer.js'
import type { Heartbeat } from '../sentinels/link.js'
import { abilitiesOf, type ServerDescription } from '../server/description.js'
import { LoadedScripts } from '../server/loaded-scripts.js'
import { OpenScans } from '../server/open-scans.js'
import { Permissions } from '../server/permissions.js'
import { Sightings } from '../server/sightings.js'
import { Quarantine } from './quarantine.js'

/** Until a sentinel has told its own: with less, one crash makes several failovers. */
const LEAST_DOWN_AFTER_MS = 1000

/** Addresses change in Kubernetes, so only the latest ones are kept. */
const MOST_REACHED = 64

/** What is known of a master besides where it is, shared by all clients that watch it. */
export class MasterFacts {
  /** Whether the clients have switched to the master early, so that the switch can still be rolled back. */
  isProvisional = false
  readonly scripts: LoadedScripts = new LoadedScripts()
  readonly scans: OpenScans = new OpenScans()
  readonly sightings: Sightings
  readonly permissions: Permissions = new Permissions()
  readonly #isolation: Failover['isolation']
  readonly #quarantine = new Quarantine()
  readonly #reached = new Set<string>()
  #software = ''
  #abilities = abilitiesOf(undefined)
  #downAfterMs: number | undefined
  #runId: string | undefined
  #tenure: { readonly claim: Claim; readonly since: number } | undefined
  #history: { readonly address: Address; readonly id: string | undefined } | undefined

  constructor({ isolation }: Pick<Failover, 'isolation'>, clock: Clock) {
    this.sightings = new Sightings(clock)
    this.#isolation = isolation
  }

  /** What its commands do; those of its modules, too. */
  get commands(): CommandTable {
    return commandTables.of(this.#software)
  }

  /** A sentinel that knows who is master has answered. */
  heard({ claim, downAfterMs, masterRunId, masterForMs }: MasterAnswer, now: number): void {
    this.#downAfterMs = downAfterMs
    this.#runId = masterRunId
    if (masterRunId) this.sightings.named(claim.address, masterRunId)
    const since = masterForMs === undefined ? Infinity : now - masterForMs
    this.#tenure = { claim, since: Math.min(since, this.masterSince(claim)) }
  }

  /** A time since which the sentinels have seen the node of this claim as a master; `Infinity` if they have named no such time. */
  masterSince(claim: Claim): number {
    return this.#tenure && sameClaim(this.#tenure.claim, claim) ? this.#tenure.since : Infinity
  }

  get splitsReplies(): boolean {
    return this.#abilities.splitsReplies
  }

  /** Records the software of a newly connected server, and loads its command table unless that is already known. */
  async learnCommands({ software = '', abilities }: ServerDescription, ask: () => Promise<unknown>): Promise<void> {
    this.#software = software
    this.#abilities = abilities
    await commandTables.learn(software, ask)
  }

  /** A node has replied to this process, so the network can reach its address. */
  reached(address: Address): void {
    const [oldest = ''] = this.#reached.add(formatAddress(address))
    if (this.#reached.size > MOST_REACHED) this.#reached.delete(oldest)
  }

  hasReached(address: Address): boolean {
    return this.#reached.has(formatAddress(address))
  }

  /** A node has answered as master. Returns whether it may be used; see {@link Quarantine}. */
  admits(address: Address, { runId, replication }: ServerDescription): boolean {
    const isAdmitted = this.#quarantine.admits(address, runId, this.#runId)
    if (isAdmitted) this.#history = { address, id: replication?.history }
    return isAdmitted
  }

  /** The replication history of this master, as it told on the last connection that was made to it. */
  historyOf(master: Address | undefined): string | undefined {
    return sameAddress(master, this.#history?.address) ? this.#history?.id : undefined
  }

  /** How closely the sentinels have to be listened to for this master's sake; `slow` where that is close enough. */
  heartbeat(slow: Heartbeat): Heartbeat {
    return this.#isolation === 'fence' ? isolationHeartbeat(this.downAfterMs, slow) : slow
  }

  get downAfterMs(): number {
    return this.#downAfterMs ?? LEAST_DOWN_AFTER_MS
  }
}

/**
 * How closely sentinels have to be listened to for a client to know that it is cut off before the others can have
 * promoted anybody.
 *
 * A sentinel holds a master to be down when a PING of its own has gone unanswered for `down-after`; one that was sent
 * after the cut is, so no promotion comes earlier than `down-after` after it. Here a sentinel is given up after one
 * interval and one timeout at the latest: a quarter and a half of `down-after`. What is left is for a busy process.
 */
export const isolationHeartbeat = (downAfterMs: number, slow: Heartbeat): Heartbeat => ({
  intervalMs: Math.min(slow.intervalMs, downAfterMs / 4),
  timeoutMs: Math.min(slow.timeoutMs, downAfterMs / 2),
})
