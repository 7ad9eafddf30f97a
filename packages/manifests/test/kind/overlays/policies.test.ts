import { expect } from 'vitest'
import { masterDeleted } from '../../../../e2e/src/clusters/kind/under-writers.js'
import type { KindCluster } from '../../../../e2e/src/kind.js'
import { test } from '../../../../e2e/test/kind/kind.js'
import { withPreloadedExporter } from '../exporter-image.js'
import { underWriters } from '../hold/under-writers.js'
import { enforcePolicies } from './policies/enforce.js'

/** Prints the names of those places where somebody takes a connection. */
const KNOCK = `
const { connect } = require('node:net')
const opens = ([name, host, port]) => new Promise((resolve) => {
  const socket = connect({ host, port, timeout: 2000 }, () => resolve([name]))
  socket.on('timeout', () => resolve([])).on('error', () => resolve([]))
})
Promise.all(JSON.parse(process.argv[1]).map(opens)).then((open) => {
  console.log(JSON.stringify(open.flat()))
  process.exit()
})`

/** What a pod with these labels can open. */
const opened = async (it: KindCluster, name: string, labels: Readonly<Record<string, string>>): Promise<unknown> => {
  const [haproxy] = await it.namespace.pods('app.kubernetes.io/component=haproxy')
  const places = [
    ['redis', it.master.podIp, 6379],
    ['exporter', it.master.podIp, 9121],
    ['sentinel', it.sentinels[0]?.podIp, 26379],
    ['haproxy', haproxy?.status?.podIP, 6379],
  ]
  const pod = await it.client({ name, labels })
  const { stdout } = await pod.exec(['node', '-e', KNOCK, JSON.stringify(places)])
  return JSON.parse(stdout)
}

const STRANGER = { 'redis-client': 'false' }

test('NetworkPolicies that are enforced: the cluster starts and fails over, and lets in whom they name', {
  timeout: 600_000,
}, async ({ start }) => {
  const overlays = ['kind', 'metrics', 'haproxy']
  const cluster = await start({ hint: 'policies', overlays, waitHealthy: false, amend: await withPreloadedExporter() })
  {
    await using _ = await enforcePolicies(cluster.namespace)
    await cluster.waitHealthy({ timeoutMs: 180_000 })
    await cluster.namespace.rolledOut('Deployment', 'redis-haproxy')
    await underWriters(cluster, {
      scenario: 'policies enforced, pod of the master deleted',
      expected: { maxLost: 0, switches: 1 },
      doing: masterDeleted,
    })
    expect(await opened(cluster, 'client', {})).toEqual(['redis', 'sentinel', 'haproxy'])
    expect(await opened(cluster, 'monitoring', { ...STRANGER, 'redis-monitoring': 'true' })).toEqual(['exporter'])
    expect(await opened(cluster, 'stranger', STRANGER)).toEqual([])
  }
  // Nothing else has kept it out.
  expect(await opened(cluster, 'stranger', STRANGER)).toEqual(['redis', 'exporter', 'sentinel', 'haproxy'])
})
