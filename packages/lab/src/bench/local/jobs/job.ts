import type { Sample } from '../../benchmark.js'
import type { ScenarioSet } from '../../common-options.js'
import type { FaultResult } from '../faults/measure-fault.js'
import { FAULT_KINDS, type FaultKind } from '../faults/scenarios.js'
import { MACHINE_KINDS, type MachineKind } from '../lost-machine/scenarios.js'
import type { ResultTable } from '../measuring/result-table.js'
import type { ThroughputCase } from '../speed/throughput.js'
import type { Selection } from '../speed/throughput-rows.js'

const OTHER_KINDS = [
  'held',
  'messages',
  'scaling',
  'frozen-sentinel',
  'connections',
  'reads',
  'staleness',
  'replica-kill',
  'throughput',
  'latency',
  'pending-memory',
  'loss-cost',
  'fleet',
  'exactly-once',
  'mixed',
  'service',
  'cache',
  'cached-service',
  'import',
  'memory',
  'full-size',
] as const
export type Kind = FaultKind | MachineKind | (typeof OTHER_KINDS)[number]

/** What can be measured. */
export const KINDS: readonly Kind[] = [...FAULT_KINDS, ...MACHINE_KINDS, ...OTHER_KINDS]

/** The faults of the README's table, with their names in the pages. */
export const RECOMMENDED_FAULTS: ReadonlyMap<Kind, string> = new Map([
  ['planned-recommended', 'Planned failover'],
  ['kill-recommended', 'Crash'],
  ['kill-lagging-recommended', 'Crash with lag'],
  ['partition-recommended', 'Partition'],
  ['machine-recommended', 'Lost machine'],
])

/** The scenarios of docs/benchmarks.md. Each set has its own result file, so that it can be measured alone. */
export const SETS: Readonly<Record<SetName, ScenarioSet<Kind>>> = {
  recommended: { file: 'docs/benchmarks/recommended.json', kinds: [...RECOMMENDED_FAULTS.keys()] },
  hook: { file: 'docs/benchmarks/hook.json', kinds: ['planned-scripts'] },
  plain: { file: 'docs/benchmarks/plain.json', kinds: ['planned', 'kill'] },
  speed: { file: 'docs/benchmarks/speed.json', kinds: ['throughput', 'latency', 'pending-memory', 'import', 'memory'] },
  overhead: { file: 'docs/benchmarks/overhead.json', kinds: ['loss-cost', 'fleet'] },
  durable: { file: 'docs/benchmarks/durable.json', kinds: ['exactly-once', 'mixed'] },
  service: { file: 'docs/benchmarks/service.json', kinds: ['service'] },
  caching: { file: 'docs/benchmarks/caching.json', kinds: ['cache', 'cached-service'] },
  'full-size': { file: 'docs/benchmarks/full-size.json', kinds: ['full-size'] },
  'lost-machine': { file: 'docs/benchmarks/lost-machine.json', kinds: ['machine-idle', 'machine-busy'] },
  'ten-masters': { file: 'docs/benchmarks/ten-masters.json', kinds: ['ten-masters-scripts', 'ten-masters-plain'] },
}

export type SetName =
  | 'recommended'
  | 'hook'
  | 'plain'
  | 'speed'
  | 'overhead'
  | 'durable'
  | 'service'
  | 'caching'
  | 'full-size'
  | 'lost-machine'
  | 'ten-masters'

/** Further names for `--only`, which have no result file. */
export const GROUPS: Readonly<Record<string, Pick<ScenarioSet<Kind>, 'kinds'>>> = {
  published: { kinds: Object.values(SETS).flatMap(({ kinds }) => kinds.filter((kind) => kind !== 'full-size')) },
  losses: { kinds: FAULT_KINDS.filter((kind) => /^(kill-lagging|partition(-long)?)(-min-replicas)?$/.test(kind)) },
  scripts: { kinds: FAULT_KINDS.filter((kind) => kind.endsWith('-scripts')) },
}

/** One piece of work for a process of its own. */
export interface Job extends Selection {
  readonly kind: Kind
  /** The clients to measure: one after the other, or at the same time where they do not disturb each other. */
  readonly clients: readonly string[]
  /** The number of the run, from 0: what is varied from run to run goes by it. */
  readonly run: number
  /** How often each client is measured in each case, where the clients take turns. */
  readonly rounds?: number
}

/** What was measured. */
export interface Measurements extends Partial<FaultResult> {
  readonly samples: readonly Sample[]
  readonly throughput?: readonly ThroughputCase[]
  readonly table?: ResultTable
}

/** What came out of a job. */
export interface JobResult extends Measurements {
  /** Rejections that a client has left to nobody. */
  readonly unhandledRejections: number
}
