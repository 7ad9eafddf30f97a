import { expect, it } from 'vitest'
import { SentinelVotes } from '../../../src/lease/sentinel-votes.js'
import type { Reply } from '../../../src/sentinels/answer.js'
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
    return votes.namedAt.byMajority
  }
  const askAfter = (ms: number) => {
    clock.advance(ms)
    votes.ask()
  }
  return { clock, state, votes, asked, suspecting, answer, askAfter }
}

it('a majority vouches for the time of the question, and a silent sentinel is asked once', async () => {
  const { clock, votes, asked, answer, askAfter } = start()
  askAfter(10)
  clock.advance(50)
  expect([await answer('a'), await answer('b')]).toEqual([-Infinity, 10])
  askAfter(100)
  expect(asked.join('')).toBe('abcab')
  expect(votes.namedAt.byAll).toBe(-Infinity)
  await answer('abc')
  expect(votes.namedAt).toEqual({ byMajority: 160, byAll: 10 })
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
