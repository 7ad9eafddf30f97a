import { HarnessError } from '../../base/errors.js'
import { warnOfUnknownOptions } from '../../base/option-checks.js'
import { until } from '../../base/wait.js'
import type { ClusterNode, HealthOptions, KillSignal } from '../cluster.js'
import type { EventLog, FaultEvent } from '../events.js'
import type { ClientPlace, Endpoint, Endpoints, IsolateOptions, NetworkFaults } from '../network.js'
import { SentinelCluster } from '../sentinel-cluster.js'
import { waitUntilHealthy } from '../wait-healthy.js'
import type { Address } from './config.js'
import { LocalNetwork } from './network/local-network.js'
import type { FaultyNetwork } from './network/network.js'
import type { Recorder } from './recorder.js'
import type { LocalNode, LocalServer } from './server-process.js'
import { withheldReplicas } from './withheld.js'

/** What a cluster of processes is put together from. */
export interface LocalParts {
  readonly masterName: string
  /** The environment of a program that finds the sentinels at this address. */
  readonly envAt: (sentinel: Address) => Readonly<Record<string, string>>
  /** `undefined`: the servers are reached directly. */
  readonly network: FaultyNetwork | undefined
  readonly folder: string
  readonly nodes: readonly LocalServer[]
  readonly sentinels: readonly LocalServer[]
  /** The data nodes of each other master that these sentinels monitor. */
  readonly otherNodes?: readonly (readonly LocalServer[])[]
  readonly events: EventLog
  readonly recorder: Recorder
  readonly healthPollMs?: number
  /** Ends what is left and removes the folder. */
  readonly dispose: () => Promise<void>
}

const RESTART_TIMEOUT_MS = 10_000

/** A cluster of real processes on this machine. Made by {@link startLocal}. */
export class LocalCluster extends SentinelCluster<LocalNode> implements NetworkFaults {
  /** The folder with the servers' files. {@link close} removes it. */
  readonly folder: string
  readonly #parts: LocalParts
  readonly #network: LocalNetwork | undefined

  constructor(parts: LocalParts) {
    const { masterName, envAt, events, nodes, sentinels } = parts
    super({
      masterName,
      env: envAt(sentinels[0] as LocalServer),
      events,
      master: nodes[0] as LocalServer,
    })
    this.folder = parts.folder
    this.#parts = parts
    this.#network = parts.network && new LocalNetwork({ ...parts, network: parts.network })
  }

  get nodes(): readonly LocalNode[] {
    return this.#parts.nodes
  }

  get sentinels(): readonly LocalNode[] {
    return this.#parts.sentinels
  }

  command(node: ClusterNode, name: string, ...args: (string | number)[]): Promise<unknown> {
    return this.#process(node).ask(name, ...args)
  }

  async kill(node: ClusterNode, signal: KillSignal = 'SIGKILL'): Promise<void> {
    const process = this.#process(node)
    this.#note('kill', node, signal)
    await process.end(signal)
  }

  /**
   * Kills a server together with its supervisor or its running hooks, as when a container dies. On Linux,
   * that includes the child that writes a snapshot, which {@link kill} leaves running.
   */
  async killWithScripts(node: ClusterNode): Promise<void> {
    const process = this.#process(node)
    this.#note('kill', node, 'SIGKILL')
    await process.killWithScripts()
  }

  async pause(node: ClusterNode): Promise<void> {
    const process = this.#process(node)
    this.#note('pause', node)
    process.pause()
  }

  async resume(node: ClusterNode): Promise<void> {
    const process = this.#process(node)
    this.#note('resume', node)
    process.resume()
  }

  /** The servers that share a machine with this one, including itself. Machine N has `nodes[N]` and `sentinels[N]`. */
  serversOnMachine(node: ClusterNode): readonly LocalNode[] {
    const { nodes, sentinels, otherNodes = [] } = this.#parts
    const index = (node.kind === 'sentinel' ? sentinels : nodes).indexOf(this.#process(node))
    return [nodes, ...otherNodes, sentinels].flatMap((servers) => servers[index] ?? [])
  }

  /**
   * Silences the machine of this server: a data node, its sentinel and all their scripts. No connection is reset. Resolves
   * with a function that brings the machine back.
   */
  async loseMachine(node: ClusterNode): Promise<() => Promise<void>> {
    const servers = this.serversOnMachine(node) as readonly LocalServer[]
    const down = servers.find(({ state }) => state !== 'running')
    if (down) throw new HarnessError('NODE_STATE', `Expected ${down.name} to be running, but it is ${down.state}.`)
    for (const server of servers) {
      this.#note('pause', server)
      server.pause()
    }
    // The search for scripts takes milliseconds, which must not lie between two servers.
    for (const server of servers) server.pauseScripts()
    return async () => {
      for (const server of servers.filter(({ state }) => state === 'paused')) {
        this.#note('resume', server)
        server.resume()
      }
    }
  }

  async stop(node: ClusterNode): Promise<void> {
    const process = this.#process(node)
    this.#note('stop', node)
    await process.stop()
  }

  /**
   * Restarts a server. `asNew` restores its initial configuration, which gives a sentinel a new id at the same address.
   * With the `hooks` option it first waits for the previous supervisor to exit, as a service manager does.
   */
  async start(node: ClusterNode, options: { readonly asNew?: boolean } = {}): Promise<void> {
    warnOfUnknownOptions('start()', options, { asNew: true })
    const process = this.#process(node)
    if (options.asNew) process.renew()
    this.#note('start', node)
    // A client's own socket may have been given the port meanwhile, for a moment.
    const launch = () =>
      process.launch(RESTART_TIMEOUT_MS).then(
        () => true,
        (error) => (error instanceof HarnessError && error.code === 'PORT_TAKEN' ? undefined : Promise.reject(error)),
      )
    await until(launch, { timeoutMs: RESTART_TIMEOUT_MS, what: `the port of ${node.name} to be free again` })
    if (process.kind === 'sentinel') await this.#parts.recorder.attach(process)
  }

  async place(name: string): Promise<ClientPlace> {
    return this.#proxied.place(name)
  }

  async isolate(who: Endpoints, options?: IsolateOptions): Promise<() => void> {
    return this.#proxied.isolate(who, options)
  }

  async delay(from: Endpoints, to: Endpoints, ms: number, jitterMs?: number): Promise<void> {
    this.#proxied.delay(from, to, ms, jitterMs)
  }

  /** Limits the bandwidth of each connection in one direction. The latest call for a pair applies, until {@link heal}. */
  async throttle(from: Endpoints, to: Endpoints, bytesPerSecond: number): Promise<void> {
    this.#proxied.throttle(from, to, bytesPerSecond)
  }

  /**
   * Silences the existing connections between two endpoints, like a proxy that has lost its far side: the side that
   * connected can still send, and receives nothing. New connections work. Resolves with a function that resets the silent ones.
   */
  async blackhole(one: Endpoints, other: Endpoints): Promise<() => void> {
    return this.#proxied.blackhole(one, other)
  }

  async reset(one: Endpoints, other: Endpoints): Promise<void> {
    this.#proxied.reset(one, other)
  }

  async heal(): Promise<void> {
    this.#proxied.heal()
  }

  dialled(from: Endpoint, to: Endpoint): number {
    return this.#proxied.dialled(from, to)
  }

  async waitHealthy(options: HealthOptions = {}): Promise<void> {
    await waitUntilHealthy(this, options, this.#parts.healthPollMs, () => withheldReplicas(this, this.#parts.folder))
    const { timeoutMs, signal } = options
    await this.findMaster({ ...(timeoutMs !== undefined && { timeoutMs }), ...(signal && { signal }) })
  }

  protected dispose(): Promise<void> {
    return this.#parts.dispose()
  }

  #note(action: FaultEvent['action'], node: ClusterNode, signal?: string): void {
    const event: FaultEvent = { kind: 'fault', at: performance.now(), action, node: node.name }
    this.events.record(signal === undefined ? event : { ...event, signal })
  }

  get #proxied(): LocalNetwork {
    this.refuseWhenClosed()
    if (this.#network) return this.#network
    throw new HarnessError(
      'NETWORK_DIRECT',
      "Network faults need a proxy between the servers: start the cluster with network: 'proxied'.",
    )
  }

  #process(node: ClusterNode): LocalServer {
    return this.serverOf(node, [...this.#parts.nodes, ...this.#parts.sentinels])
  }
}
