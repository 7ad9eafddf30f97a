import type { RedisOptions } from 'ioredis'
import { markConnector, markResolved, withoutCopiedConnector } from './base/own-connector.js'
import { ignoringEveryCommand } from './connection/auto-pipelining.js'
import { TopologyConnector } from './connection/connector.js'
import { clientSettings } from './connection/settings.js'
import { SecretsKeeper } from './credentials/secrets-keeper.js'
import { isCopy } from './duplicate.js'
import { warnOfSecondCopy } from './ioredis/second-copy.js'
import { resolve } from './options/resolve.js'
import { credentialsOf, type Resolved, type ResolvedPlain, type ResolvedSentinel } from './options/resolved.js'
import { readTextFile } from './options/text.js'
import { emitWarnings } from './options/warnings.js'
import { watcherOf } from './topology/registry.js'

/** Where ioredis goes by default: it is among the options of every client, also of one that was sent elsewhere. */
const PLAIN_ADDRESS: readonly string[] = ['host', 'port', 'path']

/** What a client was made of. */
export interface Origin {
  readonly resolved: Resolved
  readonly secrets: SecretsKeeper
  /** Options that the environment has given: a duplicate asks it again instead of inheriting them. */
  readonly fromEnvironment: readonly string[]
}

/** Reads the arguments of `new Redis(...)`; `ioredis` is what its constructor gets. */
export const readOrigin = (args: readonly unknown[]): Origin & { readonly ioredis: RedisOptions } => {
  const given = args.map(withoutCopiedConnector)
  const resolved = resolve(given, process.env, readTextFile, args.some(isCopy))
  emitWarnings(resolved.warnings)
  const secrets = new SecretsKeeper(resolved.readSecrets, credentialsOf(resolved))
  const named = new Set(given.flatMap((arg) => (typeof arg === 'object' && arg !== null ? Object.keys(arg) : [])))
  const spoken = given.some((arg) => typeof arg === 'string' || typeof arg === 'number')
  const addressed = spoken || ['sentinels', ...PLAIN_ADDRESS].some((name) => named.has(name))
  const settled = [...Object.keys(resolved.ioredis), ...(addressed ? [] : PLAIN_ADDRESS)]
  const fromEnvironment = spoken ? [] : settled.filter((name) => !named.has(name) && name !== 'standalone')
  return {
    resolved,
    secrets,
    fromEnvironment,
    ioredis: resolved.kind === 'sentinel' ? withConnector(resolved, secrets) : withoutSentinels(resolved),
  }
}

const withoutSentinels = ({ ioredis, standalone }: ResolvedPlain): RedisOptions => {
  if (!standalone) return ioredis
  return markResolved({
    ...ioredis,
    // As with sentinels, each command has to keep its own order and result.
    autoPipeliningIgnoredCommands: ignoringEveryCommand(ioredis.autoPipeliningIgnoredCommands) as string[],
    // ioredis would connect before the stage that waits for the credentials exists.
    ...(standalone.credentials && { lazyConnect: true }),
  })
}

const withConnector = (resolved: ResolvedSentinel, secrets: SecretsKeeper): RedisOptions => {
  warnOfSecondCopy()
  // ioredis calls it with `new`. A class for each client would make every object of theirs one of a kind to the engine.
  function Connector(options: RedisOptions): TopologyConnector {
    return new TopologyConnector(watcherOf(resolved, options), clientSettings(resolved, options, secrets))
  }
  return markConnector({
    ...resolved.ioredis,
    autoPipeliningIgnoredCommands: ignoringEveryCommand(resolved.ioredis.autoPipeliningIgnoredCommands),
    // They come from Redis Cloud, where no sentinel is.
    maintNotifications: 'disabled',
    Connector,
  }) as unknown as RedisOptions
}
