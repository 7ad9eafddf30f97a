import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { openLink } from '../../../e2e/src/clusters/link.js'
import { ScriptedCluster } from './scripted-cluster.js'
import type { ScriptedPod } from './scripted-pod.js'
import { logged, restarted } from './waiting.js'

const PASSWORD = 'a "b" \\n $c #d'

const askAs = async ({ host, port }: ScriptedPod, username: string, password: string, line: string) => {
  const link = await openLink({ host, port, username, password })
  return link.call(...(line.split(' ') as [string])).finally(() => link.disconnect())
}

test('pods wait while a password is empty, and their users follow the Secret', async () => {
  const users = 'redis billing ~billing:*\nsentinel billing\nredis own'
  await using cluster = await ScriptedCluster.prepare({ auth: 'all', users, 'redis.conf': 'user own on >own +ping' })
  const setKey = (key: string, value: string) => writeFileSync(join(cluster.auth, `${key}-password`), value)
  const [node, sentinel] = [cluster.nodes[2], cluster.sentinels[2]] as [ScriptedPod, ScriptedPod]
  for (const key of ['program', 'listener', 'own']) setKey(key, PASSWORD)
  for (const pod of cluster.pods) pod.start()
  for (const pod of cluster.pods) await logged(pod, 'WAITING: the key password of the Secret redis-auth is empty')
  await expect(node.ask('PING')).rejects.toThrow()

  cluster.setPassword('admin')
  await cluster.healthy()
  expect(await askAs(node, 'program', PASSWORD, 'GET key')).toBe(null)
  await expect(askAs(node, 'program', PASSWORD, 'PUBLISH __sentinel__:hello x')).rejects.toThrow('NOPERM')
  expect(await askAs(sentinel, 'listener', PASSWORD, 'SENTINEL MASTER mymaster')).toContain('mymaster')
  await expect(askAs(sentinel, 'listener', PASSWORD, 'SENTINEL REMOVE mymaster')).rejects.toThrow('NOPERM')
  expect(await askAs(node, 'own', 'own', 'PING')).toBe('PONG')
  expect(node.output()).toContain("your line 'user own' applies")
  expect(node.output()).toContain('the user billing is disabled until')

  await expect(askAs(node, 'billing', PASSWORD, 'PING')).rejects.toThrow()
  setKey('billing', `${PASSWORD}\n`)
  setKey('program', 'next')
  await logged(node, 'using the new billing-password')
  // A sentinel's first round can come after this change, and logs nothing.
  await expect.poll(() => askAs(sentinel, 'billing', PASSWORD, 'PING'), { timeout: 30_000 }).toBe('PONG')
  await logged(node, 'using the new program-password')
  expect(await askAs(node, 'billing', `${PASSWORD}\n`, 'GET billing:key')).toBe(null)
  await expect(askAs(node, 'billing', PASSWORD, 'GET key')).rejects.toThrow('NOPERM')
  for (const password of [PASSWORD, 'next']) expect(await askAs(node, 'program', password, 'PING')).toBe('PONG')

  await restarted(node)
  await cluster.healthy()
  expect(await askAs(node, 'program', 'next', 'PING')).toBe('PONG')
  await expect(askAs(node, 'program', PASSWORD, 'PING')).rejects.toThrow()
})
