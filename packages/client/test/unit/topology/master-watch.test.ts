import { expect, it } from 'vitest'
import { FAILOVER, TIMING } from '../../../src/options/defaults.js'
import type { MasterAnswer } from '../../../src/sentinels/answer.js'
import type { SentinelEvent } from '../../../src/sentinels/events.js'
import { MasterWatch } from '../../../src/topology/master-watch.js'
import { observe } from '../../../src/topology/observe.js'
import type { Sentinels } from '../../../src/topology/surroundings.js'

const [master, candidate] = [6379, 6380].map((port) => ({ host: '10.0.0.1', port }))
const LEADER = '10.0.0.1:26379'

const answerOf = (address: typeof master, epoch: number) =>
  ({
    type: 'master',
    claim: { address, epoch },
    sentinels: [],
    replicas: [],
    downAfterMs: 2500,
    quorum: 1,
  }) as MasterAnswer

const sentinels: Sentinels = {
  unresolvedSeeds: [],
  roundTripMs: 0,
  longestRoundTripMs: 0,
  translate: (address) => address,
  contactWith: () => undefined,
  ask() {},
  request: () => new Map(),
  hurry() {},
  putAside() {},
  sentinels: () => [],
  errors: () => [],
}

it.each([
  ['answers after a requested failover', ['failover-started', 'selected'], true],
  [
    'does not answer if its leader went on after -odown',
    ['master-suspected', 'master-down', 'failover-started', 'master-back', 'selected'],
    false,
  ],
])('the old master %s', (_, types, answers) => {
  const world = { clock: { now: () => 0, after: () => () => {} }, random: () => 0.5, observe }
  const watch = new MasterWatch('mymaster', TIMING.resolve(undefined), FAILOVER.resolve(undefined), world, sentinels)
  watch.members({ voters: [LEADER], unheard: [] })
  watch.answer(LEADER, answerOf(master, 0))
  expect(watch.master).toEqual(master)
  for (const type of types) watch.event(LEADER, { type, master, candidate } as SentinelEvent, sentinels.translate)
  watch.answer(LEADER, answerOf(candidate, 1))
  expect([watch.master, watch.oldMasterAnswers]).toEqual([candidate, answers])
})
