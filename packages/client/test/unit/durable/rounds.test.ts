import { expect, it, vi } from 'vitest'
import { Rounds } from '../../../src/durable/rounds.js'
import type { Wire } from '../../../src/durable/wire.js'

/** The reply to each of its rounds is the master's offset and that of the only replica. */
const setUp = ({ readsOffsets = true } = {}) => {
  const requests: Array<{ words: string[]; done: (replies: unknown[]) => void }> = []
  const wire = {
    owed: 0,
    request: (data: string, _count: number, done: (replies: unknown[]) => void) =>
      requests.push({ words: data.split('\r\n').filter((word) => /^[^*$]/.test(word)), done }),
  }
  let now = 0
  const events = { onMoved: vi.fn(), onMarkerMissing: vi.fn() }
  const roundOf = (command: string[], earlier: number | undefined, mayBePremature: boolean) => ({
    commands: [command],
    read: ([reply]: readonly unknown[]) => {
      const [master, replica] = reply as [number, number]
      const at = (offset: number) => ({ required: 1, reached: Number(replica >= offset) })
      return { ...at(earlier ?? master), offset: earlier ?? master, at, isPremature: mayBePremature }
    },
  })
  const rounds = new Rounds(
    wire as unknown as Wire,
    {
      clock: { now: () => now, after: () => () => {} },
      marker: { key: 'marker', ttlMs: 500, isInUse: true },
      protection: { setWaiver: () => {} },
      durable: {
        timeoutMs: 1000,
        readsOffsets: () => readsOffsets,
        round: (ms, earlier) => roundOf(['wait', `${ms}`], earlier, readsOffsets),
        look: (earlier) => roundOf(['role'], earlier, true),
        poll: (earlier) => roundOf(['info'], earlier, false),
      },
    },
    events,
  )
  const pass = (ms: number): void => {
    now += ms
  }
  /** Sends the round that is due after this time, answers it, and returns its words. */
  const after = (ms: number, ...replies: unknown[]): string[] | undefined => {
    pass(ms)
    rounds.maintain(true)
    const sent = requests.splice(0)
    for (const request of sent) request.done(replies)
    return sent.length > 0 ? sent.flatMap(({ words }) => words) : undefined
  }
  /** The same after a long time. It leaves out the timeout of WAIT. */
  const round = (...replies: unknown[]) => after(100, ...replies)?.filter((word) => !/^[14]$/.test(word))
  /** Confirms one write after this time. */
  const measure = (ms: number): void => {
    rounds.issue()
    rounds.maintain(true)
    pass(ms)
    requests.shift()?.done([[10, 10]])
  }
  return { rounds, round, after, measure, requests, pass, wire, ...events }
}

it('renews the marker only in the first round for a read', () => {
  const { rounds, round, after, measure } = setUp()
  measure(2)
  const read = rounds.issueForRead()
  expect(round(1, [20, 10])).toEqual(['pexpire', 'marker', '500', 'wait'])
  expect(rounds.confirmed).toBe(read - 1)
  expect(after(1, [30, 20])).toBeUndefined()
  expect(after(1, [30, 20])).toEqual(['role'])
  expect(rounds.confirmed).toBe(read)
})

it('renews it again for a read that arrives during a round', () => {
  const { rounds, round, requests } = setUp()
  const first = rounds.issueForRead()
  rounds.maintain(true)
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

it('confirms no read by a round that was sent behind its failed renewal', () => {
  const { rounds, requests } = setUp()
  rounds.issueForRead()
  rounds.maintain(true)
  rounds.issue()
  rounds.maintain(true)
  expect(requests).toHaveLength(2)
  requests.shift()?.done([0, [10, 10]])
  requests.shift()?.done([[10, 10]])
  expect(rounds.confirmed).toBe(0)
})

it('lets one more group of writes follow a round to near replicas, until they are silent', () => {
  const { rounds, requests, pass, measure } = setUp()
  const send = () => void [rounds.issue(), rounds.maintain(true)]
  measure(1)
  send()
  expect(rounds.allowsWrites).toBe(true)
  send()
  expect([requests.length, rounds.allowsWrites]).toEqual([2, false])
  requests.shift()?.done([[20, 20]])
  expect(rounds.allowsWrites).toBe(true)
  pass(22)
  expect(rounds.allowsWrites).toBe(false)
})

it('asks distant replicas briefly, and looks for their answer only when that is expected', () => {
  const { rounds, after, measure } = setUp()
  measure(40)
  const ticket = rounds.issue()
  expect(after(0, [20, 10])).toEqual(['wait', '1'])
  expect([after(20), rounds.allowsWrites, rounds.isSlow]).toEqual([undefined, true, true])
  expect([after(16, [57, 10]), rounds.shortage]).toEqual([['role'], undefined])
  expect([after(4, [57, 20]), rounds.confirmed]).toEqual([['role'], ticket])
})

it('does not take replicas for distant because the master is', () => {
  const { rounds, requests, after, measure, pass } = setUp()
  measure(12)
  rounds.issue()
  expect(after(0, [20, 10])).toEqual(['wait', '1'])
  pass(11)
  rounds.maintain(true)
  pass(10)
  requests.shift()?.done([[57, 20]])
  rounds.issue()
  expect(after(0, [60, 60])).toEqual(['wait', '4'])
})

it('reminds late replicas with a write and then with WAIT, and counts them as missing after 100 ms', () => {
  const { rounds, after, measure } = setUp()
  measure(2)
  rounds.issue()
  const sent: Array<[number, string]> = []
  for (let ms = 0; ms <= 2000; ms++) {
    const [name = 'role'] = after(Number(ms > 0), [20, 10]) ?? []
    if (name !== 'role') sent.push([ms, name])
    if (ms === 90 || ms === 150) expect(rounds.shortage !== undefined).toBe(ms > 100)
  }
  expect(sent.slice(0, 3)).toEqual([
    [0, 'wait'],
    [5, 'pexpire'],
    [10, 'wait'],
  ])
  expect(sent.filter(([ms]) => ms > 1000).map(([, name]) => name)).toEqual(Array(10).fill('wait'))
})

it('confirms a write by the offset of its first round, although a second was sent before that had replied', () => {
  const { rounds, requests, pass, measure, wire } = setUp()
  measure(40)
  const ticket = rounds.issue()
  rounds.maintain(true)
  pass(3)
  wire.owed = rounds.owed + 1
  rounds.maintain(true)
  requests.shift()?.done([[20, 10]])
  requests.shift()?.done([[57, 20]])
  expect(rounds.confirmed).toBe(ticket)
})

it('wakes the master if a command waits behind a WAIT that has timed out', () => {
  const { rounds, requests, pass, measure, wire } = setUp()
  measure(40)
  rounds.issue()
  rounds.maintain(true)
  pass(3)
  wire.owed = rounds.owed
  rounds.maintain(true)
  expect(requests).toHaveLength(1)
  wire.owed++
  rounds.maintain(true)
  expect(requests.map(({ words }) => words[0])).toEqual(['wait', 'role'])
})

it('waits a whole slice for a user who cannot read offsets', () => {
  const { rounds, after, measure } = setUp({ readsOffsets: false })
  measure(40)
  rounds.issue()
  expect([after(0, [20, 10]), after(0, [20, 20])]).toEqual(Array(2).fill(['wait', '100']))
})
