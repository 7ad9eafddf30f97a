import type { Options, Redis, Topology, WritesLostEvent } from '@switchmaster/client'
import type { ClientAdapter, ClientTarget, TrafficClient } from './adapter.js'
import { clientHere } from './client-here.js'
import { DURABLE_MS, sentinelOptions, trafficOf } from './ioredis.js'
import { settingsFrom } from './settings.js'

/** What our client says of a failover. */
const FAILOVER_STATES = [
  'failover-detected',
  'candidate-selected',
  'fenced',
  'switched',
  'confirmed',
  'rolled-back',
  'aborted',
  'released',
  'quorum-lost',
  'quorum-restored',
  'lease-expired',
  'lease-waived',
  'lease-renewed',
] as const

/** An open Switchmaster client, which also exposes its view of the cluster. */
export interface SwitchmasterTraffic extends TrafficClient {
  readonly topology: Topology
  /** Listens to this client's `writes-lost` reports. */
  watchLoss(listener: (report: WritesLostEvent) => void): void
}

/** Makes a client the way a program in a pod does: with the address from the environment, and from nothing else. */
const fromEnvironment = (env: Readonly<Record<string, string>>, options: Options): Redis => {
  const before = { ...process.env }
  // What this process itself was given must not show through: it may well run in a pod.
  for (const name of Object.keys(before)) if (/^(REDIS|KUBERNETES)_/.test(name)) delete process.env[name]
  Object.assign(process.env, env)
  try {
    return new (clientHere().Redis)(options)
  } finally {
    for (const name of Object.keys(process.env)) if (!(name in before)) delete process.env[name]
    Object.assign(process.env, before)
  }
}

interface SwitchmasterAdapter extends ClientAdapter {
  open(target: ClientTarget): SwitchmasterTraffic
}

/** Switchmaster with these options. */
export const switchmasterWith = (name: string, options: Options): SwitchmasterAdapter => ({
  name,
  open: ({ env, key }) => {
    const redis = fromEnvironment(env, options)
    const traffic = trafficOf(redis, key, () => redis.close({ drainMs: 0 }))
    const { topology } = redis
    const durable = redis.durable({ replicas: 1, timeoutMs: DURABLE_MS })
    return {
      ...traffic,
      topology,
      watchLoss: (listener) => void redis.on('writes-lost', listener),
      durable: (id) => durable.rpush(key, id),
      watchState: (listener) => {
        for (const state of FAILOVER_STATES) topology.on(state, () => listener(state))
      },
    }
  },
})

/** Switchmaster with default options: `new Redis()`. */
export const switchmaster: SwitchmasterAdapter = switchmasterWith('switchmaster', {})

/** Switchmaster that holds writes while it cannot reach a majority of the sentinels. */
export const switchmasterIsolationFence: SwitchmasterAdapter = switchmasterWith('switchmaster-isolation-fence', {
  failover: { isolation: 'fence' },
})

/** Switchmaster that waits for one replica on every write. */
export const switchmasterDurable: ClientAdapter = {
  name: 'switchmaster-durable',
  open: ({ env, key }) => {
    // Its own connection is made later, when the environment is no longer the cluster's.
    const redis = new (clientHere().Redis)(sentinelOptions(settingsFrom(env)))
    const durable = redis.durable({ replicas: 1, timeoutMs: DURABLE_MS })
    const traffic = trafficOf(redis, key, () => redis.close({ drainMs: 0 }))
    return {
      ...traffic,
      write: async (id) => {
        await durable.rpush(key, id)
        // It has a connection of its own, which does not show.
        return undefined
      },
    }
  },
}
