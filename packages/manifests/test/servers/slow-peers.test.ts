import { appendFileSync, cpSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as elapse } from 'node:timers/promises'
import { expect, onTestFinished, test } from 'vitest'
import { makeCertificates } from '../../../e2e/src/clusters/certificates.js'
import { SCRIPTS, ScriptedCluster } from './scripted-cluster.js'
import type { ScriptedPod } from './scripted-pod.js'
import { logged, restarted, slow } from './waiting.js'

/** Longer than one round of questions in which every peer times out, and the pause after it. */
const ROUND_MS = 3_000

/** Pods that were stopped a moment ago may miss the one second that `status` gives them. */
const STATUS = { timeout: 20_000 }

/** Each returns what puts the right or the wrong ones into the Secret. */
const CREDENTIALS = {
  password: async (cluster: ScriptedCluster) => (isRight: boolean) => cluster.setPassword(isRight ? '' : 'wrong'),
  CA: async (cluster: ScriptedCluster, folder: string) => {
    const [right, wrong] = [
      await makeCertificates(join(folder, 'right')),
      await makeCertificates(join(folder, 'wrong')),
    ]
    return (isRight: boolean) => cluster.setCertificates(isRight ? right : wrong)
  },
}

/** TLS costs several times the CPU time, so it runs at night. */
const KINDS = process.env.ROUNDS === 'all' ? (['password', 'CA'] as const) : (['password'] as const)

test.each(KINDS)('a sentinel with the wrong %s waits beside slow peers, and one that did start heals', async (kind) => {
  const folder = mkdtempSync(join(tmpdir(), 'switchmaster-slow-peers-'))
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }))
  // No sentinel fails over while the others are stopped.
  await using cluster = await ScriptedCluster.prepare({ 'down-after-ms': '60000' })
  const mount = await CREDENTIALS[kind](cluster, folder)
  mount(true)
  for (const pod of cluster.pods) pod.start()
  await cluster.healthy()
  const [witness, , stranger] = cluster.sentinels as [ScriptedPod, ScriptedPod, ScriptedPod]
  const peers = cluster.pods.filter((pod) => pod !== stranger)

  let mark: number
  {
    using _peers = slow(peers)
    mount(false)
    mark = await restarted(stranger)
    await logged(stranger, 'no running pod has accepted', mark)
  }
  await logged(stranger, 'refused by', mark)
  {
    using _peers = slow(peers)
    await elapse(ROUND_MS)
  }
  expect(stranger.output(mark)).not.toContain('starting from saved state')

  // Earlier versions let such a sentinel start: here, a copy of the scripts without the guard does.
  const unguarded = join(folder, 'scripts')
  cpSync(SCRIPTS, unguarded, { recursive: true })
  appendFileSync(join(unguarded, 'credentials.sh'), 'sentinel_is_admitted() { :; }\n')
  await stranger.kill()
  mark = stranger.output().length
  stranger.start({ SCRIPTS: unguarded })
  await logged(stranger, '+monitor', mark)
  await expect
    .poll(() => witness.run('switchmaster.sh', 'status'), STATUS)
    .toEqual({ code: 1, output: expect.stringContaining('PROBLEM: sentinel-0 is refused by sentinel-2') })

  mount(true)
  await logged(stranger, 'restarting: the redis pods refuse', mark, 40_000)
  await stranger.ended()
  await logged(stranger, '+monitor', await restarted(stranger))
  await expect
    .poll(async () => (await stranger.run('switchmaster.sh', 'status')).output, STATUS)
    .toMatch(/^sentinel sentinel-0 names /m)
})
