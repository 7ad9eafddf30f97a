import { describe, expect, it } from 'vitest'
import type { NodeSeen, Observation, SentinelSeen } from '../../../cli/cluster/observation.js'
import { diagnose, problemsIn } from '../../../cli/doctor/diagnosis.js'
import { diagnosisAsJson, diagnosisAsText } from '../../../cli/doctor/text.js'
import { parseUsers } from '../../../cli/doctor/users.js'
import { DURABLE, MARKER, type ReplicaCount } from '../../../src/options/once.js'
import { masterAt, observed, recorded, replicaAt, sentinelAt, unreached } from './observations.js'

type NodeChanges = NonNullable<Parameters<typeof masterAt>[1]>

interface Layout {
  /** The last number of each server's address. The first node is the master. */
  nodes?: number[]
  sentinels?: number[]
  quorum?: number
  parallelSyncs?: number
  durable?: ReplicaCount
  /** Each sentinel's notification script. */
  scripts?: (string | undefined)[]
  /** Whether the sentinels have the hook's listener. */
  listener?: boolean | 'hidden'
  version?: string
  every?: NodeChanges
  node?: Record<number, NodeChanges>
}

const hostOf = (number: number) => (number === 0 ? '127.0.0.1' : `10.0.0.${number}`)

const cluster = ({
  nodes = [1, 2, 3],
  sentinels = [1, 2, 3],
  quorum = 2,
  parallelSyncs = 10,
  durable,
  scripts,
  listener = false,
  version = '7.2.4',
  every,
  node,
}: Layout = {}): Observation => {
  const at = (first: number) => (host: number, index: number) => ({ ip: hostOf(host), port: String(first + index) })
  const [master, ...replicas] = nodes.map(at(6379)) as [{ ip: string; port: string }]
  const peers = sentinels.map(at(26379))
  const listed = replicas.map(({ ip, port }, index) => [`slave${index}`, `ip=${ip},port=${port},state=online,offset=1`])
  return {
    name: 'main',
    once: durable
      ? { durable: DURABLE.resolve({ replicas: durable }), marker: MARKER.resolve({}), hasTimeout: false }
      : undefined,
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
        hasListener: listener === 'hidden' ? undefined : listener,
      }
      const record = {
        ...master,
        quorum: String(quorum),
        'down-after-milliseconds': '2500',
        'failover-timeout': '10000',
        'parallel-syncs': String(parallelSyncs),
        ...(scripts?.[index] && { 'notification-script': scripts[index] }),
      }
      return { ...sentinelAt(Number(peer.port), { says, record, info: { redis_version: version } }), host: peer.ip }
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
      lossKind: 'unreplicated',
      loss: expect.stringContaining('not replicated'),
    })
  })
})

it('promises the survival of only those hosts that the addresses show', () => {
  const [machines, pods] = [{}, { sentinels: [4, 5, 6] }].map((layout) =>
    diagnosisAsText(diagnose(cluster(layout)), 200),
  )
  expect(machines).toContain('any other single server, or host 10.0.0.2, or host 10.0.0.3:\n    Writes continue')
  expect(machines).toContain('hosts: Whether servers with different addresses share a machine')
  expect(pods).toMatch(/any other single server:\n.*\n {2}Loss of a machine:\n {4}Unknown/)
})

describe('the failover hook', () => {
  const HOOK = '/opt/switchmaster/failover-hook.sh'

  it.each<[string, Layout, number[], number[]]>([
    ['all sentinels', { scripts: [HOOK, HOOK, HOOK] }, [3500, 3500], []],
    ["all but the sentinel on the master's host", { scripts: [undefined, HOOK, HOOK] }, [4500, 3500], [26379]],
    ['all listeners', { listener: true }, [3500, 3500], []],
    ["listeners beside a user's script", { listener: true, scripts: ['/a', '/a', '/a'] }, [4500, 4500], []],
    ['sentinels that refuse CLIENT LIST', { listener: 'hidden' }, [4500, 4500], []],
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

  it.each<[string, Layout, string[], number, string[]]>([
    ['the listener', { listener: true }, [], 3000, []],
    ['the listener on Redis 6.2', { listener: true, version: '6.2.14' }, [], 11_000, []],
    ['a listener without DEBUG', { listener: true }, ['+sentinel|debug'], 11_000, ['hook-lacks-rights']],
    ['a listener without FAILOVER', { listener: true }, ['+sentinel|failover'], 20_000, ['hook-lacks-rights']],
    ['a notification-script', { scripts: [HOOK, HOOK, HOOK] }, [], 11_000, []],
    [
      'a notification-script without FAILOVER',
      { scripts: [HOOK, HOOK, HOOK] },
      ['+sentinel|failover'],
      20_000,
      ['hook-lacks-rights'],
    ],
  ])('sets the cost of a tie with %s', (_, layout, rules, retryMs, problems) => {
    const deniedToHook = rules.map((rule) => ({ host: '10.0.0.1', port: 26379, user: 'peer', rules: [rule] }))
    const diagnosis = diagnose({ ...cluster(layout), deniedToHook })
    expect(diagnosis.predictions[0]).toMatchObject({ downtimeMs: 3500, retryMs })
    expect(problemsIn(diagnosis)).toEqual(problems)
  })

  it('is suggested with its listener', () => {
    const text = diagnosisAsText(diagnose(cluster({ scripts: [HOOK, HOOK, '/etc/page me.sh'] })), 200)
    expect(text).toMatch(/^suggestion: failover-hook-missing\n.*2 of 3.*hook-listener.sh redis-server/s)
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
      if (seen.type === 'answered') Object.assign(seen.watches ?? {}, { hiddenCount: 1 })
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

  it('counts a replica that cannot save as a possible follower, but not as a candidate', () => {
    const observation = cluster({ node: { 2: { info: { rdb_last_bgsave_status: 'err' } } } })
    const { seen } = observation.sentinels[0] as SentinelSeen
    // The sentinels of this cluster share their records.
    if (seen.type === 'answered') Object.assign(seen.watches?.replicas[1] ?? {}, { flags: 's_down,slave' })
    expect(diagnose(observation).predictions[0]).toMatchObject({ outcome: 'at-risk', candidates: ['10.0.0.2:6380'] })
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
    expect(problemsIn(diagnose(hidden({})))).toEqual([])
    const text = diagnosisAsText(diagnose(hidden({})), 200)
    expect(text).toMatch(/Not checked:\n(.*\n)* {2}settings: .*CONFIG GET/)
    expect(text).toContain('It is unknown whether the cluster survives every failure.')
  })
})

const SUPERVISED = { info: { config_file: '/././etc/redis.conf' } }
const priority = (value: number) => ({ info: { slave_priority: String(value) } })

describe('a durable application', () => {
  it.each<[string, Layout, string[], string]>([
    ['the recommended servers', {}, [], 'none'],
    ['appendfsync always in place of the supervisor', { every: { config: { appendfsync: 'always' } } }, [], 'none'],
    ['neither', { every: {} }, ['supervisor-missing'], 'none'],
    ['one replica', { nodes: [1, 2], every: { ...SUPERVISED, ...needs(0) } }, ['failure-stops-writes'], 'none'],
    ['two of two replicas', { durable: 2 }, ['failure-stops-writes'], 'none'],
    ['three of two replicas', { durable: 3 }, ['durable-lacks-replicas'], 'none'],
    ['a majority of four nodes', { durable: 'majority', nodes: [1, 2, 3, 4] }, [], 'none'],
    ['all replicas, with a preferred one', { durable: 'all', node: { 1: priority(1) } }, ['durable-needs-all'], 'none'],
    ['a preferred replica', { node: { 1: priority(1) } }, ['durable-at-risk'], 'none'],
    ['a second replica that cannot be promoted', { node: { 1: priority(0) } }, ['failure-stops-writes'], 'none'],
    ["a replica on the master's host", { nodes: [1, 1, 2, 3] }, ['durable-at-risk'], 'none'],
    [
      'eviction',
      { every: { info: { ...SUPERVISED.info, maxmemory: '9000000', maxmemory_policy: 'volatile-lru' } } },
      ['durable-evicted'],
      'none',
    ],
  ])('with %s', (_, layout, problems, lossKind) => {
    const diagnosis = diagnose(cluster({ durable: 1, every: SUPERVISED, ...layout }))
    expect(problemsIn(diagnosis)).toEqual(problems)
    expect(diagnosis.predictions[0]?.lossKind).toBe(lossKind)
  })
})

describe('an application with the default', () => {
  const problemsWith = (layout: Layout): readonly string[] => {
    const observation = cluster({ durable: 1, every: SUPERVISED, ...layout })
    return problemsIn(diagnose({ ...observation, once: { ...observation.once, isPreferred: true } }))
  }
  const plain = { ...SUPERVISED, ...needs(0) }
  const denied = { marker: { prefix: 'once:', isKeyDenied: true, denied: ['ZADD'], deniedForReplies: [] } }

  it('has no problem on the recommended servers, nor with eviction', () => {
    const evicting = { info: { ...SUPERVISED.info, maxmemory: '9000000', maxmemory_policy: 'volatile-lru' } }
    expect([problemsWith({}), problemsWith({ every: evicting })]).toEqual([[], []])
  })

  it('goes on writing after the loss of its only replica', () => {
    expect(problemsWith({ nodes: [1, 2], every: plain })).not.toContain('failure-stops-writes')
  })

  it.each<[string, Layout]>([
    ['no replica', { nodes: [1], every: plain }],
    ['a denied marker', { node: { 1: { examined: denied } } }],
  ])('has reduced protection with %s, and its writes do not fail', (_, layout) => {
    const problems = problemsWith(layout).filter((code) => /protection|marker|durable/.test(code))
    expect(problems).toEqual(['protection-reduced'])
  })
})

describe('a restart', () => {
  const noFile = { info: { aof_enabled: '0' } }
  const rejected = { examined: { rejectedBy: [{ host: '10.0.0.1', port: 6379, reason: 'WRONGPASS' }] } }
  it.each<[string, Layout, string[]]>([
    ['an append-only file', {}, ['resumes unsynced', 'unaffected none']],
    ['appendfsync always', { every: { config: { appendfsync: 'always' } } }, ['resumes none', 'unaffected none']],
    ['snapshots', { every: noFile }, ['resumes snapshot', 'unaffected none']],
    ['no persistence', { every: { ...noFile, config: { save: '' } } }, ['resumes all', 'unaffected none']],
    ['the supervisor', { every: SUPERVISED }, ['failover unreplicated', 'unaffected none']],
    [
      'the supervisor and one durable replica',
      { every: SUPERVISED, nodes: [1, 2], durable: 1 },
      ['failover none', 'resumes none'],
    ],
    ['the supervisor and no quorum', { every: SUPERVISED, quorum: 4 }, ['resumes unsynced', 'unaffected none']],
    [
      'a needed replica that cannot log in again',
      { nodes: [1, 2], node: { 1: rejected } },
      ['down unsynced', 'down none'],
    ],
    [
      'no configuration file after a failover',
      { every: { info: { config_file: '' } } },
      ['unknown unsynced', 'unaffected none'],
    ],
  ])('of the master and of a replica, with %s', (_, layout, expected) => {
    const { restarts } = diagnose(cluster(layout))
    expect(restarts.slice(0, 2).map(({ outcome, lossKind }) => `${outcome} ${lossKind}`)).toEqual(expected)
  })
})

describe('the wait for replicas', () => {
  const rejected = { examined: { rejectedBy: [{ host: '10.0.0.2', port: 6380, reason: 'WRONGPASS' }] } }
  it.each<[string, Layout, number, number | undefined]>([
    ['two needed replicas, one at a time', { durable: 2 }, 5500, undefined],
    ['two needed replicas at once', { every: needs(2), parallelSyncs: 2 }, 4500, undefined],
    ['a replica that cannot log in', { node: { 2: rejected } }, 4500, 20_000],
    ['such a replica, and room for another', { node: { 2: rejected }, parallelSyncs: 2 }, 4500, undefined],
    ['such a replica, and no need for any', { node: { 2: rejected }, every: needs(0) }, 3500, undefined],
    ["a replica on the master's host", { nodes: [1, 1, 3, 4] }, 4500, 20_000],
  ])('in a failover, with %s', (_, layout, downtimeMs, stallMs) => {
    const diagnosis = diagnose(cluster({ nodes: [1, 2, 3, 4], parallelSyncs: 1, ...layout }))
    expect(diagnosis.predictions.find(({ name }) => name === 'host 10.0.0.1')).toMatchObject({ downtimeMs, stallMs })
    expect(diagnosisAsText(diagnosis, 80).includes('parallel-syncs')).toBe(stallMs !== undefined)
  })

  it.each<[string, Layout, Record<string, string>, number[]]>([
    ['min-replicas-to-write', {}, {}, [6000, 0]],
    ['no need for a replica', {}, needs(0).config, [1000, 0]],
    ['durable on both replicas', { durable: 2 }, needs(0).config, [6000, 6000]],
    ['a resync through the disk', {}, { 'repl-diskless-sync': 'no' }, [1000, 0]],
    ['a delay that two replicas end', { durable: 2 }, { 'repl-diskless-sync-max-replicas': '2' }, [1000, 6000]],
    ['the supervisor', { every: SUPERVISED }, {}, [2000, 0]],
    ['the supervisor and both replicas', { every: SUPERVISED, durable: 2, parallelSyncs: 1 }, {}, [8000, 6000]],
    ['the supervisor and one replica', { every: SUPERVISED, nodes: [1, 2] }, {}, [8000, 6000]],
  ])("in a restart, with Redis' resync delay and %s", (_, layout, settings, expected) => {
    const config = { 'repl-diskless-sync': 'yes', 'repl-diskless-sync-delay': '5', ...settings }
    const { restarts } = diagnose(cluster({ ...layout, every: { ...layout.every, config } }))
    expect(restarts.slice(0, 2).map(({ downtimeMs }) => downtimeMs)).toEqual(expected)
  })
})

describe('an outage', () => {
  const without = (ports: number[], layout: Layout): Observation => {
    const observation = cluster(layout)
    for (const server of [...observation.nodes, ...observation.sentinels]) {
      const { seen } = server
      if (ports.includes(server.port)) Object.assign(server, { seen: unreached('route') })
      if (seen.type === 'unreached') continue
      for (const port of ports) Reflect.deleteProperty(seen.info, `slave${port - 6380}`)
      const records = 'watches' in seen && seen.watches ? [...seen.watches.replicas, ...seen.watches.sentinels] : []
      for (const record of records) if (ports.includes(Number(record.port))) Object.assign(record, { flags: 's_down' })
    }
    return observation
  }
  const refusing = (reason: string): Layout => ({
    node: { 0: { examined: { probe: { mayRead: true, mayWait: true, write: { type: 'refused', reason } } } } },
  })

  const cannotSave = { info: { rdb_last_bgsave_status: 'err' } }

  it.each<[string, number[], Layout, number, number]>([
    ['the quorum', [26381], { quorum: 3 }, 13_000, 5000],
    ['a majority', [26380, 26381], {}, 64_000, 5000],
    ['the only promotable replica', [6381], { node: { 1: { info: { slave_priority: '0' } } } }, 16_000, 5000],
    ['all replicas', [6380, 6381], {}, 4000, 3000],
  ])('of %s decides when a supervised master returns', (_, ports, layout, downtimeMs, stallMs) => {
    const { restarts } = diagnose(without(ports, { ...layout, every: { ...SUPERVISED, ...needs(0) } }))
    expect(restarts[0]).toMatchObject({ outcome: 'resumes', downtimeMs, stallMs })
  })

  it('of a vote prevents an election, but not the failover that a supervisor requests', () => {
    const observation = cluster({ every: SUPERVISED, quorum: 3 })
    Object.assign(observation.sentinels[2]?.seen ?? {}, { watches: undefined })
    const { predictions, restarts } = diagnose(observation)
    expect([predictions[0]?.outcome, restarts[0]?.outcome]).toEqual(['down', 'failover'])
  })

  it("of a replica's disk puts the writes that need its resync in doubt", () => {
    const node = { 1: { info: { slave_priority: '1' } }, 2: cannotSave }
    expect(diagnose(cluster({ node })).predictions[0]?.outcome).toBe('at-risk')
    expect(diagnose(cluster({ node, every: needs(2) })).restarts[0]?.outcome).toBe('unknown')
    expect(diagnose(cluster({ node, nodes: [1, 2, 3, 4], parallelSyncs: 1 })).predictions[0]?.stallMs).toBe(20_000)
  })

  it("of a full master does not advise giving the replicas that master's limit", () => {
    const { findings } = diagnose(cluster({ node: { 0: { info: { maxmemory: '1000' } } } }))
    expect(findings.filter(({ code }) => code === 'eviction-differs')).toMatchObject([
      { at: '10.0.0.1:6379', command: expect.stringMatching(/maxmemory 0$/) },
    ])
  })

  it("of a disk does not blame the sentinels' password or route", () => {
    const problems = problemsIn(diagnose(observed(masterAt(6379, cannotSave), ...recorded(6379, { flags: 's_down' }))))
    expect(problems).toContain('disk-fails')
    expect(problems).not.toContain('sentinel-cannot-reach')
  })

  it.each<[string, number[], Layout, string]>([
    ['two sentinels beside a master that cannot save', [26380, 26381], { node: { 0: cannotSave } }, 'disk-fails'],
    ['a replica', [6381], {}, 'replica-gone'],
    ['a host', [6381, 26381], {}, 'replica-gone'],
    ['a replica of three, with two needed', [6382], { nodes: [1, 2, 3, 4], every: needs(2) }, 'replica-gone'],
    ['a replica that durable needs', [6381], { durable: 2 }, 'replica-gone'],
    ['both replicas', [6380, 6381], refusing('NOREPLICAS'), 'replica-gone'],
    ['a sentinel that the quorum needs', [26381], { quorum: 3 }, 'sentinel-gone'],
    ['a replica beside a full master', [6381], refusing('OOM'), 'writes-refused'],
  ])('of %s leads with its cause', (_, ports, layout, code) => {
    const diagnosis = diagnose(without(ports, layout))
    const text = diagnosisAsText(diagnosis, 200)
    expect(text).toMatch(new RegExp(`^\\w+: ${code}\n`))
    expect(text).not.toContain('SET min-replicas-to-write')
    expect(diagnosis.predictions.filter(({ servers }) => servers.every(({ port }) => ports.includes(port)))).toEqual([])
    expect(diagnosis.unchecked).toContainEqual({ check: 'servers', reason: expect.stringContaining(`:${ports[0]}`) })
  })
})

it("a supervised restart also names the time that it takes without the supervisor's request", () => {
  const diagnosis = diagnose(cluster({ every: SUPERVISED }))
  expect(diagnosis.restarts[0]).toMatchObject({ downtimeMs: 2000, detectionMs: 2500 })
  expect(diagnosisAsText(diagnosis, 500).match(/the sentinels need 2.5 s more/g)).toHaveLength(1)
})

it.each([
  ['password', 'at-risk', 2],
  ['route', 'down', 1],
] as const)('a preferred replica that fails at the %s leaves the cluster %s', (layer, outcome, candidates) => {
  const observation = cluster({ node: { 2: { info: { slave_priority: '200' } } } })
  Object.assign(observation.nodes[1] as NodeSeen, { seen: unreached(layer) })
  const [master] = diagnose(observation).predictions
  expect([master?.outcome, master?.candidates.length]).toEqual([outcome, candidates])
})

it.each<[string, 'lease' | 'serve' | 'fence', Layout, string, number?]>([
  ['pauses writes', 'lease', {}, 'resumes', 15_000],
  ['stops durable writes', 'lease', { durable: 1 }, 'down'],
  ['stops fenced writes', 'fence', {}, 'down'],
  ['is harmless without the lease', 'serve', { durable: 1 }, 'unaffected', 0],
  ['is harmless if they are no quorum', 'lease', { quorum: 3 }, 'unaffected', 0],
  ['is harmless if it is a backup', 'lease', { node: { 2: { info: { slave_priority: '0' } } } }, 'unaffected', 0],
])('the loss of a replica with two of three sentinels %s', (_, isolation, layout, outcome, downtimeMs = undefined) => {
  const diagnosis = diagnose({
    ...cluster({ sentinels: [1, 3, 3], ...layout }),
    lease: { isolation, leaseTimeoutMs: 15_000 },
  })
  expect(diagnosis.predictions.find(({ name }) => name === 'host 10.0.0.3')).toMatchObject({ outcome, downtimeMs })
  expect(/write lease|'fence'/.test(diagnosisAsText(diagnosis, 500))).toBe(outcome !== 'unaffected')
})
