import { subscribe, unsubscribe } from 'node:diagnostics_channel'
import type { Redis, TopologyEvents, WritesLostEvent } from '@switchmaster/client'
import { monotonicNow } from '../../pod/monotonic.js'
import type { HistoryLine } from '../record.js'

const EVENTS: readonly (keyof TopologyEvents)[] = [
  'discovered',
  'failover-detected',
  'candidate-selected',
  'switched',
  'confirmed',
  'rolled-back',
  'fenced',
  'released',
  'aborted',
  'replicas-changed',
  'sentinels-changed',
  'quorum-lost',
  'quorum-restored',
  'lease-expired',
  'lease-waived',
  'lease-renewed',
]

type Write = (line: HistoryLine) => void

/** Writes down what the client says of the cluster. The returned function ends that. */
export const reportTopology = (topology: Redis['topology'], write: Write): (() => void) => {
  const listeners = EVENTS.map((event) => {
    const listener = (detail: unknown) => write({ kind: 'topology', at: monotonicNow(), event, detail })
    topology.on(event, listener)
    return () => void topology.off(event, listener)
  })
  return () => {
    for (const remove of listeners) remove()
  }
}

const WRITES_LOST = 'switchmaster:writes-lost'

/** Records the loss reports of all clients, including those of the pool. The returned function stops that. */
export const reportLosses = (write: Write): (() => void) => {
  const listener = (message: unknown): void => {
    const { atLeast, atMost, unreplicated, reason, from, to, since, until, commands = [] } = message as WritesLostEvent
    // `Date.now()` rounds down, and is read between the two other readings: the converted range contains the true one.
    const [before, now, at] = [monotonicNow(), Date.now(), monotonicNow()]
    write({
      kind: 'writes-lost',
      at,
      atLeast,
      atMost,
      unreplicated,
      reason,
      from: `${from.host}:${from.port}`,
      to: `${to.host}:${to.port}`,
      since: before + (since - now) - 1,
      until: at + (until - now) + 1,
      commands: commands.map(({ name, args, certain }) => ({ name, args: args.map(String), certain })),
    })
  }
  subscribe(WRITES_LOST, listener)
  return () => void unsubscribe(WRITES_LOST, listener)
}

/** Writes down what the client leaves to nobody, which would have ended another program. */
export const reportUnhandled = (write: Write): void => {
  const report = (error: unknown) => {
    const message = error instanceof Error ? (error.stack ?? error.message) : String(error)
    write({ kind: 'unhandled', at: monotonicNow(), message })
  }
  process.on('unhandledRejection', report)
  process.on('uncaughtException', report)
}
