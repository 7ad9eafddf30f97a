import { readFileSync } from 'node:fs'
import { isIP } from 'node:net'
import { configError, SwitchmasterError } from '../base/errors.js'
import { isHost, parseAddressList, parsePort, SENTINEL_PORT } from './address.js'
import type { Layer } from './layers.js'
import type { Seed } from './resolved.js'
import { show } from './show.js'
import type { Environment, ReadFile } from './types.js'
import { isSentinelUrl, parsePlainUrl, parseSentinelUrl } from './url.js'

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

/** Reads a file as text, at once. */
export const readTextFile: ReadFile = (path) => readFileSync(path, 'utf8')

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

const readSecretFile = (variable: string, path: string, readFile: ReadFile): string => {
  let text: string
  try {
    text = readFile(path)
  } catch (cause) {
    const reason = cause instanceof Error ? cause.message : String(cause)
    throw configError(`Cannot read the file that ${variable} names, '${path}': ${reason}`, cause)
  }
  // Editors and `echo` end a file with a newline, which is never part of the secret.
  const value = text.replace(/[\r\n]+$/, '')
  if (value === '') throw configError(`The file that ${variable} names, '${path}', is empty.`)
  return value
}

/**
 * A variable, or the file that `NAME_FILE` points to. Both at once is an error, as in the official Docker images: one
 * of the two is a leftover, and which one cannot be known.
 */
export const variable = (name: string, { env, readFile }: OptionSources): Source<string> | undefined => {
  const value = env[name]
  const path = env[`${name}_FILE`]
  if (value && path) throw configError(`Both ${name} and ${name}_FILE are set: unset one of them.`)
  if (value) return constant(value, name, `value:${value}`)
  if (!path) return undefined
  const read = (): string => readSecretFile(`${name}_FILE`, path, readFile)
  return { source: `${name}_FILE`, identity: `file:${path}`, read }
}

/** What the environment says about where to go. */
export type Located =
  | { readonly kind: 'sentinel'; readonly seeds: readonly Seed[]; readonly layer: Layer; readonly tls: boolean }
  | { readonly kind: 'plain'; readonly layer: Layer; readonly tls: boolean }

const DEFAULT_SERVICE = 'redis-sentinel'

type Place = (surroundings: OptionSources) => Located | undefined

const bySentinels = (seeds: readonly Seed[], source: string): Located => ({
  kind: 'sentinel',
  seeds,
  layer: { source, values: { sentinels: seeds } },
  tls: false,
})

const sentinelList: Place = (surroundings) => {
  const list = variable(VARIABLES.sentinels, surroundings)
  return list && bySentinels(parseAddressList(list.read(), list.source), list.source)
}

const prefixOf = (service: string): string => service.toUpperCase().replaceAll('-', '_')

// A Service called `redis-sentinel-service` makes Kubernetes set the same variable, to a URL that is not ours.
const isLinkOfAnotherService = (port: string): boolean => port.startsWith('tcp://') || port.startsWith('udp://')

const service =
  (name: string): Place =>
  ({ env }) => {
    const hostVariable = `${prefixOf(name)}_SERVICE_HOST`
    const portVariable = `${prefixOf(name)}_SERVICE_PORT`
    const host = env[hostVariable]?.trim()
    if (!host) return undefined
    if (!isHost(host)) throw configError(`Expected the address of a Service in ${hostVariable}, got ${show(host)}.`)
    const text = env[portVariable]
    const port = !text || isLinkOfAnotherService(text) ? SENTINEL_PORT : parsePort(text.trim(), portVariable)
    // Kubernetes tells the Service's address. Certificates hold names, and its name is known.
    return bySentinels([isIP(host) ? { host, port, servername: name } : { host, port }], hostVariable)
  }

const url: Place = (surroundings) => {
  const found = variable(VARIABLES.url, surroundings)
  if (!found) return undefined
  const { source } = found
  const text = found.read().trim()
  if (isSentinelUrl(text)) {
    const { values, tls } = parseSentinelUrl(text, source)
    return { kind: 'sentinel', seeds: values.sentinels as Seed[], layer: { source, values }, tls }
  }
  const values = parsePlainUrl(text, source)
  // `redis://user@host` leaves the password to REDIS_PASSWORD.
  if (values.password === '') delete values.password
  return { kind: 'plain', layer: { source, values }, tls: text.startsWith('rediss://') }
}

const pod =
  (name: string): Place =>
  ({ env }) =>
    env[VARIABLES.pod] ? bySentinels([{ host: name, port: SENTINEL_PORT }], VARIABLES.pod) : undefined

const notConfigured = (looked: readonly string[]): SwitchmasterError =>
  new SwitchmasterError(
    'SENTINELS_NOT_CONFIGURED',
    'No sentinels are configured: the options name no sentinels, host, port or path, and ' +
      `${looked.join(', ')} ${looked.length === 1 ? 'is' : 'are'} not set, nor is ${VARIABLES.pod} (which would ` +
      'mean a pod). Set one of them, or pass { sentinels: [{ host, port }] } or a redis+sentinel:// URL.',
  )

/**
 * The first place in the environment that says where to go. A Service that the program names is the only place: were
 * `REDIS_URL` taken instead, the program would write to another cluster than the one it asked for.
 */
export const locate = (named: string | undefined, surroundings: OptionSources): Located => {
  const name = named ?? DEFAULT_SERVICE
  const hostVariable = `${prefixOf(name)}_SERVICE_HOST`
  const places = named === undefined ? [sentinelList, service(name), url, pod(name)] : [service(name), pod(name)]
  for (const place of places) {
    const located = place(surroundings)
    if (located) return located
  }
  throw notConfigured(named === undefined ? [VARIABLES.sentinels, hostVariable, VARIABLES.url] : [hostVariable])
}
