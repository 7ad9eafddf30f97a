import { existsSync } from 'node:fs'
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
import { type HookSettings, type LocalOptions, type LocalSettings, resolveLocalOptions } from './options.js'
import { freePorts } from './ports.js'
import { buildPreload, mergeEnv } from './preload.js'
import { Recorder } from './recorder.js'
import { type LocalServer, ServerProcess } from './server-process.js'
import { copyScripts, HOOK, LISTENER, SUPERVISOR, scriptsIn } from './server-scripts.js'
import { hasSlowData } from './slow-data.js'
import { SLOW_DISK } from './slow-disk.js'

/** How often the cluster is started, if another process takes one of its ports first. */
const PORT_ATTEMPTS = 5

const indexes = (count: number): number[] => Array.from({ length: count }, (_, index) => index)

const publicAddress = (listening: Listening): Address => listening.announced ?? listening

const hostAndPort = ({ host, port }: Address): string => `${host}:${port}`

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
  readonly #sentinels: Listening[] = []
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

  /** Installs the scripts, and chooses every address now, because a supervisor needs the sentinels' before they start. */
  async prepareHooks({ scripts, cli }: HookSettings): Promise<void> {
    await copyScripts(scripts, this.scripts)
    if (this.network) await buildPreload(BIND_SOURCE, this.#bindSource, [cli])
    for (const index of indexes(1 + this.settings.replicas)) await this.#addressOf(`redis-${index}`)
    for (const index of indexes(this.settings.sentinels))
      this.#sentinels.push(await this.#addressOf(`sentinel-${index}`))
  }

  /** The scripts of an earlier release have no listener, and Sentinel runs their hook. */
  get listener(): string | undefined {
    return [join(this.scripts, LISTENER)].find(existsSync)
  }

  async prepareSlowDisk(): Promise<void> {
    const library = join(this.folder, 'slow-disk.so')
    await buildPreload(SLOW_DISK, library, [this.settings.redisServer])
    this.#diskEnv = { LD_PRELOAD: library }
  }

  async launch(kind: NodeKind, index: number, config: (address: Listening) => string): Promise<ServerProcess> {
    const { redisServer, startTimeoutMs, resolver, hooks } = this.settings
    const name = `${kind}-${index}`
    const listening = await this.#addressOf(name)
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
      env: mergeEnv(resolver?.serverEnv, this.#diskEnv, hooks && this.#scriptEnv(kind, listening, folder, hooks)),
      hasScripts: hooks !== undefined,
      hasSlowData: kind === 'redis' && hasSlowData(this.settings.config),
      supervisor: hooks && kind === 'redis' ? supervisor : undefined,
      listener: kind === 'sentinel' ? this.listener : undefined,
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

  async #addressOf(name: string): Promise<Listening> {
    const chosen = this.#addresses.get(name)
    if (chosen) return chosen
    const seat = await this.#seatOf(name)
    const [port] = (await freePorts(seat.host, 1)) as [number]
    const front = seat.publish(port)
    const announced = this.settings.resolver ? { ...front, host: hostNameOf(front.host) } : front
    const listening = { host: seat.host, port, ...(announced.host === seat.host ? {} : { announced }) }
    this.#addresses.set(name, listening)
    return listening
  }

  #scriptEnv(kind: NodeKind, listening: Listening, folder: string, { cli }: HookSettings): NodeJS.ProcessEnv {
    const shared = {
      SWITCHMASTER_SERVER: this.settings.redisServer,
      SWITCHMASTER_CLI: cli,
      // A killed script cannot remove its temporary files.
      TMPDIR: this.folder,
      ...(this.network && { LD_PRELOAD: this.#bindSource, E2E_SOURCE_ADDRESS: listening.host }),
    }
    if (kind === 'sentinel')
      return { ...shared, FAILOVER_HOOK: undefined, SWITCHMASTER_SENTINEL_CONF: join(folder, 'redis.conf') }
    return {
      ...shared,
      SWITCHMASTER_ADDRESS: hostAndPort(publicAddress(listening)),
      REDIS_SENTINELS: this.#sentinels.map(publicAddress).map(hostAndPort).join(','),
      REDIS_SENTINEL_MASTER_NAME: this.settings.masterName,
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

const assemble = async (resources: ClusterResources): Promise<LocalCluster> => {
  const { settings, folder, events, recorder } = resources
  if (settings.network === 'proxied') resources.network = await Network.open()
  if (settings.tls !== 'off') {
    const hosts = resources.network?.hosts(1 + settings.replicas + settings.sentinels) ?? [settings.host]
    const names = settings.resolver ? hosts.map(hostNameOf) : []
    resources.certificates = await makeCertificates(join(folder, TLS_FOLDER), ...hosts, ...names)
  }
  if (settings.hasSlowDisk) await resources.prepareSlowDisk()
  if (settings.hooks) await resources.prepareHooks(settings.hooks)
  const hook = settings.hooks && !resources.listener ? join(resources.scripts, HOOK) : undefined
  const { certificates } = resources
  // The master first: a replica that finds nobody at its first try waits a second before the next.
  const master = await resources.launch('redis', 0, (address) => dataConfig(address, undefined, settings, certificates))
  const [replicas, sentinels] = await Promise.all([
    Promise.all(
      indexes(settings.replicas).map((index) =>
        resources.launch('redis', index + 1, (address) => dataConfig(address, master, settings, certificates)),
      ),
    ),
    Promise.all(
      indexes(settings.sentinels).map(async (index) => {
        const configure = (address: Listening) => sentinelConfig(address, master, settings, certificates, hook)
        const sentinel = await resources.launch('sentinel', index, configure)
        await recorder.attach(sentinel)
        if (resources.listener) await waitForListener(sentinel, settings.startTimeoutMs)
        return sentinel
      }),
    ),
  ])
  const cluster = new LocalCluster({
    masterName: settings.masterName,
    envAt: (sentinel) => environmentOf(sentinel, settings, certificates),
    network: resources.network,
    folder,
    nodes: [master, ...replicas],
    sentinels,
    events,
    recorder,
    // Such a cluster takes long to heal, and each look at it opens connections.
    ...(hasSlowData(settings.config) && { healthPollMs: 150 }),
    dispose: () => resources.dispose(),
  })
  await waitUntilFormed(cluster, replicas, settings)
  return cluster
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

/** Starts a cluster from complete settings, which can include a resolver. */
export const startWithSettings = async (settings: LocalSettings): Promise<LocalCluster> => {
  for (let attempt = 1; ; attempt++) {
    const resources = new ClusterResources(settings, await mkdtemp(join(tmpdir(), 'switchmaster-')))
    try {
      return await assemble(resources)
    } catch (error) {
      await resources.dispose()
      const portTaken = error instanceof HarnessError && error.code === 'PORT_TAKEN'
      if (!portTaken || attempt === PORT_ATTEMPTS) throw error
    }
  }
}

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
