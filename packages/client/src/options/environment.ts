import { isIP } from 'node:net'
import { configError, SwitchmasterError } from '../base/errors.js'
import { isHost, parseAddress, parseAddressList, parsePort, SENTINEL_PORT } from './address.js'
import type { Layer } from './layers.js'
import { isForAddress, nearNameHints } from './near-names.js'
import type { Seed } from './resolved.js'
import { STANDALONE_HINT } from './standalone.js'
import { isOff, isQuoted, lookUp, unquote } from './text.js'
import type { Environment, ReadFile } from './types.js'
import { parseUrl } from './url.js'

/**
 * Every variable that is read, by what it says; but for `zone` and `pod`, a file may say it instead, whose path is in
 * `..._FILE`. The variables of a Service have its name in theirs: `REDIS_SENTINEL_SERVICE_HOST`.
 */
export const VARIABLES = {
  sentinels: 'REDIS_SENTINELS',
  url: 'REDIS_URL',
  name: 'REDIS_SENTINEL_MASTER_NAME',
  natMap: 'REDIS_NAT_MAP',
  username: 'REDIS_USERNAME',
  password: 'REDIS_PASSWORD',
  sentinelUsername: 'REDIS_SENTINEL_USERNAME',
  sentinelPassword: 'REDIS_SENTINEL_PASSWORD',
  ca: 'REDIS_TLS_CA',
  cert: 'REDIS_TLS_CERT',
  key: 'REDIS_TLS_KEY',
  zone: 'REDIS_ZONE',
  /** Set by Kubernetes in every pod. */
  pod: 'KUBERNETES_SERVICE_HOST',
} as const

/** A setting that may change while the program runs, and where it comes from. */
export interface Source<T> {
  /** As in {@link Provenance}. */
  readonly source: string
  /** Equal for equal origins: a value that was given, or the path of a file. Holds secrets: hash it. */
  readonly identity: string
  /** The setting as it is now. */
  readonly read: () => T
}

export const constant = <T>(value: T, source: string, identity: string): Source<T> => ({
  source,
  identity,
  read: () => value,
})

/** Where variables and the files they point to are read. */
export interface OptionSources {
  readonly env: Environment
  readonly readFile: ReadFile
}

const NOT_UTF8 = 'it is not UTF-8 text. Save it as UTF-8.'

const readSecretFile = (variable: string, path: string, readFile: ReadFile, mayBeEmpty: boolean): string => {
  const unreadable = (reason: string, cause?: unknown): Error =>
    configError(`Cannot read the file in ${variable}, '${path}': ${reason}`, cause)
  let text: string
  try {
    text = readFile(path)
  } catch (cause) {
    const isOtherEncoding = (cause as NodeJS.ErrnoException)?.code === 'ERR_ENCODING_INVALID_ENCODED_DATA'
    throw unreadable(isOtherEncoding ? NOT_UTF8 : cause instanceof Error ? cause.message : String(cause), cause)
  }
  if (text.includes('\0')) throw unreadable(NOT_UTF8)
  // Editors add a byte order mark and a final newline, which are never part of the secret.
  const value = withoutBom(text).replace(/[\r\n]+$/, '')
  if (value === '' && !mayBeEmpty) throw configError(`The file that ${variable} names, '${path}', is empty.`)
  return value
}

const withoutBom = (text: string): string => text.replace(/^\uFEFF/, '')

/** Every character of a password counts, and so do spaces in a user name. A line ending in one comes from an env file. */
const cleanerFor = (name: string): ((text: string) => string) => {
  if (name.endsWith('_PASSWORD')) return withoutBom
  if (name.endsWith('_USERNAME'))
    return (text) => (isQuoted(text.trim()) ? unquote(text) : withoutBom(text).replace(/[\r\n]+$/, ''))
  return unquote
}

/**
 * A variable, or the file that `NAME_FILE` points to. Both at once is an error, as in the official Docker images: one
 * of the two is a leftover, and which one cannot be known.
 */
export const variable = (name: string, { env, readFile }: OptionSources): Source<string> | undefined => {
  const clean = cleanerFor(name)
  const given = lookUp(env, name) ?? ''
  const value = isQuoted(given) && clean(given) === '' ? undefined : given
  const path = unquote(lookUp(env, `${name}_FILE`) ?? '')
  if (value && path) throw configError(`Both ${name} and ${name}_FILE are set: unset one of them.`)
  if (value) return constant(clean(value), name, `value:${clean(value)}`)
  if (!path) return undefined
  // A cluster without authentication has a Secret with empty passwords. A file that becomes empty is being rewritten.
  let mayBeEmpty = name.endsWith('_PASSWORD')
  const read = (): string => {
    const text = clean(readSecretFile(`${name}_FILE`, path, readFile, mayBeEmpty))
    mayBeEmpty &&= text === ''
    return text
  }
  return { source: `${name}_FILE`, identity: `file:${path}`, read }
}

/** A word for off in place of an address or a list counts as unset. The result keeps the text that it has now. */
export const unlessOff = (found: Source<string> | undefined): Source<string> | undefined => {
  const text = found?.read()
  return found && text !== undefined && !isOff(text) ? constant(text, found.source, found.identity) : undefined
}

/** The address that the environment names. The layer includes `sentinels` unless it is that of a data node. */
interface Located {
  readonly layer: Layer
  /** The URL asks for TLS. */
  readonly tls: boolean
}

export const DEFAULT_SERVICE = 'redis-sentinel'

const bySentinels = (seeds: readonly Seed[], source: string): Located => ({
  layer: { source, values: { sentinels: seeds } },
  tls: false,
})

const sentinelList = (surroundings: OptionSources): Located | undefined => {
  const list = unlessOff(variable(VARIABLES.sentinels, surroundings))
  return list && bySentinels(parseAddressList(list.read(), list.source), list.source)
}

const prefixOf = (service: string): string => service.toUpperCase().replaceAll('-', '_')

/** The variable in which Kubernetes gives the address of a Service. */
export const hostVariableOf = (service: string): string => `${prefixOf(service)}_SERVICE_HOST`

// A Service called `redis-sentinel-service` makes Kubernetes set the same variable, to a URL that is not ours.
const isLinkOfAnotherService = (port: string): boolean => port.startsWith('tcp://') || port.startsWith('udp://')

const service = (name: string, { env }: OptionSources): Located | undefined => {
  const hostVariable = hostVariableOf(name)
  const portVariable = `${prefixOf(name)}_SERVICE_PORT`
  const address = unquote(lookUp(env, hostVariable) ?? '')
  if (!address || isOff(address)) return undefined
  const text = unquote(lookUp(env, portVariable) ?? '')
  const named = !text || isLinkOfAnotherService(text) ? undefined : parsePort(text, portVariable)
  const { host, port } = isHost(address)
    ? { host: address, port: named ?? SENTINEL_PORT }
    : parseAddress(address, hostVariable, named)
  if (named !== undefined && named !== port) {
    throw configError(
      `${hostVariable} specifies port ${port}, but ${portVariable} specifies port ${named}: remove one of them.`,
    )
  }
  // Kubernetes tells the Service's address. Certificates hold names, and its name is known.
  return bySentinels([isIP(host) ? { host, port, servername: name } : { host, port }], hostVariable)
}

const url = (surroundings: OptionSources): Located | undefined => {
  const found = unlessOff(variable(VARIABLES.url, surroundings))
  if (!found) return undefined
  const { source } = found
  const text = found.read()
  if (text === '') throw configError(`Expected a URL in ${source}, got only white space.`)
  const { values, tls } = parseUrl(text, source)
  // `redis://user@host` leaves the password to REDIS_PASSWORD.
  if (values.password === '') delete values.password
  return { layer: { source, values: tls === false ? { ...values, tls } : values }, tls: tls === true }
}

const pod = (name: string, { env }: OptionSources): Located | undefined =>
  lookUp(env, VARIABLES.pod) ? bySentinels([{ host: name, port: SENTINEL_PORT }], VARIABLES.pod) : undefined

const addressHints = (env: Environment): string[] => nearNameHints(env, isForAddress)

const isStandaloneUrl = (from: OptionSources): boolean => {
  try {
    return url(from)?.layer.values.standalone === true
  } catch {
    // Beside the option `service`, the URL may be meant for another client.
    return false
  }
}

/** The server of a standalone client. Any sign that another address was meant rules it out. */
const singleServer = (from: OptionSources): Located | undefined => {
  const located = sentinelList(from) ?? service(DEFAULT_SERVICE, from) ?? url(from)
  if (located) return located.layer.values.sentinels ? undefined : located
  if (addressHints(from.env).length > 0) return undefined
  return { layer: { source: 'the default of standalone', values: { host: 'localhost', port: 6379 } }, tls: false }
}

const notConfigured = (named: string | undefined, { env }: OptionSources, isStandalone: boolean): never => {
  const reason =
    named === undefined
      ? `the options have no sentinels, host, port or path, and none of ${VARIABLES.sentinels}, ` +
        `${hostVariableOf(DEFAULT_SERVICE)} and ${VARIABLES.url} is set, nor is ${VARIABLES.pod} (as in a pod). Set ${VARIABLES.sentinels}`
      : `the option service works only in a pod or with ${hostVariableOf(named)}, and rules out ${VARIABLES.sentinels} and ` +
        `${VARIABLES.url}. Set ${hostVariableOf(named)}, remove the option`
  const hints = named === undefined || isStandalone ? addressHints(env) : []
  throw new SwitchmasterError(
    'SENTINELS_NOT_CONFIGURED',
    [
      `No sentinels are configured: ${reason}, or pass { sentinels: [{ host, port }] } or a redis+sentinel:// URL.`,
      ...(isStandalone ? [] : [`Or, ${STANDALONE_HINT}.`]),
      ...hints,
    ].join(' '),
  )
}

/**
 * The first place in the environment that says where to go. A Service that the program names is the only place: were
 * `REDIS_URL` taken instead, the program would write to another cluster than the one it asked for. A standalone client
 * falls back to a single server only where it would otherwise have no address.
 */
export const locate = (named: string | undefined, from: OptionSources, isStandalone: boolean): Located => {
  const located =
    named === undefined
      ? (sentinelList(from) ?? service(DEFAULT_SERVICE, from) ?? url(from) ?? pod(DEFAULT_SERVICE, from))
      : (service(named, from) ?? pod(named, from))
  if (located) return located
  const single = isStandalone || isStandaloneUrl(from) ? singleServer(from) : undefined
  return single ?? notConfigured(named, from, isStandalone)
}
