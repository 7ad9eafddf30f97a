import type { Random } from '../../../base/random.js'
import type { End, Fault } from '../../../faults/fault.js'
import { TRIGGER_EVENTS, type Trigger } from '../../../faults/triggers.js'
import type { ClusterSettings } from '../../../recording/format.js'
import type { Step } from './plan.js'

type Draw = (random: Random, cluster: ClusterSettings) => readonly Omit<Step, 'atMs'>[]

/** A fault that ends at a step of the failover lasts at most this long, in case the election fails. */
const OUTAGE_MS = 5000

/** The promotion changes the most, so it is drawn more often than the other steps. */
export const drawTrigger = (random: Random): Trigger => ({
  event: random.chance(0.3) ? '+failover-state-wait-promotion' : random.pick(TRIGGER_EVENTS),
  afterMs: random.pick([0, random.between(1, 10), random.between(10, 100), random.between(100, 600)]),
})

const planned: Draw = (random, { sentinels }) => [
  {
    fault: random.pick<Fault>([
      { kind: 'failover', by: `sentinel-${random.between(0, sentinels - 1)}` },
      { kind: 'switchover', by: random.pick(['client', 'operator']) },
    ]),
  },
]

/** As under the supervisor, the master restarts only when it has been replaced. */
const crash: Draw = (random) => [
  {
    fault: { kind: 'kill', target: 'master', signal: 'SIGKILL', backAfterMs: OUTAGE_MS },
    endsAt: { event: '+switch-master', afterMs: random.between(100, 1000) },
  },
]

const silence: Draw = (random) => [
  {
    fault: random.pick<Fault>([
      { kind: 'freeze', target: 'master', forMs: OUTAGE_MS },
      { kind: 'cut', one: 'master', other: random.pick(['everybody', 'servers']), how: 'drop', forMs: OUTAGE_MS },
    ]),
    endsAt: drawTrigger(random),
  },
]

/** The client and the master lose all replicas and most sentinels. The links recover at different times, as TCP's retransmissions do. */
const partition: Draw = (random, { replicas, sentinels }) => {
  const near: readonly End[] = random.chance(0.5) ? ['master', 'client'] : ['master', 'client', 'sentinel-0']
  const far = [
    ...Array.from({ length: replicas }, (_, index) => `replica-${index}` as const),
    ...Array.from({ length: sentinels }, (_, index) => `sentinel-${index}` as const),
  ].filter((server) => !near.includes(server))
  const { event, afterMs } = drawTrigger(random)
  const spreadMs = random.pick([0, 200, 400])
  return near.flatMap((one) =>
    far.map((other) => ({
      fault: { kind: 'cut', one, other, how: 'drop', forMs: OUTAGE_MS },
      endsAt: { event, afterMs: afterMs + random.between(0, spreadMs) },
    })),
  )
}

const drawStall = (random: Random): Omit<Step, 'atMs'> => ({
  fault: random.pick<Fault>([
    { kind: 'block', forMs: random.pick([random.between(30, 100), random.between(100, 1200)]) },
    { kind: 'freeze', target: 'client', forMs: random.between(30, 1200) },
  ]),
  startsAt: drawTrigger(random),
})

/** One fault from the table of guarantees, which ends at a step of its failover. The client may stall at other steps. */
export const drawSingleSteps = (random: Random, cluster: ClusterSettings): readonly Step[] => {
  const atMs = random.between(200, 1200)
  const stalls = Array.from({ length: random.pick([0, 0, 1, 3]) }, () => drawStall(random))
  const fault = random.pick([planned, planned, crash, silence, partition])(random, cluster)
  return [...stalls, ...fault].map((step) => ({ atMs, ...step }))
}
