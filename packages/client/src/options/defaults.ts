import { configError } from '../base/errors.js'
import {
  type Group,
  group,
  milliseconds,
  millisecondsFrom,
  oneOf,
  orOff,
  positive,
  trueOrFalse,
  unlessFalse,
  wholeNumber,
} from './group.js'
import type { JournalLimits, LossReporting } from './loss.js'
import type { ResolvedSentinel } from './resolved.js'
import type { Failover, ScanRestart, Timing } from './types.js'

/** The default of ioredis' `connectTimeout`. */
export const CONNECT_TIMEOUT_MS = 10_000

/** How long is waited, and for what: {@link Timing} says it of each. */
export const TIMING: Group<Timing> = group<Timing>('timing', {
  // Shorter and a sentinel in the next zone is not heard; longer and one frozen sentinel makes every discovery crawl.
  askBudgetMs: [400, millisecondsFrom(50, 5000)],
  roleTimeoutMs: [1000, milliseconds],
  pollIntervalMs: [5000, milliseconds],
  heartbeatIntervalMs: [1000, milliseconds],
  heartbeatTimeoutMs: [3000, milliseconds],
  silenceTimeoutMs: [10_000, milliseconds],
  discoveryTimeoutMs: [10_000, orOff(milliseconds, Number.POSITIVE_INFINITY)],
  secretsIntervalMs: [60_000, milliseconds],
})

type FailoverOptions = Failover & LossReporting & ScanRestart

/** What is done while the master is being replaced: {@link Failover} says it of each. */
export const FAILOVER: Group<FailoverOptions> = group<FailoverOptions>('failover', {
  fence: ['writes', orOff(oneOf('writes', 'all', 'off'), 'off')],
  fenceTimeoutMs: [2000, milliseconds],
  resyncTimeoutMs: [120_000, orOff(milliseconds, 0)],
  promote: ['early', oneOf('early', 'confirmed')],
  confirmTimeoutMs: [3000, milliseconds],
  isolation: ['lease', orOff(oneOf('lease', 'serve', 'fence'), 'serve')],
  // A shorter lease would end before a timer and a round trip on a busy machine could renew it.
  leaseMs: [250, millisecondsFrom(50, 60_000)],
  leaseTimeoutMs: [15_000, milliseconds],
  maxHeldCommands: [100_000, positive],
  maxHeldBytes: [64 * 1024 * 1024, positive],
  restartScans: [false, trueOrFalse],
  reportLoss: [true, trueOrFalse],
  journal: [
    false,
    {
      expected: 'true, false or { maxCommands, maxBytes }',
      allows: (value) => typeof value === 'boolean' || (typeof value === 'object' && value !== null),
    },
  ],
})

export const JOURNAL: Group<JournalLimits> = group<JournalLimits>('failover.journal', {
  maxCommands: [100_000, wholeNumber(1)],
  maxBytes: [32 * 1024 * 1024, wholeNumber(1)],
})

/** Splits the option `failover`. Clients that differ only in loss reports or scans share one view of the topology. */
export const resolveFailover = (given: unknown): Pick<ResolvedSentinel, 'failover' | 'loss' | 'restartScans'> => {
  const { reportLoss, journal, restartScans, ...failover } = FAILOVER.resolve(unlessFalse(given))
  if (journal && !reportLoss) {
    throw configError('failover.journal has no effect with failover.reportLoss: false. Remove one of them.')
  }
  const limits = journal ? JOURNAL.resolve(journal === true ? undefined : journal) : undefined
  return { failover: Object.freeze(failover), loss: reportLoss ? { journal: limits } : undefined, restartScans }
}
