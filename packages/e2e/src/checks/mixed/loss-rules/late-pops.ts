import type { Acknowledged, Recording } from '../../../recording/read.js'
import { failoversIn } from './failovers.js'
import { TICK_MS } from './limits.js'

/**
 * Whether a pop waited behind a slow script of another connection, and its process stalled from before the sentinels' notice
 * until the reply. A planned failover's guarantee needs the commands in flight to run before the promotion.
 */
export const isLatePop = (recording: Recording, { traffic, issuedAt, settled }: Acknowledged): boolean => {
  const { run, reports, evidence } = recording
  if (run.client.resend === 'once' || !['blpop', 'brpoplpush'].includes(traffic)) return false
  return failoversIn(recording).some(
    ({ selectedAt }) =>
      issuedAt <= selectedAt &&
      selectedAt <= settled.at &&
      evidence.some(
        (line) => line.kind === 'played' && line.at <= selectedAt && selectedAt < line.at + (line.scriptMs ?? 0),
      ) &&
      reports.some((line) => line.kind === 'stall' && line.from <= selectedAt && settled.at <= line.at + TICK_MS),
  )
}
