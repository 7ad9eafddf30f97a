import { configError } from '../base/errors.js'
import { CACHE } from './cache.js'
import { FAILOVER, JOURNAL, TIMING } from './defaults.js'
import type { Check, Group } from './group.js'
import { ALIASES, KIND_OF_OPTION, optionNamed, SERVER_NAMES } from './known-options.js'
import type { Values } from './layers.js'
import { DURABLE, MARKER } from './once.js'
import { POOL } from './pool.js'
import { READS } from './reads.js'
import { suggest } from './typos.js'

const GROUPS: ReadonlyArray<Omit<Group<Values>, 'resolve'>> = [
  DURABLE,
  MARKER,
  READS,
  CACHE,
  FAILOVER,
  JOURNAL,
  TIMING,
  POOL,
]

/** Every option inside a group, with dots: `failover.journal.maxBytes`. */
export const NESTED: readonly string[] = GROUPS.flatMap(({ title, names }) => names.map((name) => `${title}.${name}`))

const TOP_LEVEL: readonly string[] = [...Object.keys(KIND_OF_OPTION), 'pool']

/** Libraries pass their own options on to the client, and these are common among them. */
const COMMON: readonly string[] = ['prefix', 'min', 'max', 'include', 'exclude']

/** Too many words are close to these. */
const SHORT: readonly string[] = ['timeoutMs', 'ttlMs', 'zone']

const lettersOf = (name: string): string => name.toLowerCase().replace(/[._-]/g, '')

const leafOf = (path: string): string => path.slice(path.lastIndexOf('.') + 1)

/** The check of an option at any level, by its path. */
export const checkOf = (path: string): Check =>
  GROUPS.find(({ title }) => `${title}.${leafOf(path)}` === path)?.declared[leafOf(path)]?.[1] ?? optionNamed(path)

export const isValues = (value: unknown): value is Values =>
  typeof value === 'object' && value !== null && !Array.isArray(value)

export const valueAt = (values: Values, path: string): unknown =>
  path.split('.').reduce<unknown>((value, name) => (isValues(value) ? value[name] : undefined), values)

/** The nested options that a name without its group, or with dots, may stand for. */
const nestedLike = (name: string): string[] => {
  const joined = NESTED.find((path) => lettersOf(path) === lettersOf(name))
  if (joined) return [joined]
  const leaves = NESTED.map(leafOf).filter((leaf) => leaf === leafOf(name) || !SHORT.includes(leaf))
  const leaf = suggest(leafOf(name), leaves)
  const found = NESTED.filter((path) => leafOf(path) === leaf)
  const inGroup = found.filter((path) => name.includes('.') && `.${path}`.endsWith(`.${name}`))
  return inGroup.length > 0 ? inGroup : found
}

const formOf = (path: string): string => path.split('.').reduceRight((inner, name) => `{ ${name}: ${inner} }`, '...')

const write = (paths: readonly string[]): string => `write ${paths.map(formOf).join(' or ')}.`

/** The warning for an option that has been written without its group, or with dots. */
export const misplaced = (name: string, paths: readonly string[]): string =>
  `Unknown option '${name}' is ignored: ${write(paths)}`

const checkTopLevel = (name: string, names: readonly string[]): string[] => {
  const meant = ALIASES.get(name.toLowerCase()) ?? suggest(name, SERVER_NAMES) ?? suggest(name, TOP_LEVEL)
  // Beside the option that it looks like, it is there for somebody else.
  if (meant && names.includes(meant)) return []
  if (meant && SERVER_NAMES.includes(meant)) throw configError(`Unknown option '${name}': did you mean '${meant}'?`)
  const paths = nestedLike(name).filter((path) => name.includes('.') || !COMMON.includes(leafOf(path)))
  if (paths.length > 0) return [misplaced(name, paths)]
  const [group = ''] = name.split('.')
  if (name.includes('.') && TOP_LEVEL.includes(group)) return [`Unknown option '${name}' is ignored.`]
  return meant ? [`Unknown option '${name}' is ignored: did you mean '${meant}'?`] : []
}

/** The group itself refuses an unknown option too, but cannot say where it belongs. */
const refuseStrays = (values: Values): void => {
  for (const { title, names } of GROUPS) {
    const group = valueAt(values, title)
    for (const name of isValues(group) ? Object.keys(group) : []) {
      if (suggest(name, names)) continue
      const paths = TOP_LEVEL.includes(name) ? [name] : nestedLike(name)
      if (paths.length > 0) throw configError(`Unknown option '${title}.${name}': ${write(paths)}`)
    }
  }
}

/**
 * Finds the options that are misspelt, in the wrong group or written with dots. It throws for those that select the
 * servers, and returns warnings for the others. Any other unknown option passes, as it does in ioredis.
 */
export const checkNames = (values: Values): string[] => {
  refuseStrays(values)
  const names = Object.keys(values)
  return names.filter((name) => !TOP_LEVEL.includes(name)).flatMap((name) => checkTopLevel(name, names))
}
