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

it('keeps the cursor of a slow loop while any number of other scans finish', () => {
  const scans = new OpenScans()
  scans.add('slow', '8', OLD)
  for (let i = 0; i < 20_000; i++) {
    scans.add(`scan ${i}`, '8', OLD)
    scans.use(`scan ${i}`, '8', OLD)
  }
  expect(['slow', 'scan 0'].map((scan) => scans.isStale(scan, '8', NEW))).toEqual([true, false])
})

it('stops restarting a scan whose valid cursor from another process equals an abandoned one', () => {
  const scans = new OpenScans()
  scans.add('scan', '8', OLD)
  let restarts = 0
  for (; restarts < 100 && scans.isStale('scan', '8', NEW); restarts++) scans.use('scan', '8', NEW)
  expect(restarts).toBe(32)
})
