import type { Fault } from '../../../faults/fault.js'
import type { Trigger } from '../../../faults/triggers.js'
import type { ClientOptions, ClusterSettings, ScheduleClass, TrafficSettings } from '../../../recording/format.js'

/** One fault, and when it is injected: milliseconds after the traffic has begun, not counting `settle` and `begin` steps. */
export interface Step {
  readonly atMs: number
  readonly fault: Fault
  /** From `atMs` on, the fault waits for this moment. It is left out if the moment does not come. */
  readonly startsAt?: Trigger
  /** The fault ends at this moment, unless it is over by then. */
  readonly endsAt?: Trigger
}

/** Everything that a schedule decides beforehand: the same for the same seed. */
export interface Plan {
  readonly seed: number
  readonly class: ScheduleClass
  readonly client: ClientOptions
  /** What the client finds the sentinels by: a list of all, or the address of a Service that leads to one of them. */
  readonly finds: 'sentinels' | 'service'
  readonly cluster: ClusterSettings
  /** Without this, the default workers run at their full rate. */
  readonly traffic?: TrafficSettings
  /** In the order of their times. */
  readonly steps: readonly Step[]
  /** From then on nothing new goes wrong, and what is still broken is healed. */
  readonly lastsMs: number
}
