import type { Call } from '../../../recording/format.js'
import { type Acknowledged, isAcknowledged, type Recording } from '../../../recording/read.js'
import { describeWrite } from './missing.js'

/** A sign that the client uses a master: its own event, or a write that this server acknowledged. */
interface Sign {
  readonly at: number
  readonly server: string
  readonly call?: Acknowledged
}

/** These can be served by a node that is not the client's master. */
const NOT_WRITES: readonly Call['traffic'][] = ['read', 'publish']

const signsIn = ({ run, calls, reports }: Recording): readonly Sign[] => {
  const nodes = new Set(run.nodes.map(({ address }) => address))
  const events = reports.flatMap((report) => {
    if (report.kind !== 'topology' || !['switched', 'rolled-back'].includes(report.event)) return []
    const { to } = report.detail as { readonly to: { readonly host: string; readonly port: number } }
    return [{ at: report.at, server: `${to.host}:${to.port}` }]
  })
  const writes = calls
    .filter(isAcknowledged)
    .filter(({ traffic, settled }) => !NOT_WRITES.includes(traffic) && nodes.has(settled.server))
    .map((call) => ({ at: call.settled.at, server: call.settled.server, call }))
  return [...events, ...writes].sort((one, other) => one.at - other.at)
}

/**
 * Rule 2: no missing write was acknowledged by a master that the client had left. The sockets show which server replied,
 * and the first write that another server acknowledges proves that the client has left, whether or not it emits an event.
 * An event is believed only as an earlier departure, or as a return, and rule 4 limits what a return may lose.
 */
export const falseSuccesses = (recording: Recording, missing: readonly Acknowledged[]): readonly string[] => {
  const lost = new Set(missing)
  const leftAt = new Map<string, number>()
  let current = recording.run.nodes[0]?.address ?? ''
  return signsIn(recording).flatMap(({ at, server, call }) => {
    const left = leftAt.get(server)
    if (call !== undefined && left !== undefined) {
      return lost.has(call)
        ? [`false success: ${describeWrite(call)} ${Math.ceil(at - left)} ms after the client had left it`]
        : []
    }
    leftAt.set(current, at).delete(server)
    current = server
    return []
  })
}
