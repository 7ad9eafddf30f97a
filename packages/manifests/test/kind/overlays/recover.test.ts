import { setTimeout as elapse } from 'node:timers/promises'
import { fileURLToPath } from 'node:url'
import { expect, inject } from 'vitest'
import { machineOf, moveMaster, onWorkers } from '../../../../e2e/src/clusters/kind/machines.js'
import type { KindNode } from '../../../../e2e/src/clusters/kind/node.js'
import { output, run } from '../../../../e2e/src/clusters/kind/run-tool.js'
import type { KindCluster, Ran } from '../../../../e2e/src/kind.js'
import { test } from '../../../../e2e/test/kind/kind.js'
import { fill, kept } from '../hold/state.js'
import { certificatesIn } from './certificates.js'
import { LOADER } from './loader-program.js'
import { ownKind } from './own-kind.js'

// Its nodes do not come back, so the test that removes them is the last.
const place = ownKind('recover', { nodes: [{ role: 'control-plane' }, { role: 'worker' }, { role: 'worker' }] })

/** Where the client is installed. */
const PROJECT = fileURLToPath(new URL('../../../../e2e', import.meta.url))
const KEYS = 1_000
/** Longer than the 60 s after which earlier releases gave up on a pod. */
const LATE_MS = 85_000

const plugin = ({ namespace }: KindCluster, ...args: readonly string[]): Promise<Ran> => {
  const where = ['--kubeconfig', place.kubeconfig ?? inject('kubeconfig'), '--namespace', namespace.name]
  return run(process.execPath, [LOADER, ...where, ...args], { cwd: PROJECT, timeoutMs: 300_000 })
}

const deleteClaims = ({ namespace }: KindCluster, servers: readonly KindNode[]) =>
  namespace.kubectl('delete', 'pvc', ...servers.map(({ podName }) => `data-${podName}`), '--wait=false')

const deletePods = ({ namespace }: KindCluster, servers: readonly KindNode[]) =>
  namespace.kubectl('delete', 'pod', ...servers.map(({ podName }) => podName), '--force', '--grace-period', '0')

test('two pods with new volumes wait for the late third, and all keys are kept', { timeout: 600_000 }, async ({
  start,
}) => {
  const cluster = await start({ ...place, hint: 'late' })
  await fill(cluster, KEYS)
  const late = (await onWorkers(cluster, cluster.nodes)).at(-1) as KindNode
  const emptied = cluster.nodes.filter((node) => node !== late)
  const machine = machineOf(late)
  // Its volume ties the pod to that node.
  await cluster.namespace.kubectl('cordon', machine)
  try {
    await deleteClaims(cluster, emptied)
    await deletePods(cluster, cluster.nodes)
    const waits = new RegExp(`is waiting: .*only on[^.]* ${late.name}\\b`)
    await expect.poll(async () => (await plugin(cluster, 'status')).stderr, { timeout: 180_000 }).toMatch(waits)
    await elapse(LATE_MS)
    expect(await plugin(cluster, 'status')).toMatchObject({ code: 1, stderr: expect.stringMatching(waits) })
  } finally {
    await cluster.namespace.kubectl('uncordon', machine)
  }
  await cluster.waitHealthy({ timeoutMs: 180_000 })
  expect(await kept(cluster, KEYS)).toBe(KEYS)
})

test('recover brings back a cluster that has lost two nodes for good', { timeout: 900_000 }, async ({ start }) => {
  const cluster = await start({
    ...place,
    hint: 'recover',
    name: 'orders',
    overlays: ['tls'],
    certificatesFor: certificatesIn('cluster.local'),
  })
  const lost = await onWorkers(cluster, [...cluster.nodes, ...cluster.sentinels])
  expect(lost).toHaveLength(4)
  const survivor = cluster.nodes.find((node) => !lost.includes(node)) as KindNode
  const [master] = lost as [KindNode]
  await moveMaster(cluster, master.name, master.podName)
  await cluster.waitHealthy()
  await fill(cluster, KEYS)
  expect(await plugin(cluster, 'recover')).toMatchObject({ code: 0, stdout: expect.stringContaining('nothing to') })

  const machines = [...new Set(lost.map(machineOf))]
  await output('docker', ['rm', '--force', ...machines])
  // The last pod restarts too, so that it waits and does not listen. The lost pods are still listed as running.
  await deletePods(cluster, [survivor])
  await expect
    .poll(async () => (await plugin(cluster, 'recover')).stdout, { timeout: 240_000 })
    .toMatch(new RegExp(`${survivor.podName}\\S+ +waiting +complete.*missing.*missing.*--accept-data-loss`, 's'))
  expect(await plugin(cluster, 'recover', '--accept-data-loss', '--dry-run')).toMatchObject({ code: 1 })
  expect(await plugin(cluster, 'recover', '--accept-data-loss')).toMatchObject({
    code: 0,
    stdout: expect.stringContaining(`Recovered: ${survivor.podName}`),
  })

  await cluster.namespace.kubectl('delete', 'node', ...machines)
  await deleteClaims(cluster, lost)
  await deletePods(cluster, lost)
  await cluster.waitHealthy({ timeoutMs: 240_000 })
  expect(cluster.master).toBe(survivor)
  expect(await kept(cluster, KEYS)).toBe(KEYS)
  expect(await cluster.command(survivor, 'SET', 'new', 1)).toBe('OK')
  expect((await plugin(cluster, 'doctor')).stdout).toContain('3 sentinels and 3 data nodes')
})
