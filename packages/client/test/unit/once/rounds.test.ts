import { expect, it, vi } from 'vitest'
import { Rounds } from '../../../src/once/rounds.js'
import type { Wire } from '../../../src/once/wire.js'

/** The reply to its WAIT is the master's offset and that of the only replica. */
const setUp = () => {
  const requests: Array<{ words: string[]; done: (replies: unknown[]) => void }> = []
  const wire = {
    request: (data: string, _count: number, done: (replies: unknown[]) => void) =>
      requests.push({ words: data.split('\r\n').filter((word) => /^[^*$]/.test(word)), done }),
  } as unknown as Wire
  let now = 0
  const events = { onMoved: vi.fn(), onMarkerMissing: vi.fn() }
  const roundOf = (name: string, earlier: number | undefined) => ({
    commands: [[name]],
    read: ([reply]: readonly unknown[]) => {
      const [master, replica] = reply as [number, number]
      const at = (offset: number) => ({ required: 1, reached: Number(replica >= offset) })
      return { ...at(earlier ?? master), offset: earlier ?? master, at }
    },
  })
  const rounds = new Rounds(
    wire,
    {
      clock: { now: () => now, after: () => () => {} },
      marker: { key: 'marker', ttlMs: 500 },
      durable: {
        timeoutMs: 1000,
        round: (_ms, earlier) => roundOf('wait', earlier),
        poll: (earlier) => roundOf('info', earlier),
      },
    },
    events,
  )
  /** Sends a round, answers it, and returns its words. */
  const round = (...replies: unknown[]): string[] | undefined => {
    now += 100
    rounds.send()
    const request = requests.shift()
    request?.done(replies)
    return request?.words
  }
  const pass = (ms: number): void => {
    now += ms
  }
  return { rounds, round, requests, pass, ...events }
}

it('renews the marker only in the first round for a read', () => {
  const { rounds, round } = setUp()
  rounds.issue()
  expect(round([10, 10])).toEqual(['wait'])
  const read = rounds.issueForRead()
  expect(round(1, [20, 10])).toEqual(['pexpire', 'marker', '500', 'wait'])
  expect(rounds.confirmed).toBe(read - 1)
  expect(round([30, 20])).toEqual(['wait'])
  expect(rounds.confirmed).toBe(read)
})

it('renews it again for a read that arrives during a round', () => {
  const { rounds, round, requests } = setUp()
  const first = rounds.issueForRead()
  rounds.send()
  rounds.issueForRead()
  requests.shift()?.done([1, [10, 10]])
  expect(rounds.confirmed).toBe(first)
  expect(round('1', [20, 20])).toContain('pexpire')
  expect(rounds.confirmed).toBe(first + 1)
})

it.each([
  ['a missing marker', 0, 1],
  ['a missing marker with stringNumbers', '0', 1],
  ['a refusal', new Error('MISCONF no disk'), 0],
])('after %s, confirms the writes before the read, and polls for the read', (_, reply, missing) => {
  const { rounds, round, onMarkerMissing } = setUp()
  const [write, read] = [rounds.issue(), rounds.issueForRead()]
  round(reply, [10, 10])
  expect([rounds.confirmed, onMarkerMissing.mock.calls.length]).toEqual([write, missing])
  expect([round([20, 10]), rounds.confirmed]).toEqual([['info'], write])
  expect([round([30, 20]), rounds.confirmed]).toEqual([['info'], read])
  rounds.issue()
  expect(round([40, 40])).toEqual(['wait'])
})

it('confirms no read on a demoted master', () => {
  const { rounds, round, onMoved } = setUp()
  rounds.issueForRead()
  round(new Error("READONLY You can't write against a read only replica."), [10, 10])
  expect([rounds.confirmed, onMoved.mock.calls.length]).toEqual([0, 1])
})

it('confirms the tickets of earlier rounds while the replica lags behind the newest', () => {
  const { rounds, round } = setUp()
  const confirmed = [10, 20, 30, 40].map((offset) => {
    rounds.issueForRead()
    round(1, [offset, offset - 20])
    return rounds.confirmed
  })
  expect(confirmed).toEqual([0, 0, 1, 2])
})

it('lets one more group of writes follow a round that is not overdue', () => {
  const { rounds, requests, pass } = setUp()
  const send = () => [rounds.issue(), rounds.isDue(false), rounds.send()][1]
  send()
  expect(rounds.allowsWrites).toBe(false)
  pass(4)
  requests.shift()?.done([[10, 10]])
  send()
  pass(5)
  expect([rounds.allowsWrites, send(), rounds.allowsWrites]).toEqual([true, true, false])
  requests.shift()?.done([[20, 20]])
  expect(rounds.allowsWrites).toBe(true)
  pass(8)
  expect(rounds.allowsWrites).toBe(false)
})

it('confirms no read by a round that was sent behind its failed renewal', () => {
  const { rounds, requests } = setUp()
  rounds.issueForRead()
  rounds.send()
  rounds.issue()
  rounds.send()
  requests.shift()?.done([0, [10, 10]])
  requests.shift()?.done([[10, 10]])
  expect(rounds.confirmed).toBe(0)
})
