import { expect, it } from 'vitest'
import { HANDOVER_CHANNEL } from '../../../src/pubsub/channels.js'
import { MAX_BUFFERED_BYTES, Merger } from '../../../src/pubsub/merger.js'

const MARKER = `${HANDOVER_CHANNEL}:1`

/** `|` is the marker, and `?` is that of another subscriber. */
const messageOf = (text: string) =>
  ({ '|': ['message', MARKER, ''], '?': ['pmessage', '*', `${HANDOVER_CHANNEL}:2`, ''] })[text]?.map((part) =>
    Buffer.from(part),
  ) ?? ['message', 'news', text].map((part) => Buffer.from(part))

it.each([
  ['equal messages', 'aaa|aa', 'a|aaa', true, 'aaaaaa', 'complete'],
  ['a message on the old master only', 'aXb?|c', 'b?|c?d', true, 'aXbcd', 'complete'],
  ['an old connection that ends early', 'abcX', 'bcde', true, 'abcXde', 'merging'],
  ['one that ends before the new one begins', 'ab', 'de', true, 'abde', 'merging'],
  ['one that ends before its marker', 'ab', 'bc|b', true, 'abb', 'merging'],
  ['masters that have diverged', 'aa', 'aa', false, 'aaaa', 'merging'],
])('merges with %s', (_, old, next, mayOverlap, merged, state) => {
  const merger = new Merger(MARKER)
  for (const text of next) merger.fromNew(messageOf(text))
  const delivered = [...old].filter((text) => merger.fromOld(messageOf(text)))
  expect([...delivered, ...merger.takeRest(mayOverlap).map((message) => message[2])].join('')).toBe(merged)
  expect(merger.state).toBe(state)
})

it('bounds its memory, and fails only if it drops a message behind the marker', () => {
  const merger = new Merger(MARKER)
  const large = messageOf('x'.repeat(MAX_BUFFERED_BYTES / 8))
  for (const state of ['merging', 'overflow']) {
    for (let count = 0; count < 100; count++) merger.fromNew(large)
    expect(merger.state).toBe(state)
    expect(merger.takeRest(false).length).toBeLessThan(8)
    merger.fromNew(messageOf('|'))
  }
})
