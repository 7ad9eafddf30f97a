import { SENTINEL_PORT } from './address.js'
import { variableOf } from './known-options.js'
import { type Resolved, standaloneOf } from './resolved.js'
import { isOff, lookUp, parseBoolean, unquote } from './text.js'
import type { Environment } from './types.js'
import { suggest } from './typos.js'

interface NearName {
  /** The setting that these variables seem to be for. */
  readonly setting: string
  /** What follows `REDIS_` in the variables that are read. */
  readonly known: readonly string[]
  /** The same for the names that other clients and charts use. */
  readonly others: RegExp
  readonly cure?: string
}

const NEAR_NAMES: readonly NearName[] = [
  { setting: 'sentinels', known: ['SENTINELS'], others: /^SENTINEL_(HOSTS?|NODES|SERVERS|ADDR(S|ESS(ES)?)?)$/ },
  { setting: 'sentinelPort', known: [], others: /^SENTINEL_PORT$/, cure: 'write each sentinel as host:port' },
  { setting: 'address', known: ['URL'], others: /^(HOST(NAME)?|DSN|CONNECTION_STRING|SENTINEL_UR[IL]S?)$/ },
  {
    setting: 'name',
    known: ['SENTINEL_MASTER_NAME'],
    others: /^(SENTINEL_(MASTER|NAME|(SERVICE|GROUP)(_NAME)?)|(SENTINEL_)?MASTER_(NAME|SET|ID|GROUP))$/,
  },
  { setting: 'username', known: ['USERNAME'], others: /^USER$/ },
  { setting: 'password', known: ['PASSWORD'], others: /^(PASS|PWD|AUTH|AUTH_TOKEN)$/ },
  { setting: 'sentinelUsername', known: ['SENTINEL_USERNAME'], others: /^SENTINEL_USER$/ },
  { setting: 'sentinelPassword', known: ['SENTINEL_PASSWORD'], others: /^SENTINEL_(PASS|PWD|AUTH)$/ },
  { setting: 'tls', known: ['TLS_CA', 'TLS_CERT', 'TLS_KEY'], others: /^((SSL_)?CA(_CERTS?)?|TLS_CA_CERT)(_PATH)?$/ },
  {
    setting: 'tls',
    known: [],
    others: /^(SENTINEL_)?(USE_|ENABLE_)?(TLS|SSL)(_ENABLED?)?$/,
    cure: 'set REDIS_TLS_CA, or put a rediss+sentinel:// URL in REDIS_URL',
  },
  {
    setting: 'db',
    known: [],
    others: /^(SENTINEL_)?(DB|DATABASE)(_INDEX|_NUMBER)?$/,
    cure: 'pass the option db, or put the database in REDIS_URL',
  },
  // A plain REDIS_PREFIX is usually for a library such as BullMQ, which refuses `keyPrefix`.
  { setting: 'keyPrefix', known: [], others: /^KEY_PREFIX$/, cure: 'pass the option keyPrefix' },
  { setting: 'durable', known: [], others: /^DURABLE$/, cure: 'pass the option durable' },
]

/** Kubernetes sets `NAME_PORT` to a `tcp://` URL for each Service. */
const isDefault = (text = ''): boolean => isOff(text) || /^(|mymaster|default|26379|tcp:.*)$/.test(unquote(text))

export const isForAddress = (setting: string): boolean => setting === 'sentinels' || setting === 'address'

const hintFor = (name: string, text: unknown, isOpen: (setting: string) => boolean, toUseUrl: string): string[] => {
  const [, rest = '', file = ''] = /^REDIS_(.*?)(_FILE)?$/.exec(name.toUpperCase()) ?? []
  if (name === name.toUpperCase() && NEAR_NAMES.some(({ known }) => known.includes(rest))) return []
  const near =
    NEAR_NAMES.find(({ others }) => others.test(rest)) ?? NEAR_NAMES.find(({ known }) => suggest(rest, known))
  // A switch such as REDIS_SENTINEL=true is the application's own, and holds no address.
  if (!near || !isOpen(near.setting) || (isForAddress(near.setting) && parseBoolean(text))) return []
  const meant = near.others.test(rest) ? near.known[0] : suggest(rest, near.known)
  const cure = near.cure ?? `set REDIS_${meant}${file} instead`
  const more = toUseUrl && cure.includes('REDIS_URL') ? ` To use that URL, ${toUseUrl}.` : ''
  return [`${name} is not read by this client: ${cure}.${more}`]
}

/**
 * Hints for the variables that look like ours. `isOpen` tells whether a setting still lacks a value, and `toUseUrl` has the
 * steps without which `REDIS_URL` would be ignored.
 */
export const nearNameHints = (env: Environment, isOpen: (setting: string) => boolean, toUseUrl = ''): string[] =>
  Object.keys(env)
    .filter((name) => /^\uFEFF?REDIS_(SENTINEL_PORT$|(?!.*PORT$))/i.test(name) && !isDefault(env[name]))
    .flatMap((name) => hintFor(name.replace(/^\uFEFF/, ''), env[name], isOpen, toUseUrl))

/** A setting that has a value needs no hint: the program has probably read the variable itself. */
export const isUnset = (resolved: Resolved, setting: string, env: Environment): boolean => {
  const options: Readonly<Record<string, unknown>> = { ...resolved.ioredis }
  const sourceOf = (name: string): string | undefined => resolved.provenance.find((row) => row.setting === name)?.source
  const source = sourceOf(setting)
  // Kubernetes sets this address by itself, so the user may have meant another variable.
  if (isForAddress(setting)) {
    if (resolved.kind === 'plain') return setting === 'sentinels' && !standaloneOf(resolved)
    return sourceOf('sentinels')?.endsWith('_SERVICE_HOST') === true && !options.service
  }
  if (setting === 'sentinelPort')
    return resolved.kind === 'sentinel' && resolved.seeds.some(({ port }) => port === SENTINEL_PORT)
  if (resolved.kind === 'plain' && /^(name|sentinel)/.test(setting)) return false
  const provider = /^sentinel/.test(setting) ? options.sentinelCredentials : options.credentials
  if (provider && /name$|password$/i.test(setting) && setting !== 'name') return false
  // Such a variable has its own warning if it does not apply.
  if (lookUp(env, variableOf(setting))) return false
  return source === 'default' || (source === undefined && options[setting] === undefined)
}
