import { fork } from 'node:child_process'
import { dirname } from 'node:path'
import { fileURLToPath } from 'node:url'
import { Redis } from '@switchmaster/client'
import { isPromotion, startLocal } from '../packages/e2e/dist/index.js'

const program = fileURLToPath(new URL('program.mjs', import.meta.url))

const REGISTER = '--require @switchmaster/client/register'

const sentinelsOf = (cluster) => cluster.sentinels.map(({ host, port }) => ({ host, port }))

async function switchover(cluster) {
  const redis = new Redis({ sentinels: sentinelsOf(cluster), name: cluster.masterName })
  try {
    await redis.switchover({ timeoutMs: 30_000 })
  } finally {
    await redis.close()
  }
}

export const faults = {
  'switchover()': switchover,
  'planned failover': (cluster) => cluster.failover(),
  'failover with the hook': (cluster) => cluster.failover(),
  'kill -9': (cluster) => cluster.kill(cluster.master, 'SIGKILL'),
}

/** Breaks a cluster, mends it, and returns how long there was no new master. */
async function strike(cluster, fault, hurry) {
  const { master } = cluster
  const since = performance.now()
  await faults[fault](cluster)
  await cluster.events.waitFor(isPromotion, { since })
  const promotionMs = performance.now() - since
  if (fault === 'kill -9') await cluster.start(master)
  await cluster.waitHealthy({ timeoutMs: 60_000, hurry })
  return promotionMs
}

/**
 * Takes neighbours with each of the clients, side by side on one cluster, through a fault as many times as asked for.
 * Returns the figures of each neighbour, by client, and the longest time without a new master.
 */
export async function round({ neighbours, fault, times, clients }) {
  // The hook's pause is shorter than down-after, so it gets the recommended value.
  const servers = fault === 'failover with the hook' ? { hooks: true, downAfterMs: 2500 } : { downAfterMs: 1500 }
  const cluster = await startLocal({ replicas: 2, sentinels: 3, ...servers })
  const sentinels = sentinelsOf(cluster)
  const programs = neighbours.map((neighbour) => clients.map((client) => begin({ ...neighbour, client, sentinels })))
  const all = programs.flat()
  // Between faults, or where no other client is to lose what Sentinel's own pace costs it, nobody has to wait for it.
  const hurry = times > 1 || !clients.includes('ioredis')
  try {
    await Promise.all(all.map((child) => told(child)))
    let promotionMs = 0
    for (let i = 0; i < times; i++) promotionMs = Math.max(promotionMs, await strike(cluster, fault, hurry))
    const figures = await Promise.all(programs.map((pair) => Promise.all(pair.map((child) => told(child, 'stop')))))
    return { figures, promotionMs }
  } finally {
    for (const child of all) child.kill('SIGKILL')
    await cluster.close()
  }
}

/** Starts a program. What it writes is kept for the case that it dies: most of it tells that the master is gone. */
function begin(task) {
  const env = { ...process.env, ...(task.client === 'register' && { NODE_OPTIONS: REGISTER }) }
  const child = fork(program, [JSON.stringify(task)], { silent: true, cwd: dirname(program), env })
  child.written = ''
  for (const stream of [child.stdout, child.stderr]) {
    stream.setEncoding('utf8').on('data', (text) => {
      child.written = (child.written + text).slice(-2000)
    })
  }
  return child
}

/** The next thing that a program tells, after it was asked; `died` where it has ended instead. */
function told(child, question) {
  const died = () => ({ end: 'died', written: child.written })
  if (child.exitCode !== null) return Promise.resolve(died())
  return new Promise((resolve) => {
    child.once('message', resolve)
    child.once('close', () => resolve(died()))
    if (question) child.send(question)
  })
}
