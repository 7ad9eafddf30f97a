import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { HarnessError } from '../../base/errors.js'
import type { NodeKind } from '../cluster.js'
import { EventLog } from '../events.js'
import { LocalCluster } from '../local/cluster.js'
import { type Address, dataConfig, HOOK_CONFIG, sentinelConfig } from '../local/config.js'
import { environmentOf } from '../local/environment.js'
import { type LocalOptions, resolveLocalOptions } from '../local/options.js'
import { Recorder } from '../local/recorder.js'
import { waitUntilFormed } from '../local/start.js'
import { modelHooks } from './hook.js'
import type { SimulatedProcess } from './node/process.js'
import { SimulatedServer } from './server/server.js'

/** The shim has room for 1024 descriptors, and schedules no thread of the allocator. */
const SERVER_CONFIG = { maxclients: '800', 'jemalloc-bg-thread': 'no', 'set-proc-title': 'no' }

/** A child runs to its end while its parent waits, so it cannot stream a snapshot through that parent. */
const DATA_CONFIG = { ...SERVER_CONFIG, 'repl-diskless-sync': 'no' }

/** Starts a cluster in a simulated run. Its network always takes faults, and `hooks` gives it a model of the failover hook. */
export const startSimulated = async (harness: SimulatedProcess, options: LocalOptions): Promise<LocalCluster> => {
  if (options.tls) throw new HarnessError('OPTIONS_INVALID', 'The simulation has no TLS.')
  const { launcher, network } = harness.world
  const settings = resolveLocalOptions(
    {
      ...options,
      network: 'direct',
      hooks: false,
      redisServer: launcher.redisServer,
      config: { ...DATA_CONFIG, ...(options.hooks && HOOK_CONFIG), ...options.config },
      sentinelConfig: { ...SERVER_CONFIG, ...options.sentinelConfig },
    },
    {},
  )
  const folder = launcher.makeClusterFolder()
  const events = new EventLog()
  const recorder = new Recorder(events)
  const launch = async (
    kind: NodeKind,
    index: number,
    configure: (address: Address) => string,
  ): Promise<SimulatedServer> => {
    const name = `${kind}-${index}`
    const server = new SimulatedServer({ name, kind, folder: join(folder, name), configure, events, harness })
    // Servers that start together would run their timers in step.
    await sleep(harness.random.between(1, 100))
    await server.launch(settings.startTimeoutMs)
    if (kind === 'sentinel') await recorder.attach(server)
    return server
  }
  const master = await launch('redis', 0, (address) => dataConfig(address, undefined, settings, undefined))
  const replicas = await Promise.all(
    Array.from({ length: settings.replicas }, (_, index) =>
      launch('redis', index + 1, (address) => dataConfig(address, master, settings, undefined)),
    ),
  )
  const sentinels = await Promise.all(
    Array.from({ length: settings.sentinels }, (_, index) =>
      launch('sentinel', index, (address) => sentinelConfig(address, master, settings, undefined)),
    ),
  )
  const cluster = new LocalCluster({
    masterName: settings.masterName,
    envAt: (sentinel) => environmentOf(sentinel, settings, undefined),
    network,
    folder,
    nodes: [master, ...replicas],
    sentinels,
    events,
    recorder,
    // Here a wait is cheaper than a poll.
    healthPollMs: 250,
    // The servers end with the run.
    dispose: async () => recorder.close(),
  })
  await waitUntilFormed(cluster, replicas, settings)
  if (options.hooks) modelHooks(cluster, settings.downAfterMs, harness.world.randomFor('hook'))
  return cluster
}
