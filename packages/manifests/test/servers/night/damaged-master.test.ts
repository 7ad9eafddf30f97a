import { expect, test } from 'vitest'
import { ScriptedCluster } from '../scripted-cluster.js'
import { damage, startTwice } from './damaged-files.js'

test('a master that cannot load its data after an outage hands over first, and copies it then', async () => {
  // A master that ended last is waited for; here it is there, and cannot serve.
  await using cluster = await ScriptedCluster.prepare({ 'await-seconds': '2' })
  for (const pod of cluster.pods) pod.start()
  const master = await cluster.healthy()
  await master.ask('SET', 'kept', 'yes')
  await master.ask('WAIT', 2, 5_000)
  await Promise.all(cluster.nodes.map((node) => node.kill()))
  damage(master)
  for (const node of cluster.nodes) if (node !== master) node.start()
  await startTwice(master)
  expect(await cluster.healthy()).not.toBe(master)
  expect(master.output()).toContain('DAMAGED')
  for (const node of cluster.nodes) expect(await node.ask('GET', 'kept')).toBe('yes')
})
