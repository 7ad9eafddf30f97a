import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { type Certificates, makeCertificates } from '../../../../e2e/src/clusters/certificates.js'
import { ScriptedCluster } from '../scripted-cluster.js'
import type { ScriptedPod } from '../scripted-pod.js'
import { restarted, waiting } from '../waiting.js'

describe('pods that do not understand those that live', () => {
  let cluster: ScriptedCluster
  let master: ScriptedPod
  let folder: string
  let known: Certificates

  beforeAll(async () => {
    folder = mkdtempSync(join(tmpdir(), 'switchmaster-strangers-'))
    cluster = await ScriptedCluster.prepare()
    known = await makeCertificates(join(folder, 'known'))
    cluster.setCertificates(known)
    for (const pod of cluster.pods) pod.start()
    master = await cluster.healthy()
    await master.ask('SET', 'kept', 'yes')
    await master.ask('WAIT', 2, 5_000)
  })
  afterAll(async () => {
    await cluster?.[Symbol.asyncDispose]()
    rmSync(folder, { recursive: true, force: true })
  })

  /** What may differ; each changes it for pods that start from now on, and returns what undoes that. */
  const causes = {
    'certificates of another authority': async () => {
      cluster.setCertificates(await makeCertificates(join(folder, 'another')))
      return () => cluster.setCertificates(known)
    },
    'a password': () => {
      cluster.setPassword('for strangers')
      return () => cluster.setPassword('')
    },
    'other ports': () => cluster.moveServices(),
  }

  test.each(Object.entries(causes))(
    '%s: they wait, a majority of the sentinels too, and the master stays',
    async (_, begin) => {
      const [replica] = cluster.nodes.filter((node) => node !== master) as [ScriptedPod]
      const undo = await begin()
      const strangers = [replica, ...cluster.sentinels.slice(1)]
      for (const pod of strangers) await waiting(pod, await restarted(pod))
      expect((await replica.run('probe.sh', 'ready')).code).toBe(1)
      expect(await master.ask('SET', 'kept', 'on')).toBe('OK')
      undo()
      for (const pod of strangers) await restarted(pod)
      expect(await cluster.healthy()).toBe(master)
      expect(await replica.ask('GET', 'kept')).toBe('on')
    },
  )
})
