import { channel } from 'node:diagnostics_channel'
import type { ClientEventBase } from '../base/client-name.js'
import { timeOfDay } from '../base/clock.js'
import type { Wait, WaitReason } from '../base/wait-reason.js'

/** What is published when writes have waited for a reason that is new in this outage. */
export interface WritesWaitingMessage extends Wait, ClientEventBase {
  /** Nothing is known to have failed: the first connection, a reply or the replicas' confirmation is only slow. */
  readonly isOnlySlow?: boolean
}

/** What is published when writes become blocked, are blocked for another reason, or are no longer blocked. */
export interface WritesBlockedMessage {
  readonly masterName: string
  /** Tells apart the topologies of this process that have the same master name. */
  readonly topologyId: number
  /** `undefined` if they are no longer blocked. */
  readonly reason: WaitReason | undefined
}

/** What is published when a write has succeeded after an outage, or when its clients have closed or stopped writing. */
export interface OutageMessage {
  readonly masterName: string
  /** The clients whose writes waited: the first ten. */
  readonly clientNames: readonly string[]
  /** The start of the outage, as a `Date.now()` value. */
  readonly since: number
  /** The time from then to that write, or else to the last one that waited or failed, in milliseconds. */
  readonly outageMs: number
  /** The first reason for which writes were blocked; `undefined` if they were only slow, or behind a blocking command. */
  readonly reason: WaitReason | undefined
  /** Everything that writes waited for, in order. */
  readonly message: string
}

/** A client's writes have waited or failed from `since` to `seenAt`, and are assumed to do so until `expiresAt`. */
export interface WaitPeriod {
  readonly since: number
  readonly seenAt: number
  readonly expiresAt: number
}

type ReportedWait = Omit<WritesWaitingMessage, keyof ClientEventBase>

type Client = Pick<ClientEventBase, 'clientName'>

const MAX_NAMES = 10

/** A reason is reported again when something is known to have failed, and when a missing connection gets its first details. */
const isNews = (wait: ReportedWait, before: ReportedWait): boolean => {
  const isExplained = wait.reason === 'connection' && wait.message.startsWith(`${before.message}: `)
  return !wait.isOnlySlow && (before.isOnlySlow || isExplained)
}

const waitingChannel = channel('switchmaster:writes-waiting')
const blockedChannel = channel('switchmaster:writes-blocked')
const resumedChannel = channel('switchmaster:writes-resumed')
const abandonedChannel = channel('switchmaster:writes-abandoned')

/** Combines the waits of all clients of one master, so that a process reports each reason and the recovery once. */
export class WriteOutage {
  static readonly #byMaster = new WeakMap<object, WriteOutage>()
  static #count = 0
  readonly #topologyId = ++WriteOutage.#count
  readonly #masterName: string
  /** The affected clients. Those whose writes are blocked have a reason. */
  readonly #clients = new Map<object, { readonly expiresAt: number; readonly reason: WaitReason | undefined }>()
  readonly #reported = new Map<WaitReason, ReportedWait>()
  readonly #names = new Set<string>()
  #since = Number.POSITIVE_INFINITY
  #seenAt = 0
  #firstReason: WaitReason | undefined
  #currentReason: WaitReason | undefined
  /** When an affected client last wrote, unless another has been seen waiting since. */
  #succeededAt: number | undefined

  static of(master: { readonly name: string }): WriteOutage {
    const outage = WriteOutage.#byMaster.get(master) ?? new WriteOutage(master.name)
    WriteOutage.#byMaster.set(master, outage)
    return outage
  }

  constructor(masterName: string) {
    this.#masterName = masterName
  }

  waiting(client: Client, period: WaitPeriod, wait: ReportedWait): void {
    // A write behind the application's own blocking command deserves a warning, but is no outage of the cluster.
    const reason = wait.isOnlySlow || wait.reason === 'blocking-command' ? undefined : wait.reason
    this.#firstReason ??= reason
    this.#extend(client, period, reason)
    const before = this.#reported.get(wait.reason)
    if (before === undefined || isNews(wait, before)) {
      this.#reported.set(wait.reason, wait)
      waitingChannel.publish({
        masterName: this.#masterName,
        clientName: client.clientName,
        ...wait,
      } satisfies WritesWaitingMessage)
    } else if (wait.message.length > before.message.length) {
      // The summary also has the details that appear later.
      this.#reported.set(wait.reason, { ...before, message: wait.message })
    }
  }

  /** If a client's wait has been reported, it goes on. */
  prolong(client: Client, period: WaitPeriod): void {
    const known = this.#clients.get(client)
    if (known) this.#extend(client, period, known.reason)
  }

  /** A client's writes have waited for the connection that it now has, so only their recovery is left to report. */
  reconnected(client: Client, period: WaitPeriod): void {
    this.#firstReason ??= 'connection'
    this.#extend(client, period, this.#clients.get(client)?.reason)
  }

  succeeded(client: Client, now: number): void {
    if (!this.#clients.delete(client)) return
    this.#succeededAt = now
    this.review(now)
  }

  /** A client has closed or stopped writing, which is no recovery. */
  forget(client: Client, now: number): void {
    if (this.#clients.delete(client)) this.review(now)
  }

  /** Publishes whether writes are blocked, and the end of the outage once no client waits any more. */
  review(now: number): void {
    if (this.#since === Number.POSITIVE_INFINITY) return
    const waiting = [...this.#clients.values()].filter(({ expiresAt }) => now < expiresAt)
    const reason = waiting.find((client) => client.reason)?.reason
    if (reason !== this.#currentReason) {
      this.#currentReason = reason
      const message: WritesBlockedMessage = { masterName: this.#masterName, topologyId: this.#topologyId, reason }
      blockedChannel.publish(message)
    }
    if (this.#clients.size === 0 || (waiting.length === 0 && this.#succeededAt !== undefined)) this.#end(now)
  }

  #extend(client: Client, { since, seenAt, expiresAt }: WaitPeriod, reason: WaitReason | undefined): void {
    this.#clients.set(client, { expiresAt, reason })
    if (this.#names.size < MAX_NAMES) this.#names.add(client.clientName)
    this.#since = Math.min(this.#since, since)
    this.#seenAt = seenAt
    this.#succeededAt = undefined
    if (reason !== this.#currentReason) this.review(seenAt)
  }

  #end(now: number): void {
    const hasResumed = this.#succeededAt !== undefined
    const causes = Array.from(this.#reported.values(), ({ message }) => message)
    const outage: OutageMessage = {
      masterName: this.#masterName,
      clientNames: [...this.#names],
      since: Math.round(timeOfDay() - (now - this.#since)),
      outageMs: Math.round((this.#succeededAt ?? this.#seenAt) - this.#since),
      reason: this.#firstReason,
      message: causes.join(', then ') || 'waiting for a new connection',
    }
    this.#clients.clear()
    this.#names.clear()
    this.#reported.clear()
    this.#since = Number.POSITIVE_INFINITY
    this.#succeededAt = this.#firstReason = undefined
    if (hasResumed) resumedChannel.publish(outage)
    else if (causes.length > 0) abandonedChannel.publish(outage)
  }
}
