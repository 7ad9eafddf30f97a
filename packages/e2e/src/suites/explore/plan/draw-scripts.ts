import type { Random } from '../../../base/random.js'
import { FAILOVER_STEPS, type Fault, type SentinelName } from '../../../faults/fault.js'
import type { ClusterSettings } from '../../../recording/format.js'
import type { Step } from './plan.js'

/** A fault that moves the master, and the faults that wait for it to happen. */
type Draw = (random: Random, cluster: ClusterSettings) => { readonly move: Fault; readonly armed: readonly Fault[] }

/** The waiting faults are armed this long before the move. */
const ARM_MS = 100

/** A round outlasts `down-after`, the election and the hooks' runs after `+switch-master`. */
export const SCRIPTS_ROUND_MS = 6000

const sentinel = (random: Random, { sentinels }: ClusterSettings): SentinelName =>
  `sentinel-${random.between(0, sentinels - 1)}`

const killMaster = (signal: 'SIGKILL' | 'SIGTERM', withScripts: boolean, backAfterMs: number): Fault => ({
  kind: 'kill',
  target: 'master',
  signal,
  backAfterMs,
  withScripts,
})

const anyMove = (random: Random, cluster: ClusterSettings): Fault =>
  random.chance(0.65)
    ? { kind: 'failover', by: sentinel(random, cluster) }
    : killMaster('SIGKILL', random.chance(0.3), random.pick([0, 4000]))

/** Most of a script's steps follow closely on its start. */
const moment = (random: Random): number => random.between(0, random.pick([60, 250, 250, 1500]))

const interrupt = (random: Random, target: 'leader' | 'master' | SentinelName, afterMs: number): Fault =>
  random.chance(0.5)
    ? { kind: 'kill-scripts', target, afterMs }
    : { kind: 'freeze-scripts', target, afterMs, forMs: random.pick([300, 1500, 3000, 5000]) }

const interruptedHook: Draw = (random, cluster) => ({
  move: anyMove(random, cluster),
  armed: [
    interrupt(random, 'leader', moment(random)),
    ...(random.chance(0.3) ? [interrupt(random, sentinel(random, cluster), random.between(500, 2200))] : []),
  ],
})

/** The longest delays reach into the next round's failover. */
const mistimedHook: Draw = (random, cluster) => ({
  move: anyMove(random, cluster),
  armed: [
    { kind: random.pick(['delay-hook', 'repeat-hook']), afterMs: random.between(0, random.pick([200, 2000, 10_000])) },
  ],
})

const deadLeader: Draw = (random, cluster) => {
  // The hook does its work while the leader waits for the promotion.
  const step = random.chance(0.4) ? '+failover-state-wait-promotion' : random.pick(FAILOVER_STEPS)
  const afterMs = step === '+failover-state-wait-promotion' ? random.between(0, random.pick([100, 900])) : 0
  const backAfterMs = random.pick([0, 1500, SCRIPTS_ROUND_MS])
  return {
    move: anyMove(random, cluster),
    armed: [{ kind: 'kill-leader', step, afterMs, withScripts: random.chance(0.5), backAfterMs }],
  }
}

/** The supervisor fails before its server's crash or clean stop, or while it handles that. */
const interruptedSupervisor: Draw = (random) => {
  const isClean = random.chance(0.4)
  return {
    move: killMaster(isClean ? 'SIGTERM' : 'SIGKILL', isClean, random.pick([0, 4000])),
    armed: [interrupt(random, 'master', random.chance(0.2) ? 0 : ARM_MS + moment(random))],
  }
}

const quickRestart: Draw = (random) => ({ move: killMaster('SIGKILL', random.chance(0.5), 0), armed: [] })

const cleanStop: Draw = () => ({ move: killMaster('SIGTERM', true, 0), armed: [] })

const DRAWS: readonly Draw[] = [
  ...[interruptedHook, mistimedHook, interruptedSupervisor, quickRestart].flatMap((draw) => [draw, draw]),
  ...[deadLeader, deadLeader, deadLeader, deadLeader, cleanStop],
]

/** Two changes of the master, each on a settled cluster, and most with a fault of a script or of the leader. */
export const drawScriptsSteps = (random: Random, cluster: ClusterSettings): readonly Step[] => {
  const steps: Step[] = []
  let atMs = 0
  for (const isLast of [false, true]) {
    const { move, armed } = random.pick(DRAWS)(random, cluster)
    atMs += random.between(300, 1800)
    steps.push(...armed.map((fault) => ({ atMs: atMs - ARM_MS, fault })), { atMs, fault: move })
    atMs += SCRIPTS_ROUND_MS
    if (!isLast) steps.push({ atMs, fault: { kind: 'settle' } })
  }
  return steps
}
