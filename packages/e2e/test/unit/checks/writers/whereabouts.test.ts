import { expect, test } from 'vitest'
import { lostWrites, neverWritten } from '../../../../src/checks/writers/lost-writes.js'
import type { ClusterEvent, Evidence } from '../../../../src/index.js'
import { evidence, ok } from '../../evidence.js'

const withGone = (
  gone: Readonly<Record<string, readonly string[]>>,
  events: readonly ClusterEvent[] = [],
): Evidence => {
  const base = evidence([ok('0-0', 1_000), ok('0-1', 2_000)], ['0-0'], events)
  return { ...base, final: { ...base.final, gone } }
}
const death = (at: number): ClusterEvent => ({ kind: 'exit', at, node: 'redis-0', code: null, signal: 'SIGKILL' })

test('a lost write is told with the servers that have held it', () => {
  const lost = lostWrites(withGone({ 'redis-0': ['0-1'], 'redis-1': [] }))
  expect(lost.map(({ op, heldBy }) => [op.id, heldBy])).toEqual([['0-1', ['redis-0']]])
  expect(neverWritten(withGone({ 'redis-0': ['0-1'] })).passed).toBe(true)
})

test('a client that acknowledges what it never wrote is found out', () => {
  expect(neverWritten(withGone({ 'redis-0': [] }))).toMatchObject({ passed: false, found: '1: 0-1' })
  expect(neverWritten(withGone({ 'redis-0': [] }, [death(1_000)])).passed).toBe(false)
})

test('what a dying server took with it is not held against the client', () => {
  expect(neverWritten(withGone({ 'redis-0': [] }, [death(2_010)])).passed).toBe(true)
})
