import { describe, expect, it } from 'vitest'
import { apply } from '../../src/cluster/apply.js'
import type { Progress } from '../../src/cluster/progress.js'
import { bytesOf } from '../../src/cluster/quantity.js'
import { ManifestsError } from '../../src/errors.js'
import { fakeKubernetes } from './fake-kubernetes.js'

const SHOP = '/api/v1/namespaces/shop'
const SETS = '/apis/apps/v1/namespaces/shop/statefulsets'
const CLAIMS = `${SHOP}/persistentvolumeclaims`

const claim = (name: string, storage: string) => ({
  metadata: { name },
  spec: { resources: { requests: { storage } } },
})

/** A cluster whose volumes have 8Gi, but for one that somebody has made bigger. */
const running = async () => {
  const kubernetes = await fakeKubernetes({
    [SHOP]: {},
    [`${CLAIMS}/data-redis-0`]: claim('data-redis-0', '8Gi'),
    [`${CLAIMS}/data-redis-1`]: claim('data-redis-1', '8Gi'),
    [`${CLAIMS}/data-redis-2`]: claim('data-redis-2', '32Gi'),
    [`${CLAIMS}/data-sentinel-0`]: claim('data-sentinel-0', '64Mi'),
    [`${CLAIMS}/data-other-redis-0`]: claim('data-other-redis-0', '1Gi'),
  })
  await apply(kubernetes.kubeConfig, { namespace: 'shop', wait: false })
  kubernetes.changes.length = 0
  return kubernetes
}

const resized = (kubernetes: Awaited<ReturnType<typeof running>>, storageSize: string) => {
  const told: Progress[] = []
  const onProgress = (progress: Progress) => told.push(progress)
  return apply(kubernetes.kubeConfig, { namespace: 'shop', wait: false, storageSize, onProgress }).then(() => told)
}

describe('volumes', () => {
  it('grow: first the claims that are too small, then the StatefulSet is made anew without its pods', async () => {
    await using kubernetes = await running()
    const told = await resized(kubernetes, '16Gi')
    const real = kubernetes.changes.filter((change) => !change.endsWith('(dry run)'))
    expect(real.slice(0, 3)).toEqual([
      `PATCH ${CLAIMS}/data-redis-0`,
      `PATCH ${CLAIMS}/data-redis-1`,
      `DELETE ${SETS}/redis (without its pods)`,
    ])
    expect(real).toContain(`PATCH ${SETS}/redis`)
    expect(told).toContainEqual({ type: 'released', kind: 'StatefulSet', name: 'redis' })
    expect(JSON.stringify(kubernetes.objects.get(`${SETS}/redis`))).toContain('"storage":"16Gi"')
    expect(JSON.stringify(kubernetes.objects.get(`${CLAIMS}/data-redis-1`))).toContain('"storage":"16Gi"')
  })

  it('do not shrink, and nothing is changed', async () => {
    await using kubernetes = await running()
    const refusal = await resized(kubernetes, '4Gi').catch((error) => error)
    expect(refusal).toBeInstanceOf(ManifestsError)
    expect(refusal.message).toMatch(/^The volumes of StatefulSet redis have 8Gi and cannot shrink to 4Gi, .*Keep 8Gi/)
    expect(kubernetes.changes).toEqual([])
  })

  it('stay in their StorageClass, and nothing is changed', async () => {
    await using kubernetes = await running()
    kubernetes.objects.set('/apis/storage.k8s.io/v1/storageclasses/fast', {})
    const asked = apply(kubernetes.kubeConfig, { namespace: 'shop', wait: false, storageClass: 'fast' })
    await expect(asked).rejects.toThrow(/use the default StorageClass, .* cannot change that to StorageClass fast\. /)
    expect(kubernetes.changes).toEqual([])
  })

  it('of the same size in other words stay as they are', async () => {
    await using kubernetes = await running()
    await resized(kubernetes, '8192Mi')
    expect(kubernetes.changes.filter((change) => change.startsWith('DELETE'))).toEqual([])
  })

  it.each([
    ['8Gi', 8 * 1024 ** 3],
    ['1.5Gi', 1536 * 1024 ** 2],
    ['500M', 500_000_000],
    ['7k', 7_000],
    ['1024', 1024],
  ])('have the size that %s says', (quantity, bytes) => {
    expect(bytesOf(quantity)).toBe(bytes)
  })
})
