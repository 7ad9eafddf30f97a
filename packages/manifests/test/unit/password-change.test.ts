import { expect, test } from 'vitest'
import { connect } from '../../src/cluster/connection.js'
import { checkPasswordStays, passwordComesOrGoes } from '../../src/cluster/password-change.js'
import type { ManifestObject } from '../../src/render/objects.js'
import { fakeKubernetes } from './fake-kubernetes.js'

test('a password in the place of another one is taken in; one where there was none is not, nor the other way round', () => {
  const none = { password: '', 'sentinel-password': '' }
  const both = { password: 'a', 'sentinel-password': 'b' }
  expect(passwordComesOrGoes({}, none)).toBe(false)
  expect(passwordComesOrGoes({ ...both, password: 'other\n' }, both)).toBe(false)
  expect(passwordComesOrGoes(both, none)).toBe(true)
  expect(passwordComesOrGoes(none, both)).toBe(true)
  expect(passwordComesOrGoes({ ...both, 'sentinel-password': '\n' }, both)).toBe(true)
})

test('a password neither comes nor goes while pods run, in their Secret or by another one', async () => {
  const set = (name: string) => ({
    spec: { template: { spec: { containers: [], volumes: [{ name: 'auth', secret: { secretName: name } }] } } },
  })
  const secret = (password: string) => ({
    data: { password: btoa(password), 'sentinel-password': btoa(password) },
  })
  const live = '/apis/apps/v1/namespaces/shop/statefulsets/redis'
  await using kubernetes = await fakeKubernetes({
    '/api/v1/namespaces/shop/secrets/open': secret(''),
    '/api/v1/namespaces/shop/secrets/closed': secret('x'),
    '/api/v1/namespaces/shop/secrets/other': secret('y'),
  })
  const connection = await connect(kubernetes.kubeConfig)
  const goesOn = (before: string, after: string, { replicas = 3, applied = [] as ManifestObject[] } = {}) => {
    kubernetes.objects.set(live, { ...set(before), status: { replicas } })
    const wanted = { apiVersion: 'apps/v1', kind: 'StatefulSet', metadata: { name: 'redis' }, ...set(after) }
    const objects = [wanted as ManifestObject, ...applied]
    return checkPasswordStays(connection, 'shop', objects, AbortSignal.timeout(20_000)).then(
      () => true,
      (error: Error) => !/would turn authentication on or off/.test(error.message),
    )
  }
  const changed = { apiVersion: 'v1', kind: 'Secret', metadata: { name: 'open' }, ...secret('x') } as ManifestObject
  expect(await goesOn('open', 'open')).toBe(true)
  expect(await goesOn('closed', 'other')).toBe(true)
  expect(await goesOn('open', 'closed')).toBe(false)
  expect(await goesOn('closed', 'open')).toBe(false)
  expect(await goesOn('open', 'open', { applied: [changed] })).toBe(false)
  expect(await goesOn('open', 'closed', { replicas: 0 })).toBe(true)
})
