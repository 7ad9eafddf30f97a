import { readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import type { ManifestsErrorCode } from '../../src/errors.js'

// Does not compile while a code is missing here.
const CODES = Object.keys({
  OPTIONS_INVALID: true,
  OVERLAY_UNKNOWN: true,
  OVERLAYS_EXCLUDE: true,
  KUSTOMIZATION_INVALID: true,
  CLUSTER_UNREACHABLE: true,
  NAMESPACE_MISSING: true,
  SECRET_MISSING: true,
  REFUSED: true,
  NOT_READY: true,
  NOT_DONE: true,
  ABORTED: true,
} satisfies Record<ManifestsErrorCode, true>)

it('the page explains every code of an error, and none that there is not', () => {
  const page = readFileSync(new URL('../../../../docs/helm-values.md', import.meta.url), 'utf8')
  const [, section = ''] = page.split('\n## Installer errors\n')
  const [table = ''] = section.split('\n## ')
  expect([...table.matchAll(/^\| `([A-Z_]+)` \|/gm)].map(([, code]) => code).sort()).toEqual(CODES.sort())
})
