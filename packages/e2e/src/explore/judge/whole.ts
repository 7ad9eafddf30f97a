import type { Rule } from './played.js'

/** A transaction is in its list as one piece, each time that it was executed, or not at all. */
const transactions: Rule = ({ calls, final }) => {
  const list = final.contents.multi ?? []
  const groupOf = new Map(calls.flatMap(({ value, group }) => (group === undefined ? [] : [[value, group]])))
  const sizes = new Map<number, number>()
  for (const { traffic, group } of calls) {
    if (traffic === 'multi' && group !== undefined) sizes.set(group, (sizes.get(group) ?? 0) + 1)
  }
  const torn: string[] = []
  for (let at = 0; at < list.length; ) {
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
export const whole: Rule = (played) => [...transactions(played), ...comparisons(played), ...pipelines(played)]
