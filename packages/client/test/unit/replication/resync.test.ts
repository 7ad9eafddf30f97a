import { expect, it } from 'vitest'
import { isResyncing } from '../../../src/replication/resync.js'

const address = { host: 'replica', port: 6379 }
const known = (isDown: boolean) => [
  { announced: address, runId: 'r', priority: 100, isDown, isListed: true, unlistedSince: undefined },
]
const NEVER = Number.POSITIVE_INFINITY

it.each([
  ['a replica receives the data', [{ address, isOnline: false, offset: 0 }], known(false), NEVER, true],
  ['a replica loads the data', [{ address, isOnline: true, offset: 0 }], known(false), NEVER, true],
  ['a replica has stopped acknowledging', [{ address, isOnline: true, offset: 7 }], known(false), NEVER, false],
  ['a replica has frozen in its resync', [{ address, isOnline: false, offset: 0 }], known(true), NEVER, false],
  ['the old master has not rejoined yet', [], known(false), 9000, true],
  ['the old master has died since', [], known(true), 9000, false],
  ['the old master does not rejoin', [], known(false), 30_000, false],
])('%s', (_, connected, replicas, sinceFailoverMs, expected) => {
  expect(isResyncing({ connected, known: replicas, sinceFailoverMs })).toBe(expected)
})
