import { expect, it } from 'vitest'
import { diagnose, problemsIn } from '../../../cli/doctor/diagnosis.js'
import { diagnosisAsText } from '../../../cli/doctor/text.js'
import { observed, replicaAt, sentinelAt } from './observations.js'

const diagnosed = (observation: Parameters<typeof diagnose>[0]) => diagnose(observation, undefined, ['single-host'])

it('the worst comes first, and what is found at several servers is explained once', () => {
  const slow = [26379, 26380].map((port) => sentinelAt(port, { record: { 'down-after-milliseconds': '90000' } }))
  const observation = observed(...slow, replicaAt(6380, { info: { master_link_status: 'down' } }))
  expect(
    diagnosisAsText({ ...diagnosed(observation), restarts: [], unchecked: [] }, 80),
  ).toBe(`critical: replica-unlinked
  10.0.0.1:6380: The replica has no replication link to 10.0.0.1:6379.
  The replica receives no writes, so promoting it would cause data loss.
  Check its log for authentication, network or resync errors. Show its state:
    redis-cli -h 10.0.0.1 -p 6380 INFO replication

warning: down-after-long
  10.0.0.1:26379: down-after is 1.5 min.
  10.0.0.1:26380: down-after is 1.5 min.
  After a master crash, write downtime lasts at least this long.
  Use 2.5 s on every sentinel, or more if a command, script or stall can block
  the master for 2 s:
    redis-cli -h 10.0.0.1 -p 26379 SENTINEL SET main down-after-milliseconds 2500
    redis-cli -h 10.0.0.1 -p 26380 SENTINEL SET main down-after-milliseconds 2500

Accepted warnings:
  single-host: 10.0.0.1:6379: Every data node and sentinel has the address
    10.0.0.1.

At the next failure:
  Loss of master 10.0.0.1:6379:
    10.0.0.1:6381 is promoted. Writes pause for about 1.5 min, and for 6 min
    more if the first election fails. Lower failover-timeout to 10 s unless a
    full resync takes longer. Possible loss: the writes that were not replicated
    yet, usually milliseconds of them.
  Loss of any other single server:
    Writes continue, and none is lost.
  Loss of a machine:
    Unknown. Writes can stop if it runs several data nodes or several sentinels.

2 problems found: checked 3 sentinels and 3 data nodes.
`)
})

it('does not say that nothing is wrong while a failover hides what is', () => {
  const leads = sentinelAt(26379, { record: { flags: 'master,failover_in_progress' } })
  const observation = observed(leads, replicaAt(6380, { info: { master_link_status: 'down' } }))
  const diagnosis = diagnosed(observation)
  expect(problemsIn(diagnosis)).toEqual(['failover-under-way'])
  expect(diagnosisAsText(diagnosis, 80)).toMatch(
    /^warning: failover-under-way\n(.*\n)*Not checked:\n {2}failures: (.*\n)*1 problem found: /,
  )
})

it('calls only an elected sentinel the leader of a failover', () => {
  const foundIn = (...states: string[]) => {
    const sentinels = states.map((state, index) =>
      sentinelAt(26379 + index, { record: { flags: 'master,failover_in_progress', 'failover-state': state } }),
    )
    return diagnosisAsText(diagnosed(observed(...sentinels)), 200).match(/\d+: This sentinel (is|has) \w+/g)
  }
  expect(foundIn('wait_start', 'wait_start')).toEqual([
    '26379: This sentinel has asked',
    '26380: This sentinel has asked',
  ])
  expect(foundIn('wait_start', 'wait_promotion')).toEqual(['26380: This sentinel is leading'])
})

it('gives one paragraph to failures whose reasons differ only in their order', () => {
  const diagnosis = diagnosed(observed())
  const obstacles = ['One.', 'Two.'].map((reason) => ({ cause: 'unknown', reason }) as const)
  const predictions = diagnosis.predictions.slice(0, 2).map((one, index) => ({
    ...one,
    lossKind: 'none' as const,
    outcome: 'unknown' as const,
    obstacles: index ? obstacles.toReversed() : obstacles,
  }))
  expect(diagnosisAsText({ ...diagnosis, predictions }, 200).match(/Unknown\./g)).toHaveLength(1)
})

it('prints what a server reports as text on one line', () => {
  const observation = observed(replicaAt(6380, { info: { redis_version: '1\x1b[2J\ncritical: forged' } }))
  const text = diagnosisAsText(diagnosed(observation), 200)
  expect(text).toContain('The node runs Redis 1\\u001b[2J\\u000acritical: forged,')
})
