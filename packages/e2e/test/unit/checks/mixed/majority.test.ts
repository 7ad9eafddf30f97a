import { expect, test } from 'vitest'
import { withoutMajority } from '../../../../src/checks/mixed/majority.js'
import { acknowledged, call, OLD, schedule } from './schedule.js'

const reports = [
  { kind: 'topology', at: 100, event: 'quorum-lost', detail: {} },
  { kind: 'topology', at: 500, event: 'quorum-restored', detail: {} },
] as const

test.each([
  ['fence', 200, 201, 1],
  ['fence', 99, 201, 0],
  ['fence', 200, 501, 0],
  ['lease', 200, 201, 0],
] as const)(
  'with %s and no majority from 100 to 500, a write from %d to %d has %d findings',
  (isolation, from, until, count) => {
    const { run, ...rest } = schedule({ calls: [call(1, 'set', from, acknowledged(until, OLD))], reports })
    const client = { ...run.client, failover: { ...run.client.failover, isolation } }
    expect(withoutMajority({ ...rest, run: { ...run, client } })).toHaveLength(count)
  },
)
