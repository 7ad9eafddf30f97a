import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as elapse } from 'node:timers/promises'
import { expect, onTestFinished, test } from 'vitest'
import { makeCertificates } from '../../../../e2e/src/clusters/certificates.js'
import { ScriptedCluster } from '../scripted-cluster.js'
import type { ScriptedPod } from '../scripted-pod.js'
import { logged, restarted, slow } from '../waiting.js'

/** No sentinel fails over while pods are stopped, and a silent minority is waited for briefly. */
const SETTINGS = { 'down-after-ms': '60000', 'await-seconds': '4' }

/** Longer than `await-seconds` and a few rounds of questions. */
const PATIENCE_MS = 9_000

type Three = [ScriptedPod, ScriptedPod, ScriptedPod]

const started = async (cluster: ScriptedCluster): Promise<Three> => {
  for (const pod of cluster.pods) pod.start()
  const master = await cluster.healthy()
  await master.ask('SET', 'kept', 'yes')
  await master.ask('WAIT', 2, 5_000)
  return [master, ...cluster.nodes.filter((node) => node !== master)] as Three
}

test('a master that restarts with the wrong password waits while its replicas are slow, refused or not', async () => {
  await using cluster = await ScriptedCluster.prepare({ ...SETTINGS, 'yield-seconds': '2' })
  const [master, ...replicas] = await started(cluster)
  let mark: number
  {
    using _replicas = slow(replicas)
    writeFileSync(join(cluster.auth, 'password'), 'wrong')
    mark = await restarted(master)
    await logged(master, 'no running pod has accepted', mark)
    await elapse(PATIENCE_MS)
  }
  await logged(master, 'refused by', mark)
  using _replicas = slow(replicas)
  await elapse(PATIENCE_MS)
  expect(master.output(mark)).not.toContain('starting as')
})

test('a new password is not used while most peers are slow, and is used while one is lost', async () => {
  await using cluster = await ScriptedCluster.prepare(SETTINGS, 'old')
  const [master, back, lost] = await started(cluster)
  using _lost = slow([lost])
  {
    using _back = slow([back])
    cluster.setPassword('new')
    await elapse(20_000)
    expect(master.output()).not.toContain('using the new password')
  }
  await logged(master, 'using the new password', 0, 45_000)
})

test('a new certificate is not used while most peers are slow, and is used while one is lost', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'switchmaster-slow-peers-'))
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }))
  const [first, second] = [await makeCertificates(join(folder, '1')), await makeCertificates(join(folder, '2'))]
  const caFile = join(folder, 'both.crt')
  writeFileSync(caFile, [first, second].map((one) => readFileSync(one.caFile, 'utf8')).join(''))
  await using cluster = await ScriptedCluster.prepare(SETTINGS)
  cluster.setCertificates(first)
  const [master, back, lost] = await started(cluster)
  using _lost = slow([lost, cluster.sentinels[2] as ScriptedPod])
  {
    using _back = slow([back])
    cluster.setCertificates({ ...first, caFile })
    await logged(master, 'keeping the current certificate')
    await elapse(PATIENCE_MS)
    expect(master.output()).not.toContain('using the new certificate')
  }
  await logged(master, 'using the new certificate')
})

test('a cold start with a new password does not hang while one node is lost', async () => {
  await using cluster = await ScriptedCluster.prepare({ ...SETTINGS, 'yield-seconds': '2' })
  const [master, replica, lost] = await started(cluster)
  const [first, second, lostSentinel] = cluster.sentinels as Three
  using _lost = slow([lost, lostSentinel])
  const survivors = [master, replica, first, second]
  await Promise.all(survivors.map((pod) => pod.kill()))
  cluster.setPassword('new')
  const marks = await Promise.all(survivors.map(restarted))
  await logged(master, 'starting as master', marks[0], 60_000)
  await logged(replica, 'in sync', marks[1])
  expect(await replica.ask('GET', 'kept')).toBe('yes')
})

test('adopt and the preStop hooks do not take a slow local server for one that is gone or idle', async () => {
  await using cluster = await ScriptedCluster.prepare(SETTINGS)
  const [master, replica] = await started(cluster)
  const [, handover] = await Promise.all([master.freeze(1_800), master.preStop()])
  expect(handover.output).toContain('switched over to')

  using _replica = slow([replica])
  await replica.run('switchmaster.sh', 'fence')
  expect((await replica.run('switchmaster.sh', 'adopt')).output).toContain('Redis is still running')

  const [sentinel] = cluster.sentinels as Three
  let hook: Promise<unknown>
  {
    using _sentinel = slow([sentinel])
    hook = sentinel.run('sentinel-prestop.sh')
    expect(await Promise.race([hook, elapse(PATIENCE_MS, 'still waiting')])).toBe('still waiting')
  }
  await hook
})
