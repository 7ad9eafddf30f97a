import { describe, expect, it } from 'vitest'
import type { Address } from '../../../src/base/address.js'
import { type CandidateBefore, hear, Probe } from '../../../src/promotion/probe.js'
import type { Replica } from '../../../src/sentinels/answer.js'
import type { ReplicationInfo } from '../../../src/server/replication.js'
import type { Interview } from '../../../src/server/role.js'
import { ManualClock } from '../delivery/manual-clock.js'

const says = (info: Partial<ReplicationInfo>, runId = 'same') => {
  const replication: ReplicationInfo = {
    role: 'slave',
    priority: 100,
    linked: true,
    history: 'present',
    offset: 100,
    formerHistory: '0',
    formerEnd: -1,
    ...info,
  }
  return { role: replication.role, runId, replication }
}
const PROMOTED = { role: 'master', history: 'next', formerHistory: 'present', formerEnd: 101 } as const

/** As the sentinels' list and the last connection to the master have it. */
const known: CandidateBefore = { runId: 'same', histories: new Set(['present']) }

describe('the word of a candidate', () => {
  it('counts once it goes on from where it was as a replica', () => {
    const replica = hear({ runId: undefined, histories: new Set() }, says({})) as CandidateBefore
    expect(replica).toEqual(known)
    expect(hear(replica, says(PROMOTED))).toBe('promoted')
  })

  it('counts at the first question, which a busy program asks late, if it goes on from the present master', () => {
    expect(hear(known, says(PROMOTED))).toBe('promoted')
    expect(hear({ ...known, histories: new Set([undefined]) }, says(PROMOTED))).toBe('stranger')
  })

  it('counts although it was started anew after it had been chosen, once it has the data of the master', () => {
    const empty = hear(known, says({ history: 'its own', linked: false }, 'another')) as CandidateBefore
    expect(hear(empty, says(PROMOTED, 'another'))).toBe('promoted')
  })

  it('is that of a stranger where it has not what the master has', () => {
    const former = says({ role: 'master', history: 'former' })
    expect(hear(known, former)).toBe('stranger')
    const knownAsMaster = { ...known, runId: undefined }
    expect(hear(knownAsMaster, says(PROMOTED))).toBe('stranger')
    const startedWithOldData = says(PROMOTED, 'another')
    expect(hear(known, startedWithOldData)).toBe('stranger')
  })

  it('counts without the right to call INFO, if it was that of a replica before', () => {
    const unknown: CandidateBefore = { runId: undefined, histories: new Set([undefined]) }
    expect(hear(unknown, { role: 'master' })).toBe('stranger')
    expect(hear(hear(unknown, { role: 'slave' }) as CandidateBefore, { role: 'master' })).toBe('promoted')
  })
})

describe('a candidate that is silent until it has been promoted', () => {
  const address = { host: '10.0.0.2', port: 6379 }
  const listed = (runid: string, role = 'slave'): Replica[] => [
    { ...address, status: 'up', offset: 0, priority: 100, record: { runid, 'role-reported': role } },
  ]

  it.each([
    ['is followed where it was listed as a replica at first', [listed('same'), listed('same', 'master')], [address]],
    ['or only meanwhile', [listed(''), listed('same')], [address]],
    ['is not where nobody has seen it as one', [listed(''), listed('same', 'master')], []],
  ])('%s', async (_, lists, expected) => {
    const thaw = Promise.withResolvers<Interview>()
    const prober = { interview: () => thaw.promise }
    const followed: Address[] = []
    const probe = new Probe(
      () => prober,
      { clock: new ManualClock(), withLatency: (ms) => ms },
      (candidate) => followed.push(candidate),
    )
    for (const replicas of lists) probe.ask({ address, since: 0 }, replicas, 'present')
    const answer = async () => ({ type: 'role' as const, ...says(PROMOTED) })
    thaw.resolve({ askRole: answer, askRoleAndIdentity: answer, whenEnded() {}, end() {} })
    await new Promise(setImmediate)
    expect(followed).toEqual(expected)
  })
})
