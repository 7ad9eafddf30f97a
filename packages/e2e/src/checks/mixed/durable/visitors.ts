import type { Durability } from '../../../recording/format.js'
import type { Recording, Rule } from '../../../recording/read.js'
import { order, repeated, whole, wrongClaims } from '../consistency.js'
import { isAfterStop, isLastPop, missingWrites, poppedBy } from '../loss-rules/missing.js'
import { exits, settled, unhandled } from '../termination.js'
import type { RuleId, Violations } from '../verdict.js'
import { judgeDurable } from './durable.js'

/** These tell a worker that its pop may have taken a job. That the connection is closed does not. */
const REPORTS = ['UNCERTAIN_WRITE', 'REPLY_LOST']

/** Each job that left its queue has reached the worker, or a rejection or an event has reported it. */
const droppedJobs: Rule = ({ calls, reports, final: { contents } }) => {
  const { offered = [], taken = [], arrived = [] } = contents
  const removed = { blpop: [...offered].filter((job) => !taken.includes(job)), brpoplpush: [...arrived] }
  const received = new Set(calls.map(poppedBy))
  return Object.entries(removed).flatMap(([pop, jobs]) => {
    const events = reports.filter((report) => report.kind === 'pop-uncertain' && report.command === pop)
    const rejections = calls.filter(
      ({ traffic, settled }) => traffic === pop && settled.how === 'rejected' && REPORTS.includes(settled.code),
    )
    return jobs
      .filter((job) => !received.has(job))
      .slice(events.length + rejections.length)
      .map((job) => `${pop} took job ${job}, which was neither delivered nor reported`)
  })
}

const judgeVisitor = (recording: Recording, durability: Durability): Violations => {
  const missing = missingWrites(recording).filter((call) => !isLastPop(recording, call))
  // The stop may reject any call, so no time limit applies to those.
  const calls = recording.calls.filter((call) => !(call.settled.how === 'rejected' && isAfterStop(recording, call)))
  const { rules, figures } = judgeDurable({ ...recording, calls }, durability, missing)
  return {
    ...rules,
    // A process that has stopped cannot report what a later failover loses.
    ...(figures.mayLose && { durableLosses: [] }),
    droppedElements: figures.mayLose ? [] : droppedJobs(recording),
    wrongClaims: wrongClaims(recording),
    repeated: repeated(recording),
    order: order(recording),
    whole: whole(recording),
    settled: settled(recording),
    unhandled: unhandled(recording),
    ending: exits(recording),
  }
}

/** Adds what the processes that came and went have broken to the violations of the main process. */
export const withVisitors = (own: Violations, { visitors }: Recording, durability: Durability): Violations => {
  const all = { ...own }
  for (const [name, recording] of visitors ?? []) {
    for (const [id, lines] of Object.entries(judgeVisitor(recording, durability)) as [RuleId, string[]][])
      all[id] = [...(all[id] ?? []), ...lines.map((line) => `${name}: ${line}`)]
  }
  return all
}
