import type { Rule } from './played.js'

/** Lists that one connection pushes to, in the order in which the commands are issued. */
const IN_ORDER = /^(burst|pipeline|multi|eval|durable:\d+)$/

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
