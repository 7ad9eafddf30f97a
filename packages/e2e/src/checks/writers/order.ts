import type { Check, Evidence } from './evidence.js'
import { named } from './names.js'

/** `3-17` is the eighteenth write of the fourth writer. */
const readId = (id: string): readonly [writer: string, sequence: number] => {
  const dash = id.lastIndexOf('-')
  return [id.slice(0, dash), Number(id.slice(dash + 1))]
}

/**
 * Whether the writes of each writer are there in the order in which it made them. It waits for each answer, so only a
 * write of unknown outcome, which may be executed late, and a second execution can come out of order.
 */
export const inOrder = ({ history, final }: Evidence): Check => {
  const acknowledged = new Set(history.ops.flatMap(({ id, outcome }) => (outcome === 'ok' ? [id] : [])))
  const latest = new Map<string, number>()
  const late = [...new Set(final.survivors)].filter((id) => {
    if (!acknowledged.has(id)) return false
    const [writer, sequence] = readId(id)
    const before = latest.get(writer) ?? -1
    latest.set(writer, Math.max(before, sequence))
    return sequence < before
  })
  return {
    ...named('write-order'),
    passed: late.length === 0,
    expected: 'in order',
    found: late.length === 0 ? 'in order' : `${late.length} out of order: ${late.slice(0, 5).join(', ')}`,
  }
}
