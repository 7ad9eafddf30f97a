import { type Address, sameAddress } from '../../../../src/base/address.js'
import { TopologyConnector } from '../../../../src/connection/connector.js'
import { TIMING } from '../../../../src/options/defaults.js'
import type { Failover } from '../../../../src/options/types.js'
import type { PooledRedis } from '../../../../src/pool/connection.js'
import { ConnectionFactory, type PoolSurroundings } from '../../../../src/pool/factory.js'
import type { MasterWatch } from '../../../../src/topology/master-watch.js'
import type { World } from '../../../../src/topology/surroundings.js'
import { Watcher } from '../../../../src/topology/watcher.js'
import type { DataNode } from '../cluster/data-node.js'
import { MASTER_NAME, type Sentinel } from '../cluster/sentinel.js'
import type { Judge } from '../judge/judge.js'
import type { Network } from '../world/network.js'
import type { Process } from '../world/process.js'
import type { Random } from '../world/random.js'
import type { Trace } from '../world/trace.js'
import { dialling } from './dialling.js'
import { MasterConnection } from './master-connection.js'
import { Overheard } from './overheard.js'
import { SentinelLine } from './sentinel-line.js'

export interface ClientSettings {
  readonly failover: Failover
  readonly downAfterMs: number
  /** Whether anything happens besides planned failovers and stalls of the clients. */
  readonly hasFaults: boolean
}

export interface ClientSurroundings {
  readonly network: Network
  readonly random: Random
  readonly trace: Trace
  readonly observe: World['observe']
  readonly sentinels: readonly Sentinel[]
  readonly nodes: readonly DataNode[]
}

const CONNECT_TIMEOUT_MS = 2000

/** One process with the client's watch over the sentinels, and a connection that follows it. */
export class Client {
  readonly process: Process
  readonly settings: ClientSettings
  readonly topology: Overheard
  readonly watch: MasterWatch
  readonly connection: MasterConnection
  readonly #pool: ConnectionFactory
  readonly #surroundings: ClientSurroundings
  readonly #judge: Judge
  readonly #watcher: Watcher

  constructor(
    process: Process,
    settings: ClientSettings,
    surroundings: ClientSurroundings,
    createJudge: (client: Client) => Judge,
  ) {
    this.process = process
    this.settings = settings
    this.#surroundings = surroundings
    const { network, random, trace, observe, nodes } = surroundings
    const addresses = nodes.map(({ address }) => address)
    this.topology = new Overheard(process, trace, observe, addresses, (before, observation, consequences) =>
      this.#judge.observed(before, observation, consequences),
    )
    this.#watcher = this.#createWatcher()
    this.#watcher.allowConnecting(CONNECT_TIMEOUT_MS)
    this.watch = this.#watcher.master(MASTER_NAME, settings.failover)
    const { clock } = process
    const connector = new TopologyConnector(this.#watcher, {
      masterName: MASTER_NAME,
      role: 'master',
      failover: settings.failover,
      preferredSlaves: undefined,
      family: 0,
      connectTimeoutMs: CONNECT_TIMEOUT_MS,
      disconnectTimeoutMs: CONNECT_TIMEOUT_MS,
      roleTimeoutMs: TIMING.resolve(undefined).roleTimeoutMs,
      joining: undefined,
      secrets: () => ({}),
      clock,
      random: () => random.next(),
      dial: dialling(process, network, nodes),
    })
    this.connection = new MasterConnection(connector, clock)
    const pace = { clock, withLatency: this.watch.withLatency }
    this.#pool = new ConnectionFactory(pace as PoolSurroundings, new AbortController().signal, () => {})
    this.#judge = createJudge(this)
  }

  /** Since when most of the sentinels cannot be reached. */
  get cutOffSince(): number | undefined {
    const { network, sentinels } = this.#surroundings
    return network.cutOffSince(
      this.process,
      sentinels.map((sentinel) => sentinel.process),
    )
  }

  get newestMaster(): DataNode {
    return this.#surroundings.nodes.reduce((newest, node) => (node.tenure > newest.tenure ? node : newest))
  }

  /** The node that is in truth behind an address. */
  nodeAt(address: Address | undefined): DataNode | undefined {
    return this.#surroundings.nodes.find((node) => sameAddress(node.address, address))
  }

  get tally(): Judge['tally'] {
    return this.#judge.tally
  }

  /** Does what a program would do before a write: it looks at the watch, and asks whether its pool may lend the connection. */
  async sample(): Promise<void> {
    this.#judge.sampled()
    const { connection } = this
    if (connection.status === 'ready' && (await this.#pool.validate(connection as unknown as PooledRedis)))
      this.#judge.lent()
  }

  #createWatcher(): Watcher {
    const { network, random, sentinels } = this.#surroundings
    const { clock } = this.process
    const settings = {
      seeds: sentinels.map(({ address }) => address),
      family: 0,
      readSecrets: () => ({}),
      sentinelCredentials: undefined,
      natMap: undefined,
      learn: true,
      timing: TIMING.resolve(undefined),
    }
    return new Watcher(settings, {
      clock,
      random: () => random.next(),
      // What has reached a process while it stood still is read at the moment in which it goes on.
      reading: { whenRecent: (done) => void clock.after(0, done), addSource: () => () => {} },
      resolve: async (host) => [host],
      refreshName: () => {},
      createClient: ({ host }) =>
        new SentinelLine(this.process, found(sentinels.find(({ process }) => process.name === host)), network),
      observe: this.topology.observe,
    })
  }
}

const found = <T>(one: T | undefined): T => {
  if (one === undefined) throw new Error('there is nobody at this address')
  return one
}
