import { isDeepStrictEqual } from 'node:util'
import { configError } from '../base/errors.js'
import { parseNatMap } from './address.js'
import { DEFAULT_SERVICE, hostVariableOf, type OptionSources, unlessOff, VARIABLES, variable } from './environment.js'
import { meaningOf } from './group.js'
import { optionNamed, variableOf } from './known-options.js'
import { isFromProgram, type Merged, placeOf } from './layers.js'
import { isValues, valueAt } from './names.js'
import type { Resolved, ResolvedSentinel } from './resolved.js'
import { IN_CLEAR, tlsFromEnvironment } from './secrets.js'
import { isOff, lookUp, unquote } from './text.js'
import type { Environment } from './types.js'
import { parseUrl } from './url.js'

const capitalized = (place: string): string => place.replace(/^the /, 'The ')

/** The warning for a setting that loses to another. It shows no value, because either may be a secret. */
export const overridden = (loser: string, winner: string): string =>
  `${capitalized(winner)} overrides ${loser}, which has another value. Remove one of them.`

/** An object of settings stands for `true`, and a URL has its numbers as text. */
const isSame = (winner: unknown, loser: unknown): boolean =>
  Object(winner) === winner || Object(loser) === loser
    ? isDeepStrictEqual(winner, loser) || (loser === true && isValues(winner))
    : String(winner) === String(loser)

/** A setting that has lost must not stop the client, even if it is invalid or its file is missing. */
const orUnknown = <T>(read: () => T): T | 'unknown' => {
  try {
    return read()
  } catch {
    return 'unknown'
  }
}

/** The name under which a variable is set, if it is. */
export const nameInUse = (name: string, env: Environment): string | undefined =>
  [name, `${name}_FILE`].find((candidate) => unquote(lookUp(env, candidate) ?? '') !== '')

/** A URL such as `redis://:secret@host` shows no user name, and yet chooses the user `default`. */
const unusedUsername = (loser: string, value: unknown, source: string): string[] =>
  value === 'default'
    ? []
    : [
        `${capitalized(loser)} is ignored, because a password without a user name in ${source === 'URL' ? 'the URL' : source} ` +
          'chooses the user default. Put the user name into the URL.',
      ]

const isEmptyUsername = ({ values, sources }: Merged, name: string): boolean =>
  name === 'username' && values.username === '' && sources.get(name) !== 'options'

/** Libraries such as BullMQ pass these beside the application's URL. */
const DEFAULT_ADDRESS: readonly unknown[] = ['localhost', '127.0.0.1', 6379]

const betweenLayers = (merged: Merged, env: Environment): string[] =>
  merged.losers.flatMap(({ name, value, source }) => {
    const { values, sources } = merged
    const winner = sources.get(name) ?? 'options'
    const isDefault = value === null || value === '' || (/^(host|port)$/.test(name) && DEFAULT_ADDRESS.includes(value))
    const { off } = optionNamed(name)
    const meant = meaningOf(optionNamed(name), value)
    // The scheme of a URL against the option `tls` has its own warning.
    if (name === 'tls' && value === true && source === 'URL') return []
    if (winner === source || isDefault || isSame(values[name], meant === false && off ? off.value : meant)) return []
    if (isEmptyUsername(merged, name)) return unusedUsername(placeOf(name, source), value, winner)
    const ofVariable = lookUp(env, variableOf(name)) ? variableOf(name) : undefined
    // A variable that does not apply has its own warning.
    if (source === 'options' && ofVariable) return []
    const suffix = winner === 'options' && ofVariable ? ` (${ofVariable})` : ''
    return [overridden(placeOf(name, source), placeOf(name, winner) + suffix)]
  })

const TLS_URL = /^(rediss\b|sentinels:)|[?&](ssl|tls)=(true|1|yes|on)\b/i

/** The steps that remove every source of an address that takes precedence over `REDIS_URL`, or '' if there is none. */
export const stepsToUseUrl = ({ values }: Merged, env: Environment): string => {
  const [list, host] = [VARIABLES.sentinels, hostVariableOf(DEFAULT_SERVICE)].map((name) =>
    isOff(lookUp(env, name)) ? undefined : nameInUse(name, env),
  )
  const steps = [
    values.service && 'remove the option service',
    list && `unset ${list}`,
    host && `set ${host} to an empty string (Kubernetes sets it for the Service ${DEFAULT_SERVICE})`,
  ]
  return steps.filter(Boolean).join(' and ')
}

/** Whether the client has every setting of a URL, so that ignoring the URL changes nothing. */
const hasSettingsOf = (url: string, { ioredis }: Resolved): boolean => {
  const { values, tls } = parseUrl(url, VARIABLES.url)
  const hasValue = ([name, value]: [string, unknown]): boolean => isSame(Reflect.get(ioredis, name) ?? '', value)
  const hasTls = tls === undefined || [ioredis.tls, ioredis.sentinelTLS].every((side) => Boolean(side) === tls)
  return 'sentinels' in values && hasTls && Object.entries(values).every(hasValue)
}

/**
 * Whether a client that ignores `REDIS_URL` would send a password without the TLS that the URL asks for. A URL of a single
 * server does not count, because it may belong to another client.
 */
export const exposesPassword = (resolved: ResolvedSentinel, environment: OptionSources): boolean => {
  const { password, sentinelPassword, tls, enableTLSForSentinelMode } = resolved.ioredis
  if (tls || enableTLSForSentinelMode === false) return false
  if (!(password || sentinelPassword || resolved.credentials || resolved.sentinelCredentials)) return false
  const url = orUnknown(() => parseUrl(variable(VARIABLES.url, environment)?.read() ?? '', VARIABLES.url))
  return url !== 'unknown' && url.tls === true && 'sentinels' in url.values
}

const unusedUrl = (resolved: Resolved, merged: Merged, environment: OptionSources): string[] => {
  const name = nameInUse(VARIABLES.url, environment.env)
  const winner = merged.sources.get('sentinels')
  if (resolved.kind === 'plain' || !name || !winner || winner === name) return []
  const url = orUnknown(() => unlessOff(variable(VARIABLES.url, environment))?.read())
  if (url === undefined || orUnknown(() => hasSettingsOf(url, resolved)) === true) return []
  const { service } = merged.values
  // A program that names a Service may well use REDIS_URL for another cluster.
  if (service && !new RegExp(`[/@,;]${service}\\b(?!-)`).test(url)) return []
  const cure = stepsToUseUrl(merged, environment.env)
  const lostTls =
    TLS_URL.test(url) && !resolved.ioredis.tls ? ` ${name} asks for TLS, but connections do not use TLS.` : ''
  const message =
    `${name} is ignored with all its settings, because ${service ? 'the option service' : winner} takes precedence.${lostTls} ` +
    `To use the URL, ${cure}, or pass the URL to new Redis(). Otherwise unset ${name}.`
  if (exposesPassword(resolved, environment)) throw configError(`A password ${IN_CLEAR}. ${message}`)
  return [message]
}

const FOR_SENTINELS = ['name', 'natMap', 'sentinelUsername', 'sentinelPassword'] as const

const unusedVariables = (resolved: Resolved, merged: Merged, environment: OptionSources): string[] =>
  (['username', 'password', ...FOR_SENTINELS] as const).flatMap((setting) => {
    const name = nameInUse(VARIABLES[setting], environment.env)
    const provider = { password: 'credentials', sentinelPassword: 'sentinelCredentials' }[setting as string]
    const option = provider && merged.values[provider] ? provider : setting
    const winner = merged.values[option] === null ? undefined : merged.sources.get(option)
    const needsSentinels =
      resolved.kind === 'plain' && !resolved.standalone && FOR_SENTINELS.some((one) => one === setting)
    if (!name || winner === name || (!winner && !needsSentinels)) return []
    const value = orUnknown(() => {
      const text = variable(VARIABLES[setting], environment)?.read()
      return setting === 'natMap' && text ? !isOff(text) && parseNatMap(text, name) : text
    })
    if (!value || isSame(merged.values[option], value)) return []
    if (winner && isEmptyUsername(merged, option)) return unusedUsername(name, value, winner)
    if (winner) return [overridden(name, placeOf(option, winner))]
    const address = resolved.provenance[0]?.source
    return [
      `${name} is ignored, because ${address} names a single server. Use a redis+sentinel:// URL, or unset ${name}.`,
    ]
  })

const unusedCertificates = ({ provenance, ioredis }: Resolved, environment: OptionSources): string[] => {
  const found = orUnknown(() => {
    const tls = tlsFromEnvironment(environment)
    return tls && { source: tls.source, parts: Object.entries(tls.read()) }
  })
  if (found === undefined || found === 'unknown') return []
  const winners = (['tls', 'sentinelTLS'] as const).filter(
    (side) =>
      provenance.some(({ setting, source }) => setting === side && source === 'options') &&
      found.parts.some(([part]) => !(part in Object(ioredis[side]))),
  )
  if (winners.length === 0) return []
  const options = winners.length > 1 ? 'the options tls and sentinelTLS' : `the option ${winners[0]}`
  return [`${found.source} is not merged into ${options}. Put the certificates there, or remove ${options}.`]
}

/** `tls: false` leaves TLS to the other settings, so that a default in the code cannot turn off encryption. */
const unusedTlsOff = ({ provenance }: Resolved, { values, sources }: Merged): string[] => {
  const row = provenance.find(({ setting, value }) => values[setting] === false && value.startsWith('on'))
  if (!row || !/^(tls|sentinelTLS)$/.test(row.setting)) return []
  const winner = isFromProgram(row.source) ? placeOf('tls', row.source) : row.source
  return [overridden(placeOf(row.setting, sources.get(row.setting) ?? 'options'), winner)]
}

const unusedZone = ({ values }: Merged, env: Environment): string[] => {
  const [own, zone] = [valueAt(values, 'reads.zone'), unquote(lookUp(env, VARIABLES.zone) ?? '')]
  if (!own || !zone || own === zone || isOff(own) || isOff(zone)) return []
  const name = variableOf('reads.zone')
  return [overridden(VARIABLES.zone, unquote(lookUp(env, name) ?? '') === own ? name : 'the option reads.zone')]
}

/**
 * Finds the settings that lose to a different one. Two losses are deliberate and have no warning: that of the environment to
 * an address in the arguments, and that of the variables of Kubernetes to `REDIS_SENTINELS`. Throws `CONFIG_INVALID`
 * if the loss of a URL's TLS would expose a password.
 */
export const overrideWarnings = (resolved: Resolved, merged: Merged, from: OptionSources): string[] => {
  const isLocated = !isFromProgram(resolved.provenance[0]?.source)
  return [
    ...betweenLayers(merged, from.env),
    ...unusedTlsOff(resolved, merged),
    ...unusedZone(merged, from.env),
    ...(isLocated ? unusedUrl(resolved, merged, from) : []),
    ...(isLocated ? unusedVariables(resolved, merged, from) : []),
    ...(isLocated ? unusedCertificates(resolved, from) : []),
    ...(merged.values.service && !isLocated
      ? ['The option service is ignored beside an address. Remove one of them.']
      : []),
  ]
}
