import { expect } from 'vitest'
import { machineOf, moveMaster, onWorkers } from '../../../../e2e/src/clusters/kind/machines.js'
import { output } from '../../../../e2e/src/clusters/kind/run-tool.js'
import { test } from '../../../../e2e/test/kind/kind.js'
import { fill, kept } from '../hold/state.js'
import { ownKind } from './own-kind.js'

// Its nodes do not come back.
const place = ownKind('gone', { nodes: [{ role: 'control-plane' }, { role: 'worker' }, { role: 'worker' }] })

test('two of three nodes are gone for good, the master with them: what the runbook says makes it whole, with all data', {
  timeout: 600_000,
}, async ({ start }) => {
  const cluster = await start({ ...place, hint: 'gone' })
  const { namespace } = cluster
  const servers = await onWorkers(cluster, [...cluster.nodes, ...cluster.sentinels])
  const lost = servers.map(({ name }) => name)
  expect(lost).toHaveLength(4)
  await moveMaster(cluster, lost.find((name) => name.startsWith('redis')) ?? '')
  await cluster.waitHealthy()
  await fill(cluster, 1_000)
  const machines = [...new Set(servers.map(machineOf))]
  await output('docker', ['rm', '--force', ...machines])
  await namespace.kubectl('delete', 'node', ...machines)
  await namespace.kubectl('delete', 'pvc', ...lost.map((name) => `data-${name}`), '--wait=false')
  await namespace.kubectl('delete', 'pod', ...lost, '--force', '--grace-period', '0')
  await cluster.waitHealthy({ timeoutMs: 180_000 })
  expect(lost).not.toContain(cluster.master.name)
  expect(await kept(cluster, 1_000)).toBe(1_000)
})
