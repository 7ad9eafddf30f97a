import { setTimeout as elapse } from 'node:timers/promises'
import { KubeConfig, type KubernetesObject, type V1Container, type V1StatefulSet } from '@kubernetes/client-node'
import { apply } from '@switchmaster/manifests'
import { expect, inject } from 'vitest'
import { openApi } from '../../../../e2e/src/clusters/kind/api.js'
import { openNamespace } from '../../../../e2e/src/clusters/kind/namespace.js'
import { output } from '../../../../e2e/src/clusters/kind/run-tool.js'
import { masterDeleted } from '../../../../e2e/src/clusters/kind/under-writers.js'
import { test } from '../../../../e2e/test/kind/kind.js'
import { underWriters } from '../hold/under-writers.js'
import { loadNodeImage, NODE_IMAGE } from '../node-image.js'

/** A quota that asks for limits, and defaults for who says none, as many namespaces have them. */
const LIMITS = `
apiVersion: v1
kind: LimitRange
metadata: { name: defaults }
spec: { limits: [{ type: Container, default: { cpu: 500m, memory: 256Mi }, defaultRequest: { cpu: 10m } }] }
---
apiVersion: v1
kind: ResourceQuota
metadata: { name: all }
spec: { hard: { pods: "8", limits.cpu: "4", limits.memory: 4Gi, requests.cpu: "2" } }
`

test('a namespace with a quota that asks for limits, and defaults of them', async () => {
  const kubeconfig = inject('kubeconfig')
  const config = new KubeConfig()
  config.loadFromFile(kubeconfig)
  await using space = await openNamespace(openApi(kubeconfig), kubeconfig, { name: 'quota' })
  await space.applyYaml(LIMITS)
  const { master } = await apply(config, { namespace: space.name, overlays: ['kind'] })
  expect(master).toMatch(/:6379$/)
  const used = await space.kubectl('get', 'resourcequota', 'all', '--output', 'jsonpath={.status.used.pods}')
  expect(used).toBe('6')
})

/** Takes the connections of a pod on other ports, and hands them on: what the sidecar of a mesh does. */
const SIDECAR = `const net=require('net')
for (const port of [6379,6380,26379]) net.createServer((inward)=>{
  const outward=net.connect(port,'127.0.0.1')
  inward.on('error',()=>outward.destroy()).on('close',()=>outward.destroy())
  outward.on('error',()=>inward.destroy()).on('close',()=>inward.destroy())
  inward.pipe(outward).pipe(inward)
}).listen(port+10000)`

const MESH = {
  name: 'mesh',
  image: NODE_IMAGE,
  imagePullPolicy: 'IfNotPresent',
  restartPolicy: 'Always',
  command: ['node', '-e', SIDECAR],
  securityContext: { allowPrivilegeEscalation: false, capabilities: { drop: ['ALL'] } },
} satisfies V1Container

/** Puts a native sidecar before every server, through which all Services lead. */
const inMesh = (objects: readonly KubernetesObject[]): KubernetesObject[] =>
  structuredClone(objects as KubernetesObject[]).map((object) => {
    if (object.kind === 'StatefulSet') {
      const { template } = (object as V1StatefulSet).spec ?? {}
      if (template?.spec) template.spec.initContainers = [MESH]
    }
    if (object.kind === 'Service') {
      const { ports = [] } = (object as { spec?: { ports?: { port: number; targetPort?: unknown }[] } }).spec ?? {}
      for (const port of ports) port.targetPort = port.port + 10_000
    }
    return object
  })

test('a mesh: a native sidecar takes every connection, and hangs up where no server listens', async ({ start }) => {
  await loadNodeImage()
  const cluster = await start({ hint: 'mesh', overlays: ['kind'], amend: inMesh })
  await underWriters(cluster, {
    scenario: 'in a mesh, pod of the master deleted',
    expected: { maxLost: 0, switches: 1 },
    doing: masterDeleted,
  })
})

test('one slow node: nobody is taken for dead', async ({ start }) => {
  const cluster = await start({ hint: 'slow', overlays: ['kind'] })
  const slow = cluster.replicas.find(({ kubernetesNode }) => kubernetesNode !== cluster.master.kubernetesNode)
  const machine = slow?.kubernetesNode ?? ''
  const limit = (...args: readonly string[]) => output('docker', ['update', ...args, machine])
  await limit('--cpu-period', '100000', '--cpu-quota', '30000')
  try {
    await underWriters(cluster, {
      scenario: `a node with a third of a processor, for half a minute`,
      expected: { maxLost: 0, switches: 0 },
      doing: () => elapse(30_000),
    })
  } finally {
    await limit('--cpu-quota', '-1')
  }
})
