import { stripVTControlCharacters } from 'node:util'
import type { FinalState, Op } from '@switchmaster/e2e'
import { expect, it } from 'vitest'
import { whereItIs } from '../../../src/demo/observe.js'
import { outcomeOf } from '../../../src/demo/outcome.js'
import { conclusion, summary } from '../../../src/demo/summary.js'

const FAULT_AT = 1000
const STOPPED_AT = 11_000

const op = (tDone: number, outcome: Op['outcome'] = 'ok'): Op => ({
  worker: 0,
  id: `${outcome}-${tDone}`,
  tInvoke: tDone - 1,
  tDone,
  outcome,
})

/** An acknowledgement every 10 ms. */
const acks = (from: number, to: number): Op[] =>
  Array.from({ length: (to - from) / 10 + 1 }, (_, index) => op(from + index * 10))

const unanswered = op(STOPPED_AT + 200, 'unknown')

/** The column "downtime" of the final table. */
const printed = (ops: Op[]): string | undefined => {
  const final = { survivors: ops.map(({ id }) => id) } as unknown as FinalState
  const outcome = outcomeOf('client', { startedAt: 0, stoppedAt: STOPPED_AT, ops }, final, FAULT_AT)
  const [, , row = ''] = summary([{ fault: 'fault', outcomes: [outcome], reports: [] }], 100)
  return stripVTControlCharacters(row).split(/ {2,}/)[2]
}

it.each([
  ['recovers', [...acks(0, 1000), ...acks(2350, 11_000)], '1.35 s'],
  ['never recovers', [...acks(0, 1000), unanswered], 'over 10.0 s'],
  ['is disconnected just before the end', [...acks(0, 10_570), unanswered], 'over 430 ms'],
  ['only gets errors just before the end', [...acks(0, 10_570), op(10_800, 'fail')], 'over 430 ms'],
  ['recovers while the writers drain', [...acks(0, 10_570), op(11_100)], '530 ms'],
  ['has nothing in flight while the demo stalls at the end', acks(0, 10_960), '40 ms'],
  ['failed long before such a stall', [op(2000, 'fail'), ...acks(0, 10_960)], '40 ms'],
  ['was slow to connect before the fault', acks(700, 11_000), '10 ms'],
  ['had its longest pause earlier', [...acks(0, 1000), ...acks(5000, 10_570), unanswered], '4.00 s'],
  ['has no acknowledgement at all', [unanswered], 'over 10.0 s'],
])('the demo reports a client that %s', (_, ops, expected) => {
  expect(printed(ops)).toBe(expected)
})

it('the demo calls a master replaced only after the announcement', () => {
  expect(whereItIs([op(990)], 'redis-0', true, 1000)).toBe('still writes to redis-0, which has been replaced')
  expect(whereItIs([op(990)], 'redis-0', false, 1000)).toBe('still writes to redis-0, which has not been replaced yet')
  expect(whereItIs([op(10)], 'redis-0', true, 1000)).toBe('no writes are acknowledged')
})

it('the demo concludes with what each client lost and reported in all rounds', () => {
  const round = (losses: Record<string, number>, reports: object[] = []) => ({
    outcomes: Object.entries(losses).map(([client, size]) => ({
      client,
      lost: { size },
      repeated: size && 1,
      rejected: size && 20,
    })),
    reports,
  })
  const rounds = [
    round({ switchmaster: 0, ioredis: 900 }),
    round({ switchmaster: 240, ioredis: 4000 }, [{ client: 'switchmaster', atLeast: 238, atMost: 240 }]),
  ]
  expect(conclusion(rounds as never)).toEqual([
    'Switchmaster lost 240 writes (it reported 238-240), repeated 1 and rejected 20.',
    'ioredis lost 4,900 writes, repeated 2 and rejected 40.',
  ])
})

it('the demo counts repeated and rejected writes, but not those that it stopped waiting for', () => {
  const ops = [op(10), op(2000, 'fail'), op(3000, 'unknown'), unanswered]
  const final = { survivors: ['ok-10', 'ok-10'] } as unknown as FinalState
  const outcome = outcomeOf('client', { startedAt: 0, stoppedAt: STOPPED_AT, ops }, final, FAULT_AT)
  expect(outcome).toMatchObject({ repeated: 1, rejected: 2 })
})
