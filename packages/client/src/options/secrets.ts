import type { ConnectionOptions } from 'node:tls'
import { configError } from '../base/errors.js'
import { constant, type OptionSources, type Source, VARIABLES, variable } from './environment.js'
import { unlessFalse } from './group.js'
import type { Merged } from './layers.js'
import type { Secrets } from './resolved.js'
import { identify, keyedHash, show } from './show.js'
import type { CredentialsProvider } from './types.js'

const PARTS = ['ca', 'cert', 'key'] as const

type Part = (typeof PARTS)[number]

const readPem = ({ source, read }: Source<string>): string => {
  // PEM contains no backslash, so `\n` is a line break that was escaped to fit into one line. Files that were
  // concatenated may each have brought a byte order mark.
  const text = read()
    .replace(/(\\r)?\\n/g, '\n')
    .replace(/\uFEFF/g, '')
  if (text.includes('-----BEGIN ')) return text
  const hint = source.endsWith('_FILE') ? '' : ` For the path of a file, set ${source}_FILE.`
  throw configError(`Expected PEM text (-----BEGIN ...) in ${source}, got something else.${hint}`)
}

/** TLS as `REDIS_TLS_CA`, `REDIS_TLS_CERT` and `REDIS_TLS_KEY` ask for it, if one of them is set. */
export const tlsFromEnvironment = (surroundings: OptionSources): Source<ConnectionOptions> | undefined => {
  const found: [Part, Source<string>][] = []
  for (const part of PARTS) {
    const source = variable(VARIABLES[part], surroundings)
    if (source) found.push([part, source])
  }
  if (found.length === 0) return undefined
  const has = (part: Part): boolean => found.some(([name]) => name === part)
  if (has('cert') !== has('key')) {
    const [there, missing] = has('cert') ? [VARIABLES.cert, VARIABLES.key] : [VARIABLES.key, VARIABLES.cert]
    throw configError(`${there} is set without ${missing}: a client certificate needs both.`)
  }
  return {
    source: found.map(([, { source }]) => source).join(', '),
    identity: JSON.stringify(found.map(([part, { identity }]) => [part, identity])),
    read: () => Object.fromEntries(found.map(([part, source]) => [part, readPem(source)])),
  }
}

/** TLS as an option of ioredis has it: `true` and the name of a profile are allowed there too. */
export const tlsFromOption = (value: unknown, source: string): Source<ConnectionOptions> | undefined => {
  if (!value) return undefined
  const options = typeof value === 'object' ? value : typeof value === 'string' ? { profile: value } : {}
  return constant(options as ConnectionOptions, source, identify(options))
}

/** Where each secret comes from. */
export type SecretSources = { readonly [K in keyof Secrets]?: Source<NonNullable<Secrets[K]>> }

type TextName = 'username' | 'password' | 'sentinelUsername' | 'sentinelPassword'

const textFromOption = (name: TextName, { values, sources }: Merged): Source<string> | undefined => {
  const value = values[name]
  if (value === undefined || value === null) return undefined
  const source = sources.get(name) ?? 'options'
  if (typeof value === 'string' || typeof value === 'number')
    return constant(`${value}`, source, value === '' ? '' : `value:${value}`)
  // Its kind and never the value: this is where passwords are.
  throw configError(`Expected ${name} (from ${source}) to be a string, got ${show(Object(value))}.`)
}

/** The environment's part is given only where the environment has named the address as well. */
export const textSource = (name: TextName, merged: Merged, environment?: OptionSources): Source<string> | undefined =>
  textFromOption(name, merged) ?? (environment && variable(VARIABLES[name], environment))

export const providerIn = (
  { values }: Merged,
  name: 'credentials' | 'sentinelCredentials',
): CredentialsProvider | undefined => {
  const given = unlessFalse(values[name]) ?? undefined
  if (given === undefined || typeof given === 'function') return given as CredentialsProvider | undefined
  // The message shows only its type, because there may be a password in it.
  throw configError(
    `Expected ${name} to be a function that returns { username, password }, got ${show(Object(given))}.`,
  )
}

type TlsSources = { readonly [K in 'tls' | 'sentinelTLS']?: Source<ConnectionOptions> | undefined }

/**
 * Each side uses its own option, else the environment, else `scheme`: a URL's scheme asks for TLS on both sides.
 * For the data nodes, `enableTLSForSentinelMode` turns it off, or on with the default settings.
 * For the sentinels, `plainSentinels` turns it off.
 */
export const tlsSources = (merged: Merged, scheme: boolean, environment?: OptionSources): TlsSources => {
  const { values, sources } = merged
  const fromEnvironment = environment && tlsFromEnvironment(environment)
  const option = (name: string): Source<ConnectionOptions> | undefined =>
    tlsFromOption(values[name], sources.get(name) ?? 'options')
  const fromScheme = scheme ? constant({}, sources.get('sentinels') ?? 'URL', 'scheme') : undefined
  const fromSwitch = values.tls === false ? undefined : option('enableTLSForSentinelMode')
  const data = option('tls') ?? fromEnvironment ?? fromScheme ?? fromSwitch
  const sentinels = option('sentinelTLS') ?? fromEnvironment ?? (scheme ? (option('tls') ?? fromScheme) : undefined)
  return {
    tls: values.enableTLSForSentinelMode === false ? undefined : data,
    sentinelTLS: values.plainSentinels === true ? undefined : sentinels,
  }
}

/** A part of every error that keeps a password from crossing the network without TLS. */
export const IN_CLEAR = 'would be sent unencrypted'

/** Throws `CONFIG_INVALID` if only one side uses TLS, and the other has a password without being declared plain. */
export const checkPasswordsEncrypted = (sources: SecretSources, merged: Merged): void => {
  const { values } = merged
  // A file counts even while it is empty, because it is read again.
  const hasPassword = Boolean(sources.password?.identity || providerIn(merged, 'credentials'))
  const hasSentinelPassword = Boolean(sources.sentinelPassword?.identity || providerIn(merged, 'sentinelCredentials'))
  const areSentinelsPlain = values.sentinelTLS === false || values.plainSentinels === true
  if ((sources.tls || values.tls) && !sources.sentinelTLS && hasSentinelPassword && !areSentinelsPlain) {
    throw configError(
      `TLS is set only for the data nodes, so the sentinels' password ${IN_CLEAR}. Set the option sentinelTLS, usually ` +
        'to the same value as tls. If the sentinels do not use TLS, set plainSentinels: true.',
    )
  }
  const isDataPlain = values.tls === false || values.enableTLSForSentinelMode === false
  if (sources.sentinelTLS && !sources.tls && hasPassword && !isDataPlain) {
    throw configError(
      `TLS is on only for the sentinels, so the data nodes' password ${IN_CLEAR}. Set the option tls, usually to the ` +
        'same value as sentinelTLS. If the data nodes do not use TLS, set enableTLSForSentinelMode: false.',
    )
  }
}

export const readSecrets = (sources: SecretSources): Secrets => {
  const secrets: { -readonly [K in keyof Secrets]: Secrets[K] } = {}
  for (const [name, source] of Object.entries(sources)) {
    const value = source?.read()
    if (value !== undefined && value !== '') Object.assign(secrets, { [name]: value })
  }
  return secrets
}

/** Only what sentinels see: clients that log on to the data nodes as different users can share the sentinels. */
export const secretsKey = (
  { sentinelUsername, sentinelPassword, sentinelTLS }: SecretSources,
  provider: CredentialsProvider | undefined,
): string => {
  const identities = [sentinelUsername, sentinelPassword, sentinelTLS].map((source) => source?.identity ?? '')
  return keyedHash([...identities, identify(provider)])
}
