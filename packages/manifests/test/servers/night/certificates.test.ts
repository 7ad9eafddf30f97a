import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { until } from '../../../../e2e/src/base/wait.js'
import { makeCertificates } from '../../../../e2e/src/clusters/certificates.js'
import { ScriptedCluster } from '../scripted-cluster.js'
import type { ScriptedPod } from '../scripted-pod.js'
import { tended } from './tended.js'

/** Waits until every pod has written this since its mark. */
const allSay = (pods: readonly ScriptedPod[], marks: readonly number[], text: string): Promise<true> =>
  until(() => pods.every((pod, index) => pod.output(marks[index]).includes(text)) || undefined, {
    timeoutMs: 60_000,
    what: `every pod to say "${text}"`,
    explain: () => pods.map((pod, index) => `${pod.name}: ${pod.output(marks[index])}`).join('\n'),
  })

test('another authority in three steps: redis never restarts, sentinels do one by one, and a step that is too long is not taken', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'switchmaster-certificates-'))
  await using cluster = await ScriptedCluster.prepare({ 'turn-seconds': '4' })
  try {
    const [before, after] = [await makeCertificates(join(folder, '1')), await makeCertificates(join(folder, '2'))]
    const both = join(folder, 'both.crt')
    writeFileSync(both, [before, after].map(({ caFile }) => readFileSync(caFile, 'utf8')).join(''))
    cluster.setCertificates(before)
    for (const pod of cluster.pods) pod.start()
    const master = await cluster.healthy()
    using _kubelet = tended(cluster.sentinels)
    const started = await master.ask('INFO', 'server')

    const marks = () => cluster.pods.map((pod) => pod.output().length)
    const first = marks()
    cluster.setCertificates(after)
    await allSay(cluster.pods, first, 'keeping the current certificate')

    for (const step of [{ ...before, caFile: both }, { ...after, caFile: both }, after]) {
      const [nodes, sentinels] = [marks().slice(0, 3), marks().slice(3)]
      cluster.setCertificates(step)
      await allSay(cluster.nodes, nodes, 'using the new certificate')
      await allSay(cluster.sentinels, sentinels, 'starting from saved state')
      expect(await cluster.healthy()).toBe(master)
    }
    const runId = (info: unknown): string | undefined => /run_id:(\w+)/.exec(String(info))?.[1]
    expect(runId(await master.ask('INFO', 'server'))).toBe(runId(started))
  } finally {
    rmSync(folder, { recursive: true, force: true })
  }
})
