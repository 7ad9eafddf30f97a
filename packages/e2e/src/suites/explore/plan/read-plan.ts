import * as v from 'valibot'
import { exactly, type Fields, integer, readJson, refuseProblems, validate } from '../../../base/json-file.js'
import { WORKER_NAMES } from '../../../base/worker-names.js'
import { ACTIVITIES } from '../../../clusters/activity.js'
import {
  durationOf,
  FAILOVER_STEPS,
  type Fault,
  type FaultKind,
  type FaultOf,
  needsHooks,
  STOPS,
  stopsClock,
} from '../../../faults/fault.js'
import { TRIGGER_EVENTS, type Trigger } from '../../../faults/triggers.js'
import { ALL_CLASSES, type ClusterSettings, type TrafficSettings } from '../../../recording/format.js'
import { CLIENT, CLUSTER, MAX_TIMER_MS } from '../../../recording/schemas.js'
import type { Plan, Step } from './plan.js'

/** The runner is killed after this long. */
const LONGEST_PLAN_MS = 240_000
/** The client's journal has to hold every write of a schedule. */
const LARGEST_BATCH = 300_000

/** Each visitor takes one of the 16 databases. */
const MAX_VISITS = 15

/** The databases share their channels, and a pool has no method but `close()` to stop it. */
const VISITING_WORKERS = WORKER_NAMES.filter((name) => name !== 'messages' && name !== 'watch')

const milliseconds = (max: number): v.GenericSchema => v.pipe(v.number(), v.minValue(0), v.maxValue(max))

const numbered = (prefix: string, length: number): string[] =>
  Array.from({ length }, (_, index) => `${prefix}-${index}`)

const faultIn = (cluster: ClusterSettings): v.GenericSchema => {
  const replicas = numbered('replica', cluster.replicas)
  const sentinels = numbered('sentinel', cluster.sentinels)
  const servers = ['master', 'former', 'candidate', 'leader', ...replicas, ...sentinels]
  const sentinel = v.picklist(sentinels)
  const target = v.picklist(servers)
  const end = v.picklist(['client', ...servers])
  const forMs = milliseconds(MAX_TIMER_MS)
  const withScripts = v.nullish(v.boolean())
  const kinds: { readonly [Kind in FaultKind]: Fields<Omit<FaultOf<Kind>, 'kind'>> } = {
    failover: { by: sentinel },
    switchover: { by: v.picklist(['client', 'operator']) },
    kill: { target, signal: v.picklist(['SIGKILL', 'SIGTERM']), backAfterMs: forMs, withScripts },
    'kill-leader': { step: v.picklist(FAILOVER_STEPS), afterMs: forMs, backAfterMs: forMs, withScripts },
    'kill-scripts': { target, afterMs: forMs },
    'freeze-scripts': { target, afterMs: forMs, forMs },
    'delay-hook': { afterMs: forMs },
    'repeat-hook': { afterMs: forMs },
    freeze: { target: end, forMs },
    'lose-machine': { target, forMs },
    block: { forMs },
    busy: { turnsMs: v.array(milliseconds(LONGEST_PLAN_MS)) },
    'slow-script': { forMs: milliseconds(LONGEST_PLAN_MS) },
    batch: { writes: integer(1, LARGEST_BATCH), as: v.picklist(['commands', 'pipeline', 'transaction']) },
    visit: {
      workers: v.array(v.picklist(VISITING_WORKERS)),
      forMs,
      stop: v.picklist(STOPS),
      lagMs: milliseconds(1000),
    },
    settle: {},
    begin: { activity: v.picklist(ACTIVITIES), target: v.picklist(replicas) },
    cut: {
      one: end,
      other: v.picklist(['client', 'everybody', 'servers', 'replicas', ...servers]),
      how: v.picklist(['drop', 'reset']),
      forMs,
    },
    delay: { one: end, other: end, ms: forMs, forMs },
    reset: { one: end, other: end },
    blackhole: { one: end, other: end, forMs },
    set: { target, name: v.string(), value: v.string(), forMs },
    'fail-disk': { target, forMs },
    disconnect: { target },
    script: { target },
    'reset-sentinel': { sentinel },
    'forget-master': { sentinel, forMs },
    'set-sentinels': {
      name: v.picklist(['quorum', 'down-after-milliseconds']),
      value: integer(1, MAX_TIMER_MS),
      forMs,
    },
    'crash-leader': {},
    raise: { target: v.picklist(replicas) },
    'rotate-password': {},
    lie: { what: v.picklist(['another-master', 'high-epoch', 'flood']), forMs },
  }
  return v.variant(
    'kind',
    Object.entries(kinds).map(([kind, fields]) => v.strictObject({ ...fields, kind: v.literal(kind) })),
  )
}

const TRIGGER = v.nullish(
  exactly<Trigger>({ event: v.picklist(TRIGGER_EVENTS), afterMs: milliseconds(LONGEST_PLAN_MS) }),
)

const planOn = (cluster: ClusterSettings): v.GenericSchema =>
  exactly<Plan>({
    seed: integer(0, Number.MAX_SAFE_INTEGER),
    class: v.picklist(ALL_CLASSES),
    client: CLIENT,
    finds: v.picklist(['sentinels', 'service']),
    cluster: CLUSTER,
    traffic: v.nullish(
      exactly<TrafficSettings>({ workers: v.array(v.picklist(WORKER_NAMES)), calmRestMs: milliseconds(10_000) }),
    ),
    steps: v.array(
      exactly<Step>({
        atMs: milliseconds(LONGEST_PLAN_MS),
        fault: faultIn(cluster),
        startsAt: TRIGGER,
        endsAt: TRIGGER,
      }),
    ),
    lastsMs: milliseconds(LONGEST_PLAN_MS),
  })

/** Nothing interrupts the client's computation or its script. */
const canEndEarly = (fault: Fault): boolean =>
  durationOf(fault) > 0 && fault.kind !== 'block' && fault.kind !== 'slow-script'

/** Finds steps that are well-formed but would not be played as written, or that break a precondition of the client's options. */
const contradictions = ({ steps, lastsMs, client, cluster }: Plan): readonly string[] =>
  steps.flatMap(({ atMs, fault, startsAt, endsAt }, index) => [
    ...(startsAt && stopsClock(fault) ? [`steps[${index}].startsAt has no effect on ${fault.kind}: remove it`] : []),
    ...(endsAt && !canEndEarly(fault) ? [`steps[${index}].endsAt has no effect on ${fault.kind}: remove it`] : []),
    ...(atMs < (steps[index - 1]?.atMs ?? 0)
      ? [`steps[${index}].atMs is before the previous step: order the steps by time`]
      : []),
    ...(atMs > lastsMs ? [`steps[${index}].atMs is after the end of the plan: raise lastsMs`] : []),
    ...('one' in fault && fault.one === fault.other
      ? [`steps[${index}].fault has ${fault.one} at both ends of a link`]
      : []),
    ...(needsHooks(fault) && !cluster.hooks
      ? [`steps[${index}].fault needs the server scripts: set cluster.hooks`]
      : []),
    ...(fault.kind === 'begin' && !cluster.slowData
      ? [`steps[${index}].fault would be over at once: set cluster.slowData`]
      : []),
    ...(fault.kind === 'visit' && !client.durable
      ? [`steps[${index}].fault is checked only for durable clients: set client.durable`]
      : []),
    ...(client.durable && !cluster.persists && fault.kind === 'kill' && !/^(sentinel|leader)/.test(fault.target)
      ? [`steps[${index}].fault restarts a data node empty, which no durable write survives: set cluster.persists`]
      : []),
  ])

/** Returns a value as a plan, or throws `OPTIONS_INVALID` with what is wrong in it. */
export const checkPlan = (value: unknown, where: string): Plan => {
  // The size of the cluster decides which targets exist, so it is checked first.
  const { cluster } = validate<Pick<Plan, 'cluster'>>(value, v.object({ cluster: CLUSTER }), where)
  const plan = validate<Plan>(value, planOn(cluster), where)
  const ofDisk = cluster.slowDisk && !cluster.persists ? ['cluster.slowDisk has no effect: set cluster.persists'] : []
  const ofData = cluster.slowData && !cluster.persists ? ['cluster.slowData needs an AOF: set cluster.persists'] : []
  const ofTraffic = plan.traffic?.workers.length === 0 ? ['traffic.workers is empty, so nothing would be checked'] : []
  const visits = plan.steps.filter(({ fault }) => fault.kind === 'visit').length
  const ofVisits = visits > MAX_VISITS ? [`steps has ${visits} visits: keep at most ${MAX_VISITS}`] : []
  refuseProblems([...ofDisk, ...ofData, ...ofTraffic, ...ofVisits, ...contradictions(plan)], where)
  return plan
}

/** Reads a plan file, which a user may have edited. */
export const readPlan = async (file: string): Promise<Plan> => checkPlan(await readJson(file), file)
