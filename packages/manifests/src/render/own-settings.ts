import { refuse } from '../errors.js'
import type { Files } from '../kustomize/files.js'
import { isObject, type JsonObject } from '../kustomize/json.js'

/** The pods apply the same table, in own-settings.sh. */
const TABLE = 'base/scripts/own-settings.txt'

/** Lines of redis.conf that would defeat the pod scripts. */
export interface RefusedSetting {
  /** Every name that Redis or Valkey accepts for the setting. */
  readonly settings: readonly string[]
  /** `*` matches any first argument, and `""` an empty one. */
  readonly firstArguments: readonly string[]
  readonly reason: string
}

/** The server decodes `"\x30"` as `0`. Refusing escapes spares the pods and the chart a decoder each. */
export const ESCAPED = 'a line with backslash escapes in this position cannot be checked. Write it without escapes'

/** Reads the refused settings from the manifests. */
export const refusedSettings = (files: Files): RefusedSetting[] =>
  (files.get(TABLE) ?? '').split('\n').flatMap((line) => {
    const [how, settings = '', firstArguments = '', ...reason] = line.split(' ')
    if (how !== 'refused') return []
    return [{ settings: settings.split(','), firstArguments: firstArguments.split(','), reason: reason.join(' ') }]
  })

/** The words of a line, ignoring case and quotes as the server does. */
const wordsOf = (line: string): string[] => line.replace(/["']/g, '').trim().toLowerCase().split(/\s+/)

const SIZE_UNITS: Readonly<Record<string, number>> = { k: 1e3, kb: 2 ** 10, m: 1e6, mb: 2 ** 20, g: 1e9, gb: 2 ** 30 }

const SIZE = /^(\d+)([kmg]?b?)$/

const SIZE_SETTINGS = [
  'maxmemory',
  'repl-backlog-size',
  'proto-max-bulk-len',
  'client-query-buffer-limit',
  'auto-aof-rewrite-min-size',
]

const sizesOf = ([name = '', ...rest]: readonly string[]): string[] => {
  // Each group of four words has a class, two sizes and a time.
  if (name === 'client-output-buffer-limit') return rest.filter((_, at) => at % 4 === 1 || at % 4 === 2)
  return SIZE_SETTINGS.includes(name) ? [rest.join(' ')] : []
}

/** The lines with a size that the server cannot read. Any of them stops it, even if a later line replaces it. */
export const unreadableSizes = (redisConf: string): string[] =>
  redisConf
    .split('\n')
    .flatMap((line) => (sizesOf(wordsOf(line)).every((size) => SIZE.test(size)) ? [] : [line.trim()]))

/** The bytes that a redis.conf gives to a setting such as `maxmemory`, whose last line wins; `undefined` if it gives none. */
export const sizeIn = (redisConf: string, setting: string): number | undefined => {
  const lines = redisConf.split('\n').map(wordsOf)
  const [, size = ''] = lines.findLast(([name]) => name === setting) ?? []
  const [, digits, unit = ''] = SIZE.exec(size) ?? []
  return digits === undefined ? undefined : Number(digits) * (SIZE_UNITS[unit] ?? 1)
}

const whyRefused = (line: string, table: readonly RefusedSetting[]): string | undefined => {
  const [setting = '', first = '""'] = wordsOf(line)
  if (setting.startsWith('#')) return undefined
  const rows = table.filter(({ settings }) => settings.includes(setting))
  const row = rows.find(({ firstArguments }) => firstArguments.includes('*') || firstArguments.includes(first))
  const isEscaped = setting.includes('\\') || (rows.length > 0 && first.includes('\\'))
  return row?.reason ?? (isEscaped ? ESCAPED : undefined)
}

/** Refuses the lines of a custom redis.conf that the pods would refuse to start with. */
export const checkOwnSettings = (objects: readonly JsonObject[], files: Files): void => {
  const table = refusedSettings(files)
  const texts = objects.flatMap(({ kind, data }) =>
    kind === 'ConfigMap' && isObject(data) ? [data['redis.conf']] : [],
  )
  for (const line of texts.flatMap((text) => (typeof text === 'string' ? text.split('\n') : []))) {
    const reason = whyRefused(line, table)
    if (reason !== undefined) throw refuse(`redis.conf cannot have the line ${JSON.stringify(line.trim())}: ${reason}.`)
  }
}
