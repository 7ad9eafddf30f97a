import { channel } from 'node:diagnostics_channel'
import type { Wait, WaitReason } from '../base/wait-reason.js'

/** What is published when writes have waited for a reason that is new in this outage. */
export interface WritesWaitingMessage extends Wait {
  readonly masterName: string
  /** Nothing is known to have failed: the first connection, a reply or the replicas' confirmation is only slow. */
  readonly isOnlySlow?: boolean
}

/** What is published when a write has succeeded after an outage. */
export interface WritesResumedMessage {
  readonly masterName: string
  /** The time from the start of the outage to that write, in milliseconds. */
  readonly outageMs: number
}

/** A client counts as waiting for this long after it was last seen to, which bridges the gaps between failing writes. */
export const LINGER_MS = 1000

const waitingChannel = channel('switchmaster:writes-waiting')
const resumedChannel = channel('switchmaster:writes-resumed')

/** Combines the waits of all clients of one master, so that a process reports each reason and the recovery once. */
export class WriteOutage {
  static readonly #byMaster = new WeakMap<object, WriteOutage>()
  readonly #masterName: string
  /** The affected clients, each with the time at which it was last seen waiting. */
  readonly #clients = new Map<object, number>()
  /** A reason that was only slow is reported once more when something is known to have failed. */
  readonly #reported = new Map<WaitReason, 'slow' | 'failed'>()
  #since = Number.POSITIVE_INFINITY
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

  /** A client's writes have waited from `since` until `now`. Without `wait`, only their recovery is reported. */
  waiting(client: object, since: number, now: number, wait?: Omit<WritesWaitingMessage, 'masterName'>): void {
    this.#clients.set(client, now)
    this.#since = Math.min(this.#since, since)
    this.#succeededAt = undefined
    if (wait === undefined) return
    const [before, level] = [this.#reported.get(wait.reason), wait.isOnlySlow ? 'slow' : 'failed'] as const
    if (before === level || before === 'failed') return
    this.#reported.set(wait.reason, level)
    waitingChannel.publish({ masterName: this.#masterName, ...wait } satisfies WritesWaitingMessage)
  }

  succeeded(client: object, now: number): void {
    if (!this.#clients.delete(client)) return
    this.#succeededAt = now
    this.review(now)
  }

  /** A client has closed or stopped writing, which is no recovery. */
  forget(client: object, now: number): void {
    if (!this.#clients.delete(client)) return
    if (this.#clients.size === 0 && this.#succeededAt === undefined) this.#reset()
    else this.review(now)
  }

  /** Reports the recovery if a write has succeeded and no client waits any more. */
  review(now: number): void {
    if (this.#succeededAt === undefined) return
    for (const seenAt of this.#clients.values()) if (now - seenAt < LINGER_MS) return
    const outageMs = Math.round(this.#succeededAt - this.#since)
    this.#reset()
    resumedChannel.publish({ masterName: this.#masterName, outageMs } satisfies WritesResumedMessage)
  }

  #reset(): void {
    this.#clients.clear()
    this.#reported.clear()
    this.#since = Number.POSITIVE_INFINITY
    this.#succeededAt = undefined
  }
}
