import type { Activity } from '../../../../src/clusters/activity.js'
import { DEFAULT_CLIENT } from '../../../../src/recording/client-options.js'
import type { Plan, Step } from '../../../../src/suites/explore/plan/plan.js'
import { DOWN_AFTER_MS, type Trial } from './rows.js'

export const CLIENTS = ['nonDurable', 'durable'] as const

/** The steps follow this long after the faults that prepare them. */
const LEAD_MS = 1000

/** A master without an append-only file takes a snapshot first, which is too old for any row when the fault comes. */
const SNAPSHOT = { kind: 'set', target: 'master', name: 'save', value: '1 1', forMs: 1500 } as const

/** With slow data, writes may have to wait for this long for a load, a resync and a rewrite. */
const SLOW_DATA_MS = 25_000

/** The plan of a trial on the recommended servers. With `during`, they have slow data, and the faults hit that activity. */
export const planOf = (trial: Trial, client: (typeof CLIENTS)[number], during?: Activity): Plan => {
  const begin: Step[] = during ? [{ atMs: 0, fault: { kind: 'begin', activity: during, target: 'replica-0' } }] : []
  const hasAof = during !== undefined || trial.cluster?.persists !== false
  const before = hasAof ? (trial.before ?? []) : [SNAPSHOT]
  const leadMs = hasAof ? LEAD_MS : 2 * SNAPSHOT.forMs
  const startMs = during && before.length === 0 ? 0 : leadMs
  return {
    seed: 0,
    class: trial.class ?? 'single',
    client: client === 'durable' ? { ...DEFAULT_CLIENT, resend: 'once', durable: true } : DEFAULT_CLIENT,
    finds: 'sentinels',
    cluster: {
      replicas: 2,
      sentinels: 3,
      downAfterMs: DOWN_AFTER_MS,
      failoverTimeoutMs: 10_000,
      minReplicasToWrite: 1,
      hooks: true,
      persists: true,
      ...trial.cluster,
      ...(during && { slowData: true, persists: true }),
    },
    // The rests leave the processor to the server scripts. With slow data, every write also makes the loads longer.
    traffic: { workers: ['set', 'incr'], calmRestMs: during ? 100 : 20 },
    steps: [
      ...begin,
      ...before.map((fault) => ({ atMs: 0, fault })),
      ...trial.steps.map((step) => ({ ...step, atMs: startMs + step.atMs })),
    ],
    lastsMs: startMs + trial.resumesMs + (during ? SLOW_DATA_MS : 0),
  }
}
