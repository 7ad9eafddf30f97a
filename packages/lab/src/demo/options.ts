import type { LocalCluster } from '@switchmaster/e2e'
import type { Screen } from '@switchmaster/e2e/internal'

export interface DemoOptions {
  readonly screen: Screen
  /** Whether the terminal shows more than ASCII. */
  readonly unicode: boolean
  /** The limit on the observation of each fault. */
  readonly observeAtMostMs: number
  readonly signal: AbortSignal
}

export interface RoundOptions extends DemoOptions {
  readonly cluster: LocalCluster
}
