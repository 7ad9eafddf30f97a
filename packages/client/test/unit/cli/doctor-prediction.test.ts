import { describe, expect, it } from 'vitest'
import type { NodeSeen, Observation, SentinelSeen } from '../../../src/cli/cluster/observation.js'
import { diagnose, problemsIn } from '../../../src/cli/doctor/diagnosis.js'
import { diagnosisAsJson, diagnosisAsText } from '../../../src/cli/doctor/text.js'
import { parseUsers } from '../../../src/cli/doctor/users.js'
import { masterAt, replicaAt, sentinelAt, unreached } from './observations.js'

type NodeChanges = NonNullable<Parameters<typeof masterAt>[1]>

interface Layout {
  /** The last number of each server's address. The first node is the master. */
  nodes?: number[]
  sentinels?: number[]
  quorum?: number
  /** Each sentinel's notification script. */
  scripts?: (string | undefined)[]
  every?: NodeChanges
  node?: Record<number, NodeChanges>
}

const hostOf = (number: number) => (number === 0 ? '127.0.0.1' : `10.0.0.${number}`)

const cluster = ({
  nodes = [1, 2, 3],
  sentinels = [1, 2, 3],
  quorum = 2,
  scripts,
  every,
  node,
}: Layout = {}): Observation => {
  const at = (first: number) => (host: number, index: number) => ({ ip: hostOf(host), port: String(first + index) })
  const [master, ...replicas] = nodes.map(at(6379)) as [{ ip: string; port: string }]
  const peers = sentinels.map(at(26379))
  const listed = replicas.map(({ ip, port }, index) => [`slave${index}`, `ip=${ip},port=${port},state=online,offset=1`])
  return {
    name: 'main',
    nodes: nodes.map((host, index): NodeSeen => {
      const own = node?.[index]
      const links = index === 0 ? Object.fromEntries(listed) : { master_host: master.ip }
      const changes = {
        info: { ...links, ...every?.info, ...own?.info },
        config: { ...every?.config, ...own?.config },
        examined: { ...every?.examined, ...own?.examined },
      }
      return { ...(index === 0 ? masterAt : replicaAt)(6379 + index, changes), host: hostOf(host) }
    }),
    sentinels: peers.map((peer, index): SentinelSeen => {
      const says = {
        master: { host: master.ip, port: 6379 },
        sentinels: peers.filter((other) => other !== peer),
        replicas,
        quorum: `OK ${peers.length} usable`,
      }
      const record = {
        ...master,
        quorum: String(quorum),
        'down-after-milliseconds': '2500',
        'failover-timeout': '10000',
        ...(scripts?.[index] && { 'notification-script': scripts[index] }),
      }
      return { ...sentinelAt(Number(peer.port), { says, record }), host: peer.ip }
    }),
  }
}

const needs = (replicas: number) => ({ config: { 'min-replicas-to-write': String(replicas) } })
const users = (...lines: string[]) => ({ examined: { users: parseUsers(lines) } })
const APP = 'user app on #1 ~app:* &* -@all +@read +@write'

/** The failures after which writes may not go on, by name. */
const risks = (observation: Observation) =>
  Object.fromEntries(
    diagnose(observation)
      .predictions.filter(({ outcome }) => outcome !== 'failover' && outcome !== 'unaffected')
      .map(({ name, outcome }) => [name, outcome]),
  )

const MASTER = 'master 10.0.0.1:6379'
const both = (outcome: string) => ({ [MASTER]: outcome, 'host 10.0.0.1': outcome })

describe('a layout that survives every failure', () => {
  it.each<[string, Layout]>([
    ['three machines', {}],
    ['five sentinels', { sentinels: [1, 2, 3, 4, 5], quorum: 3 }],
    ['one replica, without min-replicas-to-write', { nodes: [1, 2], every: needs(0) }],
    ['three replicas, of which two are needed', { nodes: [1, 2, 3, 4], every: needs(2) }],
    ['an address for each server', { sentinels: [4, 5, 6] }],
    [
      'users whose commands Redis 7.0 lists in another order',
      { every: users(`${APP} +info -keys`), node: { 1: users(`${APP} -keys +info`) } },
    ],
    ['loopback', { nodes: [0, 0, 0], sentinels: [0, 0, 0] }],
    [
      'a replica that is never promoted and has no users',
      { every: users(APP), node: { 2: { ...users(), info: { slave_priority: '0' } } } },
    ],
  ])('passes: %s', (_, layout) => {
    expect(risks(cluster(layout))).toEqual({})
    expect(problemsIn(diagnose(cluster(layout)))).toEqual([])
  })

  it('has its downtime, its loss and the replica with the best priority in the JSON', () => {
    const observation = cluster({ node: { 2: { info: { slave_priority: '10' } } } })
    expect(JSON.parse(diagnosisAsJson(diagnose(observation))).failures[0]).toEqual({
      kind: 'node',
      name: MASTER,
      servers: ['10.0.0.1:6379'],
      outcome: 'failover',
      reasons: [],
      candidates: ['10.0.0.3:6381'],
      downtimeMs: 4500,
      retryMs: 20_000,
      loss: expect.stringContaining('not replicated'),
    })
  })
})

describe('the failover hook', () => {
  const HOOK = '/opt/switchmaster/failover-hook.sh'

  it.each<[string, Layout, number[], number[]]>([
    ['all sentinels', { scripts: [HOOK, HOOK, HOOK] }, [3500, 3500], []],
    ["all but the sentinel on the master's host", { scripts: [undefined, HOOK, HOOK] }, [4500, 3500], [26379]],
    ['one sentinel', { scripts: [undefined, HOOK] }, [4500, 4500], [26379, 26381]],
    ['no sentinel', { scripts: ['/my-failover-hook.sh', `${HOOK}.old`] }, [4500, 4500], [26379, 26380, 26381]],
  ])('on %s', (_, layout, downtimes, suggestedAt) => {
    const diagnosis = diagnose(cluster(layout))
    const { findings, failures, suggestions } = JSON.parse(diagnosisAsJson(diagnosis))
    expect([MASTER, 'host 10.0.0.1'].map((lost) => failures.find(({ name }) => name === lost).downtimeMs)).toEqual(
      downtimes,
    )
    expect(suggestions.map(({ at }) => Number(at.split(':')[1]))).toEqual(suggestedAt)
    expect([findings, problemsIn(diagnosis)]).toEqual([[], []])
  })

  it('is suggested with the way to keep another script', () => {
    const text = diagnosisAsText(diagnose(cluster({ scripts: [HOOK, HOOK, '/etc/page me.sh'] })), 200)
    expect(text).toMatch(
      /^suggestion: failover-hook-missing\n.*2 of 3.*SWITCHMASTER_NOTIFICATION_SCRIPT='\/etc\/page me.sh'/,
    )
    expect(text).toContain('No problems found')
  })

  it('is not suggested after --accept, or beside a critical finding', () => {
    expect(diagnose(cluster(), undefined, ['failover-hook-missing']).suggestions).toEqual([])
    expect(diagnose(cluster({ nodes: [1, 2] })).suggestions).toEqual([])
  })
})

describe('a layout that does not', () => {
  const full = { info: { maxmemory: '500000' } }
  it.each<[string, Layout, object]>([
    ['two sentinels', { sentinels: [1, 2] }, { 'host 10.0.0.1': 'down' }],
    ['two sentinels with quorum 1', { sentinels: [1, 2], quorum: 1 }, { 'host 10.0.0.1': 'down' }],
    ['quorum 3 of 3', { quorum: 3 }, { 'host 10.0.0.1': 'down' }],
    ["two of three sentinels on the master's host", { sentinels: [1, 1, 2] }, { 'host 10.0.0.1': 'down' }],
    [
      'one sentinel',
      { sentinels: [4], quorum: 1 },
      { 'sentinel 10.0.0.4:26379': 'down', 'master and sentinel 10.0.0.4:26379': 'down' },
    ],
    [
      'one replica that is needed',
      { nodes: [1, 2] },
      { ...both('down'), 'replica 10.0.0.2:6380': 'down', 'host 10.0.0.2': 'down' },
    ],
    ['both replicas on one host', { nodes: [1, 2, 2] }, { 'host 10.0.0.2': 'down' }],
    ["the only replica on the master's host", { nodes: [1, 1], every: needs(0) }, { 'host 10.0.0.1': 'down' }],
    ['one of two equal replicas needs two', { node: { 1: needs(2) } }, both('at-risk')],
    ['the preferred replica needs two', { node: { 1: { ...needs(2), info: { slave_priority: '1' } } } }, both('down')],
    ['replicas above their maxmemory', { node: { 1: full, 2: full } }, both('down')],
    [
      'replicas whose maxmemory is below what they cannot evict',
      { every: { info: { ...full.info, maxmemory_policy: 'allkeys-lru', used_memory_startup: '900000' } } },
      both('down'),
    ],
    ['a user on the master only', { every: users(), node: { 0: users(APP) } }, both('down')],
    [
      'another password on a replica',
      { every: users(APP), node: { 1: users(APP.replace('#1', '#2')) } },
      both('at-risk'),
    ],
    ['a read-only user on a replica', { every: users(APP), node: { 1: users(`${APP} -set`) } }, both('at-risk')],
    [
      'other keys on a replica',
      { every: users(APP), node: { 1: users(APP.replace('~app', '~web')) } },
      both('at-risk'),
    ],
  ])('fails: %s', (_, layout, expected) => {
    expect(risks(cluster(layout))).toEqual(expected)
    expect(problemsIn(diagnose(cluster(layout)))).toContain('failure-stops-writes')
  })

  it('promises nothing to a user who would keep only some of its keys', () => {
    const observation = cluster({ every: users(APP), node: { 1: users(APP.replace('~app:', '~app:cart:')) } })
    expect(risks(observation)).toEqual(both('unknown'))
    expect(risks(cluster({ every: users(APP), node: { 1: users(APP.replace('~app:', '~a')) } }))).toEqual({})
  })

  it('does not say that writes continue on a master that refuses them now', () => {
    const probe = { mayRead: true, mayWait: true, write: { type: 'refused', reason: 'OOM' } } as const
    const observation = cluster({ node: { 0: { examined: { probe } } } })
    expect(risks(observation)).toMatchObject({ 'sentinel 10.0.0.2:26380': 'down' })
    expect(problemsIn(diagnose(observation))).toEqual(['writes-refused'])
  })

  it('names no winner if the sentinels know a replica that they do not list', () => {
    const observation = cluster()
    for (const { seen } of observation.sentinels)
      if (seen.type === 'answered') Object.assign(seen.watches?.record ?? {}, { 'num-slaves': '3' })
    expect(risks(observation)).toEqual(both('unknown'))
  })

  it('counts no replica as a follower whose credentials the new master rejects, and reports only that cause', () => {
    const rejectedBy = [{ host: '10.0.0.2', port: 6380, reason: 'WRONGPASS' }]
    const observation = cluster({ node: { 2: { config: { masterauth: 'old' }, examined: { rejectedBy } } } })
    expect(risks(observation)).toEqual(both('at-risk'))
    expect(problemsIn(diagnose(observation))).toEqual(['masterauth-rejected'])
  })

  it('promises no failover while the sentinels may not use their channel', () => {
    const forbidden = { client: [], switchover: [], sentinel: ['PUBLISH', 'SUBSCRIBE'] }
    expect(risks(cluster({ every: { examined: { forbidden } } }))).toEqual(both('unknown'))
  })

  it('counts a replica that cannot save as a follower, but not as a candidate', () => {
    const observation = cluster({ node: { 2: { info: { rdb_last_bgsave_status: 'err' } } } })
    const { seen } = observation.sentinels[0] as SentinelSeen
    // The sentinels of this cluster share their records.
    if (seen.type === 'answered') Object.assign(seen.watches?.replicas[1] ?? {}, { flags: 's_down,slave' })
    expect(diagnose(observation).predictions[0]).toMatchObject({ outcome: 'failover', candidates: ['10.0.0.2:6380'] })
  })

  it('does not count on a replica that rejects this client', () => {
    const { nodes, ...rest } = cluster()
    const locked = nodes.map((node, index) => (index === 1 ? { ...node, seen: unreached('password') } : node))
    expect(risks({ ...rest, nodes: locked })).toEqual(both('at-risk'))
  })

  it('is a warning that can be accepted where the hosts are only assumed', () => {
    const observation = cluster({ sentinels: [4, 5, 6], quorum: 3 })
    const { findings } = diagnose(observation)
    expect(findings).toMatchObject([
      { code: 'no-spare-sentinel', command: expect.stringMatching(/^(.* quorum 2\n?){3}$/) },
    ])
    expect(problemsIn(diagnose(observation, undefined, ['no-spare-sentinel']))).toEqual([])
    expect(problemsIn(diagnose(cluster({ nodes: [1, 1, 1], sentinels: [1, 1, 1] })))).toEqual(['single-host'])
  })
})

describe('without CONFIG GET', () => {
  const hidden = (layout: Layout): Observation => {
    const observation = cluster({ ...layout, every: { info: { min_slaves_good_slaves: '1' } } })
    for (const { seen } of observation.nodes)
      if (seen.type === 'answered') Object.assign(seen.examined ?? {}, { config: {} })
    return observation
  }

  it('still sees that one replica is too few', () => {
    expect(risks(hidden({ nodes: [1, 2] }))).toMatchObject(both('down'))
  })

  it('says what it could not check, and promises nothing', () => {
    expect(problemsIn(diagnose(hidden({})))).toEqual(['outcome-unknown'])
    const text = diagnosisAsText(diagnose(hidden({}), undefined, ['outcome-unknown']), 200)
    expect(text).toMatch(/Not checked:\n {2}settings: .*CONFIG GET/)
    expect(text).toContain('It is unknown whether the cluster survives every failure.')
  })
})
