import { setTimeout as elapse } from 'node:timers/promises'
import { expect } from 'vitest'
import { mergePatch } from '../../../../e2e/src/clusters/kind/api.js'
import { machineOf, moveMaster } from '../../../../e2e/src/clusters/kind/machines.js'
import { rolledOut } from '../../../../e2e/src/clusters/kind/rollout.js'
import type { KindCluster, KindNode } from '../../../../e2e/src/kind.js'
import { test } from '../../../../e2e/test/kind/kind.js'
import { underWriters } from '../hold/under-writers.js'
import { certificatesIn } from './certificates.js'
import { ownKind } from './own-kind.js'

const place = ownKind('lost', { nodes: ['control-plane', 'worker', 'worker', 'worker'].map((role) => ({ role })) })

const NODE = 'kubernetes.io/hostname'
const REQUIRED = 'requiredDuringSchedulingIgnoredDuringExecution'
const SOON = { timeout: 180_000, interval: 2_000 }

/** A stall may also begin after the failover, or after the loss of a replica. */
const OUTAGE_MS = 20_000

const nodesWith = (expression: object) => ({ [REQUIRED]: { nodeSelectorTerms: [{ matchExpressions: [expression] }] } })

const ON_WORKERS = {
  target: { kind: 'StatefulSet' },
  patch: JSON.stringify([
    {
      op: 'add',
      path: '/spec/template/spec/affinity/nodeAffinity',
      value: nodesWith({ key: 'node-role.kubernetes.io/control-plane', operator: 'DoesNotExist' }),
    },
  ]),
}

/** Puts one of the two DNS pods on each of these nodes. */
const placeDns = async ({ namespace: { api } }: KindCluster, nodes: readonly string[]): Promise<void> => {
  const affinity = {
    nodeAffinity: nodesWith({ key: NODE, operator: 'In', values: nodes.toSorted() }),
    podAntiAffinity: { [REQUIRED]: [{ topologyKey: NODE, labelSelector: { matchLabels: { 'k8s-app': 'kube-dns' } } }] },
  }
  const body = { spec: { strategy: { type: 'Recreate', rollingUpdate: null }, template: { spec: { affinity } } } }
  await api.apps.patchNamespacedDeployment({ namespace: 'kube-system', name: 'coredns', body }, mergePatch())
  await expect.poll(() => rolledOut(api, 'kube-system', 'Deployment', 'coredns'), SOON).toMatchObject({ done: true })
}

/** A sentinel that was frozen is in TILT mode for 30 s, and the next loss would be a second fault. */
const recovered = async (cluster: KindCluster): Promise<void> => {
  await cluster.waitHealthy({ timeoutMs: SOON.timeout })
  for (const sentinel of cluster.sentinels)
    await expect.poll(() => cluster.command(sentinel, 'INFO', 'sentinel'), SOON).toContain('sentinel_tilt:0')
  await expect
    .poll(() => cluster.namespace.exec('sentinel-0', ['sh', '/scripts/switchmaster.sh', 'status']), SOON)
    .toMatchObject({ code: 0, stdout: expect.not.stringContaining('WARNING') })
}

/** Prints the downtime as the longest gap. The node returns only after the writes have resumed. */
const lose = async (cluster: KindCluster, server: KindNode): Promise<void> => {
  const isMaster = server === cluster.master
  const other = cluster.nodes.find((node) => node !== server) as KindNode
  await placeDns(cluster, [server, other].map(machineOf))
  await recovered(cluster)
  let restore = async (): Promise<void> => {}
  await underWriters(cluster, {
    scenario: `${machineOf(server)} lost with ${isMaster ? 'the master' : 'a replica'}, a sentinel and a DNS pod`,
    env: { REDIS_SENTINEL_SERVICE_HOST: '', REDIS_URL: 'rediss+sentinel://redis-sentinel?durable=true' },
    expected: { maxLost: 0, executedOnce: true, switches: isMaster ? 1 : 0 },
    doing: async () => {
      restore = await cluster.loseMachine(server)
      await elapse(OUTAGE_MS)
    },
    heal: () => restore(),
  })
}

test('with TLS and after a drain of each worker, durable writes survive the loss of any one, with its DNS pod', {
  timeout: 1_800_000,
}, async ({ start }) => {
  const cluster = await start({
    ...place,
    hint: 'lost',
    overlays: ['tls', 'ha-zones'],
    patches: [ON_WORKERS],
    certificatesFor: certificatesIn('cluster.local'),
  })
  for (const worker of cluster.nodes.map(machineOf)) {
    await cluster.faults.drain(worker)
    await cluster.faults.uncordon(worker)
    await recovered(cluster)
  }
  for (const server of new Set([cluster.master, ...cluster.nodes])) {
    await recovered(cluster)
    await moveMaster(cluster, server.name)
    await cluster.waitHealthy()
    await lose(cluster, server)
  }
  await lose(cluster, cluster.replicas[0] as KindNode)
})
