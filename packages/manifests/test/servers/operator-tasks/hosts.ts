import { randomInt } from 'node:crypto'
import { dirname, join } from 'node:path'
import type { LocalCluster } from '../../../../e2e/src/clusters/local/cluster.js'
import { resolveLocalOptions } from '../../../../e2e/src/clusters/local/options.js'
import type { ServerProcess } from '../../../../e2e/src/clusters/local/server-process.js'
import { shippedConfig } from '../../../../e2e/src/clusters/local/server-scripts.js'
import { Session } from '../../../../e2e/src/clusters/local/session.js'
import { slowDataConfig } from '../../../../e2e/src/clusters/local/slow-data.js'
import { startWithSettings } from '../../../../e2e/src/clusters/local/start.js'
import type { Settings } from './compare.js'
import { Deployment, type Layout, REPLY_TIMEOUT_MS, TIMEOUT_MS, TIMERS } from './deployment.js'
import type { Sources } from './sources.js'

/** The shipped redis.conf with the row's changes. */
export const settingsOf = (layout: Layout, { server }: Sources): Settings => ({
  ...shippedConfig(join(server, 'redis.conf')),
  // The scripts derive this limit unless the operator sets it.
  'client-output-buffer-limit': 'replica 300mb 0 0',
  ...(layout.nodes === 2 && { 'min-replicas-to-write': '0' }),
  ...(layout.slowData && slowDataConfig()),
  ...layout.config,
})

/** Servers outside Kubernetes: plain, or with the supervisor and the failover hook. */
export class Hosts extends Deployment<ServerProcess> {
  readonly variant: 'plain' | 'supervisor'
  readonly nodes: readonly ServerProcess[]
  readonly sentinels: readonly ServerProcess[]
  readonly sources: Sources
  readonly #cluster: LocalCluster

  private constructor(variant: Hosts['variant'], layout: Layout, sources: Sources, cluster: LocalCluster) {
    super(layout)
    this.variant = variant
    this.sources = sources
    this.#cluster = cluster
    this.nodes = cluster.nodes as ServerProcess[]
    this.sentinels = cluster.sentinels as ServerProcess[]
    this.onClose(() => cluster.close())
  }

  static async open(variant: Hosts['variant'], layout: Layout, sources: Sources): Promise<Hosts> {
    // On a shared address, another cluster could take the port of a stopped server.
    const host = `127.${randomInt(1, 16)}.${randomInt(256)}.${randomInt(1, 255)}`
    const { nodes = 3, slowData: _, ...options } = layout
    const settings = resolveLocalOptions(
      {
        ...TIMERS,
        ...options,
        replicas: nodes - 1,
        hooks: variant === 'supervisor',
        startTimeoutMs: TIMEOUT_MS,
        config: { ...settingsOf(layout, sources), 'replica-announce-ip': host },
        sentinelConfig: {
          'sentinel announce-ip': host,
          'sentinel parallel-syncs': `${layout.masterName ?? 'mymaster'} 10`,
        },
      },
      process.env,
    )
    const hooks = settings.hooks && { ...settings.hooks, scripts: sources.scripts }
    const hosts = new Hosts(
      variant,
      layout,
      sources,
      await startWithSettings({ ...settings, host, hooks, replyTimeoutMs: REPLY_TIMEOUT_MS }),
    )
    // A split vote would lengthen one run's outage by chance, so the first sentinel gets a head start in elections.
    for (const [index, sentinel] of hosts.sentinels.entries()) {
      const setting = index === 0 ? ['quorum', 1] : ['down-after-milliseconds', settings.downAfterMs + 2000]
      await hosts.ask(sentinel, 'SENTINEL', 'SET', hosts.masterName, ...setting)
    }
    return hosts
  }

  dataOf(node: ServerProcess): string {
    return dirname(this.confOf(node))
  }

  confOf(node: ServerProcess): string {
    return join(this.#cluster.folder, node.name, 'redis.conf')
  }

  /** The exit code of the node's last start. */
  exitCodeOf({ name }: ServerProcess): number | null | undefined {
    return this.#cluster.events.all.filter((event) => event.kind === 'exit').findLast(({ node }) => node === name)?.code
  }

  async start(...servers: ServerProcess[]): Promise<void> {
    for (const node of this.nodes) node.linkOptions.password = this.password
    await Promise.all(servers.map((server) => server.launch(TIMEOUT_MS)))
  }

  async stop(...servers: ServerProcess[]): Promise<void> {
    await Promise.all(servers.map((server) => server.stop()))
  }

  async stopAll(): Promise<void> {
    await this.stop(...this.sentinels)
    await this.stop(...this.nodes)
  }

  async powerOff(...servers: ServerProcess[]): Promise<void> {
    // The session includes a plain server's forks.
    await Promise.all(servers.map(({ session, pid }) => (session ?? new Session(pid as number)).kill()))
    await this.until('the servers to exit', () => servers.every(({ state }) => state === 'stopped'))
  }

  crash(node: ServerProcess): Promise<void> {
    return this.variant === 'plain' ? this.powerOff(node) : node.end('SIGKILL')
  }
}
