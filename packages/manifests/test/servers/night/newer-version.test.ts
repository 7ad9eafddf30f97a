import { chmodSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { until } from '../../../../e2e/src/base/wait.js'
import { findRedisServer } from '../../../../e2e/src/clusters/local/binary.js'
import { ScriptedCluster } from '../scripted-cluster.js'
import type { ScriptedPod } from '../scripted-pod.js'

/**
 * A folder with a redis-server that is of a newer version, as far as its copies say: the number in their first line is written in
 * octal digits, and so is higher.
 */
const newerServer = (folder: string): string => {
  const program = readFileSync(findRedisServer(undefined, process.env))
  const format = program.indexOf('REDIS%04d')
  expect(format).toBeGreaterThan(0)
  program.write('REDIS%04o', format)
  const bin = join(folder, 'newer')
  mkdirSync(bin, { recursive: true })
  writeFileSync(join(bin, 'redis-server'), program)
  chmodSync(join(bin, 'redis-server'), 0o755)
  return bin
}

test('a master of a newer version: the replica that cannot read its copy is not promoted', async () => {
  await using cluster = await ScriptedCluster.prepare()
  for (const pod of cluster.pods) pod.start()
  const master = await cluster.healthy()
  await master.ask('SET', 'kept', 'yes')
  const [next, old] = cluster.nodes.filter((node) => node !== master) as [ScriptedPod, ScriptedPod]
  await next.kill()
  next.start({ PATH: `${newerServer(cluster.config)}:${process.env.PATH}` })
  await cluster.healthy()
  expect(await (cluster.sentinels[0] as ScriptedPod).run('switchmaster.sh', 'switchover', next.name)).toMatchObject({
    code: 0,
  })
  expect(await cluster.healthy()).toBe(next)
  await old.kill()
  const mark = old.output().length
  old.start()
  await until(() => old.output(mark).includes('Check whether the master runs a newer version') || undefined, {
    timeoutMs: 20_000,
    what: `${old.name} to have noticed that it cannot read its copy`,
    explain: () => old.output(mark),
  })
  expect(await old.ask('CONFIG', 'GET', 'replica-priority')).toContain('0')
  expect((await old.run('probe.sh', 'ready')).code).toBe(1)
  await next.kill()
  // Its files are of the newer version as well.
  next.loseVolume()
  next.start()
  expect(await cluster.healthy()).toBe(master)
  for (const node of cluster.nodes) expect(await node.ask('GET', 'kept')).toBe('yes')
})
