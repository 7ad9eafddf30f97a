import { fileURLToPath } from 'node:url'
import { expect } from 'vitest'
import { output } from '../../../../e2e/src/clusters/kind/run-tool.js'
import { masterDeleted } from '../../../../e2e/src/clusters/kind/under-writers.js'
import { test } from '../../../../e2e/test/kind/kind.js'
import { underWriters } from '../hold/under-writers.js'
import { ownKind } from './own-kind.js'

const RULE = fileURLToPath(new URL('./assigned-user.yaml', import.meta.url))
const USER = '1000660000'

/** Mutating policies are there, and off, as of Kubernetes 1.34. */
const place = ownKind('user', {
  featureGates: { MutatingAdmissionPolicy: true },
  runtimeConfig: { 'admissionregistration.k8s.io/v1beta1': 'true' },
})

test('user-assigned: where admission gives every pod its user and refuses others, the master is deleted and nothing is lost', {
  timeout: 300_000,
}, async ({ start }) => {
  await output('kubectl', ['--kubeconfig', place.kubeconfig, 'apply', '-f', RULE])
  const cluster = await start({ ...place, hint: 'user', overlays: ['kind', 'user-assigned'] })
  for (const { name } of [...cluster.nodes, ...cluster.sentinels])
    expect((await cluster.namespace.exec(name, ['id', '-u'])).stdout.trim()).toBe(USER)
  await underWriters(cluster, {
    scenario: 'user assigned, pod of the master deleted',
    expected: { maxLost: 0, switches: 1 },
    doing: masterDeleted,
  })
})
