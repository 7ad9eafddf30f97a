import { setTimeout as elapse } from 'node:timers/promises'
import { expect } from 'vitest'
import { figuresOf } from '../../../../e2e/src/checks/writers/judge.js'
import { switchesOf } from '../../../../e2e/src/clusters/master.js'
import { published } from '../../../../e2e/src/kind.js'
import { readFinalState } from '../../../../e2e/src/workloads/writers/final-state.js'
import { test } from '../../../../e2e/test/kind/kind.js'

const MINUTES = Number(process.env.MINUTES || 10)

/** Keeps two processors of a node as busy as whoever has asked for some leaves them. */
const busy = (nodeName: string) => ({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name: `busy-on-${nodeName}` },
  spec: {
    nodeName,
    terminationGracePeriodSeconds: 0,
    securityContext: { runAsNonRoot: true, runAsUser: 1000, seccompProfile: { type: 'RuntimeDefault' } },
    containers: [
      {
        name: 'busy',
        image: 'redis:8.0',
        imagePullPolicy: 'IfNotPresent',
        command: ['sh', '-c', 'while :; do :; done & while :; do :; done'],
        securityContext: { allowPrivilegeEscalation: false, capabilities: { drop: ['ALL'] } },
      },
    ],
  },
})

test(`no master is replaced without a reason, in ${MINUTES} minutes on busy nodes`, {
  timeout: (MINUTES + 5) * 60_000,
}, async ({ start }) => {
  const cluster = await start({ hint: 'busy' })
  const client = await cluster.client()
  const writers = await client.write({ restMs: 100 })
  await writers.acknowledge(100)
  const { items } = await cluster.namespace.api.core.listNode()
  const burden = items.map(({ metadata }) => busy(metadata?.name ?? ''))
  await cluster.namespace.apply(...burden)
  await elapse(MINUTES * 60_000)
  console.log(`a server was called down ${cluster.events.all.filter(published('+sdown')).length} times`)
  expect(switchesOf(cluster.events.all)).toEqual([])
  // An hour's writes take their time to be read back.
  await cluster.namespace.kubectl('delete', 'pod', ...burden.map(({ metadata }) => metadata.name))
  const history = await writers.stop()
  const final = await readFinalState(cluster, writers.key)
  const { acknowledged, lost, longestGapMs } = figuresOf({ history, final, events: cluster.events.all })
  console.log(`${acknowledged} writes acknowledged, the longest wait was ${longestGapMs} ms`)
  expect(lost).toBe(0)
})
