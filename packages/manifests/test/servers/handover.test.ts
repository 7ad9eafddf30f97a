import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { until } from '../../../e2e/src/base/wait.js'
import { ScriptedCluster } from './scripted-cluster.js'
import type { ScriptedPod } from './scripted-pod.js'
import { logged } from './waiting.js'

const PASSWORD = 'secret'

let cluster: ScriptedCluster
let master: ScriptedPod
let replica: ScriptedPod
let sentinel: ScriptedPod
beforeAll(async () => {
  cluster = await ScriptedCluster.prepare({}, PASSWORD)
  for (const pod of cluster.pods) pod.start()
  master = await cluster.healthy()
  replica = cluster.nodes.find((node) => node !== master) as ScriptedPod
  sentinel = cluster.sentinels[0] as ScriptedPod
})
afterAll(() => cluster?.[Symbol.asyncDispose]())

const expectRefusal = async (reason: string): Promise<void> => {
  const outcome = await sentinel.run('switchmaster.sh', 'switchover')
  expect(outcome).toEqual({ code: 1, output: expect.stringContaining(reason) })
  expect(String(await master.ask('INFO', 'commandstats'))).not.toContain('cmdstat_client|pause')
  expect(await cluster.master()).toBe(master)
}

test.each([
  ['would be a writable replica', 'CONFIG SET replica-read-only', 'no', 'yes', 'set replica-read-only yes'],
  ['has no masterauth', 'CONFIG SET masterauth', '', PASSWORD, 'rejects its masterauth'],
  ['forbids REPLICAOF', 'ACL SETUSER default', '-replicaof', '+@all', 'REPLICAOF is renamed or forbidden'],
])('a switchover is refused before the pause if the master %s', async (_, words, bad, good, reason) => {
  const [command = '', ...args] = words.split(' ')
  await master.ask(command, ...args, bad)
  await expectRefusal(reason).finally(() => master.ask(command, ...args, good))
})

test('a switchover is refused before the pause if a hidden replica could be promoted', async () => {
  await replica.ask('CONFIG', 'SET', 'replica-announced', 'no')
  const lists = () => Promise.all(cluster.sentinels.map((one) => one.ask('SENTINEL', 'REPLICAS', 'mymaster')))
  await until(async () => (await lists()).every((list) => (list as unknown[]).length === 1) || undefined, {
    timeoutMs: 15_000,
    what: 'the sentinels to hide the replica',
  })
  await expectRefusal('replica-announced no')
  // It stays hidden: with priority 0 it does not keep the next test's switchover from starting.
  await replica.ask('CONFIG', 'SET', 'replica-priority', '0')
})

test('a master at maxmemory hands over with all its data', async () => {
  await master.ask('SET', 'kept', 'yes')
  await master.ask('CONFIG', 'SET', 'maxmemory', '1')
  await expect(master.ask('SET', 'more', 'no')).rejects.toThrow('OOM')
  expect((await master.preStop()).output).toContain('switched over to')
  await master.askAfterFailover('CONFIG', 'SET', 'maxmemory', '0')
  master = await cluster.master()
  expect(await master.ask('GET', 'kept')).toBe('yes')
})

test('the switch redis-pods changes min-replicas-to-write without a restart', async () => {
  for (const [pods, expected] of [
    ['1', '0'],
    ['3', '1'],
  ] as const) {
    writeFileSync(join(cluster.config, 'redis-pods'), pods)
    await logged(master, `the cluster now has ${pods} redis pods`)
    expect(await master.ask('CONFIG', 'GET', 'min-replicas-to-write')).toEqual(['min-replicas-to-write', expected])
  }
})

test('a master that cannot hand over rejects writes, even with min-replicas-max-lag 0', async () => {
  await master.ask('CONFIG', 'SET', 'min-replicas-max-lag', '0')
  writeFileSync(join(cluster.config, 'hibernate'), 'true')
  await master.run('prestop.sh')
  await expect(master.ask('SET', 'too', 'late')).rejects.toThrow('NOREPLICAS')
})
