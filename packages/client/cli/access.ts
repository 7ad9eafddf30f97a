import type { Access } from '#library/connection/access.js'
import { clientSettings } from '#library/connection/settings.js'
import { SecretsKeeper } from '#library/credentials/secrets-keeper.js'
import type { ResolvedSentinel } from '#library/options/resolved.js'
import { watcherOf } from '#library/topology/registry.js'

/** What a client with these settings would reach the cluster with, without a connection of its own. */
export const accessTo = (resolved: ResolvedSentinel): Access => {
  const { ioredis, masterName, failover, readSecrets } = resolved
  const watcher = watcherOf(resolved, ioredis)
  return {
    watcher,
    watch: watcher.master(masterName, failover),
    settings: clientSettings(resolved, ioredis, new SecretsKeeper(readSecrets)),
  }
}
