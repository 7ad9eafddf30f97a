import { type Address, formatAddress } from '../base/address.js'
import { within } from '../base/within.js'
import type { TopologyConnector } from '../connection/connector.js'
import type { MasterWatch } from '../topology/master-watch.js'
import type { SelfReport } from './replicas.js'

/** Sentinel reads a replica's priority this often too. */
export const USUAL_AGE_MS = 10_000
/** A replica may have restarted with another run ID, so a write that waits has it asked again sooner. */
export const URGENT_AGE_MS = 1000

const REPLY_TIMEOUT_MS = 1000

/** Addresses change in Kubernetes, so those that are no longer asked for are dropped. */
const KEEP_MS = 60_000

interface Entry {
  report: SelfReport | undefined
  readonly askedAt: number
}

/** The clients of one master share the answers, so that a pool does not ask once for each connection. */
const entriesByWatch = new WeakMap<MasterWatch, Map<string, Entry>>()

const ask = async (connector: TopologyConnector, announced: Address): Promise<SelfReport> => {
  const { watcher, watch, settings } = connector.access
  return within({ clock: settings.clock, ms: watch.withLatency(REPLY_TIMEOUT_MS) }, async (signal) => {
    const interview = await connector.interview(watcher.translate(announced), signal)
    const { runId, replication } = await interview.askRoleAndIdentity(signal).finally(interview.end)
    return { runId, priority: replication?.priority }
  })
}

/**
 * What a replica last said of itself; `undefined` until the first attempt to ask it has ended. An answer that is older than
 * `maxAgeMs` is renewed in the background.
 */
export const selfReportOf = (
  connector: TopologyConnector,
  announced: Address,
  maxAgeMs: number,
): SelfReport | undefined => {
  const entries = entriesByWatch.get(connector.watch) ?? new Map<string, Entry>()
  const [key, now] = [formatAddress(announced), connector.access.settings.clock.now()]
  const last = entries.get(key)
  if (last && now - last.askedAt < maxAgeMs) return last.report
  for (const [other, { askedAt }] of entries) if (now - askedAt >= KEEP_MS) entries.delete(other)
  const entry: Entry = { report: entries.get(key)?.report, askedAt: now }
  entriesByWatch.set(connector.watch, entries.set(key, entry))
  ask(connector, announced).then(
    (report) => {
      entry.report = report
    },
    () => {
      // A replica that has stopped answering is still the server that it was.
      const current = entries.get(key) ?? entry
      current.report ??= { runId: undefined, priority: undefined }
    },
  )
  return entry.report
}
