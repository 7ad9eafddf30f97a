import { type Address, formatAddress } from '../base/address.js'
import { within } from '../base/within.js'
import { askOnce } from '../server/role.js'
import type { MonitorParts, NodeClient } from './parts.js'
import type { SelfReport } from './replicas.js'

/** Sentinel reads a replica's priority this often too. */
const USUAL_AGE_MS = 10_000
/** A replica may have restarted with another run ID, so a write that waits has it asked again sooner. */
const URGENT_AGE_MS = 1000

const REPLY_TIMEOUT_MS = 1000

/** Addresses change in Kubernetes, so those that are no longer asked for are dropped. */
const KEEP_MS = 60_000

interface Entry {
  report: SelfReport | undefined
  readonly askedAt: number
}

/** What the replicas have said of themselves. Clients share the answers, so that a pool does not ask once for each connection. */
export class SelfReports {
  readonly #parts: MonitorParts
  readonly #entries = new Map<string, Entry>()

  constructor(parts: MonitorParts) {
    this.#parts = parts
  }

  /** Returns `undefined` until the first attempt to ask the replica has ended. An old answer is renewed in the background. */
  of(announced: Address, client: NodeClient, isUrgent: boolean): SelfReport | undefined {
    const { clock, withLatency, translate } = this.#parts
    const [entries, key, now] = [this.#entries, formatAddress(announced), clock.now()]
    const last = entries.get(key)
    if (last && now - last.askedAt < (isUrgent ? URGENT_AGE_MS : USUAL_AGE_MS)) return last.report
    for (const [other, { askedAt }] of entries) if (now - askedAt >= KEEP_MS) entries.delete(other)
    const entry: Entry = { report: entries.get(key)?.report, askedAt: now }
    entries.set(key, entry)
    within({ clock, ms: withLatency(REPLY_TIMEOUT_MS) }, async (signal) =>
      askOnce(client, translate(announced), signal),
    ).then(
      ({ runId, replication }) => {
        entry.report = { runId, priority: replication?.priority }
      },
      () => {
        // A replica that has stopped answering is still the server that it was.
        const current = entries.get(key) ?? entry
        current.report ??= { runId: undefined, priority: undefined }
      },
    )
    return entry.report
  }
}
