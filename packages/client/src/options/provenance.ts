import { formatAddress } from '../base/address.js'
import { TIMING } from './defaults.js'
import { VARIABLES } from './environment.js'
import { KIND_OF_OPTION } from './known-options.js'
import type { Merged } from './layers.js'
import type { Reads } from './reads.js'
import type { Provenance, ResolvedSentinel, Secrets, Seed } from './resolved.js'
import type { SecretSources } from './secrets.js'
import { MASK, show } from './show.js'
import type { Timing } from './types.js'

type Row = readonly [setting: string, value: string, source: string]

export const NONE = '(none)'

const describeTls = (tls: Secrets['tls']): string => {
  if (!tls) return 'off'
  const parts = Object.keys(tls)
  return parts.length === 0 ? 'on' : `on (${parts.join(', ')})`
}

const HIDDEN: ReadonlySet<string> = new Set(['password', 'sentinelPassword'])

/** In `redis+sentinel://secret@host`, the user name is often a password that lacks the colon before it. */
const mayBePassword = (
  name: keyof Secrets,
  { username, password, sentinelUsername, sentinelPassword }: SecretSources,
): boolean => {
  const [user, secret] =
    name === 'username' ? [username, password] : name === 'sentinelUsername' ? [sentinelUsername, sentinelPassword] : []
  if (!user?.source.includes('URL')) return false
  return user.source !== secret?.source || secret.identity === ''
}

const secretRow = (name: keyof Secrets, secrets: Secrets, sources: SecretSources): Row => {
  const value = secrets[name]
  const text = typeof value === 'string' ? (HIDDEN.has(name) || mayBePassword(name, sources) ? MASK : value) : NONE
  const shown = name === 'tls' || name === 'sentinelTLS' ? describeTls(secrets[name]) : text
  return [name, shown, sources[name]?.source ?? 'default']
}

const rows = (list: readonly Row[]): Provenance[] =>
  list.map(([setting, value, source]) => Object.freeze({ setting, value, source }))

interface Facts {
  readonly merged: Merged
  readonly secrets: Secrets
  readonly sources: SecretSources
}

const databaseRow = ({ values, sources }: Merged): Row => [
  'db',
  String(values.db ?? 0),
  values.db === undefined || values.db === null ? 'default' : (sources.get('db') ?? 'options'),
]

/** An address has a row of its own, however it was written. */
const OF_ADDRESS: readonly string[] = ['host', 'port', 'path']

/** `announced=reachable,...`, as `REDIS_NAT_MAP` says it. */
const natMapAsText = (map: object): string =>
  Object.entries(map as Record<string, Seed>)
    .map(([announced, reachable]) => `${announced}=${formatAddress(reachable)}`)
    .join(',')

const shown = (name: string, value: unknown): string =>
  name === 'natMap' && typeof value === 'object' && value !== null ? natMapAsText(value) : show(value)

/** Whatever else a variable, a flag or a URL has set. What stands in the program's own options it knows itself. */
const further = ({ values, sources }: Merged, named: readonly Row[]): Row[] =>
  [...sources]
    .filter(([name, source]) => source !== 'options' && source !== 'arguments' && Object.hasOwn(KIND_OF_OPTION, name))
    .filter(([name]) => !OF_ADDRESS.includes(name) && !named.some(([setting]) => setting === name))
    .map(([name, source]) => [name, shown(name, values[name]), source])

const sourceOf = ({ sources }: Merged, name: string): string => sources.get(name) ?? 'default'

/** What a client on sentinels was told, setting by setting. */
export const sentinelProvenance = (
  { merged, secrets, sources }: Facts,
  {
    seeds,
    masterName,
    role,
    timing,
    reads,
  }: Pick<ResolvedSentinel, 'seeds' | 'masterName' | 'role' | 'timing' | 'reads'>,
): Provenance[] => {
  const given = (merged.values.timing || {}) as Partial<Timing>
  const ownZone = (merged.values.reads as Partial<Reads> | undefined)?.zone
  const list = (addresses: readonly Seed[]): string => addresses.map(formatAddress).join(',')
  const named: Row[] = [
    ['sentinels', list(seeds), sourceOf(merged, 'sentinels')],
    ['name', masterName, merged.values.name ? sourceOf(merged, 'name') : 'default'],
    ['role', role, merged.values.role ? sourceOf(merged, 'role') : 'default'],
    databaseRow(merged),
    secretRow('username', secrets, sources),
    secretRow('password', secrets, sources),
    secretRow('tls', secrets, sources),
    secretRow('sentinelUsername', secrets, sources),
    secretRow('sentinelPassword', secrets, sources),
    secretRow('sentinelTLS', secrets, sources),
    ...TIMING.names.map(
      (name): Row => [`timing.${name}`, `${timing[name]}`, given[name] === undefined ? 'default' : 'options'],
    ),
    ...(reads.zone !== undefined && ownZone === undefined ? [['reads.zone', reads.zone, VARIABLES.zone] as const] : []),
  ]
  return rows([...named, ...further(merged, named)])
}

const text = (value: unknown, otherwise: string): string =>
  typeof value === 'string' || typeof value === 'number' ? String(value) : otherwise

/** The same for a client that goes to one address. */
export const plainProvenance = ({ merged, secrets, sources }: Facts): Provenance[] => {
  const { path, host, port } = merged.values
  const said = ['path', 'host', 'port'].find((name) => merged.sources.has(name))
  const address = path
    ? text(path, '(a path)')
    : formatAddress({ host: text(host, 'localhost'), port: Number(text(port, '6379')) })
  const named: Row[] = [
    ['address', address, said === undefined ? 'default' : sourceOf(merged, said)],
    databaseRow(merged),
    secretRow('username', secrets, sources),
    secretRow('password', secrets, sources),
    secretRow('tls', secrets, sources),
  ]
  return rows([...named, ...further(merged, named)])
}
