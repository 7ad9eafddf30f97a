import { Redis } from '@switchmaster/client'
import { SHIPPED_DOWN_AFTER_MS } from '../packages/e2e/dist/clusters/local/server-scripts.js'
import { startLocal } from '../packages/e2e/dist/index.js'
import {
  APPLICATION_ENV,
  applicationUsers,
  causeFailover,
  deniedObjects,
  killMaster,
  plannedFailover,
  RpcProcess,
} from '../packages/e2e/dist/internal.js'

const PROGRAM = new URL('program.mjs', import.meta.url)

const REGISTER = '--require @switchmaster/client/register'

/** The recommended value. A split vote delays a failover by twice this, which is six minutes with Redis' default. */
const FAILOVER_TIMEOUT_MS = 10_000

const USERS = applicationUsers()

const LOGIN = {
  username: APPLICATION_ENV.REDIS_USERNAME,
  password: APPLICATION_ENV.REDIS_PASSWORD,
  sentinelUsername: APPLICATION_ENV.REDIS_SENTINEL_USERNAME,
  sentinelPassword: APPLICATION_ENV.REDIS_SENTINEL_PASSWORD,
}

const sentinelsOf = (cluster) => cluster.sentinels.map(({ host, port }) => ({ host, port }))

async function switchover(cluster) {
  const { password, sentinelPassword } = USERS
  const redis = new Redis({ sentinels: sentinelsOf(cluster), name: cluster.masterName, password, sentinelPassword })
  try {
    await redis.switchover({ timeoutMs: 30_000 })
  } finally {
    await redis.close()
  }
}

export const faults = {
  'switchover()': { inject: switchover },
  'planned failover': plannedFailover(),
  'failover with the hook': plannedFailover(),
  'kill -9': killMaster,
}

/** Causes a failover, waits for a healthy cluster, and returns how long there was no new master. */
async function failOver(cluster, fault, hurry) {
  let promotionMs
  await causeFailover(cluster, faults[fault], {
    timeoutMs: 6 * FAILOVER_TIMEOUT_MS,
    // A switchover can end after the announcement, so `promotedAt` would be too early.
    beforeHeal: async ({ injectedAt }) => {
      promotionMs = performance.now() - injectedAt
    },
  })
  await cluster.waitHealthy({ timeoutMs: 60_000, hurry })
  return promotionMs
}

/** What the servers have denied to the programs. A library can swallow such an error, so the figures may not show it. */
async function deniedIn(cluster) {
  const logs = await Promise.all(
    [...cluster.nodes, ...cluster.sentinels].map((server) => cluster.command(server, 'ACL', 'LOG', 128)),
  )
  return [...new Set(logs.flatMap(deniedObjects))]
}

/**
 * Takes neighbours with each of the clients, side by side on one cluster, through a fault as many times as asked for.
 * Returns the figures of each neighbour, by client, the longest time without a new master, and what the servers denied.
 */
export async function round({ neighbours, fault, times, clients, durable, hooks }) {
  const cluster = await startLocal({
    replicas: 2,
    sentinels: 3,
    failoverTimeoutMs: FAILOVER_TIMEOUT_MS,
    ...USERS,
    downAfterMs: SHIPPED_DOWN_AFTER_MS,
    hooks: hooks || fault === 'failover with the hook',
  })
  const sentinels = sentinelsOf(cluster)
  const programs = neighbours.map((neighbour) =>
    clients.map((client) => startProgram({ ...neighbour, client, sentinels, login: LOGIN, durable })),
  )
  const all = programs.flat()
  // Between faults, or where no other client is to lose what Sentinel's own pace costs it, nobody has to wait for it.
  const hurry = times > 1 || !clients.includes('ioredis')
  try {
    // A program that dies here is reported when it is stopped.
    await Promise.allSettled(all.map((child) => child.call('ready')))
    let promotionMs = 0
    for (let i = 0; i < times; i++) promotionMs = Math.max(promotionMs, await failOver(cluster, fault, hurry))
    const figures = await Promise.all(programs.map((pair) => Promise.all(pair.map(stopProgram))))
    return { figures, promotionMs, denied: await deniedIn(cluster) }
  } finally {
    for (const child of all) child.kill()
    await cluster.close()
  }
}

/** The program's output is shown only if it dies, because most of it says that the master is gone. */
function startProgram(task) {
  const register = { NODE_OPTIONS: REGISTER, ...(!task.durable && { SWITCHMASTER_DURABLE: 'false' }) }
  const env = { ...process.env, ...(task.client === 'register' && register) }
  return new RpcProcess(PROGRAM, { args: [JSON.stringify(task)], cwd: import.meta.dirname, env })
}

/** Returns the program's figures, or the reason why it has died. */
const stopProgram = (child) =>
  child
    .call('stop')
    .catch(({ message }) => ({ end: 'died', written: message }))
    .finally(() => child.kill())
