import { configError } from '../base/errors.js'
import { checkSeeds } from './address.js'
import { resolveCache } from './cache.js'
import { checkJoinWrites, checkPlainUrl, checkPort, checkService } from './checks.js'
import { TIMING } from './defaults.js'
import { locate, type OptionSources, VARIABLES } from './environment.js'
import { resolveFailover } from './failover.js'
import { fillIn, type Layer, type Merged, merge, type Values } from './layers.js'
import { resolveOnce } from './once.js'
import { plainFromArguments, plainFromEnvironment } from './plain.js'
import { resolveReads } from './reads.js'
import { resolveResend } from './resend.js'
import type { Resolved } from './resolved.js'
import { resolveSentinel } from './sentinel.js'
import { show } from './show.js'
import { unquote } from './text.js'
import type { Environment, ReadFile } from './types.js'
import { refuseTypos } from './typos.js'
import { parseUrl } from './url.js'
import { warningsFor } from './warnings.js'

/** What was passed to the constructor, as one set of options. */
interface Given extends Merged {
  /** `rediss+sentinel://`: TLS on both sides, as far as the options do not say otherwise. */
  readonly tlsScheme: boolean
  /** `rediss://`, which sets the `tls` option as in ioredis. */
  readonly plainTls: boolean
  /** A URL is an address, even one that leaves the host to its default. */
  readonly fromUrl: boolean
}

/** Reads arguments in the order, and with the precedence, of ioredis: `(port, host, options)`, `(url, options)` ... */
const readArguments = (passed: readonly unknown[]): Given => {
  const args = passed.slice(0, 3)
  const layers: Layer[] = []
  let tlsScheme = false
  let plainTls = false
  let fromUrl = false
  for (const arg of args) {
    if (arg === null || arg === undefined) continue
    if (typeof arg === 'object') {
      layers.push({ source: 'options', values: arg as Values })
    } else if (typeof arg === 'string') {
      const isUrl = arg.includes('://')
      const { values, tls } = parseUrl(arg, 'the arguments of new Redis()')
      layers.push({ source: isUrl ? 'URL' : 'arguments', values })
      fromUrl ||= isUrl
      if (values.sentinels) tlsScheme ||= tls
      else plainTls ||= tls
    } else if (typeof arg === 'number') {
      // A number replaces a port that an argument before it has named.
      layers.unshift({ source: 'arguments', values: { port: arg } })
    } else {
      throw configError(`Expected options, a URL, a port or a host in new Redis(...), got ${show(arg)}.`)
    }
  }
  // Last, so that options which say more of TLS win, whichever side of the URL they stand on.
  if (plainTls) layers.push({ source: 'URL', values: { tls: true } })
  return { ...merge(layers), tlsScheme, plainTls, fromUrl }
}

const isNamed = ({ values }: Merged, name: string): boolean => values[name] !== undefined && values[name] !== null

const namesAddress = (given: Given): boolean =>
  given.fromUrl || isNamed(given, 'host') || isNamed(given, 'port') || isNamed(given, 'path')

/** Every setting, wherever it came from. `environment` is given only if it has named the address. */
interface Settings {
  readonly merged: Merged
  readonly tlsScheme: boolean
  readonly environment?: OptionSources
}

const gather = (given: Given, environment: OptionSources): Settings => {
  const service = checkService(given)
  if (given.values.Connector || isNamed(given, 'sentinels') || namesAddress(given)) {
    return { merged: given, tlsScheme: given.tlsScheme }
  }
  const { layer, tls } = locate(service, environment)
  return { merged: fillIn(given, layer), tlsScheme: tls, environment }
}

const interpret = (settings: Settings, env: Environment): Resolved => {
  const { merged, tlsScheme, environment } = settings
  const { values, sources } = merged
  checkPort(merged)
  checkJoinWrites(merged)
  const behaviour = {
    timing: TIMING.resolve(values.timing),
    ...resolveFailover(values.failover),
    resend: resolveResend(values.resend ?? (values.durable && 'once'), values.maxRetriesPerRequest),
    once: resolveOnce(values, !values.Connector && isNamed(merged, 'sentinels')),
    reads: resolveReads(values, unquote(env[VARIABLES.zone] ?? '')),
  }
  if (values.Connector) return plainFromArguments(merged)
  if (isNamed(merged, 'sentinels')) {
    const seeds = checkSeeds(values.sentinels, sources.get('sentinels') ?? 'options')
    return resolveSentinel({ ...settings, seeds, behaviour })
  }
  checkPlainUrl(merged)
  return environment ? plainFromEnvironment(merged, tlsScheme, environment) : plainFromArguments(merged)
}

/** The cache works with and without sentinels. */
const withCache = (resolved: Resolved, { values }: Merged): Resolved => {
  const readFrom = resolved.kind === 'sentinel' ? resolved.reads.from : 'master'
  const cache = resolveCache(values, readFrom, TIMING.resolve(values.timing).heartbeatIntervalMs)
  if (cache && resolved.kind === 'plain' && values.enableAutoPipelining) {
    throw configError(
      'Without sentinels, enableAutoPipelining puts every read into a pipeline, which the cache cannot answer: ' +
        'remove one of the two options.',
    )
  }
  return cache ? { ...resolved, cache } : resolved
}

/**
 * Settles what a client is to do, from what was passed to its constructor and from the environment. The first that
 * names an address wins: the arguments, `REDIS_SENTINELS`, `REDIS_SENTINEL_SERVICE_HOST`, `REDIS_URL`, the name
 * `redis-sentinel` in a pod.
 *
 * An address in the arguments stands alone: passwords and certificates of the environment belong to the address that
 * the environment names, and are shown to no other. Where the environment does name it, options win one by one.
 *
 * Throws `CONFIG_INVALID` for anything that cannot be meant, and `SENTINELS_NOT_CONFIGURED` where nothing says where
 * to go.
 */
export const resolve = (args: readonly unknown[], env: Environment, readFile: ReadFile): Resolved => {
  const given = readArguments(args)
  refuseTypos(Object.keys(given.values))
  const settings = gather(given, { env, readFile })
  const { merged, environment } = settings
  const resolved = withCache(interpret(settings, env), merged)
  const warnings = warningsFor(resolved, { merged, urlAsksForTls: given.plainTls, env: environment?.env })
  return warnings.length === 0 ? resolved : { ...resolved, warnings }
}
