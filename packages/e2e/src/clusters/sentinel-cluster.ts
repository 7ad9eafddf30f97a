import { HarnessError, messageOf } from '../base/errors.js'
import { warnOfUnknownOptions } from '../base/option-checks.js'
import { until, type WaitOptions } from '../base/wait.js'
import { clientEnvironment } from './client-environment.js'
import type { Cluster, ClusterNode, FailoverOptions, HealthOptions, KillSignal } from './cluster.js'
import type { EventLog } from './events.js'
import { masterAfter, newestReport } from './master.js'
import { masterReports } from './observe.js'

/**
 * Asks for a planned failover and returns when it was accepted, with the time at which it was asked for. NOGOODSLAVE is
 * asked again within the limit (default: 10 seconds): a sentinel says so until it has seen the replicas' INFO. Every
 * other refusal is final.
 */
const requestFailover = async (cluster: Cluster, options: FailoverOptions = {}): Promise<number> => {
  warnOfUnknownOptions('failover()', options, { via: true, timeoutMs: true, signal: true })
  const { via, timeoutMs = 10_000, signal } = options
  let lastRefusal = ''
  return until(
    async () => {
      const candidates = via ? [via] : cluster.sentinels.filter((sentinel) => sentinel.state === 'running')
      for (const sentinel of candidates) {
        const askedAt = performance.now()
        try {
          await cluster.command(sentinel, 'SENTINEL', 'FAILOVER', cluster.masterName)
          return askedAt
        } catch (error) {
          lastRefusal = `${sentinel.name}: ${messageOf(error)}`
          if (/^(INPROG|ERR)/.test(messageOf(error))) throw new HarnessError('FAILOVER_REFUSED', lastRefusal, error)
        }
      }
      return undefined
    },
    { timeoutMs, everyMs: 50, what: 'a sentinel to accept a failover', explain: () => lastRefusal, signal },
  )
}

const addressOf = ({ host, port }: ClusterNode): string => `${host}:${port}`

/** What is known of a cluster when it has started. */
interface Beginning {
  readonly masterName: string
  readonly env: Readonly<Record<string, string>>
  readonly events: EventLog
  readonly master: ClusterNode
}

/**
 * The base class of all drivers. It tracks the master from sentinel events; a driver adds the servers and their faults.
 */
export abstract class SentinelCluster<Node extends ClusterNode> implements Cluster {
  readonly masterName: string
  readonly events: EventLog
  readonly #podEnv: Readonly<Record<string, string>>
  readonly #firstMaster: ClusterNode
  #master: string
  #closing: Promise<void> | undefined

  constructor({ masterName, env, events, master }: Beginning) {
    this.masterName = masterName
    this.#podEnv = env
    this.#firstMaster = master
    this.events = events
    this.#master = addressOf(master)
    events.listen((event) => {
      this.#master = masterAfter(this.#master, event)
    })
  }

  abstract get nodes(): readonly Node[]
  abstract get sentinels(): readonly Node[]
  abstract command(node: ClusterNode, name: string, ...args: (string | number)[]): Promise<unknown>
  abstract kill(node: ClusterNode, signal?: KillSignal): Promise<void>
  abstract pause(node: ClusterNode): Promise<void>
  abstract resume(node: ClusterNode): Promise<void>
  abstract stop(node: ClusterNode): Promise<void>
  abstract start(node: ClusterNode): Promise<void>
  abstract waitHealthy(options?: HealthOptions): Promise<void>

  /** Ends every server and removes what they left. Called once. */
  protected abstract dispose(): Promise<void>

  /** Whether a server can be reached at an address that the sentinels have told. */
  protected isAt(node: Node, address: string): boolean {
    return addressOf(node) === address
  }

  // A test may load an env file after the cluster has started, so each read looks at the environment again.
  get env(): Readonly<Record<string, string>> {
    return clientEnvironment(this.#podEnv, this.#firstMaster, process.env)
  }

  get sentinelList(): string {
    return this.sentinels.map(addressOf).join(',')
  }

  get master(): Node {
    const node = this.nodes.find((candidate) => this.isAt(candidate, this.#master))
    if (node) return node
    throw new HarnessError(
      'NO_MASTER',
      `The sentinels report ${this.#master} as the master, which is not a server of this cluster.`,
    )
  }

  get replicas(): readonly Node[] {
    const { master } = this
    return this.nodes.filter((node) => node !== master)
  }

  async findMaster(options: WaitOptions = {}): Promise<Node> {
    warnOfUnknownOptions('findMaster()', options, { timeoutMs: true, signal: true })
    const { timeoutMs = 10_000, signal } = options
    const ask: Cluster['command'] = (...command) => this.command(...command)
    const { host, port } = await until(
      async () => newestReport(await masterReports(ask, this.sentinels, this.masterName)),
      { timeoutMs, what: 'a sentinel that knows the master', signal },
    )
    this.#master = `${host}:${port}`
    return this.master
  }

  async failover(options: FailoverOptions = {}): Promise<void> {
    const at = await requestFailover(this, options)
    this.events.record({ kind: 'fault', at, action: 'failover', node: this.masterName })
  }

  close(): Promise<void> {
    this.#closing ??= this.dispose()
    return this.#closing
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close()
  }

  /** Whatever is done to a cluster asks this before. */
  protected refuseWhenClosed(): void {
    if (this.#closing) throw new HarnessError('CLOSED', 'The cluster has been closed.')
  }

  /** The server that a handle stands for, among those that the driver has. */
  protected serverOf<Server extends ClusterNode>(node: ClusterNode, servers: readonly Server[]): Server {
    this.refuseWhenClosed()
    const server = servers.find((candidate) => candidate === node)
    if (server) return server
    throw new HarnessError('OPTIONS_INVALID', `${node.name} is not a server of this cluster.`)
  }
}
