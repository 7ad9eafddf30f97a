import { execFile } from 'node:child_process'
import { fileURLToPath } from 'node:url'
import { promisify } from 'node:util'
import { expect, test } from 'vitest'
import { until } from '../../../e2e/src/base/wait.js'
import { ScriptedCluster } from './scripted-cluster.js'
import type { ScriptedPod } from './scripted-pod.js'
import { logged } from './waiting.js'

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

test("the chart's Job lets the last pod write before it sees the switch, until a replica returns", async () => {
  await using cluster = await started()
  const { old: master, first, second } = cluster
  const script = fileURLToPath(new URL('../../chart-source/files/scale-to-one.sh', import.meta.url))
  const env = { PATH: process.env.PATH, HOST: master.host, PORT: String(master.port), AUTH_DIR: cluster.config }
  const runJob = (pods: string) => promisify(execFile)('sh', [script], { env: { ...env, REDIS_PODS: pods } })
  const required = async () => ((await master.ask('CONFIG', 'GET', 'min-replicas-to-write')) as string[])[1]

  await Promise.all([first.terminate(), second.terminate()])
  await runJob('')
  await expect(master.ask('SET', 'alone', 'yes')).rejects.toThrow('NOREPLICAS')
  await runJob('1')
  expect(await master.ask('SET', 'alone', 'yes')).toBe('OK')

  // The release is rolled back before the kubelet has refreshed the switch.
  await logged(master, 'accepts writes without a replica')
  first.start()
  await expect.poll(required, { timeout: 30_000 }).toBe('1')
})
