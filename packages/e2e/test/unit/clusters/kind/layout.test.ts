import type { KubernetesObject, V1StatefulSet } from '@kubernetes/client-node'
import { render } from '@switchmaster/manifests'
import { expect, test } from 'vitest'
import { layoutOf } from '../../../../src/clusters/kind/layout.js'

const container = (name: string, containerPort: number) => ({ name, ports: [{ containerPort }] })

/** Both servers in each pod, as the chart of Bitnami has them. */
const shared: V1StatefulSet = {
  kind: 'StatefulSet',
  metadata: { name: 'redis-node' },
  spec: {
    serviceName: 'redis-headless',
    selector: {},
    replicas: 3,
    template: { spec: { containers: [container('redis', 6379), container('sentinel', 26379)] } },
  },
}

test('the servers of our own manifests are found', () => {
  const objects = render({ namespace: 'test' }) as KubernetesObject[]
  expect(layoutOf(objects, 'redis')).toMatchObject({ set: 'redis', container: 'redis', count: 3 })
  expect(layoutOf(objects, 'sentinel')).toMatchObject({ container: 'sentinel', count: 3 })
})

test('so are those that share their pods', () => {
  const place = { set: 'redis-node', domain: 'redis-headless', count: 3 }
  expect(layoutOf([shared], 'redis')).toEqual({ ...place, container: 'redis' })
  expect(layoutOf([shared], 'sentinel')).toEqual({ ...place, container: 'sentinel' })
})

test('manifests without sentinels are refused with a sentence', () => {
  const alone = structuredClone(shared)
  alone.spec?.template.spec?.containers.pop()
  expect(() => layoutOf([alone], 'sentinel')).toThrow(/no sentinel: no StatefulSet .* port 26379/)
})
