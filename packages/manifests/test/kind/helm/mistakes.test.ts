import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, inject, onTestFinished, test } from 'vitest'
import { makeCertificates } from '../../../../e2e/src/clusters/certificates.js'
import { openApi } from '../../../../e2e/src/clusters/kind/api.js'
import { type KindNamespace, openNamespace } from '../../../../e2e/src/clusters/kind/namespace.js'
import { checkoutOf } from '../overlays/stored-data.js'
import { CHART, HELMS, helmIn, plugin, SMALL, WAIT } from './helm.js'
import { expectNoLoss, masterOf } from './writes.js'

const kubeconfig = inject('kubeconfig')
const VALUES = [...SMALL, '--set', 'auth.password=stored']
const SOON = { timeout: 120_000, interval: 2_000 }
const SLOW = { timeoutMs: 400_000 }
const LATEST = HELMS.slice(-1)

const open = (name: string) => openNamespace(openApi(kubeconfig), kubeconfig, { name })

const status = async (space: KindNamespace): Promise<string> =>
  (await space.exec('orders-sentinel-0', ['sh', '/scripts/switchmaster.sh', 'status'])).stdout

const configMapsIn = async (space: KindNamespace): Promise<string[]> =>
  (await space.kubectl('get', 'configmaps', '-o', 'name')).match(/orders-\S+/g) ?? []

test.for(HELMS)(
  'Helm $major: a release of fefcf0b5 survives lost pods during a stuck upgrade, and no ConfigMap is left over',
  { timeout: 1_500_000 },
  async ({ program }) => {
    await using old = await checkoutOf('fefcf0b5')
    await using space = await open('helm-stuck')
    const helm = helmIn(space, program)
    const cluster = { space, prefix: 'orders', password: 'stored' }
    const upgrade = (line: string, ...more: string[]) =>
      helm('upgrade', 'orders', CHART, '--reuse-values', '--set', `commonConfiguration=${line}`, ...more)
    const fallsBack = (pod: string) =>
      expect.poll(() => space.logs(pod), SOON).toMatch(/ERROR: redis\.conf is unusable.*in sync/s)
    await helm('install', 'orders', join(old.folder, 'charts/switchmaster'), ...VALUES, ...WAIT)

    await expectNoLoss([cluster], async () => {
      // Only the server knows the range of this number.
      await upgrade('maxmemory-samples 0')
      await fallsBack('orders-redis-2')
      // Kubernetes recreates the first pod at the old revision, and the second at the new one.
      await space.deletePod('orders-redis-0')
      await space.podReady('orders-redis-0')
      await space.deletePod('orders-redis-1')
      await fallsBack('orders-redis-1')
      expect(await (await masterOf(cluster))('SET', 'key', 'kept')).toBe('OK')
      await space.rolledOut('StatefulSet', 'orders-sentinel', SLOW)
      await expect.poll(() => status(space), SOON).toContain('PROBLEM: redis-1 runs with the previous redis.conf')

      await helm('rollback', 'orders')
      await upgrade('maxmemory-samples 7', ...WAIT)
      for (const set of ['orders-redis', 'orders-sentinel']) await space.rolledOut('StatefulSet', set)
    })
    expect(await (await masterOf(cluster))('GET', 'key')).toBe('kept')
    await upgrade('maxmemory-samples 7')
    expect(await configMapsIn(space)).toHaveLength(4)
    await upgrade('maxmemory-samples 8')
    // The second rollback returns to the upgrade.
    for (const _ of ['back', 'forth']) await helm('rollback', 'orders')
    await helm('uninstall', 'orders', '--wait')
    expect(await configMapsIn(space)).toEqual([])
  },
)

test.for(LATEST)(
  'status names a recreated Service, and its cure keeps the data',
  { timeout: 900_000 },
  async ({ program }) => {
    await using space = await open('helm-service')
    const helm = helmIn(space, program)
    const cluster = { space, prefix: 'orders', password: 'stored' }
    await helm('install', 'orders', CHART, ...VALUES, ...WAIT)
    await (await masterOf(cluster))('SET', 'key', 'kept')
    await space.kubectl('delete', 'services', '-l', 'app.kubernetes.io/instance=orders')
    await helm('upgrade', 'orders', CHART, '--reuse-values')
    await expect.poll(() => status(space), SOON).toMatch(/the Service of redis-0 .* was recreated/)
    await expect(plugin(space, 'status')).rejects.toThrow(/the Service of orders-redis-0 .* was recreated/)

    await space.kubectl('rollout', 'restart', 'statefulset', 'orders-sentinel', 'orders-redis')
    for (const set of ['orders-sentinel', 'orders-redis']) await space.rolledOut('StatefulSet', set, SLOW)
    await expect.poll(() => status(space), SOON).not.toContain('PROBLEM')
    expect(await (await masterOf(cluster))('GET', 'key')).toBe('kept')
  },
)

test.for(LATEST)(
  'helm test rejects a certificate without the prefix, and accepts one with the names from the notes',
  { timeout: 900_000 },
  async ({ program }) => {
    await using space = await open('helm-tls')
    const helm = helmIn(space, program)
    const folder = await mkdtemp(join(tmpdir(), 'switchmaster-helm-tls-'))
    onTestFinished(() => rm(folder, { recursive: true }))
    const store = ({ ca, cert, key }: Record<'ca' | 'cert' | 'key', string>) => {
      const stringData = { 'ca.crt': ca, 'tls.crt': cert, 'tls.key': key }
      return space.applyYaml(
        JSON.stringify({ apiVersion: 'v1', kind: 'Secret', metadata: { name: 'redis-tls' }, stringData }),
      )
    }
    const first = await makeCertificates(folder, `*.${space.name}.svc.cluster.local`)
    await store(first)
    const notes = await helm('install', 'orders', CHART, ...VALUES, '--set', 'tls.enabled=true', ...WAIT)
    await expect(helm('test', 'orders')).rejects.toThrow('it is not valid for orders-redis-sentinel.')

    const names = /needs these names.*\n\n((?: {2}\S+\n)+)/.exec(notes)?.[1]?.trim().split(/\s+/) ?? []
    const second = await makeCertificates(folder, ...names)
    await store({ ...second, ca: first.ca + second.ca })
    expect(await helm('test', 'orders')).toContain('certificate: valid')
  },
)
