import { describe, expect, it } from 'vitest'
import type { NodeSeen, Observation, SentinelSeen } from '../../../cli/cluster/observation.js'
import { diagnose } from '../../../cli/doctor/diagnosis.js'
import { isHarmless } from '../../../cli/doctor/safety.js'
import type { Fields } from '../../../src/server/info.js'
import { FIXES } from './doctor-fixes.js'
import { HOST, masterAt, observed, replicaAt, sentinelAt, unreached } from './observations.js'

const DATA = { db0: 'keys=10,expires=0' }
const UNLINKED = { ...DATA, master_link_status: 'down', master_link_down_since_seconds: '5' }
const RESTARTED = { ...UNLINKED, master_link_down_since_seconds: '-1', master_replid: 'new' }

const master = (info: Fields = DATA) => masterAt(6379, { info, role: info.role ?? 'master' })
const replica = (port: number, info: Fields) => replicaAt(port, { info, role: info.role ?? 'slave' })
const lockedOut = (info: Fields) =>
  replicaAt(6380, { info, examined: { rejectedBy: [{ host: HOST, port: 6379, reason: 'WRONGPASS' }] } })

/** The servers at these ports are down, and the remaining sentinels know it. */
const without = (ports: readonly number[], servers: readonly NodeSeen[] = [], record: Fields = {}): Observation => {
  const at = (port: number, flags: string) => ({
    ip: HOST,
    port: `${port}`,
    flags: ports.includes(port) ? `s_down,${flags}` : flags,
  })
  const all = [26379, 26380, 26381]
  const left = all.filter((port) => !ports.includes(port))
  const sentinels = left.map((port): SentinelSeen => {
    const says = {
      replicas: [6380, 6381].map((other) => at(other, 'slave')),
      sentinels: all.filter((other) => other !== port).map((other) => at(other, 'sentinel')),
      quorum: `OK ${left.length} usable`,
    }
    return sentinelAt(port, { says, record: { ...at(6379, 'master'), ...record } })
  })
  return observed(...servers, ...ports.map((port) => ({ host: HOST, port, seen: unreached('route') })), ...sentinels)
}

const findingOf = (code: string, observation: Observation) =>
  diagnose(observation).findings.find((finding) => finding.code === code)

const QUORUM = { quorum: '3' }
const both = (info: Fields) => [replica(6380, info), replica(6381, info)]
const lagging = [replica(6380, { ...UNLINKED, master_repl_offset: '10' }), replica(6381, UNLINKED)]
const excluded = (info: Fields) => both({ ...info, slave_priority: '0' })
const follower = { role: 'slave', master_link_status: 'down', master_link_down_since_seconds: '5', ...DATA }

describe('the fix', () => {
  it.each<[string, string, Observation]>([
    ['sentinel-gone', 'without a master', without([6379, 26381], both(UNLINKED))],
    ['replica-gone', 'without a master', without([6379, 6381])],
    ['sentinel-gone', 'without a majority', without([26380, 26381])],
    ['replica-gone', 'beside a disconnected replica', without([6381], [master(), replica(6380, UNLINKED)])],
    ['replica-gone', 'during a failover', without([6381], [], { flags: 'master,failover_in_progress' })],
    ['quorum-too-high', 'with a lagging replica', without([6379, 26381], lagging, QUORUM)],
    ['quorum-too-high', 'with a missing replica', without([6379, 6381, 26381], [], QUORUM)],
    ['no-promotable-replica', 'with a restarted replica and no master', without([6379], excluded(RESTARTED))],
    ['no-promotable-replica', 'before the sync', observed(master(), ...excluded(RESTARTED))],
    ['second-master', 'with keys', observed(replica(6380, { ...DATA, role: 'master', master_replid: 'own' }))],
    ['stray-replica', 'with keys', observed(replica(6380, { ...DATA, master_port: '7000', master_replid: 'own' }))],
    ['masterauth-rejected', 'beside an empty master', observed(master({}), lockedOut(RESTARTED))],
    [
      'masterauth-rejected',
      'beside a restarted master',
      observed(master({ ...DATA, master_replid: 'new' }), lockedOut(UNLINKED)),
    ],
    ['wrong-role', 'with a lagging replica', observed(master(follower), ...lagging)],
  ])('for %s is withheld %s', (code, _, observation) => {
    expect(findingOf(code, observation)).toMatchObject({
      cure: expect.stringContaining('withheld'),
      command: 'switchmaster doctor',
    })
  })

  it.each<[string, string, Observation, string]>([
    ['replica-gone', 'in a working cluster', without([6381], [master(), replica(6380, DATA)]), 'SENTINEL RESET'],
    ['quorum-too-high', 'if all replicas are complete', without([6379, 26381], both(UNLINKED), QUORUM), 'quorum 2'],
    ['no-promotable-replica', 'after the sync', observed(master(), ...excluded(DATA)), 'replica-priority 100'],
    ['second-master', 'without keys', observed(replica(6380, { role: 'master', master_replid: 'own' })), 'REPLICAOF'],
    ['masterauth-rejected', 'if the replica is behind', observed(master(), lockedOut(UNLINKED)), 'masterauth'],
    ['masterauth-rejected', 'if the replica has restarted', observed(master(), lockedOut(RESTARTED)), 'masterauth'],
    ['wrong-role', 'if all replicas are complete', observed(master(follower), ...both(DATA)), 'SENTINEL FAILOVER'],
  ])('for %s is printed %s', (code, _, observation, command) => {
    expect(findingOf(code, observation)?.command).toContain(command)
  })

  it('for a lost master is no forced failover, and points to recover', () => {
    expect(findingOf('master-down', without([6379, 6381, 26380, 26381]))).toMatchObject({
      cure: expect.stringContaining('switchmaster recover'),
      command: 'switchmaster status',
    })
  })

  it("for a full master is not a replica's eviction policy", () => {
    const full = master({ ...DATA, maxmemory: '1000' })
    const evicting = both({ ...DATA, maxmemory: '1000', maxmemory_policy: 'allkeys-lru' })
    expect(findingOf('eviction-differs', observed(full, ...evicting))?.command).not.toContain('allkeys-lru')
  })
})

it('no command that changes a server or its data counts as harmless', () => {
  const changes = /\b(SET|RESET|REMOVE|MONITOR|FAILOVER|REPLICAOF|KILL|REWRITE|BG\w+|switchover|sh|sed|echo) ?\b/
  expect(FIXES.filter(({ command }) => changes.test(command) && isHarmless(command))).toEqual([])
})
