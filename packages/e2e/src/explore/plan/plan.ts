import type { ClientOptions, ClusterSettings, ScheduleClass } from '../record.js'
import type { Fault } from './fault.js'

/** The classes in the order in which seeds have them. */
export const CLASSES: readonly ScheduleClass[] = [
  'planned',
  'replicas',
  'crash',
  'network',
  'hostile',
  'healthy',
  'lossy',
  'isolated',
]

/** The class `scripts` exists only on a cluster with the server scripts. */
export const CLASSES_WITH_HOOKS: readonly ScheduleClass[] = [...CLASSES, 'scripts']

/** One fault, and when it is inflicted: milliseconds after the traffic has begun, not counting `settle` steps. */
export interface Step {
  readonly atMs: number
  readonly fault: Fault
}

/** Everything that a schedule decides beforehand: the same for the same seed. */
export interface Plan {
  readonly seed: number
  readonly class: ScheduleClass
  readonly client: ClientOptions
  /** What the client finds the sentinels by: a list of all, or the address of a Service that leads to one of them. */
  readonly finds: 'sentinels' | 'service'
  readonly cluster: ClusterSettings
  /** In the order of their times. */
  readonly steps: readonly Step[]
  /** From then on nothing new goes wrong, and what is still broken is mended. */
  readonly lastsMs: number
}
