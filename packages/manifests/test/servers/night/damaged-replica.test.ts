import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { ScriptedCluster } from '../scripted-cluster.js'
import type { ScriptedPod } from '../scripted-pod.js'
import { damage, startTwice } from './damaged-files.js'

test('a replica whose data no server can load puts it aside and copies everything from the master', async () => {
  await using cluster = await ScriptedCluster.prepare()
  for (const pod of cluster.pods) pod.start()
  const master = await cluster.healthy()
  await master.ask('SET', 'kept', 'yes')
  const [replica] = cluster.nodes.filter((node) => node !== master) as [ScriptedPod]
  await replica.kill()
  damage(replica)
  await startTwice(replica)
  expect(await cluster.healthy()).toBe(master)
  expect(replica.output()).toMatch(/DAMAGED: the data files of this pod cannot be loaded: .+\n[\s\S]*were moved to /)
  expect(existsSync(join(replica.data, 'damaged/appendonlydir'))).toBe(true)
  expect(await replica.ask('GET', 'kept')).toBe('yes')
})
