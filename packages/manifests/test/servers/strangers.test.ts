import { expect, test } from 'vitest'
import { until } from '../../../e2e/src/base/wait.js'
import { BACKWARDS, PRINTABLE } from '../printable.js'
import { ScriptedCluster } from './scripted-cluster.js'
import type { ScriptedPod } from './scripted-pod.js'
import { restarted, waiting } from './waiting.js'

const REFUSED = /WAITING: .*refused by/

test('pods with another password than those that live neither start nor get a master of their own', async () => {
  await using cluster = await ScriptedCluster.prepare()
  for (const pod of cluster.pods) pod.start()
  const master = await cluster.healthy()
  const [replica, other] = cluster.nodes.filter((node) => node !== master) as [ScriptedPod, ScriptedPod]
  await master.ask('SET', 'kept', 'yes')
  await master.ask('WAIT', 2, 5_000)

  // A server without a password cannot take in one beside it: those that live go on without.
  cluster.setPassword('another')
  const strangers = [replica, cluster.sentinels[2] as ScriptedPod]
  for (const pod of strangers) await waiting(pod, await restarted(pod))
  expect(await replica.run('probe.sh', 'ready')).toEqual({ code: 1, output: expect.stringContaining('refused by') })
  expect((await replica.run('probe.sh', 'alive')).code).toBe(0)
  expect(String(await master.ask('ROLE'))).toMatch(/^master/)

  // The master comes back as a stranger: it leaves it to the one that lives, which the sentinels promote.
  await waiting(master, await restarted(master))
  await until(async () => String(await other.ask('ROLE')).startsWith('master') || undefined, {
    timeoutMs: 30_000,
    what: `${other.name} to be promoted`,
  })
  expect(master.output()).toMatch(REFUSED)
  expect(await other.ask('GET', 'kept')).toBe('yes')

  // They look at the Secret as long as they wait.
  cluster.setPassword('')
  expect(await cluster.healthy()).toBe(other)
})

test('a changed password, of all printable characters, is taken in while pods run, and each of them may start again', async () => {
  await using cluster = await ScriptedCluster.prepare({}, `${PRINTABLE}\n`)
  for (const pod of cluster.pods) pod.start()
  // Asked with the newline that a Secret has which was made from a file.
  let master = await cluster.healthy()
  cluster.setPassword(BACKWARDS)
  let written = 0
  // From the highest ordinal down, as StatefulSets do; at night all of them.
  const pods = cluster.pods.toReversed()
  const restarts = process.env.ROUNDS === 'all' ? pods : pods.filter((pod) => pod === master || pod.name.endsWith('-2'))
  for (const pod of restarts) {
    await master.ask('SET', `key-${written++}`, 'kept')
    if (pod === master) expect((await pod.run('prestop.sh')).output).toContain('switched over to')
    await restarted(pod)
    master = await cluster.healthy()
  }
  expect(await master.ask('DBSIZE')).toBe(written)
})
