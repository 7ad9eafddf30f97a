import { configError } from '../base/errors.js'
import { FAILOVER, JOURNAL } from './defaults.js'
import type { ResolvedSentinel } from './resolved.js'

/** Splits the option `failover`. Clients that differ only in how they report loss share one view of the topology. */
export const resolveFailover = (given: unknown): Pick<ResolvedSentinel, 'failover' | 'loss'> => {
  const { reportLoss, journal, ...failover } = FAILOVER.resolve(given)
  if (journal && !reportLoss) {
    throw configError('failover.journal has no effect with failover.reportLoss: false. Remove one of them.')
  }
  const limits = journal ? JOURNAL.resolve(journal === true ? undefined : journal) : undefined
  return { failover: Object.freeze(failover), loss: reportLoss ? { journal: limits } : undefined }
}
