import { describe, expect, it } from 'vitest'
import type { Observation } from '../../../cli/cluster/observation.js'
import type { Layer } from '../../../cli/cluster/visit.js'
import { apply } from '../../../cli/doctor/check.js'
import { wrongAddressAnnounced } from '../../../cli/doctor/checks/announced.js'
import { minReplicas } from '../../../cli/doctor/checks/isolation.js'
import { parseUsers } from '../../../cli/doctor/users.js'
import { CHECKS, HOST, masterAt, observed, recorded, replicaAt, sentinelAt, unreached } from './observations.js'

const probed = (write: object, mayWait = true) => ({ examined: { probe: { mayRead: true, mayWait, write } } }) as object
const withUsers = (...lines: string[]) => ({ examined: { users: parseUsers(lines) } })
const lost = (port: number, layer: Layer) => ({ host: HOST, port, seen: unreached(layer) })
const all = (change: (port: number) => ReturnType<typeof sentinelAt>) => [26379, 26380, 26381].map(change)
const forbidden = (whose: string, commands: string[]) => ({
  examined: { forbidden: { client: [], switchover: [], sentinel: [], [whose]: commands } },
})
const down = { flags: 's_down', 's-down-time': '60000' }
const rejectedBy = [{ host: HOST, port: 6380, reason: 'NOAUTH' }]
const elsewhere = { host: 'redis-1', port: 6380 }

/** For each check a cluster that is spoiled in that way and in no other. */
const SPOILED: Readonly<Record<string, Observation>> = {
  'name-not-resolved': observed(lost(26381, 'name')),
  'sentinel-auth-fails': observed(...recorded(6379, { 'last-ping-reply': '300', 'last-ok-ping-reply': '1300' })),
  'snapshots-only': observed(masterAt(6379, { info: { aof_enabled: '0' }, config: { appendonly: 'no' } })),
  'role-not-stored': observed(replicaAt(6380, { info: { config_file: '' } })),
  'marker-denied': observed(
    replicaAt(6380, {
      examined: { marker: { prefix: 'once:', isKeyDenied: true, denied: ['ZADD'], deniedForReplies: [] } },
    }),
  ),
  'not-reachable': observed(lost(6380, 'route')),
  'tls-fails': observed(lost(6380, 'tls')),
  'password-refused': observed(lost(6379, 'password')),
  'no-answer': observed(lost(6380, 'answer')),
  'clients-at-limit': observed(lost(6379, 'room'), ...recorded(6379, down)),
  'protected-mode': observed(lost(6380, 'protection'), ...recorded(6380, down)),
  'master-down': observed(lost(6379, 'route'), ...recorded(6379, down)),
  'wrong-role': observed(masterAt(6379, { role: 'slave', info: { master_link_status: 'up' } })),
  'second-master': observed(replicaAt(6380, { role: 'master' })),
  'failover-under-way': observed(sentinelAt(26379, { record: { flags: 'master,failover_in_progress' } })),
  'majority-missing': observed(lost(26380, 'route'), lost(26381, 'route')),
  'sentinel-election-denied': observed(sentinelAt(26380, { peerUsers: [{ user: 'peer', denied: ['PING'] }] })),
  'sentinel-peer-auth-fails': observed(...recorded(26381, { 'last-ping-reply': '300', 'last-ok-ping-reply': '1300' })),
  'masterauth-missing': observed(masterAt(6379, { config: { masterauth: '' }, examined: { rejectedBy } })),
  'masterauth-rejected': observed(masterAt(6379, { config: { masterauth: 'old' }, examined: { rejectedBy } })),
  'keyspace-events-differ': observed(
    masterAt(6379, { config: { 'notify-keyspace-events': '' } }),
    replicaAt(6380, { config: { 'notify-keyspace-events': 'xE' } }),
  ),
  'quorum-too-high': observed(sentinelAt(26379, { record: { quorum: '4' } })),
  'sentinels-disagree': observed(sentinelAt(26380, { says: { master: { host: HOST, port: 6380 } } })),
  'name-unknown': observed(sentinelAt(26380, { watches: undefined })),
  'sentinel-gone': observed(lost(26381, 'route'), ...recorded(26381, down).slice(0, 2)),
  'sentinel-in-tilt': observed(sentinelAt(26380, { info: { sentinel_tilt: '1' } })),
  'one-id-twice': observed(sentinelAt(26380, { id: 'id-26379' })),
  'down-after-short': observed(sentinelAt(26380, { record: { 'down-after-milliseconds': '500' } })),
  'down-after-long': observed(sentinelAt(26380, { record: { 'down-after-milliseconds': '90000' } })),
  'wrong-address-announced': observed(
    lost(6380, 'route'),
    masterAt(6379, { info: { slave0: `ip=${HOST},port=6380,state=online,offset=1,lag=0` } }),
    ...recorded(6380, down),
  ),
  'loopback-announced': observed(...recorded(6380, { ip: '127.0.0.1' })),
  'bound-to-loopback': observed(masterAt(6379, { config: { bind: '127.0.0.1 -::1' } })),
  'mixed-addresses': observed(...recorded(6380, { ip: elsewhere.host })),
  'one-node-twice': observed(replicaAt(6381, { info: { run_id: 'replica-6380' } })),
  'no-replica': {
    ...observed(...all((port) => sentinelAt(port, { says: { replicas: [] } }))),
    nodes: [masterAt(6379)],
  },
  'replica-gone': observed(lost(6380, 'route'), ...recorded(6380, down)),
  'no-promotable-replica': observed(
    replicaAt(6380, { info: { slave_priority: '0' } }),
    replicaAt(6381, { info: { slave_priority: '0' } }),
  ),
  'replica-unlinked': observed(replicaAt(6380, { info: { master_link_status: 'down' } })),
  'chained-replica': observed(replicaAt(6380, { info: { master_port: '6381' } })),
  'stray-replica': observed(replicaAt(6380, { info: { master_port: '7000', master_replid: 'another' } })),
  'sentinel-lacks-rights': observed(masterAt(6379, forbidden('sentinel', ['CONFIG REWRITE']))),
  'hook-lacks-rights': {
    ...observed(),
    deniedToHook: [{ host: HOST, port: 6379, user: 'peer', rules: ['+client|list'] }],
  },
  'client-lacks-rights': observed(sentinelAt(26379, { refused: ['SENTINEL REPLICAS'] })),
  'switchover-lacks-rights': observed(masterAt(6379, forbidden('switchover', ['CONFIG SET']))),
  'min-replicas-missing': observed(masterAt(6379, { config: { 'min-replicas-to-write': '0' } })),
  'no-persistence': observed(masterAt(6379, { config: { save: '', appendonly: 'no' } })),
  'disk-fails': observed(replicaAt(6380, { info: { rdb_last_bgsave_status: 'err' } })),
  'rewrite-fails': observed(replicaAt(6380, { info: { aof_last_bgrewrite_status: 'err' } })),
  'memory-near-limit': observed(
    ...[masterAt(6379, { info: { maxmemory: '1050000' } })],
    ...[6380, 6381].map((port) => replicaAt(port, { info: { maxmemory: '1050000', used_memory: '900000' } })),
  ),
  'eviction-differs': observed(replicaAt(6380, { info: { maxmemory_policy: 'allkeys-lru' } })),
  'clients-near-limit': observed(masterAt(6379, { info: { connected_clients: '9000' } })),
  'replica-buffer-small': observed(
    masterAt(6379, {
      info: { used_memory: '5000000000' },
      examined: { bytesPerSecond: 10_000_000 },
      config: { 'repl-backlog-size': '200000000' },
    }),
  ),
  'element-stranded': {
    ...observed(),
    holdingLists: { stranded: [{ db: 0, key: 'list', elements: ['job'] }], gaps: [] },
  },
  'fork-slow': observed(replicaAt(6380, { info: { latest_fork_usec: '2500000' } })),
  'backlog-small': observed(masterAt(6379, { examined: { bytesPerSecond: 500_000 } })),
  'failover-timeout-short': observed(
    masterAt(6379, { info: { used_memory: '5000000000' } }),
    sentinelAt(26379, { record: { 'failover-timeout': '60000' } }),
  ),
  'writes-refused': observed(masterAt(6379, probed({ type: 'refused', reason: 'NOREPLICAS Not enough' }))),
  'database-refused': observed(
    replicaAt(6380, {
      examined: {
        probe: { mayRead: true, mayWait: true, write: { type: 'accepted' }, database: { index: 20, reason: 'ERR' } },
      },
    }),
  ),
  'user-cannot-write': observed(masterAt(6379, probed({ type: 'denied' }, false))),
  'sentinel-cannot-reach': observed(...recorded(6380, down).slice(0, 1)),
  'users-differ': observed(masterAt(6379, withUsers('user app on #1 ~* +@read')), replicaAt(6380, withUsers())),
  'commands-renamed': observed(replicaAt(6380, { examined: { renamed: ['CONFIG'] } })),
  'replica-writable': observed(masterAt(6379, { config: { 'replica-read-only': 'no' } })),
  'persistence-differs': observed(replicaAt(6380, { info: { aof_enabled: '0' } })),
  'limits-differ': observed(
    masterAt(6379, { config: { maxclients: '10000' } }),
    replicaAt(6380, { config: { maxclients: '500' } }),
  ),
  'versions-differ': observed(replicaAt(6380, { info: { redis_version: '6.2.14' } })),
  'clocks-apart': observed(replicaAt(6380, { examined: { clockAheadMs: -5000 } })),
}

const loopback = { host: '127.0.0.1', port: 6379 }

/** The same causes, seen in other ways. */
const ALIKE: ReadonlyArray<readonly [string, string, Observation]> = [
  [
    'quorum-too-high',
    'more sentinels are down than it allows',
    observed(...all((port) => sentinelAt(port, { record: { quorum: '3' }, says: { quorum: 'NOQUORUM 2 usable' } }))),
  ],
  [
    'majority-missing',
    'the sentinels do not reach each other',
    observed(...all((port) => sentinelAt(port, { says: { quorum: 'NOQUORUM 1 usable Sentinels. Not enough' } }))),
  ],
  ['client-lacks-rights', 'a sentinel does not announce', observed(sentinelAt(26379, { refused: ['SUBSCRIBE'] }))],
  [
    'switchover-lacks-rights',
    'a sentinel may not be asked for a failover',
    observed(sentinelAt(26379, { refused: ['SENTINEL FAILOVER'] })),
  ],
  [
    'client-lacks-rights',
    'a user who writes may not wait',
    observed(masterAt(6379, probed({ type: 'accepted' }, false))),
  ],
  ['no-persistence', 'a replica has none', observed(replicaAt(6380, { config: { save: '', appendonly: 'no' } }))],
  [
    'min-replicas-missing',
    'a replica lacks it',
    observed(replicaAt(6380, { config: { 'min-replicas-to-write': '0' } })),
  ],
  [
    'min-replicas-missing',
    'the lag outlasts the lease',
    observed(masterAt(6379, { config: { 'min-replicas-max-lag': '20' } })),
  ],
  ['down-after-short', 'it is 1.9 s', observed(sentinelAt(26380, { record: { 'down-after-milliseconds': '1900' } }))],
  [
    'down-after-long',
    "it is Redis' default",
    observed(sentinelAt(26380, { record: { 'down-after-milliseconds': '30000' } })),
  ],
  ['password-refused', 'the sentinels are refused as well', observed(lost(6379, 'password'), ...recorded(6379, down))],
  [
    'loopback-announced',
    'the master is one, and nobody elsewhere reaches it',
    {
      ...observed(
        ...all((port) =>
          sentinelAt(port, { says: { master: loopback }, record: { ip: loopback.host, flags: 'master,s_down' } }),
        ),
      ),
      nodes: [{ ...loopback, seen: unreached('route') }, replicaAt(6380), replicaAt(6381)],
    },
  ],
  [
    'not-reachable',
    'a way through this machine has ended that nobody but its user knows',
    (({ sentinels, ...rest }) => ({
      ...rest,
      sentinels: [...sentinels, { host: loopback.host, port: 7000, seen: unreached('route') }],
    }))(observed()),
  ],
  [
    'not-reachable',
    'a replica is connected by an address of its own network',
    observed(
      lost(6380, 'route'),
      masterAt(6379, { info: { slave0: `ip=${HOST},port=6380,state=online,offset=1,lag=0` } }),
    ),
  ],
]

const codes = (observation: Observation): string[] => [
  ...new Set(CHECKS.flatMap((check) => apply(check, observation)).map(({ code }) => code)),
]

describe('what doctor finds', () => {
  it('is nothing where nothing is wrong', () => {
    expect(CHECKS.flatMap((check) => apply(check, observed()))).toEqual([])
  })

  it.each(CHECKS.map(({ code }) => code))(
    'is %s and nothing else, in a cluster that is spoiled in that way',
    (code) => {
      const observation = SPOILED[code]
      if (observation === undefined) throw new Error(`there is no cluster with ${code}`)
      // Without a majority the sentinels that are missing are found as well.
      expect(codes(observation).filter((found) => code !== 'majority-missing' || found !== 'not-reachable')).toEqual([
        code,
      ])
    },
  )

  it.each(ALIKE)('is %s and nothing else, where %s', (code, _, observation) => {
    expect(codes(observation)).toEqual([code])
  })

  it('comes with a command in which nothing is left to fill in but what nobody here can know', () => {
    for (const observation of [...Object.values(SPOILED), ...ALIKE.map(([, , spoiled]) => spoiled)]) {
      for (const { command } of CHECKS.flatMap((check) => apply(check, observation))) {
        expect(command).not.toMatch(/[{}]/)
        // Rights have signs in them that a shell takes for its own.
        expect(command.replaceAll(/"[^"]*"|'[^']*'|&&/g, '')).not.toMatch(/[|&]/)
      }
    }
  })

  it('takes a replica for frozen, not for misnamed, where its master has not missed it yet', () => {
    const connected = masterAt(6379, { info: { slave0: `ip=${HOST},port=6380,state=online,offset=1,lag=9` } })
    expect(codes(observed(lost(6380, 'answer'), connected))).toEqual(['no-answer'])
  })

  it('finds no promotable replica where one has priority 0 and the other is frozen, but not where it is only out of reach', () => {
    const excluded = replicaAt(6381, { info: { slave_priority: '0' } })
    expect(codes(observed(lost(6380, 'answer'), excluded))).toEqual(['no-answer', 'no-promotable-replica'])
    expect(codes(observed(lost(6380, 'answer'), lost(6381, 'answer')))).toEqual(['no-answer', 'no-promotable-replica'])
    expect(codes(observed(lost(6380, 'route'), excluded))).toEqual(['not-reachable'])
  })

  it('blames no replica for a master that is down', () => {
    const unlinked = replicaAt(6380, { info: { master_link_status: 'down' } })
    expect(codes(observed(lost(6379, 'route'), ...recorded(6379, down), unlinked))).toEqual(['master-down'])
  })

  const commandsIn = (observation: Observation): string[] =>
    CHECKS.flatMap((check) => apply(check, observation)).map(({ command }) => command)

  it('cures a sentinel, a replica and the master each in its own way', () => {
    const home = (port: number) => commandsIn(observed(...recorded(port, { ip: loopback.host })))
    expect(home(26380)).toEqual([expect.stringContaining('SENTINEL CONFIG SET announce-ip ITS-REAL-HOST')])
    expect(home(6380)).toEqual([expect.stringContaining(' CONFIG SET replica-announce-ip ITS-REAL-HOST')])
    const [, , master] = ALIKE.find(([code]) => code === 'loopback-announced') ?? []
    expect(commandsIn(master ?? observed())).toEqual([
      expect.stringContaining('SENTINEL MONITOR main ITS-REAL-HOST 6379 2 && '),
    ])
  })

  it('gives each right as the shell and Redis take it', () => {
    expect(commandsIn(observed(sentinelAt(26379, { refused: ['SENTINEL REPLICAS', 'PING', 'SUBSCRIBE'] })))).toEqual([
      "redis-cli -h 10.0.0.1 -p 26379 ACL SETUSER default '+sentinel|replicas' +ping '&*' +subscribe",
    ])
  })

  it.each([
    ['1500', 1],
    ['45000', 0],
  ])('takes a lost sentinel for alive only while its hellos go on (%s ms ago)', (age, findings) => {
    const record = { ...down, 's-down-time': '60000', 'last-hello-message': age }
    const observation = observed(lost(26381, 'route'), ...recorded(26381, record).slice(0, 2))
    expect(wrongAddressAnnounced.find(observation)).toHaveLength(findings)
  })

  it('warns if min-replicas-max-lag 0 disables min-replicas-to-write', () => {
    const config = { 'min-replicas-to-write': '1', 'min-replicas-max-lag': '0' }
    expect(minReplicas.find(observed(masterAt(6379, { config })))).toMatchObject([
      { found: expect.stringMatching(/^min-replicas-max-lag is 0, /) },
    ])
  })

  it('says with numbers what is lost without min-replicas-to-write', () => {
    const observation = observed(masterAt(6379, { config: { 'min-replicas-to-write': '0' } }))
    const [finding] = CHECKS.flatMap((check) => apply(check, observation))
    expect(finding?.found).toBe(
      'min-replicas-to-write is 0, and down-after is 5 s: at the current 1.0 kB/s, 5.0 kB would be written before a failover starts.',
    )
  })
})
