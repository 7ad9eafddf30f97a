import { expect, it } from 'vitest'
import type { ServerDescription } from '../../../src/server/description.js'
import { OpenScans } from '../../../src/server/open-scans.js'

const [OLD, NEW] = ['old', 'new'].map((runId) => ({ runId })) as unknown as [ServerDescription, ServerDescription]

it('accepts a page that is retried, although an abandoned scan of the old master had the same cursor', () => {
  const scans = new OpenScans()
  scans.add('scan', '8', OLD)
  scans.add('scan', '8', NEW)
  expect([scans.redeem('scan', '8', NEW), scans.redeem('scan', '8', NEW)]).toEqual([NEW, NEW])
})

it('holds no used cursor of the old master against one from another process', () => {
  const scans = new OpenScans()
  scans.add('scan', '8', OLD)
  scans.redeem('scan', '8', OLD)
  expect(scans.redeem('scan', '8', NEW)).toBe(undefined)
})
