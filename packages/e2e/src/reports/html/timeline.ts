import { evidenceOf } from '../../checks/scenario/judge-run.js'
import type { ScenarioRecording } from '../../checks/scenario/record.js'
import { lostWrites } from '../../checks/writers/lost-writes.js'
import { faultTime } from '../../checks/writers/promotion.js'
import type { Op } from '../../workloads/writers/history.js'
import type { Slice } from './client-lane.js'
import { type ClientSpan, clientLane } from './client-lane.js'
import { type RoleSpan, rolesOf } from './roles.js'

/** A moment with its name. Times are seconds from the first fault, or from the start where there is none. */
export interface Mark {
  readonly at: number
  readonly text: string
}

interface Span extends Mark {
  readonly until: number
}

/** Everything that a timeline shows. */
export interface Timeline {
  readonly from: number
  readonly to: number
  readonly faults: readonly Span[]
  readonly nodes: readonly {
    readonly name: string
    readonly roles: readonly RoleSpan[]
    readonly lost: readonly number[]
  }[]
  /** The first of each kind of event that a failover consists of. */
  readonly sentinels: readonly Mark[]
  readonly client: readonly ClientSpan[]
  /** The first of each kind that the client has said of itself since the fault. */
  readonly told: readonly Mark[]
  readonly slices: readonly Slice[]
  /** Lost writes that no server was seen with. */
  readonly lostNowhere: readonly number[]
}

/** Seconds. */
export const SLICE = 0.05

/** Seconds that are shown before the first fault: what comes earlier is the client's start. */
const LEAD = 1

const STEPS: Readonly<Record<string, string>> = {
  '+sdown': 'master marked down',
  '+odown': 'quorum reached',
  '+selected-slave': 'replica selected',
  '+promoted-slave': 'promotion confirmed',
  '+switch-master': 'new master announced',
}

type Clock = (at: number) => number

/** The bar itself shows how long a fault lasts. */
const withoutDuration = (fault: string): string => fault.replace(/,? (back after|restart after|for) \d+ ms/, '')

const faultsOf = ({ evidence }: ScenarioRecording, seconds: Clock): readonly Span[] =>
  evidence.flatMap((line) =>
    line.kind === 'played'
      ? [{ at: seconds(line.at), until: seconds(line.until), text: withoutDuration(line.fault) }]
      : [],
  )

const stepsOf = ({ evidence }: ScenarioRecording, since: number, seconds: Clock): readonly Mark[] =>
  Object.entries(STEPS).flatMap(([channel, text]) => {
    const first = evidence.find(
      (line) =>
        line.kind === 'sentinel' &&
        line.channel === channel &&
        line.at >= since &&
        // Replicas and sentinels are missed as well.
        (channel !== '+sdown' || line.payload.startsWith('master ')),
    )
    return first ? [{ at: seconds(first.at), text }] : []
  })

/** More of them would fill the picture. */
const MOST_TOLD = 6

const toldOf = ({ states }: ScenarioRecording, since: number, seconds: Clock): readonly Mark[] => {
  const first = new Map<string, number>()
  for (const { at, state } of states) if (at >= since && !first.has(state)) first.set(state, seconds(at))
  return [...first].slice(0, MOST_TOLD).map(([text, at]) => ({ at, text }))
}

const slicesOf = (
  { ops }: ScenarioRecording,
  lost: ReadonlySet<Op>,
  from: number,
  to: number,
  seconds: Clock,
): readonly Slice[] => {
  const bySlice = Map.groupBy(ops, ({ tDone }) => Math.floor((seconds(tDone) - from) / SLICE))
  return Array.from({ length: Math.ceil((to - from) / SLICE) }, (_, index) => {
    const own = bySlice.get(index) ?? []
    const acknowledged = own.filter(({ outcome }) => outcome === 'ok')
    return {
      at: from + index * SLICE,
      acknowledged: acknowledged.length,
      failed: own.length - acknowledged.length,
      lost: acknowledged.filter((op) => lost.has(op)).length,
      slowestMs: acknowledged.reduce<number | null>(
        (most, { tInvoke, tDone }) => Math.max(most ?? 0, tDone - tInvoke),
        null,
      ),
    }
  })
}

/** What happened in a run, ready to be drawn. */
export const timelineOf = (recorded: ScenarioRecording): Timeline => {
  const { run, evidence } = recorded
  const all = evidenceOf(recorded)
  const fault = faultTime(all)
  const zero = fault ?? run.startedAt
  const seconds: Clock = (at) => (at - zero) / 1_000
  const from = Math.max(seconds(run.startedAt), fault === null ? 0 : -LEAD)
  const to = seconds(run.stoppedAt)
  const writes = lostWrites(all)
  const lost = writes.map(({ op, node }) => ({ at: seconds(op.tDone), node }))
  const slices = slicesOf(recorded, new Set(writes.map(({ op }) => op)), from, to, seconds)
  const samples = evidence.filter((line) => line.kind === 'sample')
  return {
    from,
    to,
    faults: faultsOf(recorded, seconds),
    nodes: run.nodes.map(({ name }) => ({
      name,
      roles: rolesOf(name, samples, run.stoppedAt).map((span) => ({
        ...span,
        at: seconds(span.at),
        until: seconds(span.until),
      })),
      lost: lost.filter(({ node }) => node === name).map(({ at }) => at),
    })),
    sentinels: stepsOf(recorded, zero, seconds),
    client: clientLane(slices, to),
    told: toldOf(recorded, zero, seconds),
    slices,
    lostNowhere: lost.filter(({ node }) => node === undefined).map(({ at }) => at),
  }
}
