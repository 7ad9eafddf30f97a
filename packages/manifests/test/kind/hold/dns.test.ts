import { setTimeout as elapse } from 'node:timers/promises'
import { expect } from 'vitest'
import { isPromotion, type KindCluster } from '../../../../e2e/src/kind.js'
import { sharedCluster, test } from '../../../../e2e/test/kind/kind.js'
import { rounds } from '../../../../e2e/test/rounds.js'
import { tilted } from './state.js'
import { underWriters } from './under-writers.js'

const cluster = sharedCluster('no name resolution', { hint: 'dns' })

/** Long enough for every sentinel to have had reason to resolve a name, if it had any: INFO is asked each ten seconds. */
const OUTAGE_MS = rounds(20_000, 60_000)

const failoverWithout = async (it: KindCluster, take: () => Promise<void>): Promise<void> => {
  await take()
  await elapse(OUTAGE_MS)
  expect(await tilted(it)).toEqual([])
  const since = performance.now()
  await it.faults.kill(it.master)
  await it.events.waitFor(isPromotion, { since, timeoutMs: 30_000 })
}

const expected = { maxLost: 20, maxUncertain: 20 }

/** What was said in the whole outage, the failover in it included, is still in the logs. */
const noneTilted = async (): Promise<void> => expect(await tilted(cluster())).toEqual([])

/** A server that does not answer is worse than none: whoever asks waits for it. */
const OUTAGES = [
  ['silent', 'silenceDns'],
  ['away', 'removeDns'],
] as const

test.for(OUTAGES.slice(0, rounds(1, OUTAGES.length)))(
  'CoreDNS is %s: no sentinel goes into TILT, and a failover works',
  { timeout: 400_000 },
  async ([outage, take]) => {
    await underWriters(cluster(), {
      scenario: `CoreDNS ${outage}`,
      expected,
      doing: (it) => failoverWithout(it, () => it.faults[take]()),
      heal: (it) => it.faults.restoreDns(),
    })
    await noneTilted()
  },
)
