import { readFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { type ErrorCode, SwitchmasterError } from '../../src/base/errors.js'
import { COMMANDS } from '../../src/cli/commands.js'
import { FAILOVER, TIMING } from '../../src/options/defaults.js'

const page = (name: string): string => readFileSync(new URL(`../../docs/${name}.md`, import.meta.url), 'utf8')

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
} satisfies Record<ErrorCode, true>)

describe('the page of errors', () => {
  const text = page('errors')

  it.each(CODES)('has a heading for %s', (code) => {
    expect(text).toContain(`\n## ${code}\n`)
  })

  it.each(CODES)('says whether %s is retryable', (code) => {
    const [, section = ''] = text.split(`\n## ${code}\n`)
    const [own = ''] = section.split('\n## ')
    expect(/(?<!Not )`retryable`/.test(own)).toBe(new SwitchmasterError(code as ErrorCode, '').retryable)
  })

  it('has no heading for a code that does not exist', () => {
    expect([...text.matchAll(/^## ([A-Z_]+)$/gm)].map(([, code]) => code)).toEqual(CODES)
  })
})

describe('the page of settings', () => {
  it('gives each timing option its default', () => {
    const defaults = TIMING.resolve(undefined)
    for (const name of TIMING.names) expect(page('configuration')).toContain(`| \`${name}\` | ${defaults[name]} |`)
  })
})

describe('the page of failovers', () => {
  it('gives each failover option its default', () => {
    const text = page('failover')
    const { maxHeldBytes, ...defaults } = FAILOVER.resolve(undefined)
    for (const name of FAILOVER.names) expect(text).toContain(`\`${name}\``)
    for (const value of Object.values(defaults)) {
      expect(text).toContain(typeof value === 'string' ? `\`'${value}'\`` : `${value}`)
    }
    expect(text).toContain(`${maxHeldBytes / 2 ** 20} MiB`)
  })
})

describe('the page of the command line', () => {
  it.each(Object.keys(COMMANDS))('shows the command %s', (command) => {
    expect(page('command-line')).toMatch(new RegExp(`^\\$ switchmaster ${command}( .*)?$`, 'm'))
  })
})
