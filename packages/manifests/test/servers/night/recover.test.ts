import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { switchmaster } from '../../../../client/test/servers/cli/switchmaster.js'
import { ScriptedCluster } from '../scripted-cluster.js'
import type { ScriptedPod } from '../scripted-pod.js'

const SLOW = { timeout: 180_000 }
const SOON = { timeout: 40_000 }

type Three = readonly [ScriptedPod, ScriptedPod, ScriptedPod]

const recover = (cluster: ScriptedCluster, ...flags: string[]) =>
  switchmaster(
    { ...cluster.env, REDIS_PASSWORD: 'secret', REDIS_SENTINEL_PASSWORD: 'secret' },
    'recover',
    '--timeout',
    '9s',
    ...flags,
  )

const shows = (cluster: ScriptedCluster, { port }: ScriptedPod, what: string) =>
  expect
    .poll(async () => (await recover(cluster)).stdout, SOON)
    .toMatch(new RegExp(`:${port} +${what}.*--accept-data-loss`, 's'))

/** Starts all pods, and returns the data pods with the master first. Each has the key `kept`. */
const fill = async (cluster: ScriptedCluster): Promise<Three> => {
  for (const pod of cluster.pods) pod.start()
  const master = await cluster.healthy()
  await master.ask('SET', 'kept', 1)
  await master.ask('WAIT', 2, 5000)
  return [master, ...cluster.nodes.filter((pod) => pod !== master)] as unknown as Three
}

const killAll = (pods: readonly ScriptedPod[]) => Promise.all(pods.map((pod) => pod.kill()))

test.for([
  ['kept running', 'running'],
  ['has restarted', 'waiting'],
] as const)('recover promotes the last pod if it %s, and pods with new volumes join it', SLOW, async ([, state]) => {
  await using cluster = await ScriptedCluster.prepare({}, 'secret')
  const [master, replica, survivor] = await fill(cluster)
  const lost = [...cluster.sentinels.slice(0, 2), replica, master]
  await killAll(state === 'waiting' ? [...lost, survivor] : lost)
  if (state === 'waiting') survivor.start()
  await shows(cluster, survivor, `${state} +complete`)

  expect(await recover(cluster, '--accept-data-loss')).toMatchObject({ exitCode: 0 })
  await survivor.checked()
  expect(await survivor.info('role')).toBe('master')
  for (const pod of lost) {
    pod.loseVolume()
    pod.start()
  }
  expect(await cluster.healthy()).toBe(survivor)
  expect(await survivor.ask('SET', 'new', 1)).toBe('OK')
  expect(await replica.ask('GET', 'kept')).toBe('1')
})

test('an empty pod follows the recovered one, and a returning pod keeps its files aside', SLOW, async () => {
  await using cluster = await ScriptedCluster.prepare({}, 'secret')
  const [master, emptied, outdated] = await fill(cluster)
  await outdated.kill()
  await master.ask('SET', 'lost', 1)
  const lost = [...cluster.sentinels.slice(0, 2), master]
  await killAll([...lost, emptied])
  emptied.loseVolume()
  for (const pod of [emptied, outdated]) pod.start()
  await shows(cluster, emptied, 'waiting +empty')
  await shows(cluster, outdated, 'waiting +complete')

  expect(await recover(cluster, '--accept-data-loss')).toMatchObject({ exitCode: 0 })
  await expect.poll(() => outdated.ask('SET', 'new', 1), SOON).toBe('OK')

  for (const pod of lost) pod.start()
  expect(await cluster.healthy()).toBe(outdated)
  expect(await master.ask('MGET', 'kept', 'lost', 'new')).toEqual(['1', null, '1'])
  expect(existsSync(join(master.data, 'superseded'))).toBe(true)
})
