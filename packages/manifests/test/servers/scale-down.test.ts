import { expect, test } from 'vitest'
import { until } from '../../../e2e/src/base/wait.js'
import { ScriptedCluster } from './scripted-cluster.js'
import type { ScriptedPod } from './scripted-pod.js'

const started = async () => {
  const cluster = await ScriptedCluster.prepare()
  for (const pod of cluster.pods) pod.start()
  const master = await cluster.healthy()
  const [first, second] = cluster.nodes.filter((node) => node !== master) as [ScriptedPod, ScriptedPod]
  return Object.assign(cluster, { old: master, first, second })
}

const replicasOf = async (sentinel: ScriptedPod) =>
  (await sentinel.ask('SENTINEL', 'REPLICAS', 'mymaster')) as string[][]

const seenByAll = ({ sentinels }: ScriptedCluster, text: string) =>
  until(
    async () =>
      (await Promise.all(sentinels.map(replicasOf))).every((list) => String(list).includes(text)) || undefined,
    {
      timeoutMs: 15_000,
      what: `the sentinels to list ${text}`,
    },
  )

test('a master that ends together with the preferred replica hands over to the other, once', async () => {
  await using cluster = await started()
  const { old, first: leaving, second: staying, sentinels } = cluster
  await leaving.ask('CONFIG', 'SET', 'replica-priority', 50)
  await seenByAll(cluster, 'slave-priority,50')
  await old.ask('SET', 'kept', 'yes')
  await Promise.all([old.terminate(), leaving.terminate()])
  expect([await staying.info('role'), await staying.ask('GET', 'kept')]).toEqual(['master', 'yes'])
  const selections = sentinels.flatMap((sentinel) => sentinel.output().match(/\+selected-slave slave \S+/g) ?? [])
  expect(selections).toEqual([`+selected-slave slave 127.0.0.1:${staying.port}`])
})

test('a master hands over beside a replica that has just fallen silent', async () => {
  await using cluster = await started()
  using _silent = cluster.first.stop()
  expect((await cluster.old.run('prestop.sh')).output).toContain(`switched over to 127.0.0.1:${cluster.second.port}`)
})
