import { mkdtemp } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { HarnessError } from '../../base/errors.js'
import { until } from '../../base/wait.js'
import { Reaper } from '../../processes/reaper.js'
import { asTheyLie, type Certificates, makeCertificates, TLS_FOLDER } from '../certificates.js'
import type { NodeKind } from '../cluster.js'
import { EventLog } from '../events.js'
import { type LinkOptions, openLink } from '../link.js'
import { LocalCluster } from './cluster.js'
import { type Address, dataConfig, type Listening, sentinelConfig } from './config.js'
import { environmentOf } from './environment.js'
import { BIND_SOURCE } from './network/bind-source.js'
import { Network, type Seat } from './network/network.js'
import { hostNameOf } from './network/resolver.js'
import {
  type HookSettings,
  type LocalOptions,
  type LocalSettings,
  resolveLocalOptions,
  settingsOfMaster,
} from './options.js'
import { freePorts } from './ports.js'
import { buildPreload, mergeEnv } from './preload.js'
import { Recorder } from './recorder.js'
import { type LocalServer, ServerProcess } from './server-process.js'
import { copyScripts, LISTENER, SUPERVISOR, scriptsIn } from './server-scripts.js'
import { hasSlowData } from './slow-data.js'
import { SLOW_DISK } from './slow-disk.js'

/** How often the cluster is started, if another process takes one of its ports first. */
const PORT_ATTEMPTS = 5

const indexes = (count: number): number[] => Array.from({ length: count }, (_, index) => index)

const publicAddress = (listening: Listening): Address => listening.announced ?? listening

const hostAndPort = ({ host, port }: Address): string => `${host}:${port}`

/** One cluster for each master. They share their sentinels and events, and closing one ends the servers of all. */
type Clusters = readonly [LocalCluster, ...LocalCluster[]]

/** Everything that has been opened so far, so that a start that fails half-way can be undone. */
class ClusterResources {
  readonly settings: LocalSettings
  readonly folder: string
  readonly scripts: string
  readonly reaper: Reaper
  readonly events: EventLog = new EventLog()
  readonly recorder: Recorder = new Recorder(this.events)
  readonly processes = new Set<ServerProcess>()
  certificates: Certificates | undefined
  network: Network | undefined
  readonly #addresses = new Map<string, Listening>()
  readonly #bindSource: string
  #diskEnv: NodeJS.ProcessEnv | undefined
  #isDisposed = false

  constructor(settings: LocalSettings, folder: string) {
    this.settings = settings
    this.folder = folder
    this.scripts = scriptsIn(folder)
    this.#bindSource = join(folder, 'bind-source.so')
    this.reaper = new Reaper(folder)
  }

  /**
   * Chooses every address before any server starts, because a supervisor needs the sentinels'. The ports come from one
   * request, because the kernel can offer a port again for as long as no server listens on it.
   */
  async chooseAddresses(dataNodes: number): Promise<void> {
    const names = [...indexes(dataNodes).map((index) => `redis-${index}`), ...this.#sentinelNames]
    const ports = await freePorts(this.settings.host, names.length)
    for (const [index, name] of names.entries()) {
      const port = ports[index] as number
      const seat = await this.#seatOf(name)
      const front = seat.publish(port)
      const announced = this.settings.resolver ? { ...front, host: hostNameOf(front.host) } : front
      this.#addresses.set(name, { host: seat.host, port, ...(announced.host === seat.host ? {} : { announced }) })
    }
  }

  async prepareHooks({ scripts, cli }: HookSettings): Promise<void> {
    await copyScripts(scripts, this.scripts)
    if (this.network) await buildPreload(BIND_SOURCE, this.#bindSource, [cli])
  }

  async prepareSlowDisk(): Promise<void> {
    const library = join(this.folder, 'slow-disk.so')
    await buildPreload(SLOW_DISK, library, [this.settings.redisServer])
    this.#diskEnv = { LD_PRELOAD: library }
  }

  async launch(kind: NodeKind, index: number, config: (address: Listening) => string): Promise<ServerProcess> {
    const { redisServer, startTimeoutMs, resolver, hooks } = this.settings
    const name = `${kind}-${index}`
    const listening = this.#addressOf(name)
    const { events, reaper } = this
    const folder = join(this.folder, name)
    const supervisor = join(this.scripts, SUPERVISOR)
    const process = new ServerProcess({
      ...publicAddress(listening),
      name,
      kind,
      folder,
      redisServer,
      link: this.#linkTo(listening, kind),
      reaper,
      events,
      config: config(listening),
      env: mergeEnv(
        resolver?.serverEnv,
        this.#diskEnv,
        hooks && this.#scriptEnv(kind, index, listening, folder, hooks),
      ),
      hasScripts: hooks !== undefined,
      hasSlowData: kind === 'redis' && hasSlowData(this.settings.config),
      supervisor: hooks && kind === 'redis' ? supervisor : undefined,
      listener: hooks && kind === 'sentinel' ? join(this.scripts, LISTENER) : undefined,
    })
    if (this.#isDisposed) throw new HarnessError('CLOSED', `The start was abandoned before ${name} started.`)
    this.processes.add(process)
    await process.launch(startTimeoutMs)
    return process
  }

  async dispose(): Promise<void> {
    this.#isDisposed = true
    this.recorder.close()
    await Promise.all(
      [...this.processes].map(async (process) => {
        await process.close()
        await process.keepLog()
      }),
    )
    await this.network?.close()
    await this.reaper.close()
  }

  get #sentinelNames(): readonly string[] {
    return indexes(this.settings.sentinels).map((index) => `sentinel-${index}`)
  }

  #addressOf(name: string): Listening {
    return this.#addresses.get(name) as Listening
  }

  #scriptEnv(
    kind: NodeKind,
    index: number,
    listening: Listening,
    folder: string,
    { cli }: HookSettings,
  ): NodeJS.ProcessEnv {
    const shared = {
      SWITCHMASTER_SERVER: this.settings.redisServer,
      SWITCHMASTER_CLI: cli,
      // A killed script cannot remove its temporary files.
      TMPDIR: this.folder,
      ...(this.network && { LD_PRELOAD: this.#bindSource, E2E_SOURCE_ADDRESS: listening.host }),
    }
    if (kind === 'sentinel')
      return { ...shared, FAILOVER_HOOK: undefined, SWITCHMASTER_SENTINEL_CONF: join(folder, 'redis.conf') }
    const { masterName } = settingsOfMaster(this.settings, Math.floor(index / (1 + this.settings.replicas)))
    return {
      ...shared,
      SWITCHMASTER_ADDRESS: hostAndPort(publicAddress(listening)),
      REDIS_SENTINELS: this.#sentinelNames.map((name) => hostAndPort(publicAddress(this.#addressOf(name)))).join(','),
      REDIS_SENTINEL_MASTER_NAME: masterName,
      // An undefined value hides the variable that this process may have for another cluster.
      REDIS_SENTINEL_PASSWORD: this.settings.sentinelPassword,
      REDIS_SENTINEL_USERNAME: undefined,
      REDIS_USERNAME: undefined,
      REDIS_PASSWORD: undefined,
    }
  }

  async #seatOf(name: string): Promise<Seat> {
    const { host } = this.settings
    return this.network ? this.network.seat(name) : { host, publish: (port) => ({ host, port }) }
  }

  #linkTo({ host, port }: Address, kind: NodeKind): LinkOptions {
    const password = kind === 'sentinel' ? this.settings.sentinelPassword : this.settings.password
    const tls = this.certificates && asTheyLie(this.certificates)
    const timeoutMs = this.settings.replyTimeoutMs
    return {
      host,
      port,
      ...(timeoutMs && { timeoutMs }),
      ...(password === undefined ? {} : { password }),
      ...(tls ? { tls } : {}),
    }
  }
}

/** An event before the subscription would run no hook. The listener also logs if the sentinel refuses it. */
const waitForListener = (sentinel: ServerProcess, timeoutMs: number): Promise<true> =>
  until(
    async () =>
      (await sentinel.log()).includes(' hook listener: ') ||
      String(await sentinel.ask('CLIENT', 'LIST')).includes('name=switchmaster-hook ') ||
      undefined,
    { timeoutMs, everyMs: 20, what: `the hook's listener on ${sentinel.name}` },
  )

const assemble = async (resources: ClusterResources, masterCount: number): Promise<Clusters> => {
  const { settings, folder, events, recorder } = resources
  const nodesPerMaster = 1 + settings.replicas
  const dataNodes = masterCount * nodesPerMaster
  if (settings.network === 'proxied') resources.network = await Network.open()
  if (settings.tls !== 'off') {
    const hosts = resources.network?.hosts(dataNodes + settings.sentinels) ?? [settings.host]
    const names = settings.resolver ? hosts.map(hostNameOf) : []
    resources.certificates = await makeCertificates(join(folder, TLS_FOLDER), ...hosts, ...names)
  }
  if (settings.hasSlowDisk) await resources.prepareSlowDisk()
  if (settings.hooks) await resources.prepareHooks(settings.hooks)
  const { certificates } = resources
  const launchNode = (index: number, master?: Address): Promise<ServerProcess> =>
    resources.launch('redis', index, (address) => dataConfig(address, master, settings, certificates))
  const addReplicas = (master: ServerProcess, group: number): Promise<ServerProcess[]> =>
    Promise.all([
      master,
      ...indexes(settings.replicas).map((index) => launchNode(group * nodesPerMaster + 1 + index, master)),
    ])
  await resources.chooseAddresses(dataNodes)
  // The master first: a replica that finds nobody at its first try waits a second before the next.
  const masters = await Promise.all(indexes(masterCount).map((group) => launchNode(group * nodesPerMaster)))
  const [groups, sentinels] = await Promise.all([
    Promise.all(masters.map(addReplicas)),
    Promise.all(
      indexes(settings.sentinels).map(async (index) => {
        const configure = (address: Listening) => sentinelConfig(address, masters, settings, certificates)
        const sentinel = await resources.launch('sentinel', index, configure)
        await recorder.attach(sentinel)
        if (settings.hooks) await waitForListener(sentinel, settings.startTimeoutMs)
        return sentinel
      }),
    ),
  ])
  const clusters: LocalCluster[] = []
  for (const [group, nodes] of groups.entries()) {
    const own = settingsOfMaster(settings, group)
    const cluster = new LocalCluster({
      masterName: own.masterName,
      envAt: (sentinel) => environmentOf(sentinel, own, certificates),
      network: resources.network,
      folder,
      nodes,
      otherNodes: groups.filter((other) => other !== nodes),
      sentinels,
      events,
      recorder,
      // Such a cluster takes long to heal, and each look at it opens connections.
      ...(hasSlowData(settings.config) && { healthPollMs: 150 }),
      dispose: () => resources.dispose(),
    })
    await waitUntilFormed(cluster, nodes.slice(1), settings)
    clusters.push(cluster)
  }
  return clusters as [LocalCluster, ...LocalCluster[]]
}

/** Makes a replica acknowledge its offset now. REPLCONF GETACK has no reply, so it needs a connection of its own and takes PING's. */
const requestAck = async ({ linkOptions }: LocalServer): Promise<void> => {
  const link = await openLink(linkOptions)
  await Promise.race([link.call('REPLCONF', 'GETACK', '*'), link.ping()]).finally(() => link.disconnect())
}

export const waitUntilFormed = async (
  cluster: LocalCluster,
  replicas: readonly LocalServer[],
  { fastStart, startTimeoutMs }: LocalSettings,
): Promise<void> => {
  await cluster.waitHealthy({ timeoutMs: startTimeoutMs, hurry: fastStart })
  const { master } = cluster
  if (replicas.length === 0) return
  // A replica is fed once it has said that it has got its copy, up to a second later. What the master accepts until then would
  // die with it, or with a failover. WAIT looks at what has been sent, so there has to be something.
  if (fastStart) await Promise.allSettled(replicas.map(requestAck))
  await cluster.command(master, 'PUBLISH', 'switchmaster:formed', '')
  await cluster.command(master, 'WAIT', replicas.length, startTimeoutMs)
}

const startClusters = async (settings: LocalSettings, masterCount: number): Promise<Clusters> => {
  for (let attempt = 1; ; attempt++) {
    const resources = new ClusterResources(settings, await mkdtemp(join(tmpdir(), 'switchmaster-')))
    try {
      return await assemble(resources, masterCount)
    } catch (error) {
      await resources.dispose()
      const portTaken = error instanceof HarnessError && error.code === 'PORT_TAKEN'
      if (!portTaken || attempt === PORT_ATTEMPTS) throw error
    }
  }
}

/** Starts a cluster from complete settings, which can include a resolver. */
export const startWithSettings = async (settings: LocalSettings): Promise<LocalCluster> =>
  (await startClusters(settings, 1))[0]

/** Starts several masters with their own replicas, on the same machines and under the same sentinels. */
export const startMasters = async (count: number, options: LocalOptions): Promise<Clusters> =>
  startClusters(resolveLocalOptions(options, process.env), count)

/**
 * Starts a Redis Sentinel cluster of local processes and waits until it is healthy. The processes and their files are
 * removed by {@link LocalCluster.close}, or when this process exits for any reason.
 *
 * @example
 * ```ts
 * await using redis = await startLocal({ replicas: 2, sentinels: 3, downAfterMs: 2500 })
 * await redis.kill(redis.master, 'SIGKILL')
 * await redis.events.waitFor(isPromotion)
 * ```
 */
export const startLocal = async (options: LocalOptions = {}): Promise<LocalCluster> =>
  startWithSettings(resolveLocalOptions(options, process.env))
