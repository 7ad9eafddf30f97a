import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as elapse } from 'node:timers/promises'
import { expect, test } from 'vitest'
import { until } from '../../../../e2e/src/base/wait.js'
import { certify, makeCertificates, shorten } from '../../../../e2e/src/clusters/certificates.js'
import { ScriptedCluster } from '../scripted-cluster.js'
import { tended } from './tended.js'

/** From its making on: the cluster has to be whole by then. */
const VALID_S = 40

test('a certificate that expires is replaced in the Secret: all pods take it, and the master goes on', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'switchmaster-expired-'))
  await using cluster = await ScriptedCluster.prepare()
  try {
    const short = await makeCertificates(folder)
    await certify(folder, 'renewed', '127.0.0.1')
    const renewed = { ...short, certFile: join(folder, 'renewed.crt'), keyFile: join(folder, 'renewed.key') }
    await shorten(folder, VALID_S)
    const expiry = elapse(VALID_S * 1_000 + 2_000)
    cluster.setCertificates(short)
    for (const pod of cluster.pods) pod.start()
    const master = await cluster.healthy()
    await master.ask('SET', 'kept', 'yes')
    using _kubelet = tended(cluster.pods)
    await expiry
    const marks = cluster.pods.map((pod) => pod.output().length)
    cluster.setCertificates(renewed)
    const taken = () =>
      cluster.nodes.every((node, index) => node.output(marks[index]).includes('using the new certificate')) || undefined
    await until(taken, { timeoutMs: 60_000, what: 'every redis pod to use the new certificate' })
    expect(await cluster.healthy(60_000)).toBe(master)
    expect(await master.ask('GET', 'kept')).toBe('yes')
  } finally {
    rmSync(folder, { recursive: true, force: true })
  }
})
