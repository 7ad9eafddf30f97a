import { expect, it } from 'vitest'
import { apply } from '../../../src/cli/doctor/check.js'
import { CHECKS } from '../../../src/cli/doctor/checks.js'
import { findingsAsText } from '../../../src/cli/doctor/text.js'
import { observed, replicaAt, sentinelAt } from './observations.js'

it('the worst comes first, and what is found at several servers is explained once', () => {
  const slow = [26379, 26380].map((port) => sentinelAt(port, { record: { 'down-after-milliseconds': '90000' } }))
  const observation = observed(...slow, replicaAt(6380, { info: { master_link_status: 'down' } }))
  const findings = CHECKS.flatMap((check) => apply(check, observation))
  expect(findingsAsText(findings, observation, 80)).toBe(`critical: replica-unlinked
  10.0.0.1:6380: It has no link to 10.0.0.1:6379.
  It gets no data any more, and the longer that lasts the more is lost if it is
  promoted.
  Its log says why: a wrong masterauth, no way to the master, or a copy that
  never ends. See what it says:
    redis-cli -h 10.0.0.1 -p 6380 INFO replication

warning: down-after-long
  10.0.0.1:26379: Its down-after is 2 min.
  10.0.0.1:26380: Its down-after is 2 min.
  When the master fails, nothing can be written for that long, and then for some
  seconds more.
  A few seconds are enough, on every sentinel:
    redis-cli -h 10.0.0.1 -p 26379 SENTINEL SET main down-after-milliseconds 5000
    redis-cli -h 10.0.0.1 -p 26380 SENTINEL SET main down-after-milliseconds 5000

2 causes found, at 3 sentinels and 3 data nodes.
`)
})

it('does not say that nothing is wrong while a failover hides what is', () => {
  const leads = sentinelAt(26379, { record: { flags: 'master,failover_in_progress' } })
  const observation = observed(leads, replicaAt(6380, { info: { master_link_status: 'down' } }))
  const findings = CHECKS.flatMap((check) => apply(check, observation))
  expect(findings.map(({ code }) => code)).toEqual(['failover-under-way'])
  expect(findingsAsText(findings, observation, 80)).toMatch(/^warning: failover-under-way\n(.*\n)*1 cause found, /)
})

it('prints what a server reports as text on one line', () => {
  const observation = observed(replicaAt(6380, { info: { redis_version: '1\x1b[2J\ncritical: forged' } }))
  const text = findingsAsText(
    CHECKS.flatMap((check) => apply(check, observation)),
    observation,
    200,
  )
  expect(text).toContain('It runs Redis 1\\u001b[2J\\u000acritical: forged,')
})
