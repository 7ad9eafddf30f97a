import { KubeConfig } from '@kubernetes/client-node'
import { apply } from '@switchmaster/manifests'
import { expect, inject, test } from 'vitest'
import { openApi } from '../../../../e2e/src/clusters/kind/api.js'
import { openNamespace } from '../../../../e2e/src/clusters/kind/namespace.js'

const kubeconfig = inject('kubeconfig')
const kubeConfig = new KubeConfig()
kubeConfig.loadFromFile(kubeconfig)

test('volumes of a running cluster grow, none of its pods restarts, and they do not shrink', async () => {
  await using space = await openNamespace(openApi(kubeconfig), kubeconfig, { name: 'k8s-volumes' })
  const sized = (storageSize: string) => apply(kubeConfig, { namespace: space.name, overlays: ['kind'], storageSize })
  // The class of kind gives out folders, which have any size.
  await space.kubectl('patch', 'storageclass', 'standard', '--patch', '{"allowVolumeExpansion":true}')
  const { master } = await sized('1Gi')
  const pods = () => space.kubectl('get', 'pods', '--output', 'jsonpath={.items[*].metadata.uid}')
  const before = await pods()
  expect(await sized('2Gi')).toMatchObject({ master })
  expect(await pods()).toBe(before)
  const sizes = ['get', 'pvc', '--output', 'jsonpath={.items[*].spec.resources.requests.storage}']
  expect(await space.kubectl(...sizes)).toBe('2Gi 2Gi 2Gi 64Mi 64Mi 64Mi')
  await expect(sized('1Gi')).rejects.toThrow('cannot shrink to 1Gi')
})
