import { connect } from 'node:net'
import { setTimeout as sleep } from 'node:timers/promises'
import { expect, test, vi } from 'vitest'
import { waitUntilInSync } from '../../../../../e2e/src/faults/recovery.js'
import { published, readFinalState, startWriters } from '../../../../../e2e/src/index.js'
import { accountFor, switchmasterWith } from '../../../../../e2e/src/internal.js'
import { logOf, start } from '../../portable/cluster.js'

const PAIRS = 50

/** From 500 to 5000 ms. Most are short, because the first failover's hooks then still run. */
const GAPS_MS = Array.from({ length: PAIRS }, (_, pair) => Math.round(500 * 10 ** (pair / (PAIRS - 1))))

test.for([...GAPS_MS.entries()])(
  'pair %i: two failovers %i ms apart lose no durable write',
  async ([pair, gapMs], context) => {
    await using cluster = await start({ downAfterMs: 2500, failoverTimeoutMs: 10_000 })
    const { events, sentinels, nodes } = cluster
    context.onTestFailed(async () => console.log(await logOf([...sentinels, ...nodes])))
    const client = switchmasterWith('durable', { durable: true }).open({ env: cluster.env, key: 'ids' })
    const writers = startWriters({ write: (id) => client.write(id), count: 4, restMs: 10 })
    context.onTestFinished(() => writers.stop().then(() => client.close()))
    await writers.acknowledge(20)

    // Sentinel then chooses the former master again, which the first failover has paused.
    if (pair % 2 === 0) await cluster.command(cluster.master, 'CONFIG', 'SET', 'replica-priority', 10)
    // A client that never leaves must not keep the former master from replicating.
    const stalled = connect(cluster.master.port, cluster.master.host).on('error', () => {})
    context.onTestFinished(() => void stalled.destroy())
    stalled.write('CLIENT SETNAME switchmaster-client\r\n')

    await cluster.failover({ via: sentinels[0] })
    await sleep(gapMs)
    // A sentinel refuses while it still leads the first failover, or knows no replica of the new master yet.
    await vi.waitFor(() => cluster.failover({ via: sentinels[pair % sentinels.length] }), { timeout: 30_000 })
    await expect
      .poll(() => events.all.filter(published('+selected-slave')).length, { timeout: 30_000 })
      .toBeGreaterThan(1)
    await waitUntilInSync({ cluster, over: context.signal })
    await writers.acknowledge(20)

    const { lost, repeated } = accountFor(await writers.stop(), await readFinalState(cluster, 'ids'))
    expect({ lost, repeated }).toEqual({ lost: [], repeated: [] })
  },
)
