import type { Benchmark, Goal, Metric } from '../../benchmark.js'
import { HELD } from '../faults/held-writes.js'
import { FAULT_KINDS, scenarioOf } from '../faults/scenarios.js'
import { SIZED_SCENARIOS } from '../full-size/full-size.js'
import { DOWNTIME_GOAL, MACHINE_KINDS, MACHINE_SCENARIOS } from '../lost-machine/scenarios.js'
import { READERS, READS } from '../replica-reads/read-throughput.js'
import { MAX_LAG_MS, REPLICATION_DELAYS_MS } from '../replica-reads/staleness.js'
import { CROWD } from '../sentinels/connections.js'
import { FENCED, NONDURABLE, OURS } from '../setup/clients.js'
import { DOWN_AFTER_MS, SENTINELS } from '../setup/cluster.js'
import { ENTRIES } from '../speed/import-cost.js'
import { SCALING_PATHS, SCALING_SIZES } from '../speed/scaling.js'

const NONE: Goal = { worst: 0 }
const WITHIN_LEASE: Goal = { worst: 300 }
const AFTER_PROMOTION: Goal = { median: 10, worst: 50 }

/** What a fault costs. A scenario has only those that apply to its fault. */
const IMPACTS: readonly Metric[] = [
  { name: 'lost', title: 'acknowledged writes lost', unit: 'count' },
  { name: 'span', title: 'time from the first to the last acknowledgement of a lost write', unit: 'ms' },
  { name: 'repeated', title: 'writes executed twice', unit: 'count' },
  { name: 'errors', title: 'rejected writes', unit: 'count' },
  { name: 'downtime', title: 'longest time without an acknowledged write that was kept', unit: 'ms' },
  { name: 'gap', title: 'longest time without an acknowledged write', unit: 'ms' },
  { name: 'recovery', title: 'time until there are three complete copies', unit: 'ms' },
  { name: 'elections', title: 'failed elections', unit: 'count' },
  { name: 'rate', title: 'writes in the second before the fault', unit: 'count' },
  { name: 'first-ack', title: 'time from the promotion to the first write acknowledged by the new master', unit: 'ms' },
  { name: 'uncertain', title: 'uncertain writes', unit: 'count' },
  { name: 'uncertain-each', title: 'most uncertain writes of one writer', unit: 'count' },
  { name: 'stale', title: 'writes acknowledged by the old master after it resumes', unit: 'count' },
  { name: 'lost-after', title: 'lost writes acknowledged more than down-after after its start', unit: 'count' },
]

const FAULT_GOALS: Readonly<Record<string, Goal>> = {
  'planned-scripts-lost': NONE,
  'planned-scripts-downtime': { median: 250 },
  'kill-scripts-downtime': { median: 500 },
  'kill-supervisor-scripts-downtime': { median: DOWN_AFTER_MS + 600 },
  'leader-killed-scripts-lost': NONE,
  'leader-killed-scripts-downtime': { worst: 18_000 },
  'machine-idle-downtime': DOWNTIME_GOAL,
  'machine-busy-downtime': DOWNTIME_GOAL,
  'crash-2000mb-downtime': { median: 1_500 },
  'rolling-restart-2000mb-lost': NONE,
  'rolling-restart-2000mb-errors': NONE,
  ...Object.fromEntries(MACHINE_KINDS.map((kind) => [`${kind}-lost`, NONE])),
  'planned-lost': NONE,
  'planned-gap': { worst: 150 },
  'planned-min-replicas-lost': NONE,
  'switchover-lost': NONE,
  'switchover-min-replicas-lost': NONE,
  'kill-first-ack': AFTER_PROMOTION,
  'kill-uncertain-each': { worst: 1 },
  'pause-first-ack': AFTER_PROMOTION,
  'pause-stale': NONE,
  'kill-lagging-lost': NONE,
  'kill-lagging-min-replicas-lost': NONE,
  'partition-span': WITHIN_LEASE,
  'partition-lost-after': NONE,
  'partition-long-span': WITHIN_LEASE,
  'partition-with-replica-span': WITHIN_LEASE,
  'partition-min-replicas-span': WITHIN_LEASE,
  'partition-long-min-replicas-span': WITHIN_LEASE,
}

const metricsOfFault = (fault: string, title: string): readonly Metric[] =>
  IMPACTS.map((impact): Metric => {
    const name = `${fault}-${impact.name}`
    const goal = FAULT_GOALS[name]
    return { ...impact, name, title: `${title}: ${impact.title}`, ...(goal && { goal }) }
  })

const METRICS: readonly Metric[] = [
  ...FAULT_KINDS.flatMap((kind) => metricsOfFault(kind, scenarioOf(kind).title)),
  ...MACHINE_KINDS.flatMap((kind) =>
    metricsOfFault(kind, `Machine lost (${MACHINE_SCENARIOS[kind].title.toLowerCase()})`),
  ),
  ...SIZED_SCENARIOS.flatMap(({ name, fault, size }) => metricsOfFault(name, `${fault.title}, ${size.label}`)),
  {
    name: 'messages-delay',
    title: 'Planned failover, scripts: longest delay of a message',
    unit: 'ms',
    goal: { worst: 600 },
  },
  { name: 'messages-missing', title: 'Planned failover, scripts: missing messages', unit: 'count', goal: NONE },
  {
    name: 'held',
    title: `${HELD} writes held during a failover: time from the promotion to the last reply`,
    unit: 'ms',
    goal: { worst: 50 },
  },
  ...Object.entries(SCALING_PATHS).flatMap(([path, title]): Metric[] => [
    ...SCALING_SIZES.map(
      (size): Metric => ({
        name: `scaling-${path}-${size}`,
        title: `${title}, ${size} commands: CPU time`,
        unit: 'ms',
      }),
    ),
    {
      name: `scaling-${path}`,
      title: `${title}: CPU time ratio for 10 times as many commands`,
      unit: 'times',
      goal: { median: 15 },
    },
  ]),
  {
    name: 'frozen-sentinel',
    title: 'first listed sentinel frozen: time to the first acknowledged write',
    unit: 'ms',
    goal: { worst: 500 },
  },
  {
    name: 'connections',
    title: `connections to the ${SENTINELS} sentinels with ${CROWD} clients in one process`,
    unit: 'count',
    goal: { worst: SENTINELS },
  },
  ...[1, 2, 3].map(
    (nodes): Metric => ({
      name: `reads-${nodes}`,
      title: `time for ${READS} reads from ${nodes} of 3 nodes at 0.1 CPU each (${READERS.processes} processes, ${READERS.callers} callers each)`,
      unit: 'ms',
    }),
  ),
  ...REPLICATION_DELAYS_MS.map(
    (ms): Metric => ({
      name: `stale-${ms}`,
      title: `replication lag of ${ms} ms: age of the oldest data read (switchmaster: maxLagMs ${MAX_LAG_MS})`,
      unit: 'ms',
      goal: { worst: 150 },
    }),
  ),
  {
    name: 'replica-kill-p99',
    title: 'kill -9 of a replica: p99 read latency in the next second',
    unit: 'ms',
    goal: { worst: 50 },
  },
  { name: 'replica-kill-worst', title: 'kill -9 of a replica: maximum read latency in the next second', unit: 'ms' },
  { name: 'replica-kill-failed', title: 'kill -9 of a replica: failed reads', unit: 'count', goal: NONE },
  { name: 'memory-heap', title: 'process with one client: heap', unit: 'bytes' },
  { name: 'memory-rss', title: 'process with one client: resident memory', unit: 'bytes' },
  { name: 'import', title: 'import: CPU time', unit: 'ms' },
  ...ENTRIES.flatMap(({ name, from }): Metric[] => [
    {
      name: `import-${name}`,
      title: `import of ${name} (${from}) and of its dependencies alone: CPU time`,
      unit: 'ms',
    },
    {
      name: `import-${name}-ratio`,
      title: `import of ${name}: CPU time relative to its dependencies alone`,
      unit: 'times',
      goal: { median: 1.5 },
    },
  ]),
]

/** Only one of our clients can meet these goals. The others apply with and without `durable`. */
const GOAL_CLIENTS: Readonly<Record<string, string>> = {
  ...Object.fromEntries(MACHINE_KINDS.map((kind) => [`${kind}-lost`, OURS])),
  'kill-lagging-lost': OURS,
  'kill-lagging-min-replicas-lost': OURS,
  'partition-long-span': FENCED,
}

const goalIsFor = ({ name }: Metric, client: string | undefined): boolean =>
  name in GOAL_CLIENTS ? client === GOAL_CLIENTS[name] : client === OURS || client === NONDURABLE

/** The clients beside each other, ours first. */
export const CLIENTS_COMPARED: Benchmark = { metrics: METRICS, first: [FENCED, OURS, NONDURABLE], goalIsFor }
