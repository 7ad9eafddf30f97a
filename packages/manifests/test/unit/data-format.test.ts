import type { V1StatefulSetStatus } from '@kubernetes/client-node'
import { describe, expect, it } from 'vitest'
import { apply } from '../../src/cluster/apply.js'
import { losesData } from '../../src/cluster/data-formats.js'
import { fakeKubernetes } from './fake-kubernetes.js'

describe('an image in the place of another one', () => {
  it.each([
    ['redis:8.0', 'redis:7.2'],
    ['redis:7.4.2-alpine', 'mirror:5000/library/redis:7.0'],
    ['redis:7.2', 'redis:7.0'],
    ['redis:8.6', 'redis:8.4'],
    ['redis:8', 'redis:7.2'],
    ['redis:8.0', 'valkey/valkey:8.1'],
    ['redis:8.0', 'valkey/valkey:9.0'],
    ['valkey/valkey:9.0', 'valkey/valkey:8.1'],
    ['valkey/valkey:9-alpine', 'valkey/valkey:8'],
    ['valkey/valkey:9.0', 'redis:8.8'],
  ])('cannot read the data: %s, then %s', (before, after) => {
    expect(losesData(before, after)).toBe(true)
  })

  it.each([
    ['redis:7.0', 'redis:8.0'],
    ['redis:8.0', 'redis:7.4'],
    ['redis:8.4', 'redis:8.0'],
    ['redis:7.2', 'valkey/valkey:8.1'],
    ['redis:7.2', 'valkey/valkey:9.0'],
    ['valkey/valkey:8.1', 'valkey/valkey:9.0'],
    // It may be 7.4.
    ['redis:8.0', 'redis:7'],
    ['valkey/valkey:8.1', 'redis:8.0'],
    // Nobody knows by their names.
    ['redis:8.0', 'redis@sha256:12'],
    ['redis:8.0', 'mirror/own-redis:1.0'],
    [undefined, 'redis:7.0'],
  ])('can, or may: %s, then %s', (before, after) => {
    expect(losesData(before, after)).toBe(false)
  })

  const running = (status: V1StatefulSetStatus) => {
    const containers = [{ name: 'redis', image: 'redis:8.0' }]
    return fakeKubernetes({
      '/api/v1/namespaces/shop': {},
      '/apis/apps/v1/namespaces/shop/statefulsets/redis': { spec: { template: { spec: { containers } } }, status },
    })
  }

  it('is refused where it cannot, before anything is changed', async () => {
    await using kubernetes = await running({ replicas: 3, readyReplicas: 3, currentRevision: 'a', updateRevision: 'a' })
    await expect(
      apply(kubernetes.kubeConfig, { namespace: 'shop', noPassword: true, image: 'redis:7.0' }),
    ).rejects.toThrow(/runs redis:8.0, whose data redis:7.0 cannot read/)
    expect(kubernetes.changes).toEqual([])
  })

  it.each([
    { replicas: 3, readyReplicas: 2, currentRevision: 'a', updateRevision: 'b' },
    { replicas: 1, readyReplicas: 0, currentRevision: 'a', updateRevision: 'a' },
  ])('is what one takes back that no pod has started with: %o', async (status) => {
    await using kubernetes = await running(status)
    const signal = AbortSignal.timeout(3000)
    const applied = apply(kubernetes.kubeConfig, { namespace: 'shop', noPassword: true, image: 'redis:7.0', signal })
    await expect(applied).rejects.not.toThrow(/cannot read/)
  })
})
