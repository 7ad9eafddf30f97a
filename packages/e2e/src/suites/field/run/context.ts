import { until } from '../../../base/wait.js'
import type { LocalCluster } from '../../../clusters/local/cluster.js'
import type { Resolver } from '../../../clusters/local/network/resolver.js'
import type { ClientPlace } from '../../../clusters/network.js'
import type { EvidenceLog } from '../../../recording/evidence-log.js'
import type { NetworkProfile } from '../networks.js'
import type { Role } from '../record.js'
import type { AppProcess } from './app-process.js'

/** The cluster and the application that all rounds share. */
export interface FieldContext {
  readonly cluster: LocalCluster
  readonly resolver: Resolver
  readonly network: NetworkProfile
  /** All processes of the application share it, so each fault hits the client and the baseline alike. */
  readonly place: ClientPlace
  readonly apps: Readonly<Record<Role, AppProcess>>
  readonly log: EvidenceLog
  readonly signal: AbortSignal
}

/** Waits until the observations satisfy a condition. A timeout is no error here, because the checks report what is missing. */
export const observeUntil = async (
  { apps, signal }: FieldContext,
  isDone: () => boolean,
  limitMs: number,
): Promise<void> => {
  const deadline = performance.now() + limitMs
  const look = async (): Promise<true | undefined> => {
    await Promise.all(Object.values(apps).map((app) => app.read()))
    return isDone() || performance.now() >= deadline || undefined
  }
  await until(look, { timeoutMs: 2 * limitMs, everyMs: 500, what: "the application's observations", signal })
}
