import type {
  Examined,
  NodeSeen,
  NodeWord,
  Observation,
  SentinelSeen,
  SentinelWord,
  Watched,
} from '../../../cli/cluster/observation.js'
import type { Layer, Unreached } from '../../../cli/cluster/visit.js'
import { CHECKS as ALL_CHECKS } from '../../../cli/doctor/checks.js'
import type { Fields } from '../../../src/server/info.js'

export const HOST = '10.0.0.1'

/** These servers share one host, so the checks that need several, or `durable`, are left to doctor-prediction.test.ts. */
export const CHECKS = ALL_CHECKS.filter(
  ({ code }) =>
    !/^(failure-stops-writes|no-spare-sentinel|outcome-unknown|single-host|durable-.*|protection-reduced|supervisor-missing)$/.test(
      code,
    ),
)

export const unreached = (layer: Layer, reason = 'for a reason'): Unreached => ({ type: 'unreached', layer, reason })

const MASTER_INFO: Fields = {
  run_id: 'master',
  redis_version: '7.2.4',
  role: 'master',
  master_replid: 'history',
  master_repl_offset: '5000',
  maxmemory: '0',
  maxmemory_policy: 'noeviction',
  used_memory: '1000000',
  maxclients: '10000',
  connected_clients: '20',
  rdb_last_bgsave_status: 'ok',
  aof_last_write_status: 'ok',
  aof_enabled: '1',
}

const CONFIG: Fields = {
  bind: '* -::*',
  save: '3600 1',
  appendonly: 'yes',
  'client-output-buffer-limit': 'normal 0 0 0 slave 268435456 67108864 60 pubsub 33554432 8388608 60',
  'repl-backlog-size': '1048576',
  'min-replicas-to-write': '1',
}

const EXAMINED: Examined = {
  config: CONFIG,
  clockAheadMs: 3,
  bytesPerSecond: 1000,
  forbidden: { client: [], switchover: [], sentinel: [] },
}

interface NodeChanges extends Partial<Pick<NodeWord, 'role'>> {
  readonly info?: Fields
  readonly config?: Fields
  readonly examined?: Partial<Examined>
}

const node = (port: number, basis: Fields, { role, info, config, examined }: NodeChanges): NodeSeen => ({
  host: HOST,
  port,
  seen: {
    type: 'answered',
    role: role ?? basis.role ?? '',
    info: { ...basis, ...info },
    roundTripMs: 1,
    examined: { ...EXAMINED, ...examined, config: { ...CONFIG, ...config } },
  },
})

export const masterAt = (port: number, changes: NodeChanges = {}): NodeSeen => node(port, MASTER_INFO, changes)

export const replicaAt = (port: number, changes: NodeChanges = {}): NodeSeen =>
  node(
    port,
    {
      ...MASTER_INFO,
      run_id: `replica-${port}`,
      role: 'slave',
      master_host: HOST,
      master_port: '6379',
      master_link_status: 'up',
      slave_priority: '100',
      slave_repl_offset: '4900',
    },
    changes,
  )

const recordAt = (port: number, flags: string): Fields => ({ ip: HOST, port: String(port), flags })

interface SentinelChanges extends Partial<SentinelWord> {
  readonly says?: Partial<Watched>
  /** Added to what SENTINEL MASTER says. */
  readonly record?: Fields
}

const SENTINELS = [26379, 26380, 26381]

export const sentinelAt = (port: number, { says, record, ...word }: SentinelChanges = {}): SentinelSeen => ({
  host: HOST,
  port,
  seen: {
    type: 'answered',
    id: `id-${port}`,
    info: { run_id: `process-${port}`, redis_version: '7.2.4', sentinel_tilt: '0' },
    clockAheadMs: 2,
    refused: [],
    watches: {
      master: { host: HOST, port: 6379 },
      record: {
        ...recordAt(6379, 'master'),
        'config-epoch': '4',
        quorum: '2',
        'down-after-milliseconds': '5000',
        'failover-timeout': '180000',
        ...record,
      },
      sentinels: SENTINELS.filter((other) => other !== port).map((other) => recordAt(other, 'sentinel')),
      replicas: [6380, 6381].map((replica) => ({ ...recordAt(replica, 'slave'), 'slave-priority': '100' })),
      quorum: 'OK 3 usable Sentinels. Quorum and failover authorization can be reached',
      hasListener: false,
      ...says,
    },
    ...word,
  },
})

/** A cluster in which nothing is wrong, with other servers in the place of some. */
export const observed = (...others: ReadonlyArray<NodeSeen | SentinelSeen>): Observation => {
  const placed = <T extends { readonly port: number }>(servers: readonly T[]): T[] =>
    servers.map((server) => (others.find(({ port }) => port === server.port) as T | undefined) ?? server)
  return {
    name: 'main',
    nodes: placed([masterAt(6379), replicaAt(6380), replicaAt(6381)]),
    sentinels: placed(SENTINELS.map((port) => sentinelAt(port))),
  }
}

/** What every sentinel has on record about one server, as when it is lost. */
export const recorded = (port: number, record: Fields): SentinelSeen[] =>
  SENTINELS.map((sentinel) => {
    const seen = sentinelAt(sentinel).seen as SentinelWord
    const replace = (list: readonly Fields[]) =>
      list.map((one) => (one.port === `${port}` ? { ...one, ...record } : one))
    const { watches } = seen
    if (watches === undefined) throw new Error('it watches')
    const about = watches.record.port === `${port}` ? { ...watches.record, ...record } : watches.record
    return sentinelAt(sentinel, {
      says: { record: about, replicas: replace(watches.replicas), sentinels: replace(watches.sentinels) },
    })
  })
