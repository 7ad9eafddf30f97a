import { expect, it } from 'vitest'
import { reasonToGoOn, type WaiverFacts } from '../../../src/durable/waiver.js'

const SILENT: WaiverFacts = {
  shortageMs: 1500,
  isCatchingUp: false,
  closingMs: undefined,
  isOutOfTime: false,
  mayWait: true,
  hasSuccessor: true,
  master: { hasMinimum: false, isFollowed: true },
  isMasterKept: true,
  mayBeReplaced: false,
}

const ALONE = { shortageMs: undefined, hasSuccessor: false, isMasterKept: false }
const UNFOLLOWED = { hasMinimum: false, isFollowed: false }
const STRICT = { hasMinimum: true, isFollowed: false }

it.each<[string, Partial<WaiverFacts>, string | undefined]>([
  ['silent replicas, with the word of the sentinels', {}, 'replicas-silent'],
  ['no length of time without that word', { shortageMs: 1e9, isMasterKept: false }, undefined],
  ['a short silence', { shortageMs: 1000 }, undefined],
  ['a replica that makes progress', { shortageMs: 60_000, isCatchingUp: true }, undefined],
  ['a large lag of replicas that report nothing', { isCatchingUp: true, master: UNFOLLOWED }, 'replicas-silent'],
  ['a master that has not answered', { master: undefined }, undefined],
  ['a master with a minimum', { master: STRICT }, undefined],
  ['no replica', { ...ALONE, master: UNFOLLOWED }, 'no-replica'],
  ['a replica that the sentinels have not found yet', ALONE, undefined],
  ['no replica, on a master with a minimum', { ...ALONE, master: STRICT }, undefined],
  ['WAIT denied, on a master with a minimum', { mayWait: false, master: STRICT }, 'wait-refused'],
  ['a client that has been closing for a while', { closingMs: 400, master: STRICT }, 'closing'],
  ['a connection that is about to be destroyed', { isOutOfTime: true, shortageMs: undefined }, 'closing'],
  ['closing beside a possible failover', { isOutOfTime: true, isMasterKept: false, mayBeReplaced: true }, undefined],
  ['a client that has just begun to close', { closingMs: 0, master: STRICT }, undefined],
  ['a client that closes while the replicas answer', { closingMs: 5000, shortageMs: undefined }, undefined],
])('%s', (_, facts, reason) => {
  expect(reasonToGoOn({ ...SILENT, ...facts })).toBe(reason)
})
