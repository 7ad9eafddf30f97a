import { subscribe, unsubscribe } from 'node:diagnostics_channel'
import type {
  MessageGapEvent,
  PopUncertainEvent,
  Protection,
  ProtectionChangedEvent,
  Redis,
  TopologyEvents,
  WritesLostEvent,
} from '@switchmaster/client'
import { monotonicNow } from '../../base/clock.js'
import type { HistoryLine } from '../../recording/format.js'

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
const MESSAGE_GAP = 'switchmaster:message-gap'
const PROTECTION_CHANGED = 'switchmaster:protection-changed'
const POP_UNCERTAIN = 'switchmaster:pop-uncertain'

/** Converts the period of a report that is made now to the monotonic clock. */
const periodOf = (since: number, until: number): Record<'at' | 'since' | 'until', number> => {
  // `Date.now()` rounds down, and is read between the two other readings: the converted range contains the true one.
  const [before, now, at] = [monotonicNow(), Date.now(), monotonicNow()]
  return { at, since: before + (since - now) - 1, until: at + (until - now) + 1 }
}

/** Records the gaps that subscribers report. The returned function stops that. */
export const reportGaps = (write: Write): (() => void) => {
  const listener = (message: unknown): void => {
    const { reason, since, until } = message as MessageGapEvent
    write({ kind: 'message-gap', reason, ...periodOf(since, until) })
  }
  subscribe(MESSAGE_GAP, listener)
  return () => void unsubscribe(MESSAGE_GAP, listener)
}

/** Records the pops that any client reports as uncertain. The returned function stops that. */
export const reportPops = (write: Write): (() => void) => {
  const listener = (message: unknown): void =>
    write({ kind: 'pop-uncertain', at: monotonicNow(), command: (message as PopUncertainEvent).command })
  subscribe(POP_UNCERTAIN, listener)
  return () => void unsubscribe(POP_UNCERTAIN, listener)
}

/** Records when any client begins or ceases to go on without a replica. The returned function stops that. */
export const reportProtection = (write: Write): (() => void) => {
  const waits = ({ level }: Protection): boolean => level === 'durable' || level === 'replicated'
  const listener = (message: unknown): void => {
    const event = message as ProtectionChangedEvent
    if (waits(event) !== waits(event.previous))
      write({ kind: 'protection', at: monotonicNow(), isReplicated: waits(event), reason: event.reason })
  }
  subscribe(PROTECTION_CHANGED, listener)
  return () => void unsubscribe(PROTECTION_CHANGED, listener)
}

/** Records the loss reports of all clients, including those of the pool. The returned function stops that. */
export const reportLosses = (write: Write): (() => void) => {
  const listener = (message: unknown): void => {
    const { atLeast, atMost, unreplicated, reason, from, to, since, until, commands = [] } = message as WritesLostEvent
    write({
      kind: 'writes-lost',
      ...periodOf(since, until),
      atLeast,
      atMost,
      unreplicated,
      reason,
      from: `${from.host}:${from.port}`,
      to: `${to.host}:${to.port}`,
      commands: commands.map(({ name, args, certain }) => ({ name, args: args.map(String), certain })),
    })
  }
  subscribe(WRITES_LOST, listener)
  return () => void unsubscribe(WRITES_LOST, listener)
}

/** Writes down what the client leaves to nobody, which would have ended another program. The returned function ends that. */
export const reportUnhandled = (write: Write): (() => void) => {
  const report = (error: unknown) => {
    const message = error instanceof Error ? (error.stack ?? error.message) : String(error)
    write({ kind: 'unhandled', at: monotonicNow(), message })
  }
  process.on('unhandledRejection', report)
  process.on('uncaughtException', report)
  return () => void process.off('unhandledRejection', report).off('uncaughtException', report)
}
