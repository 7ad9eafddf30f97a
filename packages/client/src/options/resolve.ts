import type { RedisOptions } from 'ioredis'
import { configError } from '../base/errors.js'
import { checkSeeds, parseNatMap, parsePort } from './address.js'
import { acceptingAnnounced } from './announced-names.js'
import { resolveCache } from './cache.js'
import { resolveFailover, TIMING } from './defaults.js'
import { constant, locate, type OptionSources, unlessOff, VARIABLES, variable } from './environment.js'
import { meaningOf, unlessFalse } from './group.js'
import { CHECKED_NAMES, checkOption, type KnownOption, optionNamed } from './known-options.js'
import { fillIn, type Layer, type Merged, merge, type Values } from './layers.js'
import { checkNames } from './names.js'
import { isUnset, nearNameHints } from './near-names.js'
import { durableOf, markerWarnings, resolveOnce } from './once.js'
import { overrideWarnings, stepsToUseUrl } from './overrides.js'
import { plainProvenance, sentinelProvenance } from './provenance.js'
import { resolveReads } from './reads.js'
import { resolveResend } from './resend.js'
import type { Resolved, ResolvedPlain, ResolvedSentinel, Secrets } from './resolved.js'
import {
  checkPasswordsEncrypted,
  providerIn,
  readSecrets,
  type SecretSources,
  secretsKey,
  textSource,
  tlsFromEnvironment,
  tlsFromOption,
  tlsSources,
} from './secrets.js'
import { show } from './show.js'
import { asksForStandalone, STANDALONE_HINT, standaloneWarnings, withStandaloneVariable } from './standalone.js'
import { lookUp, unquote } from './text.js'
import type { Environment, ReadFile } from './types.js'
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

/** Converts the value of each known option. */
const mapValues = <T extends Merged>(merged: T, convert: (option: KnownOption, value: unknown) => unknown): T => ({
  ...merged,
  values: Object.fromEntries(
    Object.entries(merged.values).map(([name, value]) => [name, convert(optionNamed(name), value)]),
  ),
})

/** Reads arguments in the order, and with the precedence, of ioredis: `(port, host, options)`, `(url, options)` ... */
const readArguments = (passed: readonly unknown[]): Given => {
  const args = passed.slice(0, 3)
  const layers: Layer[] = []
  const tlsOff: Layer[] = []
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
      if (values.sentinels) tlsScheme ||= tls === true
      else plainTls ||= tls === true
      if (tls === false) tlsOff.push({ source: 'URL', values: { tls } })
    } else if (typeof arg === 'number') {
      // A number replaces a port that an argument before it has named.
      layers.unshift({ source: 'arguments', values: { port: arg } })
    } else {
      throw configError(`Expected options, a URL, a port or a host in new Redis(...), got ${show(arg)}.`)
    }
  }
  const said = merge([...layers, ...tlsOff])
  // Last, so that options which say more of TLS win, whichever side of the URL they stand on.
  const merged = plainTls ? fillIn(said, { source: 'URL', values: { tls: true } }) : said
  return { ...mapValues(merged, meaningOf), tlsScheme, plainTls, fromUrl }
}

const optionIn = <T>({ values, sources }: Merged, name: string): T =>
  checkOption(name, values[name], sources.get(name)) as T

const isNamed = ({ values }: Merged, name: string): boolean => values[name] !== undefined && values[name] !== null

const namesAddress = (given: Given): boolean =>
  given.fromUrl || isNamed(given, 'host') || isNamed(given, 'port') || isNamed(given, 'path')

/** Every setting, wherever it came from. `environment` is given only if it has named the address. */
interface Settings {
  readonly merged: Merged
  /** Whether the scheme of the URL asks for TLS. */
  readonly tlsScheme: boolean
  readonly environment?: OptionSources
}

const gather = (given: Given, environment: OptionSources): Settings => {
  const service = optionIn<string | undefined>(given, 'service')
  if (given.values.Connector || isNamed(given, 'sentinels') || namesAddress(given)) {
    return { merged: given, tlsScheme: given.tlsScheme }
  }
  const isStandalone = asksForStandalone(withStandaloneVariable(given, environment.env))
  const { layer, tls } = locate(service, environment, isStandalone)
  return { merged: fillIn(given, layer), tlsScheme: tls, environment }
}

const resolvePlain = (merged: Merged, sources: SecretSources, ioredis: RedisOptions): ResolvedPlain => {
  const read = (): Secrets => readSecrets(sources)
  const provenance = plainProvenance({ merged, sources, secrets: read() })
  return { kind: 'plain', ioredis, provenance, readSecrets: read }
}

const isText = (value: unknown): boolean => typeof value === 'string' || typeof value === 'number'

/** With an address in the arguments, ioredis gets the options unchanged and the environment is ignored. */
const plainFromArguments = (given: Merged): ResolvedPlain => {
  const { values, sources } = given
  // A password of any other type is left for ioredis to interpret.
  const text = (name: 'username' | 'password') => (isText(values[name]) ? textSource(name, given) : undefined)
  const found = {
    username: text('username'),
    password: text('password'),
    tls: tlsFromOption(values.tls, sources.get('tls') ?? 'options'),
  }
  return resolvePlain(given, found as SecretSources, values as RedisOptions)
}

/** A plain address from `REDIS_URL`, with the secrets that the environment names beside it. */
const plainFromEnvironment = (merged: Merged, scheme: boolean, environment: OptionSources): ResolvedPlain => {
  const { values, sources } = merged
  const implied = scheme ? constant({}, sources.get('host') ?? VARIABLES.url, 'scheme') : undefined
  // TLS through a Unix socket makes no sense, whatever else the variables are set for.
  const fromVariables = values.path ? undefined : tlsFromEnvironment(environment)
  const found = {
    username: textSource('username', merged, environment),
    password: textSource('password', merged, environment),
    tls: tlsFromOption(values.tls, sources.get('tls') ?? 'options') ?? fromVariables ?? implied,
  } as SecretSources
  return resolvePlain(merged, found, { ...values, ...readSecrets(found) } as RedisOptions)
}

type Behaviour = Pick<
  ResolvedSentinel,
  'timing' | 'hasRoleTimeout' | 'failover' | 'loss' | 'restartScans' | 'resend' | 'once' | 'reads'
>

const withMasterName = (merged: Merged, environment: OptionSources | undefined): Merged => {
  const name = isNamed(merged, 'name') || !environment ? undefined : variable(VARIABLES.name, environment)
  return name ? fillIn(merged, { source: name.source, values: { name: name.read() } }) : merged
}

/** `REDIS_NAT_MAP` applies only to sentinels that the environment has named, because it describes their network. */
const withNatMap = (merged: Merged, environment: OptionSources | undefined): Merged => {
  const map = environment && unlessOff(variable(VARIABLES.natMap, environment))
  return map ? fillIn(merged, { source: map.source, values: { natMap: parseNatMap(map.read(), map.source) } }) : merged
}

/** The option `natMap` leaves TLS as it is in ioredis, because a program can pass its own check with it. */
const throughNatMap = (tls: ReturnType<typeof tlsSources>, { values, sources }: Merged): typeof tls => {
  if (!sources.get('natMap')?.startsWith(VARIABLES.natMap)) return tls
  const map = values.natMap as ReturnType<typeof parseNatMap>
  return {
    tls: tls.tls && acceptingAnnounced(tls.tls, map),
    sentinelTLS: tls.sentinelTLS && acceptingAnnounced(tls.sentinelTLS, map),
  }
}

const resolveSentinel = (
  { merged: given, tlsScheme, environment }: Settings,
  behaviour: Behaviour,
): ResolvedSentinel => {
  const seeds = checkSeeds(given.values.sentinels, given.sources.get('sentinels') ?? 'options')
  const merged = withNatMap(withMasterName(given, environment), environment)
  optionIn(merged, 'db')
  const facts = {
    seeds,
    ...behaviour,
    masterName: optionIn<string>(merged, 'name'),
    role: optionIn<ResolvedSentinel['role']>(merged, 'role'),
  }
  const sources = {
    username: textSource('username', merged, environment),
    password: textSource('password', merged, environment),
    sentinelUsername: textSource('sentinelUsername', merged, environment),
    sentinelPassword: textSource('sentinelPassword', merged, environment),
    ...throughNatMap(tlsSources(merged, tlsScheme, environment), merged),
  } as SecretSources
  checkPasswordsEncrypted(sources, merged)
  const secrets = readSecrets(sources)
  const sentinelCredentials = providerIn(merged, 'sentinelCredentials')
  return {
    kind: 'sentinel',
    ...facts,
    joinWrites: optionIn(merged, 'joinWrites'),
    credentials: providerIn(merged, 'credentials'),
    sentinelCredentials,
    ioredis: {
      ...merged.values,
      ...secrets,
      ...(secrets.tls ? { enableTLSForSentinelMode: true } : {}),
      sentinels: seeds.map((seed) => ({ ...seed })),
      name: facts.masterName,
    } as RedisOptions,
    readSecrets: () => readSecrets(sources),
    secretsKey: secretsKey(sources, sentinelCredentials),
    provenance: sentinelProvenance({ merged, sources, secrets }, facts),
  }
}

/** A client of one data node ignores the options for sentinels, so its URL must not turn them on. */
const checkPlainUrl = ({ values, sources }: Merged): void => {
  const isInUrl = (name: string): boolean => (sources.get(name) ?? 'options') !== 'options'
  const name = CHECKED_NAMES.find((option) => option !== 'cache' && isInUrl(option) && values[option] !== false)
  if (name === undefined) return
  throw configError(
    `The parameter ${name} (from ${sources.get(name)}) has no effect without sentinels: remove it, or use a redis+sentinel:// URL. ` +
      `Or, ${STANDALONE_HINT}.`,
  )
}

/** Refuses what a client without sentinels accepts only with `standalone`. */
const checkPlain = (merged: Merged): void => {
  const { Connector, credentials, cache, enableAutoPipelining } = merged.values
  if (!Connector) checkPlainUrl(merged)
  if (credentials) {
    throw configError(
      'The credentials option requires sentinels, but this client connects directly to a data node: use username ' +
        `and password. Or, ${STANDALONE_HINT}.`,
    )
  }
  if (cache && enableAutoPipelining) {
    throw configError(
      'Without sentinels, enableAutoPipelining puts every read into a pipeline, which the cache cannot answer: ' +
        `remove one of the two options. Or, ${STANDALONE_HINT}.`,
    )
  }
}

/** It also checks the options that it does not use, so that a mistake shows before production. */
const resolveStandalone = (plain: ResolvedPlain, merged: Merged, { timing, resend }: Behaviour): ResolvedPlain => {
  for (const name of ['db', 'name', 'role']) optionIn(merged, name)
  providerIn(merged, 'sentinelCredentials')
  return { ...plain, standalone: { timing, resend, credentials: providerIn(merged, 'credentials') } }
}

const interpret = (settings: Settings, env: Environment): Resolved => {
  const { merged, tlsScheme, environment } = settings
  const { values } = merged
  const hasSentinels = !values.Connector && isNamed(merged, 'sentinels')
  const isStandalone = asksForStandalone(merged) && !isNamed(merged, 'sentinels')
  // With sentinels the port has no effect, and Kubernetes sets REDIS_PORT to a URL beside any Service named `redis`.
  if (!hasSentinels && isNamed(merged, 'port') && !values.path) {
    parsePort(values.port, `port (from ${merged.sources.get('port')})`, 6379)
  }
  for (const name of ['joinWrites', 'plainSentinels']) optionIn(merged, name)
  const behaviour = {
    timing: TIMING.resolve(unlessFalse(values.timing)),
    hasRoleTimeout: Object(values.timing).roleTimeoutMs !== undefined,
    ...resolveFailover(values.failover),
    resend: resolveResend(values.resend ?? (durableOf(values) ? 'once' : undefined), values.maxRetriesPerRequest),
    once: resolveOnce(values, hasSentinels || isStandalone),
    reads: resolveReads(values, unquote(lookUp(env, VARIABLES.zone) ?? '')),
  }
  if (hasSentinels) return withCache(resolveSentinel(settings, behaviour), merged, behaviour)
  if (!isStandalone) checkPlain(merged)
  const plain = environment ? plainFromEnvironment(merged, tlsScheme, environment) : plainFromArguments(merged)
  return withCache(isStandalone ? resolveStandalone(plain, merged, behaviour) : plain, merged, behaviour)
}

/** The cache works with and without sentinels. */
const withCache = (resolved: Resolved, { values }: Merged, { reads, timing }: Behaviour): Resolved => {
  const readFrom = resolved.kind === 'sentinel' || resolved.standalone ? reads.from : 'master'
  const cache = resolveCache(values, readFrom, timing.heartbeatIntervalMs)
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
 * `isCopy` is for the options of another client, which has had its warnings. What the copy changes is deliberate.
 *
 * Throws `CONFIG_INVALID` for anything that cannot be meant, and `SENTINELS_NOT_CONFIGURED` where nothing says where
 * to go.
 */
export const resolve = (args: readonly unknown[], env: Environment, readFile: ReadFile, isCopy = false): Resolved => {
  const given = readArguments(args)
  const misplaced = checkNames(given.values)
  const settings = gather(given, { env, readFile })
  const { environment } = settings
  // `false` has had to stay until now, to win over a value in another place.
  const merged = mapValues(withStandaloneVariable(settings.merged, env), ({ off }, value) =>
    value === false && off ? off.value : value,
  )
  const resolved = interpret({ ...settings, merged }, env)
  const warnings = [
    ...misplaced,
    ...warningsFor(resolved, { merged, urlAsksForTls: given.plainTls }),
    ...(isCopy ? [] : [...standaloneWarnings(merged), ...markerWarnings(merged.values)]),
    ...(isCopy ? [] : overrideWarnings(resolved, merged, { env, readFile })),
    ...(isCopy || !environment
      ? []
      : nearNameHints(env, (setting) => isUnset(resolved, setting, env), stepsToUseUrl(merged, env))),
  ]
  return warnings.length === 0 ? resolved : { ...resolved, warnings }
}
