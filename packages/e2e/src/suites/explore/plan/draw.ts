import { Random } from '../../../base/random.js'
import { SHIPPED_DOWN_AFTER_MS } from '../../../clusters/local/server-scripts.js'
import { awaitsChoice, durationOf } from '../../../faults/fault.js'
import type { ClientOptions, ClusterSettings, ScheduleClass } from '../../../recording/format.js'
import { CLASSES } from '../../../recording/format.js'
import { drawHealthySteps } from './draw-healthy.js'
import { drawIsolatedSteps } from './draw-isolated.js'
import { drawLossySteps } from './draw-lossy.js'
import { drawScriptsSteps, SCRIPTS_ROUND_MS } from './draw-scripts.js'
import { drawSingleSteps } from './draw-single.js'
import { drawFault, type FaultyClass, MOVES, TROUBLES } from './faults-of-class.js'
import type { Plan, Step } from './plan.js'

/** When the last fault may begin. */
const LATEST_MS = 9_000

/** A master that runs a slow script or a large batch must not be taken for down. */
const HEALTHY_TIMEOUTS = { downAfterMs: 10_000, failoverTimeoutMs: 10_000 }

/** The settings of the shipped configuration files. */
const SHIPPED_SETTINGS = { downAfterMs: SHIPPED_DOWN_AFTER_MS, failoverTimeoutMs: 10_000, minReplicasToWrite: 1 }

const drawClient = (random: Random): ClientOptions => ({
  failover: {
    promote: random.chance(0.75) ? 'early' : 'confirmed',
    fence: random.chance(0.75) ? 'writes' : 'all',
    isolation: random.chance(0.7) ? 'lease' : random.pick(['serve', 'fence']),
  },
  resend: random.pick(['safe', 'safe', 'all', 'none']),
  joinWrites: random.chance(0.75),
  enableAutoPipelining: random.chance(0.25),
})

const drawCluster = (random: Random, kind: ScheduleClass): ClusterSettings => ({
  replicas: random.pick([2, 2, 3]),
  sentinels: random.pick([3, 3, 3, 5]),
  downAfterMs: random.pick([1000, 1000, 2000]),
  failoverTimeoutMs: random.pick([4000, 6000]),
  persists: kind === 'lossy' ? random.chance(0.75) : kind !== 'planned' && kind !== 'healthy',
  ...(kind === 'healthy' ? HEALTHY_TIMEOUTS : {}),
  // The scripts are tested on a disk that makes restarts lose data.
  ...(kind === 'scripts' ? { ...SHIPPED_SETTINGS, slowDisk: true } : {}),
  ...(kind === 'single' ? SHIPPED_SETTINGS : {}),
})

/** The pause before the next failover: mostly in the wake of the one before, now and then in the same second. */
const drawPause = (random: Random): number =>
  random.chance(0.15)
    ? random.between(0, 300)
    : random.chance(0.4)
      ? random.between(1000, 3000)
      : random.between(2000, 8000)

/** How long after a failover began trouble comes: at once, until the promotion, or in the wake. */
const drawLag = (random: Random): number =>
  random.pick([
    random.between(-100, 50),
    random.between(50, 300),
    random.between(100, 1300),
    random.between(1000, 8000),
  ])

const drawSteps = (random: Random, kind: FaultyClass, cluster: ClusterSettings): readonly Step[] => {
  const steps: Step[] = []
  const add = (atMs: number, fault: Step['fault']): void => {
    steps.push({ atMs: Math.min(Math.max(atMs, 0), LATEST_MS), fault })
  }
  let atMs = random.between(200, 800)
  const moves = random.pick([1, 2, 2, 3])
  for (let move = 0; move < moves; move++) {
    const troubles = Array.from({ length: random.pick([0, 1, 1, 2]) }, () => drawFault(random, TROUBLES[kind], cluster))
    // Whoever waits for the choice of a candidate has to be there before the failover is asked for.
    for (const trouble of troubles.filter(awaitsChoice)) add(atMs, trouble)
    add(atMs, drawFault(random, MOVES[kind], cluster))
    for (const trouble of troubles) if (!awaitsChoice(trouble)) add(atMs + drawLag(random), trouble)
    atMs += drawPause(random)
  }
  return steps.sort((a, b) => a.atMs - b.atMs)
}

const drawStepsOfClass = (random: Random, kind: ScheduleClass, cluster: ClusterSettings): readonly Step[] => {
  if (kind === 'healthy') return drawHealthySteps(random, cluster)
  if (kind === 'scripts') return drawScriptsSteps(random, cluster)
  if (kind === 'single') return drawSingleSteps(random, cluster)
  if (kind === 'lossy') return drawLossySteps(random, cluster)
  return kind === 'isolated' ? drawIsolatedSteps(random, cluster) : drawSteps(random, kind, cluster)
}

/** The class of a seed: they take turns, so that any run of seeds has all of them. */
export const classOf = (seed: number): ScheduleClass => CLASSES[seed % CLASSES.length] as ScheduleClass

/** With the server scripts, every third seed tests them, and the others keep their class. */
export const classWithHooksOf = (seed: number): ScheduleClass => (seed % 3 === 0 ? 'scripts' : classOf(seed))

/** `downAfterMs` replaces the drawn value before the faults are drawn, because their durations depend on it. */
export const drawPlanOfClass = (seed: number, kind: ScheduleClass, downAfterMs?: number): Plan => {
  const random = new Random(seed)
  const client = drawClient(random)
  const finds = random.chance(0.75) ? 'sentinels' : 'service'
  const cluster = { ...drawCluster(random, kind), ...(downAfterMs && { downAfterMs }) }
  const steps = drawStepsOfClass(random, kind, cluster)
  // A partition has to last until the master is replaced.
  const ends = ['lossy', 'isolated', 'single'].includes(kind)
    ? steps.map(({ atMs, fault }) => atMs + durationOf(fault))
    : []
  const tailMs = kind === 'scripts' ? SCRIPTS_ROUND_MS : random.between(1500, 3000)
  const lastsMs = Math.max((steps.at(-1)?.atMs ?? 0) + tailMs, ...ends)
  return { seed, class: kind, client, finds, cluster, steps, lastsMs }
}

/** The plan of a seed, always the same. */
export const drawPlan = (seed: number, downAfterMs?: number): Plan => drawPlanOfClass(seed, classOf(seed), downAfterMs)

/** The plan of a seed for a cluster with the server scripts. Half of the killed servers take their scripts with them. */
export const drawPlanWithHooks = (seed: number, downAfterMs?: number): Plan => {
  const plan = drawPlanOfClass(seed, classWithHooksOf(seed), downAfterMs)
  const random = new Random(~seed)
  const steps = plan.steps.map(({ atMs, fault }) => ({
    atMs,
    fault:
      fault.kind === 'kill' && fault.signal === 'SIGKILL'
        ? { ...fault, withScripts: fault.withScripts ?? random.chance(0.5) }
        : fault,
  }))
  return { ...plan, cluster: { ...plan.cluster, hooks: true }, steps }
}
