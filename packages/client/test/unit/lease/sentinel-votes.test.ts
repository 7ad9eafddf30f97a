import { expect, it } from 'vitest'
import { SentinelVotes } from '../../../src/lease/sentinel-votes.js'
import type { Reply } from '../../../src/sentinels/answer.js'
import type { Sentinels } from '../../../src/topology/surroundings.js'
import { ManualClock } from '../delivery/manual-clock.js'

const start = ({ listed = 3, reached = listed, quorum = 2 } = {}) => {
  const clock = new ManualClock()
  const pending = new Map<string, (replies: Reply[]) => void>()
  const asked: string[] = []
  const suspecting = new Set<string>()
  const views = new Map(
    [...'abcdef'.slice(0, listed)].map((sentinel, index) => [sentinel, { status: index < reached ? 'live' : 'lost' }]),
  )
  const request = (_: unknown, sentinel: string) => {
    asked.push(sentinel)
    return new Map([[sentinel, new Promise((resolve) => pending.set(sentinel, resolve))]])
  }
  const votes = new SentinelVotes({
    name: 'mymaster',
    clock,
    sentinels: { request, translate: (address: unknown) => address } as unknown as Sentinels,
    views: () => views,
    master: () => ({ host: 'master', port: 1 }),
    suspects: (sentinel) => suspecting.has(sentinel),
    answered: () => {},
  })
  const describe = (sentinel: string) => votes.heard(sentinel, { sentinels: Array(listed - 1), quorum })
  describe('a')
  /** These sentinels answer their pending question. */
  const answer = async (sentinels: string, reply: Reply = [null, ['master', '1']]) => {
    for (const sentinel of sentinels) pending.get(sentinel)?.([reply])
    await new Promise(setImmediate)
    return votes.namedAt.enoughSentinels
  }
  const askAfter = (ms: number) => {
    clock.advance(ms)
    votes.ask()
  }
  return { clock, views, describe, votes, asked, suspecting, answer, askAfter }
}

it('a majority vouches for the time of the question, and a silent sentinel is asked once', async () => {
  const { clock, votes, asked, answer, askAfter } = start()
  askAfter(10)
  clock.advance(50)
  expect([await answer('a'), await answer('b')]).toEqual([-Infinity, 10])
  askAfter(100)
  expect(asked.join('')).toBe('abcab')
  expect(votes.namedAt.allSentinels).toBe(-Infinity)
  await answer('abc')
  expect(votes.namedAt).toEqual({ enoughSentinels: 160, allSentinels: 10 })
  // The slow sentinel has missed the second question.
  expect(asked.join('')).toBe('abcabc')
})

it.each<[string, Reply]>([
  ['another master', [null, ['other', '1']]],
  ['an unknown name', [null, null]],
  ['an error', [new Error('NOPERM'), undefined]],
])('%s is no vote', async (_, reply) => {
  const { answer, askAfter } = start()
  askAfter(10)
  await answer('a')
  expect(await answer('bc', reply)).toBe(-Infinity)
})

it('a sentinel that suspects the master has no vote, nor has one that has not described it yet', async () => {
  const { views, suspecting, answer, askAfter } = start()
  suspecting.add('b')
  views.set('c', { status: 'lost' })
  askAfter(10)
  expect(await answer('abc')).toBe(-Infinity)
})

it.each([
  [{ listed: 1, quorum: 1 }, 'a'],
  [{ listed: 2 }, 'a'],
  [{ listed: 3, quorum: 1 }, 'ab'],
  [{ listed: 3, quorum: 3 }, 'a'],
  [{ listed: 3, reached: 2 }, 'a'],
  [{ listed: 4 }, 'ab'],
  [{ listed: 5 }, 'abc'],
])('with %j, the votes of %s leave too few for a failover', async (layout, voters) => {
  const { answer, askAfter } = start(layout)
  askAfter(10)
  expect([await answer(voters.slice(1)), await answer('a')]).toEqual([-Infinity, 10])
})

it('a load balancer that leads to one sentinel after the other has reached one', () => {
  const { views, votes, describe } = start({ reached: 1 })
  views.set('a', { status: 'lost' }).set('b', { status: 'live' })
  describe('b')
  expect(votes.shortage).toEqual({ reached: 1, listed: 3, needed: 2 })
})

it('sentinels that were reached count as silent, also under other addresses', async () => {
  const { views, votes, describe, answer, askAfter } = start()
  views.delete('b')
  views.set('c', { status: 'lost' }).set('d', { status: 'pending' })
  describe('a')
  askAfter(10)
  expect([votes.shortage, await answer('a')]).toEqual([undefined, -Infinity])
})
