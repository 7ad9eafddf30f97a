import type { Expectations } from '../../checks/writers/judge.js'
import type { LocalOptions } from '../../clusters/local/options.js'
import type { Schedule } from '../../faults/schedule.js'
import type { ScenarioFault } from './local/faults.js'

/** How a client is asked to write. */
export type Writes = 'plain' | 'durable'

/** One fault, or several, under traffic, and what is asked of a client that goes through it. Data alone. */
export interface Scenario extends Schedule<ScenarioFault> {
  /** What it is called on the command line. */
  readonly name: string
  /** What happens, as a sentence without its full stop. */
  readonly title: string
  /** What the cluster has that others have not. */
  readonly config?: NonNullable<LocalOptions['config']>
  /** Whether all servers have TLS. Default: `false`. */
  readonly tls?: boolean
  /** `durable`: a write counts once a replica holds it. Default: `plain`. */
  readonly writes?: Writes
  /** Limits are sums of the times that a failover is made of: see `budgets.ts`. */
  readonly expected: Expectations
}
