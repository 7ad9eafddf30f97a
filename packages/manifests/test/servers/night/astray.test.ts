import { expect, test } from 'vitest'
import { freePorts } from '../../../../e2e/src/clusters/local/ports.js'
import { ScriptedCluster } from '../scripted-cluster.js'
import type { ScriptedPod } from '../scripted-pod.js'

test('a replica that follows a server which is gone, and that no sentinel remembers, comes back', async () => {
  await using cluster = await ScriptedCluster.prepare()
  for (const pod of cluster.pods) pod.start()
  const master = await cluster.healthy()
  const astray = cluster.nodes.find((node) => node !== master) as ScriptedPod
  const [nowhere] = (await freePorts('127.0.0.1', 1)) as [number]
  await astray.ask('REPLICAOF', '127.0.0.1', nowhere)
  for (const sentinel of cluster.sentinels) await sentinel.ask('SENTINEL', 'RESET', 'mymaster')
  expect(await cluster.healthy()).toBe(master)
  expect(astray.output()).toContain(`reports 127.0.0.1:${master.port} as master: switching to it`)
})
