import { readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import type { HarnessErrorCode } from '../../src/base/errors.js'

// Does not compile while a code is missing here.
const CODES = Object.keys({
  OPTIONS_INVALID: true,
  REDIS_SERVER_MISSING: true,
  OPENSSL_MISSING: true,
  NETWORK_UNAVAILABLE: true,
  NETWORK_DIRECT: true,
  START_FAILED: true,
  PORT_TAKEN: true,
  NODE_STATE: true,
  COMMAND_FAILED: true,
  CLIENT_FAILED: true,
  KIND_UNAVAILABLE: true,
  POD_FAILED: true,
  NO_MASTER: true,
  FAILOVER_REFUSED: true,
  TIMED_OUT: true,
  CLOSED: true,
} satisfies Record<HarnessErrorCode, true>)

it('the page explains every code of an error, and none that there is not', () => {
  const page = readFileSync(new URL('../../../../docs/harness.md', import.meta.url), 'utf8')
  const [, section = ''] = page.split('\n## Errors\n')
  const [table = ''] = section.split('\n## ')
  expect([...table.matchAll(/^\| `([A-Z_]+)` \|/gm)].map(([, code]) => code).sort()).toEqual(CODES.sort())
})
