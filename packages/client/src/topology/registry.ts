import type { RedisOptions } from 'ioredis'
import { systemClock } from '../base/clock.js'
import { reading } from '../base/reading.js'
import { Shared } from '../base/shared.js'
import { keyOnHost } from '../base/simulated-host.js'
import { CONNECT_TIMEOUT_MS, TIMING } from '../options/defaults.js'
import type { ResolvedSentinel } from '../options/resolved.js'
import { identify } from '../options/show.js'
import { createSentinelClient } from '../sentinels/client.js'
import { systemResolver } from '../sentinels/seeds.js'
import { watchForStrangers } from '../sentinels/strangers.js'
import { hostNames } from '../server/host-names.js'
import { observe } from './observe.js'
import { Published } from './published.js'
import type { World } from './surroundings.js'
import { Watcher } from './watcher.js'

// A client holds on to its watcher for as long as it lives itself, ended or not: so there is never a second watcher
// for the same sentinels, and none is kept for clients that are gone.
const watchers = new Shared<Watcher>()

const published = new Published()

const systemWorld = (): World => ({
  clock: systemClock,
  random: Math.random,
  reading,
  resolve: systemResolver,
  refreshName: (host, family) => hostNames.refresh(host, family),
  retainNames: () => hostNames.retain(),
  createClient: createSentinelClient,
  observe,
  published,
})

/** The watcher over these sentinels: one for each set of them in a process, whatever the number of clients. */
export const watcherOf = (resolved: ResolvedSentinel, options: RedisOptions): Watcher => {
  const { seeds, timing, readSecrets, sentinelCredentials, secretsKey } = resolved
  const settings = {
    seeds,
    timing,
    readSecrets,
    sentinelCredentials,
    family: options.family ?? 0,
    natMap: options.natMap,
    learn: options.updateSentinels !== false,
  }
  watchForStrangers(seeds)
  const addresses = seeds.map((seed) => identify(seed)).sort()
  const { family, natMap, learn } = settings
  // A client of `register` waits without a limit, and still shares the watcher of one that has the default.
  const { discoveryTimeoutMs } = Number.isFinite(timing.discoveryTimeoutMs) ? timing : TIMING.resolve(undefined)
  const shared = { ...timing, discoveryTimeoutMs }
  const key = keyOnHost(identify([addresses, shared, secretsKey, family, natMap, learn]))
  const watcher = watchers.get(key, () => new Watcher(settings, systemWorld()))
  watcher.allowConnecting(options.connectTimeout || CONNECT_TIMEOUT_MS)
  return watcher
}
