import { expect, it } from 'vitest'
import type { Reply } from '../../../src/sentinels/answer.js'
import { SentinelVotes } from '../../../src/topology/sentinel-votes.js'
import type { TopologyState } from '../../../src/topology/state.js'
import type { Sentinels } from '../../../src/topology/surroundings.js'
import { ManualClock } from '../delivery/manual-clock.js'

const start = () => {
  const clock = new ManualClock()
  const pending = new Map<string, (replies: Reply[]) => void>()
  const asked: string[] = []
  const suspecting = new Set<string>()
  const state = {
    views: new Map(['a', 'b', 'c'].map((sentinel) => [sentinel, { status: 'live' }])),
    belief: { claim: { address: { host: 'master', port: 1 } } },
    quorum: 'held',
  }
  const request = (_: unknown, sentinel: string) => {
    asked.push(sentinel)
    return new Map([[sentinel, new Promise((resolve) => pending.set(sentinel, resolve))]])
  }
  const votes = new SentinelVotes({
    name: 'mymaster',
    clock,
    sentinels: { request, translate: (address: unknown) => address } as unknown as Sentinels,
    state: () => state as unknown as TopologyState,
    suspects: (sentinel) => suspecting.has(sentinel),
    answered: () => {},
  })
  /** These sentinels answer their pending question. */
  const answer = async (sentinels: string, reply: Reply = [null, ['master', '1']]) => {
    for (const sentinel of sentinels) pending.get(sentinel)?.([reply])
    await new Promise(setImmediate)
    return votes.namedAt
  }
  const askAfter = (ms: number) => {
    clock.advance(ms)
    votes.ask()
  }
  return { clock, state, votes, asked, suspecting, answer, askAfter }
}

it('a majority vouches for the time of the question, and a silent sentinel is asked once', async () => {
  const { clock, asked, answer, askAfter } = start()
  askAfter(10)
  clock.advance(50)
  expect([await answer('a'), await answer('b')]).toEqual([-Infinity, 10])
  askAfter(100)
  expect(asked.join('')).toBe('abcab')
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
  const { state, suspecting, answer, askAfter } = start()
  suspecting.add('b')
  state.views.set('c', { status: 'lost' })
  askAfter(10)
  expect(await answer('abc')).toBe(-Infinity)
})

it.each([
  ['a question has been unanswered for long', 'held', 3000],
  ['the majority was lost before the first question', 'lost', 100],
])('a bare majority has to wait for news of a failover if %s', async (_, quorum, silentMs) => {
  const { state, answer, askAfter } = start()
  state.quorum = quorum
  askAfter(0)
  await answer('a')
  askAfter(silentMs)
  state.quorum = 'held'
  await answer('ab')
  askAfter(100)
  expect(await answer('ab')).toBe(-Infinity)
  askAfter(1400)
  expect(await answer('ab')).toBe(silentMs + 1500)
})

it('all sentinels together need not wait', async () => {
  const { clock, answer, askAfter } = start()
  askAfter(0)
  clock.advance(3000)
  await answer('abc')
  askAfter(10)
  expect(await answer('abc')).toBe(3010)
})
