import type { LocalCluster } from '@switchmaster/e2e'
import type { Screen } from '@switchmaster/e2e/internal'

/** Where the demo plays. */
export interface Stage {
  readonly cluster: LocalCluster
  readonly screen: Screen
  /** Whether the terminal shows more than ASCII. */
  readonly unicode: boolean
  /** Cuts every observation short, in milliseconds. */
  readonly observeAtMostMs: number
  readonly signal: AbortSignal
}
