import { expect, it } from 'vitest'
import type { View } from '../../../src/topology/state.js'
import { rulesOutFailover } from '../../../src/topology/unseen-failover.js'

const master = { host: 'master', port: 1 }
const STEADY = { since: -Infinity, until: 9000, status: 'live', address: master }
const SILENT = { ...STEADY, until: 8700 }
const BACK = { ...STEADY, since: 8000 }

it.each([
  ['the last heartbeats of enough sentinels', true, [STEADY, STEADY, SILENT], 0],
  ['a minority', false, [STEADY, SILENT, SILENT], 0],
  ['lost connections', false, [STEADY, { ...STEADY, status: 'lost' }, SILENT], 0],
  ['a sentinel with another master', false, [STEADY, { ...STEADY, address: { ...master, port: 2 } }, SILENT], 0],
  ['a majority just after a partition', false, [STEADY, BACK, SILENT], 0],
  ['a majority just after a suspicion', false, [STEADY, STEADY, SILENT], 8000],
  ['all sentinels just after both', true, [STEADY, BACK, BACK], 8000],
])('whether a failover is ruled out by %s: %s', (_, expected, sentinels, suspectedAt) => {
  const views = new Map(
    sentinels.map(({ status, address }, i) => [
      `${i}`,
      { status, statement: { type: 'master', claim: { address } } } as View,
    ]),
  )
  const contactWith = (key: string) => sentinels[Number(key)]
  expect(rulesOutFailover({ master, views, contactWith, enough: 2, downAfterMs: 2500, suspectedAt }, 10_000)).toBe(
    expected,
  )
})
