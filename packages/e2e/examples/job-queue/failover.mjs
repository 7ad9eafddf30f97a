// This is the failover test. It uses no test runner, so that the files for Vitest, Jest and node:test can share it.
import assert from 'node:assert/strict'
import { spawn } from 'node:child_process'
import { createInterface } from 'node:readline'
import { setTimeout as sleep } from 'node:timers/promises'
import { fileURLToPath } from 'node:url'
import { isPromotion, startWriters } from '@switchmaster/e2e'

export const faults = {
  'a planned failover': (cluster) => cluster.failover(),

  'a crash of the master': async (cluster) => {
    const { master, replicas } = cluster
    // Over loopback, replicas are almost never behind. These miss the master's last 200 ms, as on a busy network.
    for (const replica of replicas) await cluster.pause(replica)
    await cluster.command(master, 'CLIENT', 'KILL', 'TYPE', 'replica')
    await sleep(200)
    await cluster.kill(master)
    for (const replica of replicas) await cluster.resume(replica)
  },
}

async function startService(cluster) {
  const child = spawn(process.execPath, [fileURLToPath(new URL('service.mjs', import.meta.url))], {
    // The cluster's variables come after the shell's, so that they override any other Redis address.
    env: { ...process.env, ...cluster.env, LISTEN_ADDRESS: '127.0.0.1', PORT: '0' },
    stdio: ['ignore', 'pipe', 'inherit'],
  })
  const url = await new Promise((resolve, reject) => {
    createInterface(child.stdout).once('line', resolve)
    child.once('exit', (code) => reject(new Error(`The service exited with code ${code}.`)))
  })
  const request = async (method, path) => {
    const response = await fetch(url + path, { method, signal: AbortSignal.timeout(20_000) })
    if (!response.ok) throw new Error(await response.text())
    return response.json()
  }
  return { request, stop: () => child.kill('SIGKILL') }
}

/** Jobs run in order, so all are done when a final one is. The new master is asked, because the old one's data is discarded. */
async function finishedJobs(cluster) {
  const master = await cluster.findMaster()
  await cluster.command(master, 'LPUSH', 'jobs:waiting', 'final')
  for (let attempt = 0; attempt < 300; attempt++) {
    const done = await cluster.command(master, 'LRANGE', 'jobs:done', 0, -1)
    if (done.includes('final')) return done
    await sleep(100)
  }
  assert.fail('The worker did not finish the jobs on the new master.')
}

/** Submits jobs before, during and after a fault, and checks that each was accepted and done once. */
export async function checkJobsSurvive(cluster, fault) {
  const service = await startService(cluster)
  const write = async (id) => void (await service.request('POST', `/jobs/${id}`))
  const writers = startWriters({ write, count: 4, restMs: 20 })
  try {
    await writers.acknowledge(20)
    await fault(cluster)
    await cluster.events.waitFor(isPromotion)
    await writers.acknowledge(40)
    const { ops } = await writers.stop({ drainMs: 20_000 })

    const done = await finishedJobs(cluster)
    const lost = ops.filter(({ id, outcome }) => outcome === 'ok' && !done.includes(id))
    const failed = ops.filter(({ outcome }) => outcome !== 'ok')
    assert.equal(lost.length, 0, `${lost.length} accepted jobs were lost.`)
    assert.equal(done.length, new Set(done).size, 'Some jobs were done twice.')
    assert.equal(failed.length, 0, `${failed.length} requests failed: ${failed[0]?.error}`)
  } finally {
    service.stop()
    await writers.stop()
  }
}
