import type { Call } from '../../recording/format.js'
import type { Rule } from '../../recording/read.js'
import { executionsIn } from './executions.js'
import { Histories } from './histories.js'

/** What the client called not executed was not executed. */
export const wrongClaims: Rule = (recording) => {
  const executions = executionsIn(recording)
  return recording.calls.flatMap((call) => {
    const { traffic, id, settled } = call
    if (settled.how !== 'rejected' || settled.outcome !== 'not-executed' || !executions(call)) return []
    return [`${traffic} ${id} was rejected as not-executed (${settled.code}), but was executed`]
  })
}

/** Nothing is executed twice, unless `resend: 'all'` asks for it. */
export const repeated: Rule = (recording) => {
  if (recording.run.client.resend === 'all') return []
  const executions = executionsIn(recording)
  return recording.calls.flatMap((call) => {
    const times = executions(call) ?? 0
    return times > 1 ? [`${call.traffic} ${call.id} was executed ${times} times`] : []
  })
}

/** Lists that one connection pushes to, in the order in which the commands are issued. */
const IN_ORDER = /^(burst|pipeline|multi|eval|arrivals|pcall|durable:\d+)$/

/**
 * What was acknowledged stands in each list in the order in which it was issued. Of what was sent again only the first
 * execution counts, and what was given up may be executed late.
 */
export const order: Rule = ({ calls, final }) => {
  const acknowledged = new Set(calls.flatMap(({ settled, value }) => (settled.how === 'acknowledged' ? [value] : [])))
  return Object.entries(final.contents).flatMap(([key, elements]) => {
    if (typeof elements === 'string' || !IN_ORDER.test(key)) return []
    const first = [...new Set(elements)].filter((value) => acknowledged.has(value)).map(Number)
    return first.flatMap((id, index) => {
      const before = first[index - 1] ?? 0
      return id < before ? [`${key}: ${id} is stored after ${before}, which was issued later`] : []
    })
  })
}

/** A transaction is in its list as one piece, each time that it was executed, or not at all. */
const transactions: Rule = ({ calls, final }) => {
  const list = final.contents.multi ?? []
  const groupOf = new Map(calls.flatMap(({ value, group }) => (group === undefined ? [] : [[value, group]])))
  const sizes = new Map<number, number>()
  for (const { traffic, group } of calls) {
    if (traffic === 'multi' && group !== undefined) sizes.set(group, (sizes.get(group) ?? 0) + 1)
  }
  const torn: string[] = []
  for (let at = 0; at < list.length;) {
    // Values are the numbers of their calls, and the group is that of the first of them.
    const group = groupOf.get(list[at] as string) ?? Number(list[at])
    const size = sizes.get(group) ?? 1
    let found = 0
    while (found < size && list[at + found] === String(group + found)) found++
    const isWhole = found === size
    if (!isWhole) torn.push(`transaction ${group} was executed in part`)
    at += isWhole ? size : 1
  }
  return [...new Set(torn)]
}

/** What was compared and set was not overwritten in between: the counter is as high as its writers are many. */
const comparisons: Rule = ({ final: { contents } }) => {
  const counted = Number(contents.watched ?? 0)
  const writers = contents.watchers?.length ?? 0
  return counted === writers ? [] : [`${writers} WATCH transactions succeeded, but their counter is ${counted}`]
}

/** A pipeline that was acknowledged has an answer of its own for each command. */
const pipelines: Rule = ({ calls }) =>
  calls
    .filter(({ traffic, settled }) => traffic === 'pipeline' && settled.how === 'acknowledged')
    .filter(({ settled }) => typeof (settled as { answer: unknown }).answer !== 'number')
    .map(({ id }) => `pipeline ${id} received another command's reply`)

/** Transactions and pipelines are whole. */
export const whole: Rule = (recording) => [
  ...transactions(recording),
  ...comparisons(recording),
  ...pipelines(recording),
]

/** A read is never older than what its client was acknowledged before, by the same master. */
export const ownWrites: Rule = (recording) => {
  const histories = new Histories(recording)
  const latest = new Map<string, Call>()
  return recording.calls.flatMap((call) => {
    const { traffic, key, settled } = call
    if (settled.how !== 'acknowledged') return []
    if (traffic === 'overwrite') latest.set(key, call)
    const own = latest.get(key)
    // Each of these keys has one writer, who reads when its write is settled.
    if (traffic !== 'read' || own?.settled.how !== 'acknowledged' || own.settled.server !== settled.server) return []
    return Number(settled.answer) < own.id && !histories.isMasterAgain(settled.server, own.settled.at, settled.at)
      ? [`read ${call.id} found ${settled.answer}, after ${own.id} was acknowledged`]
      : []
  })
}
