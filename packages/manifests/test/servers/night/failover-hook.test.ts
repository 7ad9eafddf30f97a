import { appendFileSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { ScriptedCluster } from '../scripted-cluster.js'
import type { ScriptedPod } from '../scripted-pod.js'

const PATIENTLY = { timeout: 60_000 }

test("the pods' hook works after a password rotation, beside the user's script", { timeout: 180_000 }, async () => {
  await using cluster = await ScriptedCluster.prepare({ 'down-after-ms': '5000' }, 'first')
  const script = join(cluster.config, 'notify')
  writeFileSync(script, '#!/bin/sh\necho "$1" >>"$0.log"\n', { mode: 0o755 })
  appendFileSync(join(cluster.config, 'sentinel.conf'), `sentinel notification-script %MASTER% ${script}\n`)
  for (const pod of cluster.pods) pod.start()
  await cluster.healthy()

  cluster.setPassword('the "second" \\ one')
  for (const pod of cluster.pods) await expect.poll(() => pod.output(), PATIENTLY).toMatch(/(using the new .*){2}/s)
  for (const pod of cluster.pods) await pod.ask('ACL', 'SETUSER', 'default', '<first')
  await cluster.healthy()

  const leader = cluster.sentinels[0] as ScriptedPod
  await expect.poll(() => leader.ask('SENTINEL', 'FAILOVER', 'mymaster'), PATIENTLY).toBe('OK')
  await expect.poll(() => leader.output(), PATIENTLY).toMatch(/hook for mymaster: (repointed|disconnected)/)
  await expect.poll(() => readFileSync(`${script}.log`, 'utf8'), PATIENTLY).toContain('+switch-master')
  await cluster.healthy()
  expect(leader.output()).not.toContain('-script-error')
})
