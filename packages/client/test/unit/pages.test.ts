import { readFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { COMMANDS } from '../../cli/commands.js'
import { commandTimedOut, type ErrorCode, SwitchmasterError } from '../../src/base/errors.js'
import { CACHE } from '../../src/options/cache.js'
import { FAILOVER, JOURNAL } from '../../src/options/defaults.js'
import { DURABLE, MARKER } from '../../src/options/once.js'
import { resolvePool } from '../../src/options/pool.js'
import type { Reads } from '../../src/options/reads.js'
import { resolve } from '../../src/options/resolve.js'
import type { ResolvedSentinel } from '../../src/options/resolved.js'
import type { SwitchmasterOptions } from '../../src/options/types.js'

type Every<T> = Record<keyof T, unknown>

const page = (name: string): string => readFileSync(new URL(`../../../../docs/${name}.md`, import.meta.url), 'utf8')

// Does not compile while a code is missing here.
const CODES = Object.keys({
  CONFIG_INVALID: true,
  SENTINELS_NOT_CONFIGURED: true,
  SENTINEL_UNREACHABLE: true,
  SENTINEL_AUTH_FAILED: true,
  SENTINEL_NOT_PERMITTED: true,
  SENTINEL_PUT_ASIDE: true,
  NOT_A_SENTINEL: true,
  MASTER_NAME_UNKNOWN: true,
  MASTER_UNREACHABLE: true,
  MASTER_AUTH_FAILED: true,
  NOT_A_MASTER: true,
  NO_REPLICA_AVAILABLE: true,
  TLS_FAILED: true,
  CLIENT_CLOSED: true,
  UNCERTAIN_WRITE: true,
  REPLY_LOST: true,
  TRANSACTION_LOST: true,
  CURSOR_INVALID: true,
  ABORTED: true,
  HELD_TOO_MUCH: true,
  FENCE_TIMEOUT: true,
  QUORUM_LOST: true,
  SWITCHOVER_REFUSED: true,
  SWITCHOVER_TIMEOUT: true,
  FAILOVER_IN_PROGRESS: true,
  POOL_TIMEOUT: true,
  POOL_EXHAUSTED: true,
  POOL_CLOSED: true,
  DURABILITY_NOT_REACHED: true,
  NOT_ENOUGH_REPLICAS: true,
  MARKER_NOT_PERMITTED: true,
  IOREDIS_INCOMPATIBLE: true,
} satisfies Record<ErrorCode, true>)

describe('the page of errors', () => {
  const text = page('errors')

  it.each(CODES)('has a heading for %s', (code) => {
    expect(text).toContain(`\n### ${code}\n`)
  })

  it.each(CODES)('says whether %s is retryable', (code) => {
    const [, section = ''] = text.split(`\n### ${code}\n`)
    const [own = ''] = section.split('\n##')
    expect(/(?<!Not )`retryable`/.test(own)).toBe(new SwitchmasterError(code as ErrorCode, '').retryable)
  })

  it('has no heading for a code that does not exist', () => {
    const headings = [...text.matchAll(/^#+ ([A-Z_]+)$/gm)].map(([, code]) => code)
    // The error of commandTimeout is no SwitchmasterError.
    expect(headings.filter((code) => code !== commandTimedOut('unknown').code)).toEqual(CODES)
  })
})

describe('the table of client options', () => {
  const [, table = ''] = /^## Options$(.*?)^## /ms.exec(page('options')) ?? []
  const rows = [...table.matchAll(/^\| `([\w.]+)` \| `?(.*?)`? \|/gm)]
  const documented = Object.fromEntries(rows.map(([, name, value]) => [name, value]))

  /** The rows that the table should have for an option: one, or one for each member of a group. */
  const rowsFor = (name: string, value: unknown): string[][] => {
    if (Array.isArray(value)) return [[name, JSON.stringify(value)]]
    if (value instanceof Object) return Object.entries(value).flatMap(([key, each]) => rowsFor(`${name}.${key}`, each))
    if (value === undefined) return [[name, 'none']]
    if (name.endsWith('Bytes')) return [[name, `${Number(value) / 2 ** 20} MiB`]]
    return [[name, typeof value === 'string' ? `'${value}'` : String(value)]]
  }

  it('has every option with its default, and no other', () => {
    const inPod = resolve([], { KUBERNETES_SERVICE_HOST: 'api' }, () => '') as ResolvedSentinel
    const { seeds, timing, resend, joinWrites, credentials, sentinelCredentials, reads } = inPod
    // Does not compile while an option is missing here.
    const options = {
      service: seeds[0]?.host,
      standalone: 'standalone' in resolve(['redis://a'], {}, () => ''),
      timing,
      resend,
      durable: inPod.once?.isPreferred && 'preferred',
      marker: MARKER.resolve(undefined),
      joinWrites,
      credentials,
      sentinelCredentials,
      plainSentinels: Reflect.get(inPod.ioredis, 'plainSentinels') ?? false,
      readFrom: reads.from,
      cache: inPod.cache ?? false,
      reads: { maxLagMs: reads.maxLagMs, maxLagBytes: reads.maxLagBytes, zone: reads.zone } satisfies Every<Reads>,
      failover: FAILOVER.resolve(undefined),
    } satisfies Every<SwitchmasterOptions>
    const all = { ...options, 'failover.journal': JOURNAL.resolve(undefined), pool: resolvePool(undefined) }
    const whenOn = { cache: CACHE.resolve(undefined), durable: DURABLE.resolve(undefined) }
    const groups = [...Object.entries(all), ...Object.entries(whenOn)]
    expect(documented).toEqual(Object.fromEntries(groups.flatMap(([name, value]) => rowsFor(name, value))))
  })
})

describe('the page of the command line', () => {
  it.each(Object.keys(COMMANDS))('shows the command %s', (command) => {
    expect(page('command-line')).toMatch(new RegExp(`^\\$ switchmaster ${command}( .*)?$`, 'm'))
  })
})
