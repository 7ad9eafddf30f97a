import { mkdirSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { Random } from '../../../../../e2e/src/base/random.js'
import { until } from '../../../../../e2e/src/base/wait.js'
import type { ServerProcess } from '../../../../../e2e/src/clusters/local/server-process.js'
import { formatAddress, MASTER_NAME, type Servers, START_TIMEOUT_MS } from '../servers.js'
import { drawDurability } from './durability.js'
import { drawSoundLayout, type Layout, type NodePlan, type SentinelPlan } from './layout.js'

/** Edits a layout, and says what it did. It returns nothing if the layout has no place for the mistake. */
type Mistake = (layout: Layout, random: Random) => string | undefined

/** A mistake on one replica. Half of the time that replica gets the best priority, so that the mistake matters. */
const onReplica =
  (make: (replica: NodePlan, layout: Layout, random: Random) => string): Mistake =>
  (layout, random) => {
    const replicas = layout.nodes.slice(1).filter(({ source }) => !source)
    if (replicas.length === 0) return undefined
    const replica = random.pick(replicas)
    if (random.chance(0.5)) replica.config['replica-priority'] = 1
    return `${replica.name}: ${make(replica, layout, random)}`
  }

const onSentinel =
  (make: (sentinel: SentinelPlan, layout: Layout) => string): Mistake =>
  (layout, random) => {
    if (layout.sentinels.length < 2) return undefined
    const sentinel = random.pick(layout.sentinels)
    return `${sentinel.name}: ${make(sentinel, layout)}`
  }

const send = (layout: Layout, { name }: { name: string }, command: string): string => {
  const [first, ...args] = command.split(' ').map((word) => word.replace('""', '')) as [string, ...string[]]
  layout.changes.push((servers) => servers.named(name).ask(first, ...args))
  return command
}

const needPasswords = (layout: Layout): void => {
  if (layout.auth === 'none') layout.auth = 'password'
}

/** One of these ACL commands, on one replica. */
const aclOnReplica = (...commands: string[]): Mistake =>
  onReplica((replica, layout, random) => {
    layout.auth = 'acl'
    return send(layout, replica, `ACL ${random.pick(commands)}`)
  })

const logged = (server: ServerProcess, line: RegExp): Promise<unknown> =>
  until(async () => line.test(await server.log()) || undefined, {
    timeoutMs: START_TIMEOUT_MS,
    everyMs: 100,
    what: `${server.name} to log ${line}`,
  })

const markedDown = (sentinel: ServerProcess, { host, port }: ServerProcess): Promise<unknown> =>
  logged(sentinel, new RegExp(`\\+sdown .* ${host} ${port}( @|\n)`))

const markedDownByAll = (servers: Servers, server: ServerProcess): Promise<unknown> => {
  const others = servers.sentinels.filter((sentinel) => sentinel.state === 'running')
  return Promise.all(others.map((sentinel) => markedDown(sentinel, server)))
}

const hiddenByAll = async ({ sentinels }: Servers, replica: ServerProcess): Promise<void> => {
  for (const sentinel of sentinels) {
    const listed = async (): Promise<string> => String(await sentinel.ask('SENTINEL', 'REPLICAS', MASTER_NAME))
    const timing = { timeoutMs: START_TIMEOUT_MS, everyMs: 250, what: `${sentinel.name} to hide ${replica.name}` }
    await until(async () => !(await listed()).includes(formatAddress(replica)) || undefined, timing)
  }
}

const stop = ({ name }: { name: string }, layout: Layout): string => {
  layout.changes.push(async (servers) => {
    await servers.named(name).end('SIGKILL')
    await markedDownByAll(servers, servers.named(name))
  })
  return 'stopped'
}

/** These change which servers there are, so they come before all others. */
const OF_SIZE: readonly Mistake[] = [
  (layout, random) => {
    layout.sentinels = layout.sentinels.slice(0, random.pick([1, 2, 2]))
    const quorum = random.between(1, layout.sentinels.length)
    for (const sentinel of layout.sentinels) sentinel.quorum = quorum
    return `${layout.sentinels.length} sentinels with quorum ${quorum}`
  },
  (layout, random) => {
    layout.nodes = layout.nodes.slice(0, random.pick([1, 2, 2, 2]))
    const minReplicas = random.between(0, 1)
    for (const { config } of layout.nodes) config['min-replicas-to-write'] = minReplicas
    return `${layout.nodes.length - 1} replicas with min-replicas-to-write ${minReplicas}`
  },
  (layout) => {
    const [, source, chained] = layout.nodes
    if (!source || !chained) return undefined
    chained.source = source.name
    return `${chained.name} replicates from ${source.name}`
  },
]

const OF_SETTINGS: readonly Mistake[] = [
  ({ sentinels }, random) => {
    const quorum = sentinels.length + random.pick([-1, 0, 0, 1]) || 1
    for (const sentinel of sentinels) sentinel.quorum = quorum
    return `quorum ${quorum} of ${sentinels.length}`
  },
  ({ sentinels }, random) => {
    for (const sentinel of sentinels) {
      sentinel.quorum = random.chance(0.6) ? sentinels.length : random.between(1, sentinels.length)
    }
    return `quorums ${sentinels.map(({ quorum }) => quorum)}`
  },
  ({ sentinels }, random) => {
    const sentinel = random.pick(sentinels)
    sentinel.downAfterMs = 6000
    return `${sentinel.name}: down-after 6 s`
  },
  ({ sentinels }, random) => {
    for (const sentinel of sentinels) sentinel.host = random.between(0, 2)
    return `sentinels on the hosts ${sentinels.map(({ host }) => host)}`
  },
  ({ nodes }, random) => {
    for (const node of nodes.slice(1)) node.host = random.between(0, 1)
    return `nodes on the hosts ${nodes.map(({ host }) => host)}`
  },
  ({ nodes, sentinels }) => {
    for (const server of [...nodes, ...sentinels]) server.host = 0
    return 'all servers on one host'
  },
  ({ nodes }, random) => {
    const maxLag = random.pick([0, 3, 3, 3])
    const settings = { 'min-replicas-to-write': nodes.length - 1, 'min-replicas-max-lag': maxLag }
    for (const { config } of nodes) Object.assign(config, settings)
    return `min-replicas-to-write ${nodes.length - 1} with max-lag ${maxLag}`
  },
  ({ nodes }, random) => {
    for (const { config } of nodes) config['min-replicas-to-write'] = random.between(0, nodes.length - 1)
    return `min-replicas-to-write ${nodes.map(({ config }) => config['min-replicas-to-write'])}`
  },
  onReplica(({ config }, { nodes }, random) => {
    config['min-replicas-to-write'] = nodes.length - 1
    config['min-replicas-max-lag'] = random.pick([0, 3, 3])
    return `min-replicas-to-write ${nodes.length - 1} with max-lag ${config['min-replicas-max-lag']}`
  }),
  ({ nodes }, random) => {
    for (const { config } of nodes) config['replica-priority'] = random.pick([0, 0, 0, 100])
    return `priorities ${nodes.map(({ config }) => config['replica-priority'])}`
  },
  onReplica(({ config }, _, random) => {
    // An empty server already uses more than this.
    config.maxmemory = '500kb'
    config['maxmemory-policy'] = random.pick(['noeviction', 'noeviction', 'allkeys-lru'])
    return `maxmemory 500kb with ${config['maxmemory-policy']}`
  }),
  onReplica((replica, layout) => {
    const command = send(layout, replica, 'CONFIG SET replica-announced no')
    layout.changes.push((servers) => hiddenByAll(servers, servers.named(replica.name)))
    return command
  }),
  ({ nodes }, random) => {
    const command = random.pick(['CONFIG', 'SLAVEOF'])
    for (const { config } of nodes) config[`rename-command ${command}`] = '""'
    return `${command} is disabled`
  },
]

/** These are made last, on a running cluster. A layout has one at most, because each can stop a server. */
const OF_OPERATION: readonly Mistake[] = [
  aclOnReplica('DELUSER app', 'SETUSER app off', 'SETUSER app resetpass >another'),
  aclOnReplica('SETUSER app -@write', 'SETUSER app -set', 'SETUSER app resetkeys ~other:*'),
  aclOnReplica(
    'SETUSER sentinel -slaveof',
    'SETUSER sentinel -config',
    'SETUSER sentinel -client',
    'SETUSER sentinel -multi',
  ),
  aclOnReplica('SETUSER replication -psync', 'SETUSER replication resetpass >another'),
  onReplica((replica, layout, random) => {
    needPasswords(layout)
    return send(layout, replica, `CONFIG SET masterauth ${random.pick(['""', 'another'])}`)
  }),
  onReplica((replica, layout) => {
    layout.auth = 'password'
    // The sentinels' open connections stay authenticated.
    return send(layout, replica, 'ACL SETUSER default resetpass >another')
  }),
  onReplica((replica, layout) => {
    layout.auth = 'acl'
    const command = send(layout, replica, 'ACL DELUSER sentinel')
    layout.changes.push((servers) => markedDownByAll(servers, servers.named(replica.name)))
    return command
  }),
  onReplica(({ name }, layout) => {
    layout.changes.push(async (servers) => {
      const replica = servers.named(name)
      // Without this, Redis 7.0 and later exit at the next write. Redis 6.2 has no such setting.
      await replica.ask('CONFIG', 'SET', 'replica-ignore-disk-write-errors', 'yes').catch(() => {})
      const snapshot = join(servers.folder, name, 'dump.rdb')
      rmSync(snapshot, { force: true })
      mkdirSync(snapshot)
      await replica.ask('BGSAVE', 'SCHEDULE')
      await logged(replica, /Background saving error/)
      // Since Redis 7.0, such a replica also rejects the sentinels' PING.
      await replica.ask('PING').catch(() => markedDownByAll(servers, replica))
    })
    return 'cannot save'
  }),
  onReplica(stop),
  onSentinel(stop),
  onSentinel((sentinel, layout) => send(layout, sentinel, `SENTINEL REMOVE ${MASTER_NAME}`)),
  onSentinel((sentinel, layout) => {
    needPasswords(layout)
    const command = send(layout, sentinel, 'SENTINEL CONFIG SET sentinel-pass another')
    layout.changes.push((servers) => {
      const own = servers.named(sentinel.name)
      return Promise.all(servers.sentinels.filter((peer) => peer !== own).map((peer) => markedDown(own, peer)))
    })
    return command
  }),
]

/** A quarter of the layouts have none of these mistakes, and the others have up to three. */
const makeMistakes = (layout: Layout, random: Random): void => {
  if (random.chance(0.25)) return
  const make = (mistakes: readonly Mistake[]): void => {
    const made = random.pick(mistakes)(layout, random)
    if (made) layout.mistakes.push(made)
  }
  if (random.chance(0.2)) make(OF_SIZE)
  if (random.chance(0.45)) make(OF_SETTINGS)
  // Several of these need CONFIG, as does saving them for a restart.
  if (random.chance(0.4) && !layout.mistakes.includes('CONFIG is disabled')) make(OF_OPERATION)
  if (layout.mistakes.length === 0) make(OF_SETTINGS)
}

export const drawLayout = (seed: number): Layout => {
  const random = new Random(seed)
  const layout = drawSoundLayout(random)
  // With its own generator, this draw leaves each seed's servers and other mistakes as they are.
  const ofDurability = drawDurability(layout, new Random(seed + 2 ** 30))
  makeMistakes(layout, random)
  layout.mistakes.push(...ofDurability)
  return layout
}
