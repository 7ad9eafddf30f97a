import { mkdtemp } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { NodeKind } from '../../cluster/cluster.js'
import { EventLog } from '../../cluster/events.js'
import { type LinkOptions, openLink } from '../../cluster/link.js'
import { HarnessError } from '../../errors.js'
import { asTheyLie, type Certificates, makeCertificates, TLS_FOLDER } from '../certificates.js'
import { LocalCluster } from './cluster.js'
import { type Address, dataConfig, type Listening, sentinelConfig } from './config.js'
import { environmentOf } from './environment.js'
import { Network, type Seat } from './network/network.js'
import { hostNameOf } from './network/resolver.js'
import { type LocalOptions, type LocalSettings, resolveLocalOptions } from './options.js'
import { freePorts } from './ports.js'
import { ServerProcess } from './process.js'
import { Reaper } from './reaper.js'
import { Recorder } from './recorder.js'

/** How often a server is moved to another port, when somebody took the one it was to have. */
const PORT_ATTEMPTS = 5

/** Everything that has been opened so far, so that a start that fails half-way can be undone. */
class Site {
  readonly settings: LocalSettings
  readonly folder: string
  readonly reaper: Reaper
  readonly events: EventLog = new EventLog()
  readonly recorder: Recorder = new Recorder(this.events)
  readonly processes = new Set<ServerProcess>()
  certificates: Certificates | undefined
  network: Network | undefined

  constructor(settings: LocalSettings, folder: string) {
    this.settings = settings
    this.folder = folder
    this.reaper = new Reaper(folder)
  }

  /** Starts one server on a port that turns out to be free. */
  async launch(kind: NodeKind, index: number, config: (address: Listening) => string): Promise<ServerProcess> {
    const { redisServer, startTimeoutMs, resolver } = this.settings
    const name = `${kind}-${index}`
    const seat = await this.#seatOf(name)
    for (let attempt = 1; ; attempt++) {
      const [port] = (await freePorts(seat.host, 1)) as [number]
      const front = seat.publish(port)
      const announced = resolver ? { ...front, host: hostNameOf(front.host) } : front
      const listening = { host: seat.host, port, ...(announced.host === seat.host ? {} : { announced }) }
      const { events, reaper } = this
      const folder = join(this.folder, name)
      const link = this.#linkTo(listening, kind)
      const spec = { ...announced, name, kind, folder, redisServer, link, reaper, events, config: config(listening) }
      const process = new ServerProcess({ ...spec, env: resolver?.serverEnv })
      this.processes.add(process)
      try {
        await process.launch(startTimeoutMs)
        return process
      } catch (error) {
        const portTaken = error instanceof HarnessError && error.code === 'PORT_TAKEN'
        if (!portTaken || attempt === PORT_ATTEMPTS) throw error
        this.processes.delete(process)
      }
    }
  }

  async dispose(): Promise<void> {
    this.recorder.close()
    await Promise.all(
      [...this.processes].map(async (process) => {
        if (process.state !== 'stopped') await process.end('SIGKILL')
        process.dropLink()
        await process.keepLog()
      }),
    )
    await this.network?.close()
    await this.reaper.close()
  }

  async #seatOf(name: string): Promise<Seat> {
    const { host } = this.settings
    return this.network ? this.network.seat(name) : { host, publish: (port) => ({ host, port }) }
  }

  #linkTo({ host, port }: Address, kind: NodeKind): LinkOptions {
    const password = kind === 'sentinel' ? this.settings.sentinelPassword : this.settings.password
    const tls = this.certificates && asTheyLie(this.certificates)
    return { host, port, ...(password === undefined ? {} : { password }), ...(tls ? { tls } : {}) }
  }
}

const assemble = async (site: Site): Promise<LocalCluster> => {
  const { settings, folder, events, recorder } = site
  if (settings.network === 'proxied') site.network = await Network.open()
  if (settings.tls !== 'off') {
    const hosts = site.network?.hosts(1 + settings.replicas + settings.sentinels) ?? [settings.host]
    const names = settings.resolver ? hosts.map(hostNameOf) : []
    site.certificates = await makeCertificates(join(folder, TLS_FOLDER), ...hosts, ...names)
  }
  const { certificates } = site
  // The master first: a replica that finds nobody at its first try waits a second before the next.
  const master = await site.launch('redis', 0, (address) => dataConfig(address, undefined, settings, certificates))
  const indexes = (count: number): number[] => Array.from({ length: count }, (_, index) => index)
  const [replicas, sentinels] = await Promise.all([
    Promise.all(
      indexes(settings.replicas).map((index) =>
        site.launch('redis', index + 1, (address) => dataConfig(address, master, settings, certificates)),
      ),
    ),
    Promise.all(
      indexes(settings.sentinels).map(async (index) => {
        const configure = (address: Listening) => sentinelConfig(address, master, settings, certificates)
        const sentinel = await site.launch('sentinel', index, configure)
        await recorder.attach(sentinel)
        return sentinel
      }),
    ),
  ])
  const cluster = new LocalCluster({
    masterName: settings.masterName,
    envAt: (sentinel) => environmentOf(sentinel, settings, certificates),
    network: site.network,
    folder,
    nodes: [master, ...replicas],
    sentinels,
    events,
    recorder,
    dispose: () => site.dispose(),
  })
  await waitUntilFormed(cluster, replicas, settings)
  return cluster
}

/** Makes a replica acknowledge its offset now. REPLCONF GETACK has no reply, so it needs a connection of its own and takes PING's. */
const requestAck = async ({ linkOptions }: ServerProcess): Promise<void> => {
  const link = await openLink(linkOptions)
  await Promise.race([link.call('REPLCONF', 'GETACK', '*'), link.ping()]).finally(() => link.disconnect())
}

const waitUntilFormed = async (
  cluster: LocalCluster,
  replicas: readonly ServerProcess[],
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
  const site = new Site(settings, await mkdtemp(join(tmpdir(), 'switchmaster-')))
  try {
    return await assemble(site)
  } catch (error) {
    await site.dispose()
    throw error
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
