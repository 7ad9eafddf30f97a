import { sameAddress } from '../../../../src/base/address.js'
import { observe as decide } from '../../../../src/topology/observe.js'
import type { DataNode } from '../cluster/data-node.js'
import type { Violation } from '../judge/violations.js'
import { plant } from './faults.js'
import { World } from './world.js'

export interface Verdict {
  readonly seed: number
  readonly violation: Violation | undefined
  readonly trace: readonly string[]
  /** Whether the sentinels agreed in the end: where they do not, nobody can say who the master is. */
  readonly isDecided: boolean
  /** What the clients have made of it. */
  readonly tally: ReadonlyArray<World['clients'][number]['tally']>
}

/** By then both clients have to be where the sentinels agree that the master is. */
export const RECOVERY_BOUND_MS = 20_000
/** Two failovers that have to wait for one another, with time to elect. */
const DECISION_LIMIT_MS = 90_000
const LOOK_EVERY_MS = 250

/** Plays one schedule. The same seed plays the same one. */
export const runSchedule = async (seed: number, { observe = decide, isTraced = false } = {}): Promise<Verdict> => {
  const world = new World(seed, observe, isTraced)
  plant(world)
  const { time, violations, clients } = world
  let state = 'running' as 'running' | 'decided' | 'undecided'
  let agreedSince: number | undefined
  const look = () => {
    const now = time.now()
    const master = agreedMaster(world)
    agreedSince = master && world.faultsAreOver ? (agreedSince ?? now) : undefined
    if (master && agreedSince !== undefined && now >= agreedSince + LOOK_EVERY_MS) {
      const astray = clients.find((client) => !hasArrived(client, master))
      if (astray === undefined) {
        state = 'decided'
        return
      }
      if (now > agreedSince + RECOVERY_BOUND_MS) {
        const { name } = astray.process
        violations.add('clients find the master', `${name} does not, ${RECOVERY_BOUND_MS} ms after the sentinels agree`)
      }
    }
    if (now > world.plan.faultsEndAt + DECISION_LIMIT_MS) state = 'undecided'
    else time.after(LOOK_EVERY_MS, look)
  }
  time.at(world.plan.faultsEndAt + LOOK_EVERY_MS, look)
  const { stackTraceLimit } = Error
  // Thousands of errors are told here, and nobody looks where they come from.
  Error.stackTraceLimit = 0
  while (state === 'running' && violations.first === undefined && time.step()) {
    if (world.isClientsTurn) await promises()
    world.isClientsTurn = false
  }
  Error.stackTraceLimit = stackTraceLimit
  return {
    seed,
    violation: violations.first,
    trace: world.trace.lines,
    isDecided: state === 'decided',
    tally: clients.map((client) => client.tally),
  }
}

export const play = (seed: number): Promise<Verdict> => runSchedule(seed, { isTraced: true })

/** Lets every promise settle that a client waits for, before time goes on: ticks come after all of them. */
const promises = (): Promise<void> => new Promise((resolve) => process.nextTick(resolve))

/** Whom all sentinels name, where they are done with each other, and it is what they say. */
const agreedMaster = ({ sentinels }: World): DataNode | undefined => {
  const [first] = sentinels
  const agree = sentinels.every(
    (s) =>
      s.master === first?.master &&
      s.configEpoch === first.configEpoch &&
      s.failover === undefined &&
      !s.views.get(s.master)?.isDown,
  )
  return agree && first?.master.isMaster ? first.master : undefined
}

type Client = World['clients'][number]

const hasArrived = ({ topology, watch, connection }: Client, { address }: DataNode): boolean =>
  topology.state.belief?.type === 'confirmed' &&
  sameAddress(watch.master, address) &&
  connection.isFit &&
  !watch.isFenced &&
  !watch.isIsolated
