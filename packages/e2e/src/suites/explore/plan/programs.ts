import { Random } from '../../../base/random.js'
import type { WorkerName } from '../../../base/worker-names.js'
import { STOPS, stopsClock } from '../../../faults/fault.js'
import { ELECTION_MS } from './draw-lossy.js'
import type { Plan, Step } from './plan.js'

const VISITING: readonly (readonly WorkerName[])[] = [
  ['queues'],
  ['queues'],
  ['queues', 'reader'],
  ['set', 'reader'],
  ['own-writes', 'multi'],
  ['incr', 'streams'],
]

/** Replaces the faults by one script that outlasts the failover of any master that runs it. */
const withStall = (random: Random, plan: Plan): Plan => {
  const atMs = random.between(200, 1200)
  const forMs = plan.cluster.downAfterMs + ELECTION_MS + random.between(0, 3500)
  return { ...plan, steps: [{ atMs, fault: { kind: 'slow-script', forMs } }], lastsMs: atMs + 2 * forMs }
}

/** A process starts shortly before one of the faults or during it, and stops by the end of that round. */
const drawVisit = (random: Random, { steps, lastsMs }: Plan): Step => {
  const { atMs: faultMs } = random.pick(steps.filter(({ fault }) => !stopsClock(fault)))
  const stopsMs = steps.filter(({ fault }) => stopsClock(fault)).map(({ atMs }) => atMs)
  const fromMs = stopsMs.findLast((ms) => ms <= faultMs) ?? 0
  const untilMs = stopsMs.find((ms) => ms > faultMs) ?? lastsMs
  const earlyMs = Math.max(fromMs, faultMs - random.between(0, 300))
  const atMs = random.chance(0.4) ? earlyMs : random.between(faultMs, Math.max(faultMs, untilMs - 1))
  const forMs = random.pick([random.between(0, 500), random.between(0, untilMs - atMs), untilMs - atMs])
  const lagMs = random.between(0, 10)
  return { atMs, fault: { kind: 'visit', workers: random.pick(VISITING), forMs, stop: random.pick(STOPS), lagMs } }
}

/** Adds what programs do to a simulated durable plan: they only read, stall their master, and start and stop during faults. */
export const withPrograms = (drawn: Plan): Plan => {
  const random = new Random(drawn.seed ^ 0x5bd1e995)
  const plan = drawn.class === 'single' && random.chance(0.12) ? withStall(random, drawn) : drawn
  const { traffic } = plan
  const count = plan.class === 'isolated' ? 2 : random.pick([0, 1, 1, 2])
  const visits = Array.from({ length: plan.steps.some(({ fault }) => !stopsClock(fault)) ? count : 0 }, () =>
    drawVisit(random, plan),
  )
  return {
    ...plan,
    ...(traffic && random.chance(0.6) && { traffic: { ...traffic, workers: [...traffic.workers, 'reader'] } }),
    steps: [...plan.steps, ...visits].sort((one, other) => one.atMs - other.atMs),
  }
}
